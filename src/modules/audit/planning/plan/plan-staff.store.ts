// Whether the auditors that a plan names will still be there.

import type {Reader} from '#core'
import type {Problem} from '#lib'
import {idsOf} from '#lib'
import {isGoneOn, lastDays} from '#modules/personnel'
import {fiscalYearEnd} from '#thai'
import {problemAt} from '#web/fields'
import type {AnnualAuditPlanTable, PlanItemTable} from '../../tables.ts'
import {auditorNames, postedAuditors} from '../auditor/auditor.store.ts'
import {monthsOfYear} from '../schedule/working-time.ts'

type Plan = Pick<AnnualAuditPlanTable, 'unitId' | 'fiscalYear'>
type Staffed = {months: readonly number[]; auditors: readonly string[]}

export const listsOf = ({months, auditors}: Pick<PlanItemTable, 'months' | 'auditors'>) => ({
  months: JSON.parse(months) as number[],
  auditors: JSON.parse(auditors) as string[],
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

/** Whether an auditor stays for the whole year. Otherwise nobody can be named in place of those who leave. */
export async function hasStayingAuditor(db: Reader, {unitId, fiscalYear}: Plan): Promise<boolean> {
  const ids = idsOf(await postedAuditors(db).select('official.id').where('official.unitId', '=', unitId).execute())
  const lastDayOf = await lastDays(db, ids)
  return ids.some((id) => !isGoneOn(lastDayOf(id, unitId), fiscalYearEnd(fiscalYear)))
}
