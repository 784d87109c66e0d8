// For a table of which nothing is taken while a cell is wrong.
import {type Translate, translator} from '#core'
import {invalid, type Message, type Problem, Refusal} from '#lib'
import {type Column, cleanCell, type NoteKind, rowsNamed, type Table, type TableRow} from '#lib/tables'
import {field, parseFields, type State} from '#web'
import {noteKnown, noteRow} from './row-notes.ts'

/** What became of a row; see `noteKinds`. Where nobody sees a preview, `unmatched` and `skipped` refuse the table. */
export type Checked<T> = {
  data?: T | undefined
  problems?: readonly Problem[]
  unmatched?: Problem
  skipped?: Problem
  /** Its record exists. Give the `differingFields`, unless the row is known to be equal. */
  known?: boolean | string[]
  outside?: Message | undefined
  noted?: Message | Message[] | undefined
}

/**
 * The rows as `read` gives them, one after the other. It returns a row's problems or throws them as invalid. It may
 * write, since a refusal or a preview rolls its transaction back.
 * @throws Refusal invalid at `file`, with every wrong cell
 */
export async function wholeTable<T>(
  {rows, reading}: Table,
  columns: readonly Column[],
  read: (values: TableRow['values'], row: TableRow) => Checked<T> | Promise<Checked<T>>,
): Promise<T[]> {
  const thai = translator('th')
  const keys = columns.filter(({key}) => key)
  const all: T[] = []
  const problems: Problem[] = []
  let isWrong = false
  for (const row of rows) {
    let checked: Checked<T>
    try {
      checked = await read(row.values, row)
    } catch (error) {
      if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
      checked = {problems: error.problems}
    }
    const {data, unmatched, skipped, known, outside, noted, problems: found = []} = checked
    if (data !== undefined) all.push(data)
    const about = {place: row.place, name: nameOf(row, keys)}
    const messages = {unmatched: unmatched?.message, outside, skipped: skipped?.message, noted}
    for (const [kind, message = []] of Object.entries(messages))
      if ([message].flat().length > 0) noteRow(reading, kind as NoteKind, {...about, message})
    if (known) noteKnown(reading, about, columns, known === true ? [] : known)
    isWrong ||= row.problems.length + found.length > 0
    for (const cell of atColumns(row, columns, found.concat(unmatched ?? skipped ?? []))) {
      const what = problemText({...cell, column: cell.column || (keys[0]?.heading ?? '')}, thai)
      const values = {place: rowsNamed([row.place], reading.sheets), what}
      problems.push({field: 'file', message: {key: 'table.problem.inRow', values}})
    }
  }
  if (isWrong || (problems.length > 0 && !reading.trial)) throw invalid(problems)
  return all
}

const nameOf = ({written}: TableRow, keys: readonly Column[]): string =>
  keys.flatMap(({field}) => cleanCell(written[field]) || []).join(' · ')

// Helpers for import previews that validate each row as the form of a single record would.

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
