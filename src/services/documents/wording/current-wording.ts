// Chooses a document's wording: its own, or else the default of its unit, or else the shipped wording.

import type {Reader} from '#core'
import type {DocumentBody} from '../body.ts'
import type {WordingTable} from '../tables.ts'
import {withholdTypedAmounts} from './typed-facts.ts'
import {wordingVersions} from './wording.store.ts'
import {fillWording, normaliseWording, validateWording, type Wording} from './wording.ts'

/**
 * The cut-off after which wording versions are ignored. It is given as the ids of other records, because ids increase
 * over time.
 */
export type WordingCutoff = {
  /** The approval request that froze the document. No later version counts. */
  requestId?: string | null | undefined
  /** The document's first archived edition. No later default counts. */
  firstEditionId?: string | undefined
}

export function chooseWording(versions: WordingTable[], wording: Wording, {requestId, firstEditionId}: WordingCutoff) {
  const counted = versions.filter(({id}) => !requestId || id < requestId)
  const own = counted.find(({subjectId}) => subjectId !== null)
  const until = wording.followsDefault ? undefined : firstEditionId
  const office = counted.find(({id, subjectId}) => subjectId === null && (!until || id < until))
  const saved = own?.wording ?? office?.wording ?? null
  // A later release may require a fact that the saved text lacks.
  const isOutdated = saved !== null && validateWording(saved, wording).length > 0
  const text = saved === null || isOutdated ? normaliseWording(wording.shipped) : saved
  return {text, saved, isOutdated, urgency: own?.urgency ?? null}
}

/** Returns the body in the office's wording, or null if the office has changed nothing. */
export async function rewordedBody(
  db: Reader,
  wording: Wording,
  subjectId: string,
  moment: WordingCutoff = {},
): Promise<DocumentBody | null> {
  const {text, saved, urgency} = chooseWording(await wordingVersions(db, wording, subjectId), wording, moment)
  if (saved === null && urgency === null) return null
  return {...fillWording(withholdTypedAmounts(text, wording), wording), ...(urgency && {urgency})}
}
