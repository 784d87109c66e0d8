// Submits a form as its page renders it, with Thai text at the full length that each text area allows.
import {type ParsedField, parseHtmlForms} from '../../tools/compare/html.ts'
import type {Client} from '../app.ts'

/** Returns Thai text of exactly this length, which normalisation leaves unchanged. */
export const thaiText = (length: number): string => 'ผลการตรวจสอบ'.repeat(length / 12 + 1).slice(0, length)

export const fillTextareas = (fields: readonly ParsedField[]): ParsedField[] =>
  fields.map((field) => (field.isTextarea && field.max ? {...field, value: thaiText(field.max)} : field))

/** Values by field name. A name without its row's key, such as `stance`, stands for that field in every row. */
type Typed = Record<string, string>

/** Opens the form at `path`, and returns its fields with functions that submit them as a browser does. */
export async function openRenderedForm(client: Client, path: string) {
  const {text: html} = await client.get(path)
  const form = parseHtmlForms(html, path).find(({action, method}) => action === path && method === 'POST')
  if (!form) throw new Error(`${path} shows no form`)

  const post = async (fields: readonly ParsedField[], typed: Typed) => {
    const body: Record<string, string[]> = {}
    for (const {name, value} of fields) body[name] = [...(body[name] ?? []), value.replaceAll('\n', '\r\n')]
    for (const name of [...form.controls.map((each) => each.name), ...Object.keys(body)]) {
      const value = typed[name] ?? typed[name.replace(/-.*/, '')]
      if (value !== undefined) body[name] = [value]
    }
    return form.multipart ? client.upload(path, body, []) : client.post(path, body)
  }

  /**
   * Submits the fields. If the form asks a question, it is submitted again as the question page renders it.
   * @returns `saved`, or else the status with the beginning of the page's text
   */
  async function submit(fields: readonly ParsedField[], typed: Typed = {}): Promise<string> {
    let answer = await post(fields, typed)
    if (/name="confirmed" value="(?!none)\w+"/.test(answer.text))
      answer = await post(parseHtmlForms(answer.text, path).find(({action}) => action === path)?.fields ?? [], {})
    const main = answer.text.slice(answer.text.indexOf('<main')).slice(0, 20_000)
    return answer.status === 303 ? 'saved' : `${answer.status} ${main.replace(/(<[^>]+>|\s)+/g, ' ').slice(0, 700)}`
  }

  return {
    fields: form.fields,
    submit: (typed?: Typed) => submit(form.fields, typed),
    submitAtFullLength: (typed?: Typed) => submit(fillTextareas(form.fields), typed),
  }
}
