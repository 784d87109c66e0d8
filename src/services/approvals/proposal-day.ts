// Validates the submission date of an approval request. The submitter states this date, which may be earlier than the
// date of entry.
import type {Tx} from '#core'
import {invalidField} from '#lib'
import type {Day} from '#thai'
import type {ApprovalKind, ApprovalSubmissionInput} from './approval-request.ts'
import {listRecordDecisions} from './decision.store.ts'

/** Returns the stated date of a proposal, or today. @throws Refusal invalid at `proposedOn` for a future date */
export function resolveSubmissionDate({today}: Tx, {proposedOn}: Pick<ApprovalSubmissionInput, 'proposedOn'>): Day {
  if (proposedOn && proposedOn > today) throw invalidField('proposedOn', 'decision.date.future')
  return proposedOn ?? today
}

/**
 * Checks a backdated submission date. It must not be earlier than the decision on the record's previous approval
 * request, nor earlier than the latest date that the document reports on.
 * @throws Refusal invalid at `field`
 */
export async function assertValidSubmissionDate(
  tx: Tx,
  kind: ApprovalKind,
  subjectId: string,
  day: Day,
  field = 'proposedOn',
) {
  if (day === tx.today) return
  // The submission must not be dated before the decision on the previous approval request. Ignore requests that were
  // withdrawn (`recalled`). A withdrawal is dated when it is entered in Mukda, which may be later than it really
  // happened.
  const answered = (await listRecordDecisions(tx.db, kind.subject, subjectId)).find(
    ({state, closedOn}) => closedOn && state !== 'recalled',
  )
  if (answered?.closedOn && day < answered.closedOn)
    throw invalidField(field, 'decision.date.beforeAnswer', {day: answered.closedOn})
  const earliest = await kind.earliestDay?.(tx.db, subjectId)
  if (earliest && day < earliest) throw invalidField(field, 'decision.date.beforeContent', {day: earliest})
}
