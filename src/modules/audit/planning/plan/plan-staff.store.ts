// Whether the auditors that a plan names will still be there, may do its audits, and are as many as it says.

import {historyOf, type Reader} from '#core'
import {idsOf, type Message, type Problem, readJson} from '#lib'
import {isGoneOn, lastDays} from '#modules/personnel'
import {type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {problemAt} from '#web/fields'
import {impairmentRecords} from '../../fieldwork/team/impairment.store.ts'
import {findImpairments} from '../../fieldwork/team/impairment.ts'
import type {AnnualAuditPlanTable, PlanEditionTable, PlanItemTable} from '../../tables.ts'
import {auditorNames, auditorsToJudgeOn, postedAuditors} from '../auditor/auditor.store.ts'
import {monthsOfYear} from '../schedule/working-time.ts'
import {engagementsOfLineages} from './carry-over.store.ts'
import {itemsOf} from './plan-item.store.ts'

type Plan = Pick<AnnualAuditPlanTable, 'unitId' | 'fiscalYear'>
type Staffed = {months: readonly number[]; auditors: readonly string[]}

export const listsOf = ({months, auditors}: Pick<PlanItemTable, 'months' | 'auditors'>) => ({
  months: readJson(months),
  auditors: readJson(auditors),
})

export const firstMonthOf = (year: number, months: readonly number[]) =>
  monthsOfYear(year).find(({month}) => months.includes(month))

/** Those named who leave before the year ends, each with his items that begin only after that. */
export async function leaversOf<I extends Staffed>(db: Reader, {unitId, fiscalYear}: Plan, items: readonly I[]) {
  const ids = [...new Set(items.flatMap(({auditors}) => auditors))]
  const lastDayOf = await lastDays(db, ids)
  const leavers = ids.flatMap((id) => {
    const lastDay = lastDayOf(id, unitId)
    return lastDay && lastDay < fiscalYearEnd(fiscalYear) ? [{id, lastDay}] : []
  })
  const names = leavers.length > 0 ? await auditorNames(db, ids) : null
  return leavers.map(({id, lastDay}) => ({
    id,
    name: names?.get(id) ?? '',
    lastDay,
    items: items.filter(
      ({auditors, months}) => auditors.includes(id) && lastDay < (firstMonthOf(fiscalYear, months)?.fromDay ?? ''),
    ),
  }))
}

export const staffProblems = async (db: Reader, plan: Plan, items: readonly Staffed[]): Promise<Problem[]> =>
  (await leaversOf(db, plan, items)).flatMap(({items: later, ...who}) =>
    later.length > 0 ? [problemAt('auditors', 'official.leavesBefore', who)] : [],
  )

const postedIn = async (db: Reader, unitId: string) =>
  idsOf(await postedAuditors(db).select('official.id').where('official.unitId', '=', unitId).execute())

/** Whether an auditor stays for the whole year. Otherwise nobody can be named in place of those who leave. */
export async function hasStayingAuditor(db: Reader, {unitId, fiscalYear}: Plan): Promise<boolean> {
  const ids = await postedIn(db, unitId)
  const lastDayOf = await lastDays(db, ids)
  return ids.some((id) => !isGoneOn(lastDayOf(id, unitId), fiscalYearEnd(fiscalYear)))
}

export type StaffedAudit = Staffed &
  Pick<PlanItemTable, 'what' | 'agencyId' | 'kind'> & {lineageId?: string | undefined}

/** Each item with the auditors whom its team would refuse. One that is not opened is judged as in its first month. */
export async function withBarred(db: Reader, {unitId, fiscalYear}: Plan, items: readonly StaffedAudit[], today: Day) {
  const engagements = await engagementsOfLineages(
    db,
    unitId,
    items.flatMap(({lineageId}) => lineageId ?? []),
  )
  const all = items.map((item) => {
    const {lineageId, agencyId, kind, months} = item
    const opened = engagements.find(({id, planItemId, cancelledOn}) => (planItemId ?? id) === lineageId && !cancelledOn)
    const firstDay = firstMonthOf(fiscalYear, months)?.fromDay ?? today
    const startedOn = firstDay > today ? firstDay : today
    return {item, opened, audit: opened ?? {id: '', unitId, agencyId, kind, startedOn}}
  })
  const ids = [...new Set(items.flatMap(({auditors}) => auditors))]
  const recordsOf = await impairmentRecords(
    db,
    all.map(({audit}) => audit),
    ids,
    today,
  )
  return all.map(({item, opened, audit}) => {
    const records = recordsOf(audit)
    const isOver = opened?.reportSubmittedOn || fiscalYearEnd(fiscalYear) < today
    // the head of the unit can lift the other bars by a disclosure, but only once the audit is opened
    const found = (isOver ? [] : findImpairments(records, audit, today)).filter(
      ({bars, kind, officialId}) => bars && (opened || kind === 'look-back' || !records.chiefs.includes(officialId)),
    )
    return {...item, barred: item.auditors.filter((id) => found.some(({officialId}) => officialId === id))}
  })
}

/** They give no reason, which may be private. */
export async function barWarnings(db: Reader, plan: Plan, items: readonly StaffedAudit[], today: Day) {
  const found = await withBarred(db, plan, items, today)
  const ids = found.flatMap(({barred}) => barred)
  const names = ids.length > 0 ? await auditorNames(db, ids) : null
  return found.flatMap(({what, barred}) =>
    barred.map((id): Message => ({key: 'auditHandover.barred', values: {what, name: names?.get(id) ?? ''}})),
  )
}

const withLists = (item: PlanItemTable) => ({...item, ...listsOf(item)})

/** The auditors with whom the year begins, or those of today if they have become more. */
export async function headcount(db: Reader, {unitId, fiscalYear}: Plan): Promise<number> {
  const start = fiscalYearStart(fiscalYear)
  const now = await postedIn(db, unitId)
  const posted = await auditorsToJudgeOn(db, {after: null, limit: 50}, start)
  const atStart = idsOf(posted.filter((each) => each.unitId === unitId))
  const lastDayOf = await lastDays(db, [...now, ...atStart])
  const count = (ids: string[]) => ids.filter((id) => !isGoneOn(lastDayOf(id, unitId), start)).length
  return Math.max(1, count(now), count(atStart))
}

/** The number of auditors in a first draft follows the register, until somebody types another. */
export async function withHeadcount(db: Reader, plan: Plan, edition: PlanEditionTable): Promise<PlanEditionTable> {
  if (edition.state !== 'draft' || edition.number > 1 || edition.earlierOn) return edition
  const auditors = await headcount(db, plan)
  if (auditors === edition.auditors) return edition
  const history = await historyOf(db, 'AnnualAuditPlan', edition.planId, 10_000)
  const isTyped = history.some(({type, payload}) => type.endsWith('.foundation-settled') && payload?.after?.auditors)
  return isTyped ? edition : {...edition, auditors}
}

/** What a drafted or proposed edition says of its auditors that the records contradict. */
export async function staffWarnings(db: Reader, plan: Plan, edition: PlanEditionTable, today: Day): Promise<Message[]> {
  if (edition.state !== 'draft' && edition.state !== 'proposed') return []
  const {auditors} = await withHeadcount(db, plan, edition)
  const registered = await headcount(db, plan)
  return [
    ...(auditors > registered ? [{key: 'auditHandover.headcount', values: {auditors, registered}}] : []),
    ...(await barWarnings(db, plan, (await itemsOf(db, edition.id)).map(withLists), today)),
  ]
}
