import type {Client} from '../client.ts'
import {unescapeTemplateHtml} from '../pages/html.ts'

/** The text with which the wording editor opens. */
export const readEditorWording = async (client: Client, editor: string): Promise<string> =>
  (await client.getJson(editor)).json().form.fields.wording.value

/** Opens the wording editor, changes its text and sends the form. Saving answers 303. */
export async function submitEditedWording(client: Client, editor: string, change: (text: string) => string, more = {}) {
  const {action, form} = (await client.getJson(editor)).json()
  return client.post(action, {wording: change(form.fields.wording.value), version: String(form.version), ...more})
}

/** The text of the document on a print page, without the notes and buttons around it. */
export async function fetchPrintedDocumentText(client: Client, address: string): Promise<string> {
  const {status, text} = await client.get(address)
  if (status !== 200) throw new Error(`${address} answered ${status}`)
  return unescapeTemplateHtml(
    (/<main.*<\/main>/s.exec(text)?.[0] ?? '').replace(/<\/(p|h\d|td|li)>/g, '\n').replace(/<[^>]*>/g, ''),
  )
}
