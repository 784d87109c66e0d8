// Checks the due dates entered for a demand from the Auditor General against the legal deadlines. Later dates are
// rejected, so that the findings list, the tasks and the compliance results agree.
import type {Deps, Reader} from '#core'
import {invalidField} from '#lib'
import {loadRuleDeadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {isFindingInFollowUp} from '../follow-up/follow-up.ts'
import type {FindingTable} from '../tables.ts'
import type {ExternalFindingInput} from './others.fields.ts'
import {isAuditorGeneralDemand} from './others.ts'

const rules = {report: 'state-audit/demand-reported', end: 'state-audit/demand-completed'}

/**
 * Returns the entered date, or the legal deadline if none was entered. A letter may set an earlier date, but a later
 * date is rejected.
 */
function requireWithinDeadline(field: string, typed: Day | null, day: Day | null): Day | null {
  if (typed && day && typed > day) throw invalidField(field, 'others.problem.demandDay', {day})
  return typed ?? day
}

/**
 * Validates the dates of a demand from the Auditor General, and returns the due date of the reply.
 * @throws Refusal invalid: the date of receipt is missing, or a date exceeds the legal limit
 */
export async function resolveAuditorGeneralDemandDeadlines(
  deps: Deps,
  db: Reader,
  input: ExternalFindingInput,
  repliedOn: Day | null,
  wasDueOn?: Day | null,
) {
  if (!isAuditorGeneralDemand(input)) return {}
  if (input.receivedOn === null) throw invalidField('receivedOn', 'others.problem.demandReceived')
  const {dueOn} = await loadRuleDeadlines(deps, db, rules)
  const facts = {demandReceivedOn: input.receivedOn, countsFrom: repliedOn ?? input.receivedOn}
  if (input.dueOn !== wasDueOn) requireWithinDeadline('dueOn', input.dueOn, dueOn('end', facts))
  return {replyDueOn: requireWithinDeadline('replyDueOn', input.replyDueOn, dueOn('report', facts))}
}

/** Returns the due date of the first report on a demand that is reopened today, or undefined for any other finding. */
export const reopenedDemandReplyDueDate = async (deps: Deps, db: Reader, row: FindingTable, today: Day) =>
  isAuditorGeneralDemand(row)
    ? (await loadRuleDeadlines(deps, db, rules)).dueOn('report', {countsFrom: today})
    : undefined

/**
 * Returns the due date of the next reply. While a demand of the Auditor General is open, each reply starts the time
 * limit for the next.
 */
export async function nextReplyDueDate(deps: Deps, db: Reader, row: FindingTable, sentOn: Day, typed: Day | null) {
  if (!isAuditorGeneralDemand(row) || !isFindingInFollowUp(row)) return typed
  const {dueOn} = await loadRuleDeadlines(deps, db, rules)
  return requireWithinDeadline('nextDueOn', typed, dueOn('report', {countsFrom: sentOn}))
}
