// Answers the questions on an import's preview page, and provides reproducible combinations of table layouts.
import {createHash} from 'node:crypto'
import type {Client} from '../app.ts'
import {type Layout, tableLayouts} from './table-forms.ts'

/**
 * Answers an import's questions. `answers` is keyed by the cell value or heading in question. Without answers, this
 * confirms the import as previewed.
 */
export async function answerImportQuestions(
  client: Client,
  address: string | null,
  answers: Record<string, string> = {},
) {
  const {action, form, questions, columns} = (await client.getJson(address ?? '')).json().reading
  const fieldOf = (about: string) =>
    [...questions, ...columns].find(({value, column}) => (value ?? column) === about).field.name
  const fields = Object.entries(answers).map(([about, answer]) => [fieldOf(about), answer])
  return client.post(action, {version: String(form.version), ...Object.fromEntries(fields)})
}

/**
 * Uploads a file to an import as an API client. If the file is ambiguous, an API client gets an error, whereas a
 * browser user would be asked to clarify.
 */
export function uploadAsApiClient(
  {client, cookie}: {client: Client; cookie: string},
  path: string,
  fields: Record<string, string>,
  bytes: Uint8Array,
) {
  const body = new FormData()
  for (const [name, value] of Object.entries(fields)) body.append(name, value)
  body.append('file', new Blob([bytes as Uint8Array<ArrayBuffer>]), 'ก.xlsx')
  return fetch(client.url + path, {
    method: 'POST',
    body,
    headers: {cookie, origin: client.url, accept: 'application/json'},
  })
}

export const layoutCombinations: Layout[][] = Array.from({length: 150}, (_, seed) => {
  const bytes = createHash('sha256').update(String(seed)).digest()
  return tableLayouts.filter((_, at) => bytes[at]! < 100)
})
