// How a table was read: the meaning of its columns, what was asked, and what was left out.
import type {Message} from '#lib'

/** A label that is a text is a name, the same in all languages. It may be given as an answer in place of the value. */
export type Choice = {value: string; label: string | Message}

export type Question = {
  id: string
  asks: Message
  column?: string
  value?: string
  choices: readonly Choice[]
  /** How many rows depend on the answer. */
  rows: number
  /** Null while it is open. */
  answer: string | null
  /** The answer holds for later files too. */
  lasting?: true
  /** For the meaning of a column: its first values. */
  samples?: readonly string[]
}

/** Answers by the ids of their questions. */
export type Answers = Readonly<Record<string, string>>

/** A problem with one cell. `row` is a place, `column` the declared heading, `value` the text in the cell. */
export type CellProblem = {row: number; column: string; value: string; problem: Message; hint: Message | null}

export type Remark = {row?: number; column?: string; problem: Message}

export const isOfExtraColumn = ({problem}: Remark): boolean => problem.key.startsWith('workbook.heading.')

/**
 * Rows that are left out: `unmatched` names nobody or several, `skipped` has another reason, `known` is recorded already,
 * and `differs` is too, but with other values.
 * Rows that are taken: `outside` with a name that stays mere text, `noted` with something else to check.
 */
export const noteKinds = ['unmatched', 'outside', 'skipped', 'differs', 'noted', 'known'] as const
export type NoteKind = (typeof noteKinds)[number]

export type RowNote = {place: number; name: string; message?: Message | Message[] | undefined}

export type Reading = {
  /** The names of the sheets that were read. */
  sheets: string[]
  /** Everything that somebody may decide otherwise, with the meaning of each column. */
  questions: Question[]
  remarks: Remark[]
  /** Why no row could be read. */
  problems: CellProblem[]
  /** What the import found when it compared the rows with the records. `rows` are the first of `count`. */
  notes?: Partial<Record<NoteKind, {count: number; rows: RowNote[]}>>
  /** Present if the import is tried out for its sender first: how many rows it takes, or why it takes none. */
  trial?: {taken: number | null; problems: Message[]}
}

export const openQuestions = ({questions}: Pick<Reading, 'questions'>): Question[] =>
  questions.filter(({answer}) => answer === null)

/** More rows than a sheet can have. */
const sheetSpan = 2_000_000

/** One number for a row among those of several sheets. On the first sheet that is read it is the row's own. */
export const placeOf = (sheet: number, row: number): number => sheet * sheetSpan + row

/** The row that a spreadsheet shows, with its sheet where several were read. */
export function rowAt(place: number, sheets: readonly string[]): {row: number; sheet?: string} {
  const sheet = sheets.length > 1 ? sheets[Math.floor(place / sheetSpan)] : undefined
  return sheet === undefined ? {row: place % sheetSpan} : {row: place % sheetSpan, sheet}
}

const mostNamed = 10

/** Rows as a sentence names them: `5, 7 “คลังจังหวัด”; 3 “สสจ.”`. */
export function rowsNamed(places: readonly number[], sheets: readonly string[]): string {
  const rows = places.slice(0, mostNamed).map((place) => rowAt(place, sheets))
  const named = [...Map.groupBy(rows, ({sheet}) => sheet)].map(
    ([sheet, some]) => some.map(({row}) => row).join(', ') + (sheet === undefined ? '' : ` “${sheet}”`),
  )
  return named.join('; ') + (places.length > mostNamed ? ', …' : '')
}
