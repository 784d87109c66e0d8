// A page with one list (view `list`): each row has a name, which leads to its page, and a cell for each column.
import type {Translate} from '#core'
import type {Crumb} from '../rendering/page.ts'

type Badge = {tone: string; label: string}
export type NamedListItem = {href: string | null; name: string; under?: string | null}

export type Column<Item> = {
  /** The message key of the heading. */
  label: string
  /** Returns the content of a row's cell, or null if there is none yet. */
  of: (item: Item) => string | Badge | null
  as?: 'nowrap' | 'number'
  /** In a list that can be sorted, the name of the `ListColumn` by which a click on the heading sorts. */
  name?: string
}

export type ListPageOptions = {
  title: string
  crumbs?: Crumb[]
  lead?: string
  /** The path of the form for a new record, if the reader may add one. */
  add?: string | null
  addLabel?: string
  /** A link to a secondary way of adding a record. */
  otherAdd?: {label: string; href: string} | null
  tabs?: object[] | null
  tabsLabel?: string
  /**
   * If true, the tabs are fiscal years and are shown as a year selector. The page's model must then include `earlier`,
   * the card that lists unfinished work from earlier years (see `loadPriorYearBacklogCard`).
   */
  tabsAreYears?: boolean
  empty: {why: string; todo: string | null; action: {label: string; href: string} | null}
}

const listDefaults = {
  lead: null,
  export: null,
  add: null,
  addLabel: null,
  otherAdd: null,
  tabs: null,
  tabsLabel: null,
  tabsAreYears: false,
  next: null,
  pager: null,
  arrangement: null,
  counts: null,
  headSort: null,
}

/**
 * Builds the view model of a list page. `head` is the message key of the first column's heading.
 */
export const listPage = <P extends ListPageOptions, Item extends NamedListItem>(
  place: P,
  head: string,
  items: readonly Item[],
  columns: readonly Column<Item>[],
  t: Translate,
) => ({
  ...(listDefaults as Omit<typeof listDefaults, keyof P>),
  ...place,
  head: t(head),
  columns: columns.map(({label, as, name = null}) => ({
    label: t(label),
    as: as === 'number' ? as : null,
    name,
    sort: null,
  })),
  items: items.map((item) => ({
    ...item,
    under: item.under ?? null,
    cells: columns.map(({label, of, as = null}) => {
      const input = of(item)
      const [text, badge] = typeof input === 'string' ? [input, null] : [null, input]
      return {label: t(label), as, text, badge}
    }),
  })),
  total: items.length,
})
