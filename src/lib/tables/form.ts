// What a module declares of a table. Finding, reading and asking are the same for all of them.
import type {Message} from '#lib'
import type {Day} from '#thai'
import type {Choice} from './reading.ts'

/**
 * `term`: one Thai expression, which a line break does not part. `lines` keeps its line breaks. `code`: a number that
 * names something. `number` may be a percentage. `any` takes a date as text, which the others refuse.
 */
export type Kind =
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

export type Wrong = {problem: Message; hint: Message | null}

/**
 * A word that is not understood. With `choices`, nearest first, somebody is asked what it means; `scope` is what the
 * answer depends on. `alone`: the row is refused for this, whatever else it holds.
 */
export type Unknown = Wrong & {choices?(): readonly Choice[]; scope?: string; alone?: true}

/** The values of a column that holds one of known words: offices, levels. */
export type Vocabulary = {
  /** Answers are remembered under this name, for all tables that use these words. */
  name: string
  all: readonly Choice[]
  /** `within` is the value of the column named so: '' if it is empty, null if it could not be read. */
  read(text: string, within: string | null): string | Unknown
  /** The words that a title, a sheet's name or a line between rows mentions, each as a cell would have it. */
  inLine?(text: string): readonly string[]
  /** The same for a title or a sheet's name alone, where the column is not needed and the table lacks it. */
  inTitle?(text: string): readonly string[]
}

export type Column<F extends string = string> = {
  field: F
  heading: string
  /**
   * Everyday headings. A table with two of them is asked about. A pattern sees a heading without spaces and signs,
   * after that of its group.
   */
  also?: readonly (string | RegExp)[]
  /** Headings that mean it only where the table has none of the others: what was lent, for what is still owed. */
  fallback?: readonly (string | RegExp)[]
  /** Unknown headings that might mean it too. Beside one of them, the column that was found is asked about. */
  rivals?: RegExp
  /**
   * Headings that mean it in one table and something else in the next: `เงินเดือน` may be the old pay or the new. They are
   * asked about for each file, and so is a column that only its values would give away.
   */
  perhaps?: RegExp
  kind: Kind | Vocabulary
  /** What may follow a `number`, as a pattern: `วัน`. Any other word is refused, since hours are not days. */
  unit?: string
  /** A `number` with more decimals, as a formula leaves them, is rounded to these, and the sender is told. */
  places?: number
  needed?: boolean
  /** It is looked for as a needed one, but a table in which no column could be it is read without it. */
  dispensable?: boolean
  /** It says who or what a row is about. A row without any such value is no record. */
  key?: boolean
  /** No two rows may have the same national id. */
  unique?: boolean
  /** An earlier column on which the meaning of its words depends. */
  within?: F
  /** Whether it means anything in a row with these earlier values. If not, its text is passed on unread. */
  applies?(values: Partial<Record<F, string>>): boolean
  /** Its word may stand in a line between the rows instead; if it is needed, also in the title. */
  between?: boolean
  /** Whether a cell looks like its values, where the kind does not tell. */
  holds?(text: string): boolean
  /**
   * Takes values in one cell apart. They fill empty cells, and replace its own. `beside` gives the row's other cells,
   * undefined for a column that the table lacks.
   */
  split?(text: string, beside: (field: F) => string | undefined): Partial<Record<F, string>> | null
  /** The columns for which it stands, where it is no value of its own: a whole name. Without `split` the module parts it. */
  gives?: readonly F[]
  /** Whether a day is likely beside the row's other days. By default it is, from 30 years ago to 10 years ahead. */
  fits?(day: Day, beside: (field: F) => Day | null): boolean
  /** Where no heading names it, it is the table's first column. */
  first?: boolean
}

/** A published form or export. Its patterns see a heading without spaces and signs. */
export type KnownLayout<F extends string = string> = {
  /** Answers about its headings are remembered apart, under this name. */
  name: string
  remark: Message
  /** It has a heading for each of these. */
  marks: readonly RegExp[]
  /** Headings that mean something else here than in other tables. */
  means?: Partial<Record<F, RegExp>>
  /** Headings for which the rows may have no cell, so that all later cells stand too far left. */
  phantoms?: RegExp
  /** A record goes on in the rows beneath it whose first column is empty. */
  wraps?: boolean
}

/** What a table is sent for. A title or a heading that names something else raises a question. */
export type Target = {
  /** By default it is the fiscal year in which the period ends. */
  fiscalYear?: number
  /** A table of the fiscal year before is expected too, as an audit often examines that year's books. */
  orYearBefore?: boolean
  /** `round` is its number in the year. By default it is that of the half-year in which the period ends. */
  period?: {from: Day; to: Day; round?: number}
  /** `own` and `others` are the `wordKey`s of the names by which this agency and all others are called. */
  agency?: {name: string; own: readonly string[]; others: readonly string[]} | undefined
}

export type TableForm<F extends string = string> = {
  /** Corrected headings are remembered under this name. */
  name: string
  columns: readonly Column<F>[]
  layouts?: readonly KnownLayout<F>[]
  target?: Target
  mostRows?: number
  /** The rows are people, so that a row with a post and nobody in it is a vacancy, not a mistake. */
  people?: boolean
  /** A person may have several rows, of which only the first has the name. */
  carriesKeys?: boolean
  /** The rows are entries of a book, so that each with money counts, unless it sums up others. */
  entries?: boolean
}

export const labelsOf = ({kind}: Pick<Column, 'kind'>): Vocabulary | null => (typeof kind === 'string' ? null : kind)

/** No name or post is longer, and the patterns that take one apart may need the square of its length. */
const longestSplit = 1000

export const splitCell = ({split}: Column, text: string, beside: (field: string) => string | undefined) =>
  (text.length <= longestSplit && split?.(text, (field) => beside(field)?.slice(0, longestSplit))) || {}
