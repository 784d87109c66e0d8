// Chooses a document's wording: its own, or else the default of its unit, or else the shipped wording.

import type {Reader} from '#core'
import type {DocumentBody} from '../body.ts'
import {findPrintedDraft} from '../draft/draft.store.ts'
import {listDocumentEditions} from '../issued.store.ts'
import type {WordingTable} from '../tables.ts'
import {markRestrictedAmountsInWording} from './typed-facts.ts'
import {listWordingVersions} from './wording.store.ts'
import {fillWordingPlaceholders, getPlaceholderValues, shippedText, validateWording, type Wording} from './wording.ts'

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
  /** When the draft was printed. A later change of the unit's default does not apply either. */
  printedId?: string | undefined
}

/** Finds when a draft was printed. A document that follows the default does so again once that draft is archived. */
export async function findPrintedId(db: Reader, wording: Wording, subjectId: string): Promise<string | undefined> {
  const {kind = '', printedId} = (await findPrintedDraft(db, wording.kind, subjectId)) ?? {}
  if (!printedId) return undefined
  const last = wording.followsDefault ? (await listDocumentEditions(db, kind, subjectId)).at(-1) : undefined
  return last && last.id > printedId ? undefined : printedId
}

export function selectApplicableWordingVersion(
  versions: WordingTable[],
  wording: Wording,
  {requestId, firstEditionId, printedId}: WordingVersionCutoff,
) {
  const counted = versions.filter(({id}) => !requestId || id < requestId)
  const own = counted.find(({subjectId}) => subjectId !== null)
  const [until] = [printedId, wording.followsDefault ? undefined : firstEditionId].sort()
  const office = counted.find(({id, subjectId}) => subjectId === null && (!until || id < until))
  const saved = own?.wording ?? office?.wording ?? null
  // Saved wording can become invalid when a new Mukda release requires a placeholder that the text lacks. The standard
  // wording is then used.
  const isOutdated = saved !== null && validateWording(saved, wording).length > 0
  const text = saved === null || isOutdated ? shippedText(wording) : saved
  return {text, saved, isOutdated, urgency: own?.urgency ?? null}
}

const loadApplicableWording = async (db: Reader, wording: Wording, subjectId: string, moment: WordingVersionCutoff) =>
  selectApplicableWordingVersion(await listWordingVersions(db, wording, subjectId), wording, {
    ...moment,
    printedId: await findPrintedId(db, wording, subjectId),
  })

/** Returns the placeholders whose values are phrases, and the names of all placeholders that the office's wording omits. */
export async function loadWordingFacts(db: Reader, wording: Wording, subjectId: string, moment: WordingVersionCutoff) {
  const {text} = await loadApplicableWording(db, wording, subjectId, moment)
  const values = [...getPlaceholderValues(wording)]
  return {
    phrases: Object.fromEntries(values.flatMap(([name, value]) => (typeof value === 'string' ? [[name, value]] : []))),
    omitted: values.flatMap(([name]) => (text.includes(`{${name}}`) ? [] : name)),
  }
}

/** Returns the body in the office's wording, or null if the office has changed nothing. */
export async function loadBodyWithCustomWording(
  db: Reader,
  wording: Wording,
  subjectId: string,
  moment: WordingVersionCutoff = {},
): Promise<DocumentBody | null> {
  const {text, saved, urgency} = await loadApplicableWording(db, wording, subjectId, moment)
  if (saved === null && urgency === null) return null
  return {...fillWordingPlaceholders(markRestrictedAmountsInWording(text, wording), wording), ...(urgency && {urgency})}
}
