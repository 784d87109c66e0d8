// Takes steps out of the proceedings, and works out anew what followed from them. They stay in the docket.

import {type Deps, differs, type Tx} from '#core'
import {conflict, forbidden, Refusal} from '#lib'
import {withdrawMarks} from '#services/from-paper'
import {freeOutsideNumber} from '#services/registers'
import {steps} from '../docket/docket.store.ts'
import {stepSubject} from '../docket/docket.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {guard} from '../docket/guard.ts'
import {lockDocket, lockDocketFor, restand} from '../docket/lock.ts'
import {raiseAlert} from '../docket/oversight.ts'
import {everNamed, followMembers} from '../inquiry/follow.ts'
import {kindOf} from '../kinds.ts'
import type {At} from '../step/step.ts'
import {readStep, storedAnswers} from '../step/step-form.ts'
import {stepContext} from '../step/step-write.ts'
import {recordedUntil} from '../step/true-day.ts'
import {asBefore, mayWithdraw, wasPossible, withDependents} from './correction.ts'

/** They need no signature here, but a case rests on them. */
const incriminating: Step['kind'][] = ['finding-received', 'fact-finding-reported', 'inquiry-reported', 'resolved']

/** Withdraws steps that were recorded by mistake, with those that rest on them. @throws Refusal forbidden; conflict */
export async function withdrawSteps(tx: Tx, deps: Deps, docketId: string, ids: readonly string[], reason: string) {
  const opened = await lockDocketFor(tx, docketId, 'inquire')
  const falling = withDependents(opened, ids)
  if (falling.some(({kind}) => !opened.allowed[kindOf(kind)?.by ?? 'edit'])) throw forbidden()
  const signed = falling.find(({decisionId}) => decisionId !== null)
  if (signed)
    throw new Refusal('conflict', {key: 'docket.problem.signed', values: {kind: signed.kind, day: signed.onDay}})
  if (!ids.every((id) => falling.some((step) => step.id === id && mayWithdraw(step))))
    throw conflict('docket.problem.stays')
  await takeOut(tx, deps, opened, falling, {state: 'withdrawn', reason})
  const weighty = falling.filter(({kind}) => kindOf(kind)?.signed || incriminating.includes(kind))
  const values = {steps: weighty.map(({kind}) => ({key: `docket.step.${kind}`}))}
  if (weighty.length > 0) await raiseAlert(tx, opened, {key: 'dockets.alert.stepsWithdrawn', values})
}

type Why = {state: 'withdrawn' | 'revoked'; reason: string}

/** A revoked paper did go out, so it keeps its number and its mark. */
export async function takeOut(tx: Tx, deps: Deps, before: Dossier, falling: readonly Step[], {state, reason}: Why) {
  const {id: docketId, unitId} = before.docket
  for (const step of falling.toReversed()) {
    const row = await steps.locked(tx, step.id, null)
    await steps.change(tx, row, {state, withdrawnReason: reason}, 'step-withdrawn', {unitId})
    await kindOf(step.kind)?.revert?.(tx, stepContext(tx, deps, await lockDocket(tx, docketId), step.accusedId), step)
    if (state === 'revoked') continue
    await freeOutsideNumber(tx, stepSubject, step.id)
    await withdrawMarks(tx, {subject: stepSubject, id: step.id}, reason)
  }
  if (falling[0]) await settle(tx, deps, before, falling[0])
}

/** Works out anew what is stored, after a correction of `changed`. Clocks and rules follow from the steps by themselves. */
export async function settle(tx: Tx, deps: Deps, before: Dossier, changed: Step): Promise<void> {
  if (kindOf(changed.kind)?.aside) return
  const {id} = before.docket
  const dossier = await restand(tx, id)
  const later = dossier.steps.filter(({place}) => (place ?? 0) > (changed.place ?? 0))
  for (const step of later) await recount(tx, deps, dossier, step)
  const at = stepContext(tx, deps, await guard(tx, id))
  for (const step of later)
    if ((await isFaulty(at, step)) && !(await isFaulty({...at, ...before}, step))) throw restsOnIt(step)
  await followMembers(tx, {...at, today: recordedUntil(at)}, everNamed(before))
  await guard(tx, id)
}

/** Such as an explanation that counted as waived while its time was still running. A signed paper stands as it is. */
async function isFaulty(at: At, step: Step): Promise<boolean> {
  const kind = kindOf(step.kind)
  if (!kind?.problems || kind.signed || !wasPossible(at, step)) return false
  return (await kind.problems(asBefore(at, step), step)).length > 0
}

async function recount(tx: Tx, deps: Deps, dossier: Dossier, step: Step): Promise<void> {
  const kind = kindOf(step.kind)
  if (!kind?.recounted) return
  const row = await steps.locked(tx, step.id, null)
  const at = asBefore(stepContext(tx, deps, dossier), step)
  const read = await readStep(kind, at, await storedAnswers(kind, at, row), []).catch((error) => {
    if (!(error instanceof Refusal)) throw error
    throw restsOnIt(step)
  })
  const changes = {details: JSON.stringify(read.step.details), said: JSON.stringify(read.step.said)}
  if (differs(row, changes)) await steps.change(tx, row, changes, 'step-corrected', {unitId: dossier.docket.unitId})
}

export const restsOnIt = ({kind, onDay: day}: Step) =>
  new Refusal('conflict', {key: 'docket.problem.restsOnIt', values: {kind, day}})
