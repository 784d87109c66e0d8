// Keeps the due dates of a demand from the Auditor General within the limits of its rules, so that the board, tasks and
// compliance results agree.
import type {Deps, Reader} from '#core'
import {invalidField} from '#lib'
import {deadlines} from '#modules/compliance'
import type {Day} from '#thai'
import {isFollowedUp} from '../follow-up/follow-up.ts'
import type {FindingTable} from '../tables.ts'
import type {OtherFinding} from './others.fields.ts'
import {isDemand} from './others.ts'

const rules = {report: 'state-audit/demand-reported', end: 'state-audit/demand-completed'}

/**
 * Returns the entered date, or the legal deadline if none was entered. A letter may set an earlier date, but a later
 * date is rejected.
 */
function within(field: string, typed: Day | null, day: Day | null): Day | null {
  if (typed && day && typed > day) throw invalidField(field, 'others.problem.demandDay', {day})
  return typed ?? day
}

/**
 * Validates the dates of a demand from the Auditor General, and returns the due date of the reply.
 * @throws Refusal invalid: the date of receipt is missing, or a date exceeds the legal limit
 */
export async function demandDays(
  deps: Deps,
  db: Reader,
  input: OtherFinding,
  repliedOn: Day | null,
  wasDueOn?: Day | null,
) {
  if (!isDemand(input)) return {}
  if (input.receivedOn === null) throw invalidField('receivedOn', 'others.problem.demandReceived')
  const {dueOn} = await deadlines(deps, db, rules)
  const facts = {demandReceivedOn: input.receivedOn, countsFrom: repliedOn ?? input.receivedOn}
  if (input.dueOn !== wasDueOn) within('dueOn', input.dueOn, dueOn('end', facts))
  return {replyDueOn: within('replyDueOn', input.replyDueOn, dueOn('report', facts))}
}

/**
 * Returns the due date of the next reply. While a demand of the Auditor General is open, each reply starts the time
 * limit for the next.
 */
export async function nextReplyDay(deps: Deps, db: Reader, row: FindingTable, sentOn: Day, typed: Day | null) {
  if (!isDemand(row) || !isFollowedUp(row)) return typed
  const {dueOn} = await deadlines(deps, db, rules)
  return within('nextDueOn', typed, dueOn('report', {countsFrom: sentOn}))
}
