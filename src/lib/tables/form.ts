// The types with which a module declares a table that it imports. Detection, parsing and questions to the user are
// shared by all imports.
import type {Message} from '#lib'
import type {Day} from '#thai'
import type {ImportAnswerChoice} from './reading.ts'

/**
 * The value type of an imported column. `term` is one Thai expression, rejoined if a line break splits it. `lines`
 * keeps its line breaks. `code` is an identifying number. `number` may be a percentage. `any` accepts a date cell as
 * text, which the other non-date types reject.
 */
export type ImportColumnKind =
  'text' | 'term' | 'lines' | 'any' | 'code' | 'number' | 'money' | 'day' | 'nationalId' | 'phone' | 'email'

export type CellValueError = {problem: Message; hint: Message | null}

/**
 * The error for a cell whose value is not recognised. If `choices` is set, the user is asked which of them was meant
 * (closest match first). `scope` limits where that answer is reused. If `alone` is set, the row's other errors are not
 * reported.
 */
export type UnknownValueError = CellValueError & {
  choices?(): readonly ImportAnswerChoice[]
  scope?: string
  alone?: true
}

/** The allowed values of a column, such as offices or position levels. */
export type ColumnAllowedValues = {
  /**
   * Identifies this list of allowed values. The user's answers about unrecognised values are saved under this name, and
   * reused by every import that has the same list.
   */
  name: string
  all: readonly ImportAnswerChoice[]
  /**
   * Resolves a cell's text to a value. `within` is the row's value in the parent column (`Column.within`): '' if it is
   * empty, null if it is invalid.
   */
  read(text: string, within: string | null): string | UnknownValueError
  /**
   * Finds this column's allowed values in text outside its cells: a title, a sheet name or a heading between rows. Each
   * value is returned as it would be written in a cell.
   */
  inLine?(text: string): readonly string[]
  /**
   * Searches a table's title or sheet name for this column's allowed values. Used when the column is optional and the
   * table does not have it.
   */
  inTitle?(text: string): readonly string[]
}

export type Column<F extends string = string> = {
  field: F
  heading: string
  /**
   * Other headings that are accepted for this column. If a table has two of them, the user is asked which to use. A
   * regular expression is tested against the heading prefixed with any group heading above it, with spaces and
   * punctuation removed.
   */
  also?: readonly (string | RegExp)[]
  /** Headings that are used only if the table has no other match, such as 'amount lent' for 'amount outstanding'. */
  fallback?: readonly (string | RegExp)[]
  /**
   * Matches other headings that might hold this column's data, but are never chosen automatically. If a file has one of
   * them as well as a recognised heading, the user is asked which column to import.
   */
  rivals?: RegExp
  /**
   * Ambiguous headings, whose meaning varies between tables: `เงินเดือน` may be the old or the new salary. The user is
   * asked for each file, as for a column that is recognised only by its values.
   */
  perhaps?: RegExp
  kind: ImportColumnKind | ColumnAllowedValues
  /**
   * A pattern for the unit that may follow a `number`, such as `วัน` (days). Any other unit is rejected, so that hours
   * are not read as days.
   */
  unit?: string
  /** The number of decimal places. A `number` with more, as from a formula, is rounded and the user is warned. */
  places?: number
  needed?: boolean
  /**
   * Allows a required (`needed`) column to be missing from the file. It is still required if one of the file's other
   * columns looks as if it might hold this data.
   */
  dispensable?: boolean
  /** Marks a column that identifies who or what a row is about. A row without any key value is not a record. */
  key?: boolean
  /** No two rows may have the same national id. */
  unique?: boolean
  /**
   * The parent column, whose value in the same row is needed to interpret this column's value. It must be declared
   * before this column.
   */
  within?: F
  /**
   * Whether this column is relevant to a row, judging by the values in the row's preceding columns. If it is not, the
   * cell is returned as plain text without being parsed.
   */
  applies?(values: Partial<Record<F, string>>): boolean
  /**
   * If true, the file need not have a column for this value. The value can come from a heading row above a group of
   * records, such as an office name above its staff. For a `needed` column it can also come from the table's title.
   */
  between?: boolean
  /**
   * Tests whether a cell's text looks like a value of this column. Define it when the column's data type (`kind`) is
   * not enough to recognise its values.
   */
  holds?(text: string): boolean
  /**
   * Splits a cell that holds several values, such as a full name, and returns them by field. They replace this cell's
   * value, but fill other fields only where those are empty. `beside(field)` reads another cell of the same row, and
   * returns undefined if the table has no such column.
   */
  split?(text: string, beside: (field: F) => string | undefined): Partial<Record<F, string>> | null
  /**
   * The fields that this column combines. For example, a full name column supplies the first name and the surname. If
   * `split` is not defined, the importing module must split the value itself.
   */
  gives?: readonly F[]
  /**
   * Whether a date is plausible, given the row's other dates. By default, dates from 30 years ago to 10 years ahead are
   * plausible.
   */
  fits?(day: Day, beside: (field: F) => Day | null): boolean
  /** Marks a column that holds only the sign of a row's amount. A total can have a sign too, so it does not make a record. */
  isSign?: boolean
  /** If no heading matches this column, the table's first unassigned column is used. */
  first?: boolean
}

