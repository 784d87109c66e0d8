import type {Reader} from '#core'
import type {FormToFixBreachContext, RuleSubject} from '#core/rules'
import {defineCalendarDuty, defineSingleActionDutyFacts} from '#modules/compliance'
import {addDays, type Day} from '#thai'
import {civilServantStaffKind, employeeStaffKind, type RoundKey, roundPath, roundsPath} from './round/round.ts'
import {findFormToFixSalaryOrderBreach} from './rule-subject/resolving-forms.store.ts'
import {orderDuties, wordNextRoundStep} from './tasks.ts'

/**
 * Builds the common settings for the recurring legal duty to issue salary increase orders. A salary round fulfils the
 * duty for the work period that ends the day before the increase takes effect. For example, the round of 1 April covers
 * the period ending on 31 March.
 */
const buildRoundDuty = (staffKind: RoundKey['staffKind']) =>
  ({
    owedBy: 'province',
    record: 'SalaryRound',
    action: 'edit',
    keeper: 'hr-head',
    async rows(db: Reader, unitId: string) {
      const rounds = db.selectFrom('salaryRound').select(['id', 'effectiveOn', 'orderedOn'])
      const rows = await rounds.where('unitId', '=', unitId).where('staffKind', '=', staffKind).execute()
      return rows.map((row) => ({...row, day: addDays(row.effectiveOn, -1)}))
    },
    href: () => roundsPath,
    form: ({endsOn}: {endsOn: Day}, _fact: string, context: FormToFixBreachContext) =>
      findFormToFixSalaryOrderBreach({staffKind, effectiveOn: addDays(endsOn, 1)}, context),
    recordHref: roundPath,
  }) as const

/** Once a period has a round, the Today page words the period's deadline as that round's next step. */
const withRoundWording = (duty: RuleSubject): RuleSubject => ({
  ...duty,
  deadlineTask: async (deadline, deps) =>
    (await wordNextRoundStep(deadline, deps)) ?? (await duty.deadlineTask?.(deadline, deps)) ?? null,
})

export const calendarDuties = [
  defineCalendarDuty({
    ...buildRoundDuty(civilServantStaffKind),
    ...orderDuties.civilServants,
    subject: defineSingleActionDutyFacts('pay-rise-half-year', {
      th: 'การออกคำสั่งเลื่อนเงินเดือน',
      en: 'order of salary increases',
    }),
    facts: ({endsOn, beginsOn, row}) =>
      row || endsOn >= beginsOn ? {countsFrom: addDays(endsOn, 1), doneOn: row?.orderedOn ?? null} : null,
    task: 'calendarDuty.task.salary',
  }),
  defineCalendarDuty({
    ...buildRoundDuty(employeeStaffKind),
    ...orderDuties.employees,
    subject: defineSingleActionDutyFacts('employee-rise-year', {
      th: 'การออกคำสั่งเลื่อนค่าตอบแทน',
      en: 'order of wage increases',
    }),
    // Require a wage increase order for government employees only in a year for which a salary round was started.
    // Nothing else tells Mukda that the province is the one that orders these increases.
    facts: ({row}) => (row ? {countsFrom: row.effectiveOn, doneOn: row.orderedOn} : null),
    task: 'calendarDuty.task.wages',
  }),
].map(withRoundWording)
