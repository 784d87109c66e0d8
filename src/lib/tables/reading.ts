// The report of a table import: how its columns were matched, the questions for the user, and what was skipped.
import type {Message} from '#lib'

/**
 * One possible answer to a question about an imported file. `label` is either a translatable message or a plain name,
 * such as a unit's. A plain name is also accepted as the answer instead of `value`.
 */
export type ImportAnswerChoice = {value: string; label: string | Message}

export type ImportQuestion = {
  id: string
  asks: Message
  column?: string
  value?: string
  choices: readonly ImportAnswerChoice[]
  /** How many rows depend on the answer. */
  rows: number
  /** The chosen value, or null while the question is unanswered. */
  answer: string | null
  /** Set if the answer is saved and applied to later files too. */
  lasting?: true
  /** Set if the question asks what a column means. Holds the column's first few values as examples for the user. */
  samples?: readonly string[]
}

/** Answers by the ids of their questions. */
export type ImportAnswers = Readonly<Record<string, string>>

/**
 * An error in one cell. `row` is a position from `encodeRowPosition`, `column` the declared heading, and `value` the
 * cell's text.
 */
export type CellProblem = {row: number; column: string; value: string; problem: Message; hint: Message | null}

export type ImportRemark = {row?: number; column?: string; problem: Message}

export const isExtraColumnRemark = ({problem}: ImportRemark): boolean => problem.key.startsWith('workbook.heading.')

/**
 * The types of note on imported rows.
 * Skipped rows: `unmatched` matches no person or several, `known` is already recorded, `differs` is already recorded
 * with other values, and `skipped` has another reason.
 * Imported rows: `outside` has a name that is kept as plain text, `noted` has something else to check, and `added`
 * lists a new record.
 */
export const importRowNoteKinds = ['unmatched', 'outside', 'skipped', 'differs', 'noted', 'added', 'known'] as const
export type ImportRowNoteKind = (typeof importRowNoteKinds)[number]

export type ImportRowNote = {place: number; name: string; message?: Message | Message[] | undefined}

export type TableReadReport = {
  /** The names of the sheets that were read. */
  sheets: string[]
  /**
   * The questions that the import asks the user, such as what each column means. Answered questions are included, so
   * that the user can change the answers.
   */
  questions: ImportQuestion[]
  remarks: ImportRemark[]
  /** The errors that prevented any row from being read. */
  problems: CellProblem[]
  /**
   * Notes about how the imported rows compare with the existing records, grouped by type of note. `count` is the number
   * of notes of that type, and `rows` holds the first few.
   */
  notes?: Partial<Record<ImportRowNoteKind, {count: number; rows: ImportRowNote[]}>>
  /** The result of the preview, if there was one: how many rows would be imported, or why none would. */
  trial?: {taken: number | null; problems: Message[]}
}

export const listUnansweredImportQuestions = ({questions}: Pick<TableReadReport, 'questions'>): ImportQuestion[] =>
  questions.filter(({answer}) => answer === null)

/**
 * The multiplier that combines a sheet index and a row number into one number: `sheet * sheetSpan + row`. It is larger
 * than any possible row number.
 */
const sheetSpan = 2_000_000

/**
 * Encodes a sheet index and a row number as one position. On the first imported sheet, the position equals the row
 * number.
 */
export const encodeRowPosition = (sheet: number, row: number): number => sheet * sheetSpan + row

/** Decodes a position into its row number, with the sheet's name if several sheets were imported. */
export function decodeRowPosition(place: number, sheets: readonly string[]): {row: number; sheet?: string} {
  const sheet = sheets.length > 1 ? sheets[Math.floor(place / sheetSpan)] : undefined
  return sheet === undefined ? {row: place % sheetSpan} : {row: place % sheetSpan, sheet}
}

const maxNamedRows = 10

/** Formats row positions for a message, grouped by sheet: `5, 7 “คลังจังหวัด”; 3 “สสจ.”`. */
export function formatRowPositions(places: readonly number[], sheets: readonly string[]): string {
  const rows = places.slice(0, maxNamedRows).map((place) => decodeRowPosition(place, sheets))
  const named = [...Map.groupBy(rows, ({sheet}) => sheet)].map(
    ([sheet, some]) => some.map(({row}) => row).join(', ') + (sheet === undefined ? '' : ` “${sheet}”`),
  )
  return named.join('; ') + (places.length > maxNamedRows ? ', …' : '')
}
