// Proposes the months of carried-over audits and suggested items in a new year's plan.
import type {Reader} from '#core'
import {holidayCalendar} from '#services/settings'
import {listPeriodsAfterDeparture} from '../../fieldwork/team/departure.store.ts'
import {parsePlanItemMonthsAndAuditors, withBarredAuditors} from '../plan/plan-staff.store.ts'
import {listAuditorFreeDays} from '../schedule/free-days.ts'
import {listAuditorAbsences} from '../schedule/schedule.store.ts'
import {fiscalYearSpan, intersectSpans, listMonthsInSpan} from '../schedule/working-time.ts'
import {estimateRemainingPersonDays, findDuplicatePlanItem, type NewYearPlanData} from './new-year.store.ts'
import {assignAuditsToMonths, type MonthlyCapacity} from './spread-months.ts'
import {listRemainingFiscalMonths, type PlanItemSuggestion} from './suggestions.ts'

/** Each auditor's working days by month from today on, less recorded absences and the days after a known departure. */
async function readCapacity(db: Reader, {unitId, year, today, postedIds}: NewYearPlanData): Promise<MonthlyCapacity[]> {
  const {fromDay, toDay} = fiscalYearSpan(year)
  const rest = {fromDay: today > fromDay ? today : fromDay, toDay}
  const leaves = [
    ...(await listAuditorAbsences(db, postedIds, rest)),
    ...(await listPeriodsAfterDeparture(db, unitId, postedIds, rest)),
  ]
  const diary = {slots: [], leaves, calendar: await holidayCalendar(db)}
  return listMonthsInSpan(rest).flatMap((month) =>
    postedIds.map((officialId) => ({
      officialId,
      month: month.month,
      days: listAuditorFreeDays(diary, officialId, intersectSpans(month, rest) ?? month).length,
    })),
  )
}

/**
 * Proposes the months in which to carry out the audits of a new plan. The auditors' free days go first to unfinished
 * audits of earlier years that have not been carried over or dropped yet, because the user may carry them over after
 * drafting the plan. Selected suggestions come next, and unselected suggestions last.
 * @returns functions that return the months for the ID of an unfinished audit or a suggestion
 */
export async function proposeAuditMonths(
  db: Reader,
  read: NewYearPlanData,
  suggestions: readonly PlanItemSuggestion[] = [],
) {
  const {unitId, year, today, postedIds} = read
  const openMonths = listRemainingFiscalMonths(read)
  type Audit = Pick<Parameters<typeof withBarredAuditors>[2][number], 'what' | 'agencyId' | 'kind' | 'lineageId'>
  async function withBars<A extends Audit>(audits: readonly A[]) {
    const staffed = audits.map((audit) => ({...audit, months: openMonths, auditors: postedIds}))
    const judged = audits.length > 0 ? await withBarredAuditors(db, {unitId, fiscalYear: year}, staffed, today) : []
    return audits.map((audit, at) => {
      const barred = judged[at]?.barred ?? []
      // If no auditor of the unit may work on this audit, it is scheduled as if all of them could. The audit still
      // needs months in the plan, and will be staffed in another way.
      return {...audit, barred: barred.length < postedIds.length ? barred : []}
    })
  }
  const unfinished = []
  for (const audit of read.unfinished) {
    if (audit.isDecided || audit.isCancelled || findDuplicatePlanItem(read, audit)) continue
    const {id, what, agencyId, item, engagement} = audit
    const kind = item?.kind ?? engagement?.kind ?? 'compliance'
    const personDays = await estimateRemainingPersonDays(db, audit, read)
    unfinished.push({id, lineageId: id, what, agencyId, kind, personDays, months: [], times: 1, isUrgent: true})
  }
  // Prefix the suggestions' IDs, because they share one map with the unfinished audits. A suggestion to repeat an
  // unfinished audit can have that audit's ID.
  const suggested = await withBars(
    suggestions.map(({id, isTicked, values}) => ({...values, id: `suggestion.${id}`, isTicked, isUrgent: false})),
  )
  const planned = await withBars(read.planned.map((item) => ({...item, ...parsePlanItemMonthsAndAuditors(item)})))
  const chosen = assignAuditsToMonths({openMonths, capacity: await readCapacity(db, read), planned}, [
    await withBars(unfinished),
    suggested.filter(({isTicked}) => isTicked),
    suggested.filter(({isTicked}) => !isTicked),
  ])
  const firstMonths = {months: openMonths.slice(0, 3), fits: true}
  return {
    ofUnfinished: (id: string) => chosen.get(id) ?? firstMonths,
    ofSuggestion: (id: string) => chosen.get(`suggestion.${id}`) ?? firstMonths,
  }
}
