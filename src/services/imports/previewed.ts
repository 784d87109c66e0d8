// Helpers for import previews that validate each row as the form of a single record would.
import type {Translate} from '#core'
import type {Message, Problem} from '#lib'
import type {Column, TableRow} from '#lib/tables'
import {field, parseFields, type State} from '#web'

export type AtColumn = {column: string; message: Message; hint?: Message | null}

/** The problems of a row's cells, then those that were found at its fields. No column gets a second one. */
export function atColumns(
  row: Pick<TableRow, 'problems'>,
  columns: readonly Pick<Column, 'field' | 'heading'>[],
  found: readonly Problem[],
): AtColumn[] {
  const all = [
    ...row.problems.map(({column, problem, hint}) => ({column, message: problem, hint})),
    ...found.map(({field, message}) => ({
      column: columns.find((each) => each.field === field)?.heading ?? '',
      message,
    })),
  ]
  return all.filter((one, at) => all.findIndex(({column}) => column === one.column) === at)
}

export const problemText = ({column, message, hint}: AtColumn, t: Translate): string =>
  `${column}: ${t(message.key, message.values)}${hint ? ` · ${t(hint.key, hint.values)}` : ''}`

const seen = {version: field.integer(0, 1_000_000, {optional: true})}

/** The version of the preview whose button was pressed. A program need not send one. */
export const versionSeen = (body: State['body']): number | null => parseFields(seen, body).version
