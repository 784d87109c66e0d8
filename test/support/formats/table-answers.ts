// Answers the questions of a table on its page, and mixes layouts by a seed.
import {createHash} from 'node:crypto'
import type {Client} from '../app.ts'
import {type Layout, layouts} from './table-forms.ts'

/** `answers` by the word or heading that is asked about; none confirms the reading. */
export async function answerAt(client: Client, address: string | null, answers: Record<string, string> = {}) {
  const {action, form, questions, columns} = (await client.getJson(address ?? '')).json().reading
  const fieldOf = (about: string) =>
    [...questions, ...columns].find(({value, column}) => (value ?? column) === about).field.name
  const fields = Object.entries(answers).map(([about, answer]) => [fieldOf(about), answer])
  return client.post(action, {version: String(form.version), ...Object.fromEntries(fields)})
}

/** Sends a file as a program does, which is refused where a person is asked. */
export function sendAsProgram(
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

export const mixtures: Layout[][] = Array.from({length: 150}, (_, seed) => {
  const bytes = createHash('sha256').update(String(seed)).digest()
  return layouts.filter((_, at) => bytes[at]! < 100)
})
