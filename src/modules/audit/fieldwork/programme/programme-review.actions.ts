// Actions that sign a work programme as preparer or reviewer. An approved programme takes effect as soon as all other
// preconditions are met.

import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {engagementFor, engagementOfTeam} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {hasReached, nextState} from '../engagement/engagement.ts'
import {blocksBefore} from '../engagement/gates.ts'
import {type EngagementFile, readEngagementFile} from '../engagement/read-engagement.ts'
import {comeInto} from '../engagement/step.actions.ts'
import type {EngagementTable, SignOffMethod, SignOffTable} from '../engagement/tables.ts'
import {insertSignOff} from '../paper/sign-off.store.ts'
import {requireUnimpaired} from '../team/unimpaired.ts'
import {recordProgrammeEvent} from './procedure.store.ts'
import {contentOf} from './programme.ts'
import {checklist, editionOf, fingerprint, programmeState, requireReviewMethod} from './programme-review.ts'
import {requestedProgrammeReview} from './review-people.ts'

type Signature = Pick<SignOffTable, 'role' | 'checklist' | 'note'> & {way: SignOffMethod}

const sign = (tx: Tx, file: EngagementFile, signature: Signature) =>
  insertSignOff(tx, {
    engagementId: file.engagement.id,
    unitId: file.engagement.unitId,
    subject: 'programme',
    subjectId: file.engagement.id,
    signedVersion: editionOf(file),
    content: contentOf(file),
    ...signature,
  })

/**
 * Signs the work programme as its preparer and submits it for review.
 * @throws Refusal forbidden: the actor's independence is impaired; conflict: the programme is empty or already signed
 */
export async function submitProgramme(tx: Tx, id: string): Promise<void> {
  const engagement = await engagementOfTeam(tx, id)
  if (hasReached(engagement, 'final-report')) throw conflict('programme.problem.reported')
  await requireUnimpaired(tx, engagement)
  const file = await readEngagementFile(tx.db, engagement, tx.today)
  const state = programmeState(file)
  if (state === 'empty') throw conflict('programme.problem.empty')
  if (state === 'submitted' || state === 'approved') throw conflict('programme.problem.signedAlready')
  if (state === 'returned') throw conflict('programme.problem.unchangedSinceReturn')
  await sign(tx, file, {role: 'preparer', way: 'own', checklist: null, note: null})
  const after = {edition: editionOf(file), count: file.procedures.length}
  recordProgrammeEvent(tx, engagement, 'submitted', {after})
}

export type Review = {note: string | null; checks: string[]; content: string}
export type Return = {note: string; content: string}

/**
 * Approves the version of the work programme that the reviewer saw. The programme then takes effect, unless a
 * precondition is unmet.
 * @throws Refusal not-found; forbidden: the actor is not a reviewer, is an author, or is impaired; conflict: the
 * programme has changed since it was shown, is not submitted or is already signed, or it is too early for a self-check
 */
export async function reviewProgramme(tx: Tx, id: string, {note, checks, content}: Review): Promise<void> {
  const {engagement, file, way} = await reviewed(tx, id, content)
  const missing = way === 'second-look' && checklist.some((item) => !checks.includes(item))
  if (missing) throw invalidField('checks', 'programme.problem.checklist')
  const gone = way === 'second-look' ? JSON.stringify(checklist) : null
  await sign(tx, file, {role: 'reviewer', way, checklist: gone, note})
  const after = {edition: editionOf(file), way}
  recordProgrammeEvent(tx, engagement, 'approved', {after, ...(note ? {reason: note} : {})})
  await approveWhereFree(tx, engagement)
}

/**
 * Returns the programme to its authors with a reason. Open to the same people as the approval.
 * @throws Refusal as `reviewProgramme`
 */
export async function returnProgramme(tx: Tx, id: string, {note, content}: Return): Promise<void> {
  const {engagement, file, way} = await reviewed(tx, id, content)
  await sign(tx, file, {role: 'returner', way, checklist: null, note})
  recordProgrammeEvent(tx, engagement, 'returned', {after: {edition: editionOf(file), way}, reason: note})
}

/**
 * Locks the engagement, checks that the work programme is unchanged since the reviewer saw it, and returns the review
 * method available to the actor.
 */
async function reviewed(tx: Tx, id: string, content: string) {
  const engagement = await engagementFor(tx, id, 'review', null)
  const file = await readEngagementFile(tx.db, engagement, tx.today)
  await requireUnimpaired(tx, engagement)
  const params = await requestedProgrammeReview(tx.db, file, tx.today)
  const method = requireReviewMethod(file, params, tx.actor.accountId)
  if (content !== fingerprint(file)) throw conflict('programme.problem.changedSinceSeen')
  return {engagement, file, way: method}
}

/**
 * Moves the engagement to 'programme-approved' if the programme's approval is valid and all preconditions are met.
 * Returns whether the status changed.
 */
export async function approveWhereFree(tx: Tx, {id}: Pick<EngagementTable, 'id'>): Promise<boolean> {
  const engagement = await engagements.locked(tx, id, null)
  if (nextState(engagement) !== 'programme-approved') return false
  const file = await readEngagementFile(tx.db, engagement, tx.today)
  if (blocksBefore('programme-approved', file, tx.today).length > 0) return false
  await comeInto(tx, engagement, 'programme-approved', tx.today, {programmeApprovedOn: tx.today})
  return true
}

/**
 * Puts into effect a work programme that was approved while a precondition was still unmet.
 * @throws Refusal conflict: a precondition is still unmet
 */
export async function effectProgramme(tx: Tx, id: string): Promise<void> {
  const engagement = await engagementOfTeam(tx, id)
  await comeInto(tx, engagement, 'programme-approved', tx.today, {programmeApprovedOn: tx.today})
}
