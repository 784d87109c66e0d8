// The card (partial `list/open-work`) that keeps unfinished work in sight on a page that shows only one year.
import type {Translate} from '#core'
import {type Day, fiscalYearOf} from '#thai'

type OpenItem = {label: string; note: string; href: string}

/** A query for the card needs no more rows than this. */
export const maxOpenItems = 200
const maxUnfolded = 8

export function openWork(id: string, title: string, all: readonly OpenItem[]) {
  if (all.length === 0) return null
  const items = all.slice(0, maxOpenItems).map((item) => ({...item, tone: 'attention'}))
  const rows = items.slice(0, maxUnfolded)
  const more = items.slice(maxUnfolded)
  return {id, title, rows, more, isCut: all.length >= maxOpenItems}
}

/** Only the page of the present fiscal year has it, so that any other year shows nothing but itself. */
export const earlierWork = async (
  year: number,
  {today, t}: {today: Day; t: Translate},
  read: () => Promise<OpenItem[]>,
) => (year === fiscalYearOf(today) ? openWork('earlier', t('list.earlier'), await read()) : null)

/** Links for `partials/list/quick-filters`, which announce on the first screen the cards that stand below the rows. */
export const linksToOpenWork = (...cards: ReturnType<typeof openWork>[]) =>
  cards.flatMap((card) =>
    card ? {label: card.title, href: `#${card.id}`, value: card.rows.length + card.more.length} : [],
  )
