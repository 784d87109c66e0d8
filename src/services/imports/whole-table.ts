// All-or-nothing imports, in which one invalid cell rejects the whole table.
import {type Translate, translator} from '#core'
import {invalid, type Message, type Problem, Refusal} from '#lib'
import {
  type Column,
  cleanCell,
  formatRowPositions,
  type ImportRowNoteKind,
  type ParsedTable,
  type TableRow,
} from '#lib/tables'
import {field, parseFields, type RequestState} from '#web'
import {addAlreadyExistsRowNote, addRowNote} from './row-notes.ts'

/**
 * The outcome of checking one imported row: its data, errors or notes. `importRowNoteKinds` describes the types of
 * note. If no preview is shown, as to a program, a single `unmatched` or `skipped` row causes the whole table to be rejected.
 */
export type RowCheckResult<T> = {
  data?: T | undefined
  problems?: readonly Problem[]
  unmatched?: Problem
  skipped?: Problem
  /**
   * Set if the imported row matches an existing record. It is `true` if the two are known to be identical, or else the
   * list of fields that differ.
   */
  known?: boolean | string[]
  outside?: Message | undefined
  noted?: Message | Message[] | undefined
  added?: Message
  /** The name of the person or record that the row was matched to. The notes show it in place of the row's key. */
  name?: string
}

/**
 * Passes each row to `read` in turn and returns the collected data. `read` returns a row's errors or throws them as an
 * invalid refusal. `read` may write, because a refusal or a preview rolls the transaction back.
 * @throws Refusal invalid at `file`, listing every invalid cell
 */
export async function readAllRowsOrReject<T>(
  {rows, reading}: ParsedTable,
  columns: readonly Column[],
  read: (values: TableRow['values'], row: TableRow) => RowCheckResult<T> | Promise<RowCheckResult<T>>,
): Promise<T[]> {
  const keys = columns.filter(({key}) => key)
  const all: T[] = []
  const problems: Problem[] = []
  let isWrong = false
  for (const row of rows) {
    let checked: RowCheckResult<T>
    try {
      checked = await read(row.values, row)
    } catch (error) {
      if (!(error instanceof Refusal) || error.kind !== 'invalid') throw error
      checked = {problems: error.problems}
    }
    const {data, unmatched, skipped, known, outside, noted, added, name, problems: found = []} = checked
    if (data !== undefined) all.push(data)
    const about = {place: row.place, name: name ?? formatRowName(row, keys)}
    const messages = {unmatched: unmatched?.message, outside, skipped: skipped?.message, noted, added}
    for (const [kind, message = []] of Object.entries(messages))
      if ([message].flat().length > 0) addRowNote(reading, kind as ImportRowNoteKind, {...about, message})
    if (known) addAlreadyExistsRowNote(reading, about, columns, known === true ? [] : known)
    isWrong ||= row.problems.length + found.length > 0
    for (const cell of collectColumnProblems(row, columns, found.concat(unmatched ?? skipped ?? []))) {
      const named = {...cell, column: cell.column || (keys[0]?.heading ?? '')}
      const values = {
        place: formatRowPositions([row.place], reading.sheets),
        th: formatColumnProblem(named, translator('th')),
        en: formatColumnProblem(named, translator('en')),
      }
      problems.push({field: 'file', message: {key: 'table.problem.inCell', values}})
    }
  }
  if (isWrong || (problems.length > 0 && !reading.trial)) throw invalid(problems)
  return all
}

const formatRowName = ({written}: TableRow, keys: readonly Column[]): string =>
  keys.flatMap(({field}) => cleanCell(written[field]) || []).join(' · ')

/** A validation error in one column of an imported row. */
export type ColumnProblem = {column: string; message: Message; hint?: Message | null}

/**
 * Combines a row's cell errors with the field validation errors in `found`, keeping only the first error for each
 * column.
 */
export function collectColumnProblems(
  row: Pick<TableRow, 'problems'>,
  columns: readonly Pick<Column, 'field' | 'heading'>[],
  found: readonly Problem[],
): ColumnProblem[] {
  const all = [
    ...row.problems.map(({column, problem, hint}) => ({column, message: problem, hint})),
    ...found.map(({field, message}) => ({
      column: columns.find((each) => each.field === field)?.heading ?? '',
      message,
    })),
  ]
  return all.filter((one, at) => all.findIndex(({column}) => column === one.column) === at)
}

export const formatColumnProblem = ({column, message, hint}: ColumnProblem, t: Translate): string =>
  `${t('table.problem.column', {column})}: ${t(message.key, message.values)}${hint ? ` · ${t(hint.key, hint.values)}` : ''}`

const previewVersionFields = {version: field.integer(0, 1_000_000, {optional: true})}

/** Reads the version of the preview that the user confirmed. Null stands for the current version. */
export const parsePreviewVersion = (body: RequestState['body']): number | null =>
  parseFields(previewVersionFields, body).version
