// Applies a signature to an approval request, which then moves to the next office, returns to an earlier office, or
// ends.

import type {Deps, Mandate, Tx} from '#core'
import {forbidden, invalidField} from '#lib'
import {archiveIssued} from '#services/documents'
import type {Day} from '#thai'
import {isSameName} from '#thai'
import {acceptAsSigned, supersedeEarlier} from './amendment.actions.ts'
import type {Signature} from './decision.fields.ts'
import {dropSteps, insertSteps, updateDecision, updateStep} from './decision.store.ts'
import {approvalKind, currentRound, isIssuedState} from './decision.ts'
import {assertNoDifferences, differencesOf} from './differences.ts'
import type {Entitled} from './entitled.ts'
import {moveNumberToArchive} from './memorandum-number.ts'
import {officeNames} from './office-names.ts'
import type {Ending} from './paper.ts'
import {remarkFilterOf} from './remarks.ts'
import {postOf, signatureLines} from './signature.ts'
import {namesWithSnapshot} from './signed-snapshot.ts'
import {eventOf, moveOn, newStep} from './steps.ts'
import type {DecisionStepTable, DecisionTable, Outcome} from './tables.ts'

export type Found = {decision: DecisionTable; steps: DecisionStepTable[]; step: DecisionStepTable}
/** The signer of a step. The signer may have no account, and their mandate may not be recorded in Mukda. */
export type Signing = Pick<Entitled, 'name' | 'capacity'> & {
  accountId: string | null
  mandate: (Pick<Mandate, 'kind' | 'position'> & {id: string | null}) | null
}
type Pen = {signer: Signing; signedOn: Day; onPaper: boolean; letter?: string | null | undefined}

const endings: Partial<Record<Outcome, Ending>> = {
  approve: 'approved',
  note: 'noted',
  order: 'ordered',
  reject: 'rejected',
  decline: 'rejected',
}

/**
 * Records a signature and then advances, returns or closes the request.
 * @throws Refusal conflict if the request is signed on screen and no longer matches the records
 */
export async function settle(tx: Tx, deps: Deps, {decision, steps, step}: Found, input: Signature, pen: Pen) {
  const kind = await approvalKind(deps.modules, decision.matter)
  const {outcome, words} = input
  const filter = await remarkFilterOf({...deps, db: tx.db}, tx.ability, decision)
  const text = words && filter ? filter.mask(words) : words
  const refuses = outcome === 'return' || endings[outcome] === 'rejected'
  if (!refuses && !pen.onPaper) assertNoDifferences(await differencesOf(deps, tx.db, decision))
  const returnedTo = outcome === 'return' ? Number(input.returnTo) : null
  const {signer, signedOn, onPaper} = pen
  if (outcome === 'sign') assertOtherSide(steps, step, signer)
  const names = await officeNames(deps, tx.db, decision.unitId)
  const signature = signatureLines(signer.name, step.office, signer.mandate, names)
  await updateStep(tx.db, step.id, {
    state: 'done',
    outcome,
    words: text,
    returnedTo,
    signedBy: signer.accountId,
    signedByName: signer.name,
    capacity: signer.capacity,
    mandateId: signer.mandate?.id ?? null,
    signature: JSON.stringify(signature),
    signedOn,
    onPaper: onPaper ? 1 : 0,
    recordedAt: tx.now,
    recordedByName: tx.actor.name,
  })
  tx.record({
    ...eventOf(onPaper ? 'signed-on-paper' : 'signed', decision),
    ...(signer.capacity === 'holder' ? {} : {actingFor: postOf(step.office, names)}),
    after: {office: step.office, outcome, signedBy: signer.name, capacity: signer.capacity, signedOn},
    // A comment that needs masking is left out, because some readers of the audit trail may not see it.
    ...(text === null || filter ? {} : {reason: text}),
  })
  const all = outcome === 'sign' && comingUp(steps).length === 0
  const ended = returnedTo === 0 ? ('returned' as const) : all ? ('approved' as const) : endings[outcome]
  if (!ended) {
    await updateDecision(tx.db, decision, {})
    const coming = returnedTo === null ? comingUp(steps) : await restartSteps(tx, decision, steps, returnedTo)
    const stopped = await moveOn(tx, deps, coming, signedOn)
    if (returnedTo !== null && stopped?.place !== returnedTo)
      throw invalidField('returnTo', 'decision.problem.nobodyThere')
    return
  }
  await updateDecision(tx.db, decision, {names: await namesWithSnapshot(tx, deps, decision, onPaper)})
  const office = ended === 'returned' ? null : step.office
  const how = {decisionId: decision.id, state: ended, on: signedOn, office, words: text, signature, letter: pen.letter}
  if (isIssuedState(ended)) {
    if (onPaper) await acceptAsSigned(tx, deps, decision, signedOn)
    await supersedeEarlier(tx, decision)
  }
  await kind.ended(tx, decision.subjectId, how, deps)
  if (kind.printed && isIssuedState(ended))
    await archiveIssued(tx, deps, kind.printed, decision.subjectId, {on: signedOn})
  await moveNumberToArchive(tx, deps, {...decision, state: ended})
  await close(tx, decision, ended, signedOn)
}

/**
 * Prevents one person from signing for both parties, whichever offices they hold or act for.
 * @throws Refusal forbidden
 */
function assertOtherSide(steps: DecisionStepTable[], {place}: DecisionStepTable, signer: Signing): void {
  const sides = currentRound(steps).filter((step) => step.outcome === 'sign' && step.place !== place)
  const isHe = ({signedBy, signedByName}: DecisionStepTable) =>
    signedBy && signer.accountId ? signedBy === signer.accountId : isSameName(signedByName ?? '', signer.name)
  if (sides.some(isHe)) throw forbidden('decision.problem.bothSides')
}

const comingUp = (steps: DecisionStepTable[]) => currentRound(steps).filter(({state}) => state === 'coming')

/** Creates a new round of steps, starting with the office to which the request is returned. */
async function restartSteps(tx: Tx, decision: DecisionTable, steps: DecisionStepTable[], to: number) {
  await dropSteps(tx.db, decision.id)
  const round = Math.max(...steps.map((step) => step.round)) + 1
  const again = currentRound(steps)
    .filter(({place}) => place >= to)
    .map(({office, kind, place, proposedBy}) => newStep(decision, {office, kind, place, round, proposedBy}))
  await insertSteps(tx.db, again)
  return again
}

export async function close(tx: Tx, decision: DecisionTable, state: DecisionTable['state'], closedOn: Day) {
  await dropSteps(tx.db, decision.id)
  await updateDecision(tx.db, decision, {state, closedAt: tx.now, closedOn})
}
