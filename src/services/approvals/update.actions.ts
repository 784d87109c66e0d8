import type {Deps, Tx} from '#core'
import {conflict, forbidden, Refusal} from '#lib'
import {propose} from './decision.actions.ts'
import {lockKnownDecision, stepsOf, updateDecision} from './decision.store.ts'
import {approvalKind, currentRound, decisionPath} from './decision.ts'
import {differencesOf} from './differences.ts'
import {penHolders} from './holders.ts'
import {close} from './settle.ts'
import {eventOf} from './steps.ts'
import type {DecisionStepTable, DecisionTable} from './tables.ts'

/**
 * Takes over what the records say now. That makes a new request on the same route, so that no signature and no printed
 * slip of the old one counts for it. `state`: a module may also do it to what is approved but not issued.
 * @returns the page to go to @throws Refusal not-found, forbidden, conflict
 */
export async function updateRequest(tx: Tx, deps: Deps, id: string, state: 'open' | 'approved'): Promise<string> {
  const decision = await lockKnownDecision(tx, id)
  if (!decision.isOwn) throw forbidden()
  if (decision.state !== state) throw conflict('decision.problem.movedOn')
  if ((await differencesOf(deps, tx.db, decision)).length === 0) throw conflict('decision.problem.upToDate')
  const {matter, subjectId, note} = decision
  const kind = await approvalKind(deps.modules, matter)
  const path = (steps: readonly {office: string}[]) => steps.map(({office}) => office).join()
  const taken = currentRound(await stepsOf(tx.db, id))
  await assertAuthorStaysOut(tx, deps, decision, taken)
  const input = {route: kind.routes.find(({steps}) => path(steps) === path(taken))?.id ?? null, note}
  if (state === 'open') await close(tx, decision, 'recalled', tx.today)
  else await updateDecision(tx.db, decision, {toAmendSince: null})
  tx.record(eventOf('replaced', decision))
  try {
    if (kind.proposeAnew) return await kind.proposeAnew(tx, deps, subjectId, input)
    if (!kind.propose) return decisionPath(await propose(tx, deps, {matter, subjectId, ...input}))
    await kind.ended(tx, subjectId, {decisionId: id, state: 'recalled', on: tx.today, office: null, words: null}, deps)
    return decisionPath(await kind.propose(tx, deps, subjectId, input))
  } catch (error) {
    // a button has no field to show the problem at
    throw error instanceof Refusal && error.problems[0] ? new Refusal('conflict', error.problems[0].message) : error
  }
}

/** The new request is that of whoever takes the differences over, which must not free its author to sign it. */
async function assertAuthorStaysOut(tx: Tx, deps: Deps, decision: DecisionTable, steps: DecisionStepTable[]) {
  for (const {office, unitId, matter, proposedBy} of steps) {
    if (proposedBy === null || proposedBy === tx.actor.accountId) continue
    const holders = await penHolders(deps, tx.db, {office, unitId, matter, amount: null, proposedBy: null}, tx.today)
    if (holders.some(({accountId}) => accountId === proposedBy))
      throw new Refusal('conflict', {key: 'decision.problem.authorSigns', values: {name: decision.proposedByName}})
  }
}
