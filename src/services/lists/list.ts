// The declaration of a list of records. Its page, filters, tables, charts, print, workbook and reports follow from it.
import {
  type Ability,
  type Actor,
  type Caller,
  type Deps,
  hasOfficeRole,
  type NewEvent,
  type Reader,
  type Role,
} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import type {Crumb, Ctx, confirmButton, Option, PageViewerContextWithActor} from '#web'
import type {ListColumn} from './list-column.ts'

export type ListQuery = Readonly<Record<string, string>>
type Awaitable<T> = T | Promise<T>
type Link = {label: string; href: string}

/** A list of things in which the entries that do not apply are written as `condition && entry`. */
type Optional<T> = readonly (T | null | undefined | false | '')[]

export type ListRequest = PageViewerContextWithActor & {
  deps: Deps
  caller: Caller
  /** All parameters of the address. A list reads its own filters with `readFilters`. */
  query: ListQuery
  /** An export may have other permissions than the page. */
  purpose: 'page' | 'export' | 'api'
}

/** One page of rows in the list's own order. `next` and `previous` are the parameters that lead to those pages. */
export type RowsPage<Row> = {
  rows: readonly Row[]
  next: Record<string, string | number> | null
  previous?: Record<string, string | number> | null
  total?: number | null
}

/** The rows that the reader may see and that pass the list's own filters, with their columns. */
export type ListSource<Row> = {
  columns: readonly ListColumn<Row>[]
  /**
   * Reads all rows in the list's own order. Data that none of the named columns needs may be left out. A list without
   * it can only be paged and exported.
   */
  readAll?(columnNames: string[]): Awaitable<readonly Row[]>
  /**
   * Reads one page from the database. A list that grows with the office needs it. It is used unless the reader sorts,
   * groups or filters by a column.
   * @param position the parameters `after`, `before` or `from` that an earlier page gave; empty for the first page
   */
  readPage?: ((position: ListQuery, limit: number) => Promise<RowsPage<Row>>) | undefined
  /** Adds the data of the named columns to the rows that are about to be shown or exported. */
  withDetails?(rows: readonly Row[], columnNames: string[]): Promise<readonly Row[]>
  /** Set this if a record can have several rows. The record is then counted once in each group, and once in the total. */
  recordIdOf?(row: Row): string
  /** The day from which the rows are complete. It is set from `List.recordsBegin`. */
  completeFrom?: Day
}

/** A filter that the list applies itself. `label` and `blank` are message keys. */
export type ListFilter = {
  /** Its parameter. If a column has this name, the column gets no filter of its own. */
  name: string
  label: string
  /** A choice among `options` if omitted. A date that the list reads with `resolvePeriodEnd` can be a period's name. */
  kind?: 'date' | 'text'
  options?: readonly Option[]
  /** What the list shows without this filter, if that is not everything. Give it an option `all`, which lifts that limit. */
  blank?: string
}

/** What a list adds to its page, around the rows. */
export type ListPageParts = {
  above?: readonly Crumb[]
  /** The sentence that says what is shown. It is replaced when the reader filters by a column. */
  lead?: string | null
  /** The button for a new record. */
  add?: Link | null | false
  /** Further buttons. More than two go into a menu. */
  links?: Optional<Link>
  tabs?: readonly (Link & {current: boolean})[] | null
  years?: readonly {href: string; label?: string; year?: number; current?: boolean}[]
  quickFilters?: readonly (Link & {value: string | null})[]
  /** What the page says if the list has no rows although it is not filtered. */
  empty?: {why: string; todo?: string | null; action?: Link | null}
  /** The values that the slots of the list's own `view` need. */
  slots?: object
}

