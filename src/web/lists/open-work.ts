// Builds the card that lists unfinished work from other years (partial `list/open-work`). Without it, a page that shows
// one year at a time would hide that work.
import type {Translate} from '#core'
import {type Day, fiscalYearOf} from '#thai'

type OpenItem = {label: string; note: string; href: string}

/** The maximum number of items on the card of unfinished work, and so the limit for its queries. */
export const maxUnfinishedWorkItems = 200
const maxUnfolded = 8

export function buildOpenWorkCard<Item extends OpenItem>(id: string, title: string, all: readonly Item[]) {
  if (all.length === 0) return null
  const items = all.slice(0, maxUnfinishedWorkItems).map((item) => ({...item, tone: 'attention'}))
  const rows = items.slice(0, maxUnfolded)
  const more = items.slice(maxUnfolded)
  return {id, title, rows, more, isCut: all.length >= maxUnfinishedWorkItems}
}

/**
 * Loads the card of unfinished work from earlier years. Returns null unless `year` is the current fiscal year, so that
 * other years show only their own records.
 */
export const loadPriorYearBacklogCard = async <Item extends OpenItem>(
  year: number,
  {today, t}: {today: Day; t: Translate},
  read: () => Promise<Item[]>,
) => (year === fiscalYearOf(today) ? buildOpenWorkCard('earlier', t('list.earlier'), await read()) : null)

/**
 * Builds links to the cards of unfinished work, for `partials/list/quick-filters`. The cards are below the list, so the
 * links make them visible without scrolling.
 */
export const buildUnfinishedWorkLinks = (...cards: ReturnType<typeof buildOpenWorkCard>[]) =>
  cards.flatMap((card) =>
    card ? {label: card.title, href: `#${card.id}`, value: card.rows.length + card.more.length} : [],
  )
