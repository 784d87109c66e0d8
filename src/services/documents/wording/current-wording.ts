// Chooses a document's wording: its own, or else the default of its unit, or else the shipped wording.

import type {Reader} from '#core'
import type {DocumentBody} from '../body.ts'
import type {WordingTable} from '../tables.ts'
import {markRestrictedAmountsInWording} from './typed-facts.ts'
import {listWordingVersions} from './wording.store.ts'
import {fillWordingPlaceholders, normaliseWording, validateWording, type Wording} from './wording.ts'

/**
 * The point in time after which edits to a document's wording are ignored, so that a submitted or archived document
 * keeps its text. IDs are ordered by creation time, so the ID of the approval request or archived edition serves as the
 * timestamp.
 */
export type WordingVersionCutoff = {
  /**
   * The ID of the approval request with which the document was submitted. Wording saved after that request is ignored.
   */
  requestId?: string | null | undefined
  /**
   * The ID of the document's first archived edition. If the unit changed its default wording after that edition, the
   * change does not apply to this document.
   */
  firstEditionId?: string | undefined
}

export function selectApplicableWordingVersion(
  versions: WordingTable[],
  wording: Wording,
  {requestId, firstEditionId}: WordingVersionCutoff,
) {
  const counted = versions.filter(({id}) => !requestId || id < requestId)
  const own = counted.find(({subjectId}) => subjectId !== null)
  const until = wording.followsDefault ? undefined : firstEditionId
  const office = counted.find(({id, subjectId}) => subjectId === null && (!until || id < until))
  const saved = own?.wording ?? office?.wording ?? null
  // Saved wording can become invalid when a new Mukda release requires a placeholder that the text lacks. The standard
  // wording is then used.
  const isOutdated = saved !== null && validateWording(saved, wording).length > 0
  const text = saved === null || isOutdated ? normaliseWording(wording.shipped) : saved
  return {text, saved, isOutdated, urgency: own?.urgency ?? null}
}

/** Returns the body in the office's wording, or null if the office has changed nothing. */
export async function loadBodyWithCustomWording(
  db: Reader,
  wording: Wording,
  subjectId: string,
  moment: WordingVersionCutoff = {},
): Promise<DocumentBody | null> {
  const {text, saved, urgency} = selectApplicableWordingVersion(
    await listWordingVersions(db, wording, subjectId),
    wording,
    moment,
  )
  if (saved === null && urgency === null) return null
  return {...fillWordingPlaceholders(markRestrictedAmountsInWording(text, wording), wording), ...(urgency && {urgency})}
}
