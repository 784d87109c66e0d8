// The engagements and plan items that the scheduling form offers, with default dates from the plan.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {fiscalYearEnd, fiscalYearStart} from '#thai'
import {nameOf} from '../../fieldwork/engagement/engagement.page.ts'
import type {UnopenedItem} from '../../fieldwork/engagement/engagement-list.store.ts'
import type {ToPlace} from './schedule.store.ts'
import {monthsIn} from './working-time.ts'

/** An engagement or plan item as an option in the scheduling form. */
export type Placeable = {
  value: string
  year: number
  label: string
  fromDay: Day | null
  toDay: Day | null
  personDays: number
}

export const placeablesOf = (
  engagements: readonly ToPlace[],
  items: readonly (UnopenedItem & {year: number})[],
  t: Translate,
): Placeable[] => [
  ...engagements.map((row) => ({
    value: `engagement.${row.id}`,
    year: row.planYear,
    label: `${nameOf(row, t)} · ${row.title}`,
    ...firstMonths(row.planYear, row.months),
    personDays: Math.max(1, row.personDays - row.placed),
  })),
  ...items.map((item) => ({
    value: `item.${item.lineageId}`,
    year: item.year,
    label: t('schedule.itemToOpen', {year: item.year, what: item.what}),
    ...firstMonths(item.year, readJson(item.months)),
    personDays: item.personDays,
  })),
]

/** Returns the dates of the first run of consecutive planned months. */
function firstMonths(year: number, planned: readonly number[]) {
  const all = monthsIn({fromDay: fiscalYearStart(year), toDay: fiscalYearEnd(year)})
  const first = all.findIndex(({month}) => planned.includes(month))
  if (first < 0) return {fromDay: null, toDay: null}
  const gap = all.findIndex(({month}, at) => at > first && !planned.includes(month))
  return {fromDay: all[first]?.fromDay ?? null, toDay: all[(gap < 0 ? all.length : gap) - 1]?.toDay ?? null}
}
