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

export const layoutCombinations: Layout[][] = Array.from({length: 150}, (_, seed) => {
  const bytes = createHash('sha256').update(String(seed)).digest()
  return tableLayouts.filter((_, at) => bytes[at]! < 100)
})
