import {actSubject, calendarDuty} from '#modules/compliance'
import {addDays} from '#thai'
import {officials, roundPath, roundsPath} from './round/round.ts'

/** An increase belongs to the half-year that it rewards, and takes effect on the day after it. */
export const increaseDuty = calendarDuty({
  rule: 'civil-service/pay-rise-ordered',
  months: 6,
  owedBy: 'province',
  subject: actSubject('pay-rise-half-year', {th: 'การออกคำสั่งเลื่อนเงินเดือน', en: 'order of salary increases'}),
  record: 'SalaryRound',
  action: 'edit',
  keeper: 'hr-head',
  async rows(db, unitId) {
    const rounds = db.selectFrom('salaryRound').select(['id', 'effectiveOn', 'orderedOn'])
    const rows = await rounds.where('unitId', '=', unitId).where('staffKind', '=', officials).execute()
    return rows.map((row) => ({...row, day: addDays(row.effectiveOn, -1)}))
  },
  facts: ({endsOn, beginsOn, row}) =>
    row || endsOn >= beginsOn ? {countsFrom: addDays(endsOn, 1), doneOn: row?.orderedOn ?? null} : null,
  href: () => roundsPath,
  recordHref: roundPath,
  task: 'calendarDuty.task.salary',
})
