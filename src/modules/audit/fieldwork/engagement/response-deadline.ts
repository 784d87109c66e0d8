// The date by which the audited agency must respond to the draft report.
import type {Deps, Reader} from '#core'
import {loadRuleDeadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {field} from '#web'

const rule = 'comptroller-general/finding-responded'
const loadResponseDeadline = (deps: Deps, db: Reader) =>
  loadRuleDeadlines(deps, db, {answer: rule}, {days: {rule, name: 'days'}})

export const defaultResponseDueDate = async (deps: Deps, db: Reader, issuedOn: Day) =>
  (await loadResponseDeadline(deps, db)).dueOn('answer', {issuedOn, daysInLetter: 0})

/** Has no proposed value, because the default depends on the letter's date, which is typed on the same form. */
export const responseDueField = field.plannedDay({
  label: 'engagement.form.draftReport.due',
  help: 'engagement.form.draftReport.dueHelp',
  optional: true,
})

export const loadResponseDueWidgets = async (deps: Deps) => ({
  responseDueOn: {values: {days: (await loadResponseDeadline(deps, deps.db)).number('days', deps.clock.today())}},
})
