// Ink cannot be stopped: a paper that was signed although the records had changed counts, and has to be amended.
import type {Deps, Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {lockKnownDecision, requestsToAmend, updateDecision} from './decision.store.ts'
import {approvalKind, readSignedDifferences} from './decision.ts'
import {driftOf, maxDifferences, textDifferences} from './differences.ts'
import {maskedReason} from './remarks.ts'
import {isSecretRequest} from './secret-paper.ts'
import {eventOf} from './steps.ts'
import type {DecisionTable} from './tables.ts'

/** Differences that an earlier version stored have no column headings, and are still the same differences. */
const withoutHeadings = (differences: string | null | undefined): string =>
  JSON.stringify(readSignedDifferences(differences ?? '[]'), (name, value) => (name === 'labelled' ? undefined : value))

/** Call it before the record is changed. @throws Refusal conflict: there is nothing that it could take effect on */
export async function acceptAsSigned(tx: Tx, deps: Deps, decision: DecisionTable, on = tx.today): Promise<void> {
  const found = await textDifferences(deps, tx.db, decision)
  if (!found) throw conflict('decision.problem.changedSince')
  found.unshift(...(await driftOf(deps, tx.db, decision, on)))
  const differences = JSON.stringify(found.slice(0, maxDifferences))
  if (found.length === 0 || withoutHeadings(differences) === withoutHeadings(decision.differences)) return
  await updateDecision(tx.db, decision, {differences, toAmendSince: tx.today})
  tx.record(eventOf('signed-with-differences', decision))
}

/** A later paper of the same kind about the same record takes the place of these. */
export async function supersedeEarlier(
  tx: Tx,
  {id, matter, subjectId}: Pick<DecisionTable, 'id' | 'matter' | 'subjectId'>,
): Promise<void> {
  const earlier = requestsToAmend(tx.db).where(({and}) => and({matter, subjectId}))
  for (const decision of await earlier.selectAll().where('id', '<>', id).execute()) {
    await updateDecision(tx.db, decision, {toAmendSince: null})
    tx.record(eventOf('amended', decision))
  }
}

/** For an amendment by another paper. Nothing here can check that, so the overseers are told, unless it is secret. */
export async function recordAmendment(tx: Tx, deps: Deps, id: string, reason: string): Promise<void> {
  const decision = await lockKnownDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  if (!decision.toAmendSince) throw conflict('decision.problem.movedOn')
  await updateDecision(tx.db, decision, {toAmendSince: null})
  const {label} = await approvalKind(deps.modules, decision.matter)
  const isSecret = await isSecretRequest({...deps, db: tx.db}, decision)
  const alert = {key: 'decision.alert.amended', values: {kind: {key: label}}}
  tx.record({
    ...eventOf('amended', decision),
    reason: await maskedReason(tx, deps, decision, reason),
    ...(!isSecret && {alert}),
  })
}
