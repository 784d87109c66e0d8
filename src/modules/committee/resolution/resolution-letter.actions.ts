import {assertUnchanged, type Deps, type Work} from '#core'
import {notFound} from '#lib'
import {keepIssued} from '#services/documents'
import {meetings} from '../meeting/meeting.store.ts'
import {resolutionSubject} from './resolution.ts'
import {resolutionLetter} from './resolution-letter.page.ts'
import {letters, lettersOf, resolutionToTell, type ToldResolution} from './resolution-letter.store.ts'
import type {LetterInput} from './resolution-letter.ts'

/** Locks the resolution, so that two people do not write about it at once. @throws Refusal not-found, forbidden */
async function resolutionKept(work: Work, id: string): Promise<ToldResolution> {
  const row = await resolutionToTell(work.db, work.ability, id)
  if (!row) throw notFound()
  work.require('keep', resolutionSubject, row)
  await meetings.locked(work, row.meetingId, null)
  return row
}

/** Drafts a letter, or records one that was already sent. */
export async function writeLetter(
  work: Work,
  deps: Deps,
  resolutionId: string,
  {reason: _, version: _version, ...given}: LetterInput,
): Promise<void> {
  const {unitId} = await resolutionKept(work, resolutionId)
  const id = await letters.add(work, {...given, resolutionId}, 'letter-written', {unitId})
  await keepSent(work, deps, id, given)
}

/**
 * Corrects a letter, or adds its number and date when it is sent. @throws Refusal conflict: somebody else has changed
 * it
 */
export async function changeLetter(
  work: Work,
  deps: Deps,
  resolutionId: string,
  id: string,
  {version, reason, ...given}: LetterInput,
): Promise<void> {
  const {unitId} = await resolutionKept(work, resolutionId)
  const row = (await lettersOf(work.db, resolutionId)).find((each) => each.id === id)
  if (!row) throw notFound()
  assertUnchanged(row, version)
  await letters.change(work, row, given, 'letter-changed', {unitId, ...(reason && {reason})})
  await keepSent(work, deps, id, {...given, reason})
}

type Sent = Pick<LetterInput, 'sentOn'> & {reason?: string | null}

/** A letter with a date was sent. Changed afterwards, it is a further edition of it, with the reason. */
async function keepSent(work: Work, deps: Deps, id: string, {sentOn, reason}: Sent): Promise<void> {
  if (sentOn !== null) await keepIssued(work, deps, resolutionLetter, id, {on: sentOn, reason})
}
