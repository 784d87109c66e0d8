// Records the draft letters or the result letters of all audited agencies at once. The letter of an agency that was not
// audited is recorded on its own.

import type {Deps, Reader, Tx} from '#core'
import {conflict, orNotFound} from '#lib'
import type {Day} from '#thai'
import {type LetterBatchInput, numberLetters} from '../../letter-batch.ts'
import {lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {issueDraftReport} from '../engagement/step.actions.ts'
import {sendFurtherDraftLetter} from './agency-letter.actions.ts'
import {type AgencyLetter, isFirstAgencyLetter, listDraftLetters, listUnsentResultLetters} from './agency-letter.ts'
import {isDraftLetterUnsent} from './draft-letter.page.ts'

type Letters = LetterBatchInput & {letter: string; onDay: Day}

const toBatch = <Letter extends AgencyLetter>(letters: readonly Letter[]) =>
  letters.filter(({audited}) => audited).map((letter) => ({...letter, isRequired: isFirstAgencyLetter(letter)}))

export const listDraftLetterBatch = async (db: Reader, engagement: EngagementRow) =>
  toBatch((await listDraftLetters(db, engagement)).filter(isDraftLetterUnsent))

export const listResultLetterBatch = async (db: Reader, engagement: EngagementRow) =>
  toBatch(await listUnsentResultLetters(db, engagement))

/**
 * Sends the audited agencies their draft findings.
 * @returns the letters with their numbers
 * @throws Refusal conflict: none is left to send; invalid
 */
export async function recordDraftLetters(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, responseDueOn, ...input}: Letters & {responseDueOn: Day | null; version: number},
) {
  await lockOpenEngagement(tx, id, 'lead', version)
  const letters = numberLetters(await listDraftLetterBatch(tx.db, orNotFound(await engagementById(tx.db, id))), input)
  if (letters.length === 0) throw conflict('engagement.problem.notNext')
  for (const {id: letterId, isRequired, number: letter, signed} of letters) {
    const sent = {...signed, letter, onDay: input.onDay, responseDueOn}
    if (isRequired) await issueDraftReport(tx, deps, id, {...sent, version})
    else await sendFurtherDraftLetter(tx, deps, id, letterId, sent)
  }
  return letters
}
