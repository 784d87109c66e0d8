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
  | 'text'
  | 'term'
  | 'lines'
  | 'any'
  | 'code'
  | 'number'
  | 'money'
  | 'day'
  | 'nationalId'
  | 'phone'
  | 'email'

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
  /** The name under which the user's answers are saved, for all tables that use this vocabulary. */
  name: string
  all: readonly ImportAnswerChoice[]
  /**
   * Resolves a cell's text to a value. `within` is the row's value in the parent column (`Column.within`): '' if it is
   * empty, null if it is invalid.
   */
  read(text: string, within: string | null): string | UnknownValueError
  /**
   * Finds the vocabulary's values in a title, sheet name or group heading between rows, each written as it would be in
   * a cell.
   */
  inLine?(text: string): readonly string[]
  /** Finds the vocabulary's values in a title or sheet name, for an optional column that the table lacks. */
  inTitle?(text: string): readonly string[]
}

export type Column<F extends string = string> = {
  field: F
  heading: string
  /**
   * Alternative headings. If a table has two of them, the user is asked which to use. A pattern is matched against the
   * group heading plus the heading, without spaces and punctuation.
   */
  also?: readonly (string | RegExp)[]
  /** Headings that are used only if the table has no other match, such as 'amount lent' for 'amount outstanding'. */
  fallback?: readonly (string | RegExp)[]
  /**
   * A pattern for headings that are not accepted for this column but might hold the same data. If the file has such a
   * heading in addition to the matched one, the user is asked which column to import.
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
   * Relaxes `needed`: the file may lack this column, provided that none of its other columns looks as if it could hold
   * this data.
   */
  dispensable?: boolean
  /** Marks a column that identifies who or what a row is about. A row without any key value is not a record. */
  key?: boolean
  /** No two rows may have the same national id. */
  unique?: boolean
  /** An earlier column on which the meaning of this column's values depends. */
  within?: F
  /**
   * Whether the column applies to a row, given the values of its earlier columns. If not, the cell's text is passed on
   * unparsed.
   */
  applies?(values: Partial<Record<F, string>>): boolean
  /**
   * If true, the file need not have a column for this value. The value can come from a heading row above a group of
   * records, such as an office name above its staff. For a `needed` column it can also come from the table's title.
   */
  between?: boolean
  /** Whether a text looks like a value of this column, for cases where `kind` cannot tell. */
  holds?(text: string): boolean
  /**
   * Splits a cell that holds several values. The parts replace this cell and fill other empty cells. `beside` returns
   * the row's other cells, or undefined for a column that the table lacks.
   */
  split?(text: string, beside: (field: F) => string | undefined): Partial<Record<F, string>> | null
  /**
   * For a combined column, such as a full name: the fields that it supplies. Without `split`, the module must split it.
   */
  gives?: readonly F[]
  /**
   * Whether a date is plausible, given the row's other dates. By default, dates from 30 years ago to 10 years ahead are
   * plausible.
   */
  fits?(day: Day, beside: (field: F) => Day | null): boolean
  /** If no heading matches this column, the table's first unassigned column is used. */
  first?: boolean
}

/**
 * The layout of a standard form or system export. Its patterns are matched against headings without spaces and
 * punctuation.
 */
export type KnownLayout<F extends string = string> = {
  /** The name under which answers about this layout's headings are saved, separately from other tables. */
  name: string
  remark: Message
  /** Patterns that identify the layout. Each must match one of the table's headings. */
  marks: readonly RegExp[]
  /** Headings that mean something else here than in other tables. */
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
  layouts?: readonly KnownLayout<F>[]
  target?: ImportTarget
  maxRows?: number
  /** Set if the rows are people. A row with a position but no person is then a vacancy, not an error. */
  people?: boolean
  /** A person may have several rows, of which only the first has the name. */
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

export const splitCell = ({split}: Column, text: string, beside: (field: string) => string | undefined) =>
  (text.length <= maxSplitLength && split?.(text, (field) => beside(field)?.slice(0, maxSplitLength))) || {}
