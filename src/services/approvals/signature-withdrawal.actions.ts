// Takes back a signature that was recorded wrongly from paper, so that it can be recorded as it stands there.

import type {Ability, Deps, Tx} from '#core'
import {conflict, forbidden, invalidField} from '#lib'
import {paperEntriesOf, withdrawSignatures} from '#services/from-paper'
import {
  decisionsOf,
  deleteLaterRounds,
  lockKnownDecision,
  stepsOf,
  updateDecision,
  updateStep,
} from './decision.store.ts'
import {approvalKind, isIssuedState} from './decision.ts'
import {textDifferences} from './differences.ts'
import {mayRecord} from './on-paper.actions.ts'
import {registerApproved} from './signed-original.ts'
import {eventOf, unsigned} from './steps.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/** The latest signatures, as far back as all are from paper and this reader's to record. Nobody undoes one given on screen. */
export function withdrawableSignatures(ability: Ability, decision: DecisionTable, steps: readonly DecisionStepTable[]) {
  if (decision.state === 'recalled' || decision.state === 'withdrawn') return []
  const done = steps.filter(({state}) => state === 'done')
  return done.slice(done.findLastIndex((step) => step.onPaper === 0 || !mayRecord(ability, decision, step)) + 1)
}

type Withdrawal = {stepId: string; reason: string; version: number}

/**
 * The request waits at that step again, and the signatures after it are taken back too. The trail keeps them all.
 * @throws Refusal not-found, forbidden, invalid; conflict when something followed that cannot be undone
 */
export async function takeBack(tx: Tx, deps: Deps, id: string, {stepId, reason, version}: Withdrawal): Promise<void> {
  const decision = await lockKnownDecision(tx, id)
  if (decision.version !== version) throw conflict('decision.problem.movedOn')
  const steps = await stepsOf(tx.db, id)
  const open = withdrawableSignatures(tx.ability, decision, steps)
  if (open.length === 0) throw forbidden()
  const step = open.find((each) => each.id === stepId)
  if (!step) throw invalidField('stepId', 'form.choiceUnknown')
  if (decision.state !== 'open') await reopenRecord(tx, deps, decision)
  await deleteLaterRounds(tx.db, step)
  for (const later of steps.filter(({round, place}) => round === step.round && place > step.place))
    await updateStep(tx.db, later.id, {...unsigned, state: 'coming', since: null, sinceOn: null})
  await updateStep(tx.db, step.id, {...unsigned, state: 'current', since: tx.now})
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
    tx.record({...eventOf('signature-taken-back', decision), before, reason})
  }
}

async function reopenRecord(tx: Tx, deps: Deps, decision: DecisionTable): Promise<void> {
  const {id, matter, subject, subjectId, closedOn} = decision
  // it is withdrawn from its mark on the record, which would be left standing
  if ((await paperEntriesOf(tx.db, {subject, id: subjectId})).some(({doneOn}) => doneOn === closedOn))
    throw conflict('decision.earlier.onRecord')
  const {reopen} = await approvalKind(deps.modules, matter)
  const [latest] = await decisionsOf(tx.db, subject, subjectId)
  if (latest?.id !== id) throw conflict('decision.problem.proposedAgain')
  if (!reopen) throw conflict('decision.problem.tookEffect')
  await reopen(tx, subjectId)
  if (isIssuedState(decision.state)) return registerApproved(tx, deps, decision, {letter: null, signerChanges: null})
  // the record may have been edited while it was back with its office, and a signature on paper would then put that in force
  if ((await textDifferences(deps, tx.db, decision))?.length !== 0) throw conflict('decision.problem.editedSince')
}
