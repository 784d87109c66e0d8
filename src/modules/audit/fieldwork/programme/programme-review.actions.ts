// Actions that sign a work programme as preparer or reviewer. An approved programme takes effect as soon as all other
// preconditions are met.

import type {Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {lockEngagementForTeam, lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {hasReachedState, nextEngagementState} from '../engagement/engagement.ts'
import {listEngagementBlockers} from '../engagement/gates.ts'
import {type EngagementWithRelatedRecords, readEngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {advanceEngagement} from '../engagement/step.actions.ts'
import type {EngagementTable, SignOffMethod, SignOffTable} from '../engagement/tables.ts'
import {insertSignOff} from '../paper/sign-off.store.ts'
import {assertAuditorIndependent} from '../team/unimpaired.ts'
import {recordProgrammeEvent} from './procedure.store.ts'
import {serialiseCurrentProgramme} from './programme.ts'
import {
  programmeFingerprint,
  programmeSelfCheckItems,
  programmeState,
  programmeVersionNumber,
  requireReviewMethod,
} from './programme-review.ts'
import {loadProgrammeReviewParams} from './review-people.ts'

type Signature = Pick<SignOffTable, 'role' | 'checklist' | 'note'> & {way: SignOffMethod}

const sign = (tx: Tx, file: EngagementWithRelatedRecords, signature: Signature) =>
  insertSignOff(tx, {
    engagementId: file.engagement.id,
    unitId: file.engagement.unitId,
    subject: 'programme',
    subjectId: file.engagement.id,
    signedVersion: programmeVersionNumber(file),
    content: serialiseCurrentProgramme(file),
    ...signature,
  })

/**
 * Signs the work programme as its preparer and submits it for review.
 * @throws Refusal forbidden: the actor's independence is impaired; conflict: the programme is empty or already signed
 */
export async function submitProgramme(tx: Tx, id: string): Promise<void> {
  const engagement = await lockEngagementForTeam(tx, id)
  if (hasReachedState(engagement, 'final-report')) throw conflict('programme.problem.reported')
  await assertAuditorIndependent(tx, engagement)
  const file = await readEngagementWithRelatedRecords(tx.db, engagement, tx.today)
  const state = programmeState(file)
  if (state === 'empty') throw conflict('programme.problem.empty')
  if (state === 'submitted' || state === 'approved') throw conflict('programme.problem.signedAlready')
  if (state === 'returned') throw conflict('programme.problem.unchangedSinceReturn')
  await sign(tx, file, {role: 'preparer', way: 'own', checklist: null, note: null})
  const after = {edition: programmeVersionNumber(file), count: file.procedures.length}
  recordProgrammeEvent(tx, engagement, 'submitted', {after})
}

export type ProgrammeReviewInput = {note: string | null; checks: string[]; content: string}
export type ProgrammeReturnInput = {note: string; content: string}

/**
 * Approves the version of the work programme that the reviewer saw. The programme then takes effect, unless a
 * precondition is unmet.
 * @throws Refusal not-found; forbidden: the actor is not a reviewer, is an author, or is impaired; conflict: the
 * programme has changed since it was shown, is not submitted or is already signed, or it is too early for a self-check
 */
export async function reviewProgramme(
  tx: Tx,
  id: string,
  {note, checks, content}: ProgrammeReviewInput,
): Promise<void> {
  const {engagement, file, way} = await lockForReview(tx, id, content)
  const missing = way === 'second-look' && programmeSelfCheckItems.some((item) => !checks.includes(item))
  if (missing) throw invalidField('checks', 'programme.problem.checklist')
  const completedChecklist = way === 'second-look' ? JSON.stringify(programmeSelfCheckItems) : null
  await sign(tx, file, {role: 'reviewer', way, checklist: completedChecklist, note})
  const after = {edition: programmeVersionNumber(file), way}
  recordProgrammeEvent(tx, engagement, 'approved', {after, ...(note ? {reason: note} : {})})
  await activateProgrammeIfReady(tx, engagement)
}

/**
 * Sends the work programme back to its authors with a reason. Anyone who may approve the programme may do this.
 * @throws Refusal as `reviewProgramme`
 */
export async function returnProgramme(tx: Tx, id: string, {note, content}: ProgrammeReturnInput): Promise<void> {
  const {engagement, file, way} = await lockForReview(tx, id, content)
  await sign(tx, file, {role: 'returner', way, checklist: null, note})
  recordProgrammeEvent(tx, engagement, 'returned', {after: {edition: programmeVersionNumber(file), way}, reason: note})
}

/**
 * Locks the engagement, checks that the work programme is unchanged since the reviewer saw it, and returns the review
 * method available to the actor.
 */
async function lockForReview(tx: Tx, id: string, content: string) {
  const engagement = await lockOpenEngagement(tx, id, 'review', null)
  const file = await readEngagementWithRelatedRecords(tx.db, engagement, tx.today)
  await assertAuditorIndependent(tx, engagement)
  const params = await loadProgrammeReviewParams(tx.db, file, tx.today)
  const method = requireReviewMethod(file, params, tx.actor.accountId)
  if (content !== programmeFingerprint(file)) throw conflict('programme.problem.changedSinceSeen')
  return {engagement, file, way: method}
}

/**
 * Moves the engagement to 'programme-approved' if the programme's approval is valid and all preconditions are met.
 * Returns whether the status changed.
 */
export async function activateProgrammeIfReady(tx: Tx, {id}: Pick<EngagementTable, 'id'>): Promise<boolean> {
  const engagement = await engagements.locked(tx, id, null)
  if (nextEngagementState(engagement) !== 'programme-approved') return false
  const file = await readEngagementWithRelatedRecords(tx.db, engagement, tx.today)
  if (listEngagementBlockers('programme-approved', file, tx.today).length > 0) return false
  await advanceEngagement(tx, engagement, 'programme-approved', tx.today, {programmeApprovedOn: tx.today})
  return true
}

/**
 * Puts into effect a work programme that was approved while a precondition was still unmet.
 * @throws Refusal conflict: a precondition is still unmet
 */
export async function activateProgramme(tx: Tx, id: string): Promise<void> {
  const engagement = await lockEngagementForTeam(tx, id)
  await advanceEngagement(tx, engagement, 'programme-approved', tx.today, {programmeApprovedOn: tx.today})
}
