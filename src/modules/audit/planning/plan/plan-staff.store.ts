// Checks a plan's staffing: whether its auditors will still be in the unit, whether they are barred from their audits,
// and whether the headcount is right.

import {loadRecordEvents, type Reader} from '#core'
import {type Message, type Problem, pluckIds, readJson} from '#lib'
import {isAfterLastServiceDay, loadLastServiceDayLookup} from '#modules/personnel'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {buildFieldError} from '#web/fields'
import {loadImpairmentRecords} from '../../fieldwork/team/impairment.store.ts'
import {findImpairments} from '../../fieldwork/team/impairment.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, PlanItemTable} from '../../tables.ts'
import {loadAuditorBatchAsOf, loadAuditorNames, selectCurrentAuditors} from '../auditor/auditor.store.ts'
import {listFiscalYearMonths} from '../schedule/working-time.ts'
import {listEngagementsByLineage} from './carry-over.store.ts'
import {listPlanEditionItems} from './plan-item.store.ts'

type Plan = Pick<AnnualAuditPlanTable, 'unitId' | 'fiscalYear'>
type Staffed = {months: readonly number[]; auditors: readonly string[]}

export const parsePlanItemMonthsAndAuditors = ({months, auditors}: Pick<PlanItemTable, 'months' | 'auditors'>) => ({
  months: readJson(months),
  auditors: readJson(auditors),
})

export const firstPlannedMonth = (year: number, months: readonly number[]) =>
  listFiscalYearMonths(year).find(({month}) => months.includes(month))

/**
 * Lists the plan's auditors who leave before the year ends, each with the assigned items that start after their last
 * day.
 */
export async function listDepartingAuditors<I extends Staffed>(
  db: Reader,
  {unitId, fiscalYear}: Plan,
  items: readonly I[],
) {
  const ids = [...new Set(items.flatMap(({auditors}) => auditors))]
  const lastDayOf = await loadLastServiceDayLookup(db, ids)
  const leavers = ids.flatMap((id) => {
    const lastDay = lastDayOf(id, unitId)
    return lastDay && lastDay < fiscalYearEnd(fiscalYear) ? [{id, lastDay}] : []
  })
  const names = leavers.length > 0 ? await loadAuditorNames(db, ids) : null
  return leavers.map(({id, lastDay}) => ({
    id,
    name: names?.get(id) ?? '',
    lastDay,
    items: items.filter(
      ({auditors, months}) => auditors.includes(id) && lastDay < (firstPlannedMonth(fiscalYear, months)?.fromDay ?? ''),
    ),
  }))
}

export const validatePlanStaffing = async (db: Reader, plan: Plan, items: readonly Staffed[]): Promise<Problem[]> =>
  (await listDepartingAuditors(db, plan, items)).flatMap(({items: later, ...who}) =>
    later.length > 0 ? [buildFieldError('auditors', 'official.leavesBefore', who)] : [],
  )

const listPostedAuditorIds = async (db: Reader, unitId: string) =>
  pluckIds(await selectCurrentAuditors(db).select('official.id').where('official.unitId', '=', unitId).execute())

/** Whether at least one auditor stays for the whole year, and can therefore replace those who leave. */
export async function hasAuditorUntilYearEnd(db: Reader, {unitId, fiscalYear}: Plan): Promise<boolean> {
  const ids = await listPostedAuditorIds(db, unitId)
  const lastDayOf = await loadLastServiceDayLookup(db, ids)
  return ids.some((id) => !isAfterLastServiceDay(lastDayOf(id, unitId), fiscalYearEnd(fiscalYear)))
}

export type PlannedAuditWithStaff = Staffed &
  Pick<PlanItemTable, 'what' | 'agencyId' | 'kind'> & {lineageId?: string | undefined; agencies?: {agencyId: string}[]}

/**
 * Adds a `barred` list to each plan item: the assigned auditors who may not do that audit because they are not
 * independent of it. An audit that has no engagement yet is checked as if it started in its first planned month.
 */
