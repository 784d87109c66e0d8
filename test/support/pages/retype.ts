import type {Client} from '../app.ts'
import {prefilledValues} from '../modules/personnel/official-form.ts'

/**
 * Opens a form and submits its prefilled values with a reason, overridden by `typed`.
 * @returns The status of the submission, or of the page if it did not open.
 */
export async function submitWithReason(
  client: Client,
  path: string,
  typed: Record<string, string> = {},
): Promise<number> {
  const opened = await client.get(path)
  if (opened.status !== 200) return opened.status
  const {form} = (await client.getJson(path)).json()
  return (await client.post(path, {...prefilledValues(form), reason: 'บันทึกผิด', ...typed})).status
}