/**
 * The layout of a standard form or system export. Its patterns are matched against headings without spaces and
 * punctuation.
 */
export type KnownTableLayout<F extends string = string> = {
  /**
   * The key under which an import remembers how the user mapped this layout's column headings. It keeps those choices
   * separate from the choices for other tables.
   */
  name: string
  remark: Message
  /** Patterns that identify the layout. Each must match one of the table's headings. */
  marks: readonly RegExp[]
  /**
   * Maps a field to the pattern of its column heading in this layout. Use it for a heading that would mean something
   * else in other tables.
   */
  means?: Partial<Record<F, RegExp>>
  /**
   * A pattern for headings that may appear in the heading row without a corresponding cell in the data rows. All later
   * data cells are then further left than their headings and must be realigned.
   */
  phantoms?: RegExp
  /** If true, a record continues in the following rows whose first column is empty. */
  wraps?: boolean
}

/** The year, period or agency that a table is imported for. If a title or heading names another, the user is asked. */
export type ImportTarget = {
  /** The expected fiscal year. The default is the fiscal year in which `period` ends. */
  fiscalYear?: number
  /** Also accepts the previous fiscal year, because an audit often examines that year's books. */
  orYearBefore?: boolean
  /** The expected period. `round` is its number within the year, by default that of the half-year in which it ends. */
  period?: {from: Day; to: Day; round?: number}
  /**
   * The agency that the import is for. `own` lists that agency's names and `others` the names of all other agencies,
   * normalised by `normaliseForMatching`.
   */
  agency?: {name: string; own: readonly string[]; others: readonly string[]} | undefined
}

export type ImportTableDefinition<F extends string = string> = {
  /** The name under which the user's column choices are saved. */
  name: string
  columns: readonly Column<F>[]
  layouts?: readonly KnownTableLayout<F>[]
  target?: ImportTarget
  maxRows?: number
  /** Set if the rows are people. A row with a position but no person is then a vacancy, not an error. */
  people?: boolean
  /**
   * Set if one person can take several rows of the spreadsheet, with the name only in the first. The following rows
   * then inherit that name.
   */
  carriesKeys?: boolean
  /** Set if the rows are ledger entries. Every row with an amount then counts as a record, unless it is a total. */
  entries?: boolean
}

export const getColumnAllowedValues = ({kind}: Pick<Column, 'kind'>): ColumnAllowedValues | null =>
  typeof kind === 'string' ? null : kind

/**
 * The maximum length of a cell that is split. No name or position title is longer, and the splitting patterns can take
 * quadratic time.
 */
const maxSplitLength = 1000

export const splitCellIntoFields = ({split}: Column, text: string, beside: (field: string) => string | undefined) =>
  (text.length <= maxSplitLength && split?.(text, (field) => beside(field)?.slice(0, maxSplitLength))) || {}