export async function withBarredAuditors(
  db: Reader,
  {unitId, fiscalYear}: Plan,
  items: readonly PlannedAuditWithStaff[],
  today: Day,
) {
  const engagements = await listEngagementsByLineage(
    db,
    unitId,
    items.flatMap(({lineageId}) => lineageId ?? []),
  )
  const all = items.map((item) => {
    const {lineageId, agencyId, kind, months} = item
    const agencyIds = (item.agencies ?? [item]).map((each) => each.agencyId)
    const opened = engagements.find(({id, planItemId, cancelledOn}) => (planItemId ?? id) === lineageId && !cancelledOn)
    const firstDay = firstPlannedMonth(fiscalYear, months)?.fromDay ?? today
    const startedOn = firstDay > today ? firstDay : today
    return {item, opened, audit: opened ?? {id: '', unitId, agencyId, agencyIds, kind, startedOn}}
  })
  const ids = [...new Set(items.flatMap(({auditors}) => auditors))]
  const recordsOf = await loadImpairmentRecords(
    db,
    all.map(({audit}) => audit),
    ids,
    today,
  )
  return all.map(({item, opened, audit}) => {
    const records = recordsOf(audit)
    const isOver = opened?.reportSubmittedOn || fiscalYearEnd(fiscalYear) < today
    // Before an engagement is opened, ignore most of the chief audit executive's conflicts of interest. The chief can
    // resolve them later by disclosing them. The exception is the cooling-off period after working for the audited
    // agency (`look-back`), which always bars the chief.
    const found = (isOver ? [] : findImpairments(records, audit, today)).filter(
      ({bars, kind, officialId}) => bars && (opened || kind === 'look-back' || !records.chiefs.includes(officialId)),
    )
    return {...item, barred: item.auditors.filter((id) => found.some(({officialId}) => officialId === id))}
  })
}

/**
 * Builds a warning for each auditor who is barred from an assigned item. The warnings omit the reason, which may be
 * private.
 */
export async function listBarredAuditorWarnings(
  db: Reader,
  plan: Plan,
  items: readonly PlannedAuditWithStaff[],
  today: Day,
) {
  const found = await withBarredAuditors(db, plan, items, today)
  const ids = found.flatMap(({barred}) => barred)
  const names = ids.length > 0 ? await loadAuditorNames(db, ids) : null
  return found.flatMap(({what, barred}) =>
    barred.map((id): Message => ({key: 'auditHandover.barred', values: {what, name: names?.get(id) ?? ''}})),
  )
}

const withLists = (item: PlanItemTable) => ({...item, ...parsePlanItemMonthsAndAuditors(item)})

/** Counts the unit's auditors at the start of the year or today, whichever is more. */
export async function countAuditorsForYear(db: Reader, {unitId, fiscalYear}: Plan): Promise<number> {
  const start = fiscalYearStart(fiscalYear)
  const now = await listPostedAuditorIds(db, unitId)
  const posted = await loadAuditorBatchAsOf(db, {after: null, limit: Number.POSITIVE_INFINITY}, start)
  const atStart = pluckIds(posted.filter((each) => each.unitId === unitId))
  const lastDayOf = await loadLastServiceDayLookup(db, [...now, ...atStart])
  const count = (ids: string[]) => ids.filter((id) => !isAfterLastServiceDay(lastDayOf(id, unitId), start)).length
  return Math.max(1, count(now), count(atStart))
}

/**
 * Returns the plan edition with its number of auditors updated from the personnel register. The number is updated only
 * in the draft of a first edition, and only if no user has entered a different number.
 */
export async function withCurrentAuditorCount(
  db: Reader,
  plan: Plan,
  edition: PlanEditionTable,
): Promise<PlanEditionTable> {
  if (edition.state !== 'draft' || edition.number > 1 || edition.earlierOn) return edition
  const auditors = await countAuditorsForYear(db, plan)
  if (auditors === edition.auditors) return edition
  const history = await loadRecordEvents(db, 'AnnualAuditPlan', edition.planId, 10_000)
  const isTyped = history.some(({type, payload}) => type.endsWith('.foundation-settled') && payload?.after?.auditors)
  return isTyped ? edition : {...edition, auditors}
}

/**
 * Lists staffing warnings for an annual plan that is a draft or awaits approval. It warns if the plan counts more
 * auditors than the personnel register has, or assigns an auditor to an audit that they may not perform.
 */
export async function listPlanStaffWarnings(
  db: Reader,
  plan: Plan,
  edition: PlanEditionTable,
  today: Day,
): Promise<Message[]> {
  if (edition.state !== 'draft' && edition.state !== 'proposed') return []
  const {auditors} = await withCurrentAuditorCount(db, plan, edition)
  const registered = await countAuditorsForYear(db, plan)
  return [
    ...(auditors > registered ? [{key: 'auditHandover.headcount', values: {auditors, registered}}] : []),
    ...(await listBarredAuditorWarnings(db, plan, (await listPlanEditionItems(db, edition.id)).map(withLists), today)),
  ]
}
