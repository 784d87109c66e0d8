// The engagements and plan items that the scheduling form offers, with default dates from the plan.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {formatEngagementNumber} from '../../fieldwork/engagement/engagement.page.ts'
import type {UnopenedPlanItem} from '../../fieldwork/engagement/engagement-list.store.ts'
import type {SchedulableEngagement} from './schedule.store.ts'
import {listFiscalYearMonths} from './working-time.ts'

/** An engagement or plan item as an option in the scheduling form. */
export type SchedulableOption = {
  value: string
  year: number
  label: string
  fromDay: Day | null
  toDay: Day | null
  personDays: number
}

export const buildSchedulableAuditOptions = (
  engagements: readonly SchedulableEngagement[],
  items: readonly (UnopenedPlanItem & {year: number})[],
  today: Day,
  t: Translate,
): SchedulableOption[] => [
  ...engagements.map((row) => ({
    value: `engagement.${row.id}`,
    year: row.planYear,
    label: `${formatEngagementNumber(row, t)} · ${row.title}`,
    ...firstPlannedPeriod(row.planYear, row.months, today),
    personDays: Math.max(1, row.personDays - row.placed),
  })),
  ...items.map((item) => ({
    value: `item.${item.lineageId}`,
    year: item.year,
    label: t('schedule.itemToOpen', {year: item.year, what: item.what}),
    ...firstPlannedPeriod(item.year, readJson(item.months), today),
    personDays: item.personDays,
  })),
]

/**
 * Returns the date range of the first unbroken series of planned months in a fiscal year. For example, November,
 * December and March give 1 November to 31 December. Days that have passed are left out.
 */
export function firstPlannedPeriod(year: number, planned: readonly number[], today: Day) {
  const all = listFiscalYearMonths(year)
    .filter(({toDay}) => toDay >= today)
    .map((month) => (month.fromDay < today ? {...month, fromDay: today} : month))
  const first = all.findIndex(({month}) => planned.includes(month))
  if (first < 0) return {fromDay: null, toDay: null}
  const gap = all.findIndex(({month}, at) => at > first && !planned.includes(month))
  return {fromDay: all[first]?.fromDay ?? null, toDay: all[(gap < 0 ? all.length : gap) - 1]?.toDay ?? null}
}
