// HR's salary tasks. A round under way is one row on the Today page, which has a date while a rule sets one.
import {type Caller, can, type Deps, rowById} from '#core'
import type {RuleSubject} from '#core/rules'
import {sumCounts} from '#lib'
import {
  dutyPeriodId,
  dutyPeriodOnDate,
  findNextRequiredFact,
  listRuleDeadlines,
  type RuleDeadline,
} from '#modules/compliance'
import {orderPath} from '#modules/personnel'
import type {Task} from '#services/tasks'
import {addDays} from '#thai'
import {amendmentsPath, isEmployeeRound, roundPath} from './round/round.ts'
import {salaryResultNotificationRuleId} from './rule-subject/letter-occurrences.ts'
import type {SalaryRoundTable} from './tables.ts'
import {countLinesToAmendByUnit, listRoundsUnderWay, type RoundUnderWay} from './tasks.store.ts'

/** The recurring duties to order the increases, each with the length of its period. */
export const orderDuties = {
  civilServants: {rule: 'civil-service/pay-rise-ordered', months: 6},
  employees: {rule: 'civil-service/employee-rise-ordered'},
} as const

const ruleIds = [...Object.values(orderDuties).map(({rule}) => rule), salaryResultNotificationRuleId]

/** Whether a deadline is that of a round's next step: its first order, and then the publication of its percentages. */
function isDeadlineOfNextStep(round: SalaryRoundTable, {ruleId, subjectId, occurrence}: RuleDeadline): boolean {
  if (ruleId === salaryResultNotificationRuleId) return subjectId === round.id && !occurrence && !round.publishedOn
  const duty: {rule: string; months?: 6} = orderDuties[isEmployeeRound(round) ? 'employees' : 'civilServants']
  const {startsOn} = dutyPeriodOnDate(duty, addDays(round.effectiveOn, -1))
  return ruleId === duty.rule && subjectId === dutyPeriodId(round.unitId, startsOn)
}

/**
 * Returns the URL of the form for HR's next task in a salary round. An open round gets no URL, because its next task
 * depends on each official's data, which is not loaded here. If several orders are waiting, the URL is that of one
 * order, whose form also processes the others.
 */
function findNextForm({id, state, unissued: [order, ...others]}: RoundUnderWay): Pick<Task, 'form'> {
  if (!order) return state === 'ordered' ? {form: `${roundPath(id)}/notification`} : {}
  if (others.length > 0 || order.state === 'proposed') return {}
  return {form: `${orderPath(order.id)}/${order.state === 'draft' ? 'proposal' : 'issue'}`}
}

const nameRound = (round: SalaryRoundTable) => ({
  key: `salaryRound.${isEmployeeRound(round) ? 'nameOfEmployees' : 'name'}`,
  values: {day: round.effectiveOn},
})

const buildRoundTask = (round: RoundUnderWay): Task => ({
  label: {key: `salaryRound.task.${round.publishedOn && round.sentToPayerOn ? 'settled' : round.state}`},
  about: nameRound(round),
  href: roundPath(round.id),
  ...findNextForm(round),
})

/** Words a deadline as the next step of its round. Returns undefined if it is not the deadline of such a step. */
export async function wordNextRoundStep(deadline: RuleDeadline, {db}: Deps): Promise<Task | undefined> {
  const round = (await listRoundsUnderWay(db)).find((each) => isDeadlineOfNextStep(each, deadline))
  // Officials wait for a round that has begun, so it is not put off until the week before its deadline.
  return round && {...buildRoundTask(round), kind: 'request', isAboutPublic: true}
}

/** Words the duty to publish a round's results and to notify each official of theirs. */
export const wordNotificationDeadline: RuleSubject['deadlineTask'] = async (deadline, deps) => {
  if (deadline.ruleId !== salaryResultNotificationRuleId) return {}
  const nextStep = await wordNextRoundStep(deadline, deps)
  if (nextStep) return nextStep
  const round = await rowById(deps.db, 'salaryRound', deadline.subjectId)
  const step =
    !deadline.occurrence && findNextRequiredFact(deps, deadline) === 'resultsPublishedOn' ? 'results' : 'letters'
  return {label: {key: `salaryRound.task.${step}`}, ...(round && {about: nameRound(round), isAboutPublic: true})}
}

/** Lists the amendments, and the rounds under way whose next step has no deadline. */
export async function salaryTasks(deps: Deps, {ability}: Caller): Promise<Task[]> {
  const mayEdit = (round: {unitId: string}) => can(ability, 'edit', 'SalaryRound', round)
  const [underWay, flagged] = await Promise.all([listRoundsUnderWay(deps.db), countLinesToAmendByUnit(deps.db)])
  const count = sumCounts(flagged.filter(mayEdit).map((each) => Number(each.count)))
  const about = {key: 'salaryLine.toAmend.count', values: {count}}
  const toAmend = count > 0 ? [{label: {key: 'salaryLine.toAmend.task'}, about, href: amendmentsPath}] : []
  const own = underWay.filter(mayEdit)
  const deadlines = own.length > 0 ? await listRuleDeadlines(deps, ruleIds) : []
  const undated = own.filter((round) => !deadlines.some((deadline) => isDeadlineOfNextStep(round, deadline)))
  return [...toAmend, ...undated.map(buildRoundTask)]
}
