import type {Client} from './app.ts'
import {asShown} from './personnel/official-form.ts'

/** Opens a form and sends it with a reason and some fields typed over. @returns the status that ended it */
export async function retype(client: Client, path: string, typed: Record<string, string> = {}): Promise<number> {
  const opened = await client.get(path)
  if (opened.status !== 200) return opened.status
  const {form} = (await client.getJson(path)).json()
  return (await client.post(path, {...asShown(form), reason: 'บันทึกผิด', ...typed})).status
}
