// The date of a proposal, which the proposer states and which may lie before the day of typing.
import type {Tx} from '#core'
import {invalidField} from '#lib'
import type {Day} from '#thai'
import {decisionsOf} from './decision.store.ts'
import type {ApprovalKind, Routing} from './paper.ts'

/** Returns the stated date of a proposal, or today. @throws Refusal invalid at `proposedOn` for a future date */
export function proposalDay({today}: Tx, {proposedOn}: Pick<Routing, 'proposedOn'>): Day {
  if (proposedOn && proposedOn > today) throw invalidField('proposedOn', 'decision.date.future')
  return proposedOn ?? today
}

/** @throws Refusal invalid at `field` if the record cannot have been proposed as early as this day */
export async function assertProposableOn(
  tx: Tx,
  kind: ApprovalKind,
  subjectId: string,
  day: Day,
  field = 'proposedOn',
) {
  if (day === tx.today) return
  // A recall is dated by its click, so only a signed answer limits the date.
  const answered = (await decisionsOf(tx.db, kind.subject, subjectId)).find(
    ({state, closedOn}) => closedOn && state !== 'recalled',
  )
  if (answered?.closedOn && day < answered.closedOn)
    throw invalidField(field, 'decision.date.beforeAnswer', {day: answered.closedOn})
  const earliest = await kind.earliestDay?.(tx.db, subjectId)
  if (earliest && day < earliest) throw invalidField(field, 'decision.date.beforeContent', {day: earliest})
}
