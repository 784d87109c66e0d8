// Withdraws a signature that was wrongly recorded from paper, so that it can be recorded again correctly.

import type {Ability, Deps, Reader, Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {listPaperEntries, withdrawSignatures} from '#services/from-paper'
import {
  deleteLaterApprovalRounds,
  listDecisionSteps,
  listRecordDecisions,
  lockVisibleDecision,
  updateDecision,
  updateDecisionStep,
} from './decision.store.ts'
import {canRecordPaperSignature, isSuccessfulDecisionState, loadApprovalKind} from './decision.ts'
import {findRequestTextDifferences} from './differences.ts'
import {registerApprovedOriginal} from './signed-original.ts'
import {buildDecisionEvent, unsignedStepColumns} from './steps.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/**
 * Lists the signatures that the user may withdraw: the latest consecutive signatures that came from paper and that the
 * user may record. An on-screen signature can never be withdrawn.
 */
export function listWithdrawableSignatures(
  ability: Ability,
  decision: DecisionTable,
  steps: readonly DecisionStepTable[],
) {
  if (decision.state === 'recalled' || decision.state === 'withdrawn') return []
  const done = steps.filter(({state}) => state === 'done')
  return done.slice(
    done.findLastIndex((step) => step.onPaper === 0 || !canRecordPaperSignature(ability, decision, step)) + 1,
  )
}

type Withdrawal = {stepId: string; reason: string; version: number}

/**
 * Withdraws a signature recorded from paper and all later signatures, so that the request waits at that step again. The
 * audit trail retains them.
 * @throws Refusal not-found, forbidden, invalid; conflict if a later action cannot be undone
 */
export async function withdrawStepSignature(
  tx: Tx,
  deps: Deps,
  id: string,
  {stepId, reason, version}: Withdrawal,
): Promise<void> {
  const decision = await lockVisibleDecision(tx, id)
  if (decision.version !== version) throw conflict('decision.problem.movedOn')
  const steps = await listDecisionSteps(tx.db, id)
  const open = listWithdrawableSignatures(tx.ability, decision, steps)
  if (open.length === 0) throw forbidden()
  const step = open.find((each) => each.id === stepId)
  if (!step) throw invalidField('stepId', 'form.choiceUnknown')
  if (decision.state !== 'open') await reopenRecord(tx, deps, decision)
  await deleteLaterApprovalRounds(tx.db, step)
  for (const later of steps.filter(({round, place}) => round === step.round && place > step.place))
    await updateDecisionStep(tx.db, later.id, {...unsignedStepColumns, state: 'coming', since: null, sinceOn: null})
  await updateDecisionStep(tx.db, step.id, {...unsignedStepColumns, state: 'current', since: tx.now})
  await updateDecision(tx.db, decision, {
    state: 'open',
    closedAt: null,
    closedOn: null,
    differences: null,
    toAmendSince: null,
  })
  for (const {id: partId, office, outcome, signedByName, capacity, signedOn} of open.slice(open.indexOf(step))) {
    await withdrawSignatures(tx, {subjectId: id, partId})
    const before = {office, outcome, signedBy: signedByName, capacity, signedOn}
    tx.record({...buildDecisionEvent('signature-taken-back', decision), before, reason})
  }
}

/**
 * If an approval was entered on the record's own page as already signed on paper, it must be corrected or withdrawn
 * there. Changing it on the request would leave that entry on the record as it is.
 * @throws Refusal conflict
 */
export async function assertNotEnteredOnRecord(db: Reader, {subject, subjectId, closedOn}: DecisionTable) {
  if ((await listPaperEntries(db, {subject, id: subjectId})).some(({doneOn}) => doneOn === closedOn))
    throw conflict('decision.earlier.onRecord')
}

async function reopenRecord(tx: Tx, deps: Deps, decision: DecisionTable): Promise<void> {
  const {id, matter, subject, subjectId} = decision
  await assertNotEnteredOnRecord(tx.db, decision)
  const {reopen} = await loadApprovalKind(deps.modules, matter)
  const [latest] = await listRecordDecisions(tx.db, subject, subjectId)
  if (latest?.id !== id) throw conflict('decision.problem.proposedAgain')
  if (!reopen) throw conflict('decision.problem.tookEffect')
  await reopen(tx, subjectId)
  if (isSuccessfulDecisionState(decision.state))
    return registerApprovedOriginal(tx, deps, decision, {letter: null, signerChanges: null})
  // Refuse if the record was edited after its approval request was returned or rejected. Otherwise, entering the
  // signature again would approve edits that the signer never saw.
  if ((await findRequestTextDifferences(deps, tx.db, decision))?.length !== 0)
    throw conflict('decision.problem.editedSince')
}