export type OpenedList<Row> = ListSource<Row> & {
  /** Replaces the declared title, as a title with a year does. */
  title?: string
  /** The columns on the page, at most seven besides those that are `under` another. The default is all. */
  shown?: readonly string[]
  /** The columns of the workbook. The default is all. A column that the page shows is always exported. */
  exported?: readonly string[]
  /** The address that a row opens. */
  href?(row: Row): string | null
  /**
   * Lets the reader tick rows, for the bulk actions of this `kind` of record. `idOf` is needed unless the row's `id` is the
   * record's, and gives null for a row that cannot be ticked. The actions' forms get the `suggested` values.
   */
  ticks?: {kind: string; idOf?(row: Row): string | null; suggested?: ListQuery}
  /** The buttons at the end of a row. */
  rowActions?(row: Row): Optional<Link | ReturnType<typeof confirmButton>>
  /**
   * The parameters that were added to the address, such as those of `List.liftedDefaults`. They are shown as chips, and
   * every link of the page keeps them.
   */
  implied?: ListQuery
  /** Loads the list's own filters. It is called only when their labels are needed. */
  filters?(): Awaitable<Optional<ListFilter>>
  /** The errors in what was typed into the list's own filters. The page shows them at their fields, and no rows. */
  problems?: readonly Problem[]
  /**
   * Adds a search box. `hint` is a message key. With `isOwn`, the list applies the parameter `q` itself. Otherwise the
   * texts on the page are searched. Names that must not appear in an address rule out a search box.
   */
  search?: {hint?: string; isOwn?: boolean}
  /**
   * The rows that tables and totals leave out unless the reader asks for them, such as drafts and cancelled records.
   * To group or filter by `column` is to ask for them.
   */
  uncounted?: {column: string; label: string; test(row: Row): boolean}
  /** Marks the page, printout, chart and workbook as secret. */
  isSecret?: boolean
  /** Marks them as secret only if they have such a row, and lets the reader leave these rows out. */
  isSecretRow?(row: Row): boolean
  /** What a reader must know to understand the figures. Page, chart and workbook show these notes. */
  notes?: readonly string[]
  page?(shown: {rows: readonly Row[]; total: number | null; isPlain: boolean}): Awaitable<ListPageParts>
  /** Logs that a page has disclosed these columns of these rows, as values or as totals. */
  recordRead?(read: {rows: readonly Row[]; columnNames: string[]}): Promise<void>
  /**
   * Builds the events of an export, in place of one event for the province with the number of rows. Where even that
   * number is a secret, return an event for each row, which only the readers of that record will see.
   */
  exportEvents?(read: {rows: readonly Row[]; columnNames: string[]}): NewEvent | NewEvent[]
  /** Builds the event of an export from the number of its rows. Unlike `exportEvents`, it keeps no rows in memory. */
  exportEventOf?(count: number): NewEvent
  /** Replaces the title as the name of the sheet of rows, where an import reads the period from that name. */
  sheetName?: string
  /** Keeps Thai terms in an English workbook, because an import reads them. */
  keepsStoredValues?: boolean
}

export const reportAreas = [
  'people',
  'audit',
  'performance',
  'committees',
  'complaints',
  'governance',
  'office',
] as const

/** A ready question, which is a stored view of its list. */
export type Report = {
  /** The message key of the question. It also identifies the report. */
  title: string
  /** Holds no fixed year or day, because a saved copy would keep it. */
  query: ListQuery
  /** Further words that people search for, in both languages. */
  keywords?: string
  /** Set this if the report uses a column that not all readers of the list have. */
  allows?(ability: Ability, actor: Actor): boolean
}

export type List<Row = unknown, Parent = unknown> = {
  path: string
  /** The message key of the list's name. */
  title: string
  /** Other users get 'not found'. */
  allows(ability: Ability, actor: Actor): boolean
  /** Loads the record to which the list belongs, and checks its permission. Such a list has no reports. */
  load?(ctx: Ctx, deps: Deps): Promise<Parent>
  /** Whether the rows can be counted and added up by group. */
  isGrouped: boolean
  /** Who may download the rows, among those who may open the list. `job` names the job that writes a long export. */
  exports: boolean | {allows?(ability: Ability, actor: Actor): boolean; job?: string}
  /** The heading under which the page of reports offers the list, its reports and the views that people save. */
  area?: (typeof reportAreas)[number]
  /** Keeps the list off the page of reports for those who may open it, but would find little more than themselves. */
  offers?(ability: Ability, actor: Actor): boolean
  reports?: readonly Report[]
  /**
   * The roles that see all the province's rows. Any other reader gets the message `note`, which says whose records the
   * list covers, and is never told that there are none.
   */
  coverage?: {wholeFor: readonly Role[]; note: string}
  /**
   * The parameters that narrow the list unless they are `all`, and what sets them to `all`. For a year or round, that
   * is a range on any of the `dates`. For a state, it is any question about the columns that its rows cannot have.
   */
  liftedDefaults?: Readonly<Record<string, 'dates' | readonly string[]>>
  /**
   * When the records of a list of events begin. A table shows an earlier period without rows as unknown, and a note
   * names the day.
   */
  recordsBegin?(db: Reader, today: Day): Promise<Day | null>
  /** A template that fills the slots `above`, `below`, `tools`, `searchForm` or `status` and ends by calling `lists/page`. */
  view?: string
  /** The number of rows on a page; 50 if omitted. */
  pageSize?: number
  /** @throws Refusal invalid if a filter cannot be read */
  open(request: ListRequest, parent: Parent): Awaitable<OpenedList<Row>>
}

declare module '#core' {
  interface Module {
    /** Loads all lists of the module. Its `pages` serve each with `serveList`. */
    lists?(): Promise<readonly List[]>
  }
}

export const defineList = <Row, Parent = undefined>(list: List<Row, Parent>): List<Row, Parent> => list

export const canExportList = ({exports}: List, {ability, actor}: Pick<Caller, 'ability' | 'actor'>): boolean =>
  typeof exports === 'boolean' ? exports : (exports.allows?.(ability, actor) ?? true)

export const isListReported = (list: List, {ability, actor}: Pick<Caller, 'ability' | 'actor'>): boolean =>
  list.area !== undefined &&
  hasOfficeRole(actor) &&
  list.allows(ability, actor) &&
  (list.offers?.(ability, actor) ?? true)

export const withoutEmpty = <T>(entries: Optional<T> = []): T[] => entries.filter((entry): entry is T => Boolean(entry))
