// Withdraws a signature that was wrongly recorded from paper, so that it can be recorded again correctly.

import type {Ability, Deps, Reader, Tx} from '#core'
import {conflict} from '#lib'
import {withdrawSignatures} from '#services/signatures'
import {
  deleteLaterApprovalRounds,
  findVisibleDecision,
  listDecisionSteps,
  listRecordDecisions,
  updateDecision,
  updateDecisionStep,
} from './decision.store.ts'
import {
  canRecordPaperSignature,
  isSuccessfulDecisionState,
  loadApprovalKind,
  loadApprovalKinds,
  requestSignedAct,
} from './decision.ts'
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
    done.findLastIndex(
      (step) => !step.onPaper || step.act !== requestSignedAct || !canRecordPaperSignature(ability, decision, step),
    ) + 1,
  )
}

/** Finds the step that approved a request, provided that it was signed on paper and the user may record it. */
export const findPaperApprovalStep = async (db: Reader, ability: Ability, decision: DecisionTable | undefined) =>
  decision?.state === 'approved'
    ? listWithdrawableSignatures(
        ability,
        (await findVisibleDecision(db, ability, decision.id)) ?? decision,
        await listDecisionSteps(db, decision.id),
      ).at(-1)
    : undefined

/** Returns the key of the message that says why a decided request can never be reopened, or null. */
export async function findReopeningProblem({modules}: Deps, db: Reader, decision: DecisionTable) {
  const {id, matter, state, subject, subjectId} = decision
  if (state === 'open') return null
  const [latest] = await listRecordDecisions(db, subject, subjectId)
  if (latest?.id !== id) return 'decision.problem.proposedAgain'
  const kind = (await loadApprovalKinds(modules)).get(matter)
  if (!kind?.reopen) return 'decision.problem.tookEffect'
  return (await kind.findReopeningProblem?.(db, subjectId)) ?? null
}

/**
 * Withdraws a signature recorded from paper and all later signatures, so that the request waits at that step again. The
 * audit trail retains them.
 * @throws Refusal conflict if a later action cannot be undone
 */
export async function withdrawStepSignature(
  tx: Tx,
  deps: Deps,
  decision: DecisionTable,
  step: DecisionStepTable,
  reason: string,
) {
  const {id} = decision
  const steps = await listDecisionSteps(tx.db, id)
  const signed = steps.filter(({state}) => state === 'done')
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
  for (const {id: partId, office, outcome, signedByName, capacity, signedOn} of signed.slice(
    signed.findIndex((each) => each.id === step.id),
  )) {
    await withdrawSignatures(tx, {subjectId: id, partId})
    const before = {office, outcome, signedBy: signedByName, capacity, signedOn}
    tx.record({...buildDecisionEvent('signature-taken-back', decision), before, reason})
  }
}

async function reopenRecord(tx: Tx, deps: Deps, decision: DecisionTable): Promise<void> {
  const problem = await findReopeningProblem(deps, tx.db, decision)
  if (problem) throw conflict(problem)
  await (await loadApprovalKind(deps.modules, decision.matter)).reopen?.(tx, decision.subjectId)
  if (isSuccessfulDecisionState(decision.state))
    return registerApprovedOriginal(tx, deps, decision, {letter: null, signerChanges: null})
  // Refuse if the record was edited after its approval request was returned or rejected. Otherwise, entering the
  // signature again would approve edits that the signer never saw.
  if ((await findRequestTextDifferences(deps, tx.db, decision))?.length !== 0)
    throw conflict('decision.problem.editedSince')
}
