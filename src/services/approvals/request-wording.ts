// Connects the memorandum of an approval request to the wording editor of `services/documents`.

import type {Deps, Reader} from '#core'
import {idPattern} from '#lib'
import {
  buildBodyFromStandardWording,
  type EditableDocument,
  loadBodyWithCustomWording,
  loadWordingFacts,
  validateWording,
  type Wording,
} from '#services/documents'
import type {ApprovalKind, ApprovalRequest} from './approval-request.ts'
import {findOpenDecision} from './decision.store.ts'
import {loadApprovalKinds} from './decision.ts'
import {toStoredFacts} from './facts.ts'

/**
 * Returns the document name that identifies a type of approval request (`matter`) in the editor for document wording.
 */
export const requestDocumentName = (matter: string): string => `${matter}-request`

/**
 * Options for building an approval request's document. Pass the `requestId` of an earlier request to reuse the wording
 * with which that request was submitted.
 */
type BuildOptions = {names?: ApprovalRequest['names']; isCopy?: boolean; requestId?: string}

/**
 * Builds a request from its record, in the office's wording and with the facts that this wording states. Returns null
 * if there is no such record.
 */
export async function buildApprovalRequest(
  db: Reader,
  kind: Pick<ApprovalKind, 'draw'>,
  subjectId: string,
  drawing: BuildOptions = {},
) {
  const drawn = await kind.draw(db, subjectId, drawing.names, drawing.isCopy)
  if (!drawn) return null
  const {wording} = drawn
  if (!wording) return {...drawn, facts: toStoredFacts(drawn.facts)}
  const body = await loadBodyWithCustomWording(db, wording, subjectId, drawing)
  const {phrases, omitted} = await loadWordingFacts(db, wording, subjectId, drawing)
  const facts = {...phrases, ...drawn.facts}
  for (const name of omitted) delete facts[name]
  return {...drawn, document: {...drawn.document, ...body}, facts: toStoredFacts(facts)}
}

const toShippedKey = (kind: string): string => `shipped:${kind}`

/**
 * Returns the entry of `ApprovalRequest.names` that stores the shipped wording of a letter or order which is signed with
 * the request but built only when it is printed.
 */
export const freezeShippedWording = ({kind, shipped}: Pick<Wording, 'kind' | 'shipped'>) => ({
  [toShippedKey(kind)]: shipped,
})

/**
 * Builds a body in the shipped wording that was stored at submission. Today's wording is used if none was stored, or if
 * the stored wording lacks a placeholder that is now required.
 */
export function buildBodyAsSubmitted({wording}: {wording: Wording}, names: ApprovalRequest['names']) {
  const shipped = names?.[toShippedKey(wording.kind)]
  const isUsable = shipped !== undefined && validateWording(shipped, wording).length === 0
  return buildBodyFromStandardWording(isUsable ? {...wording, shipped} : wording)
}

export async function listEditableRequestDocuments({modules}: Pick<Deps, 'modules'>): Promise<EditableDocument[]> {
  return [...(await loadApprovalKinds(modules))].flatMap(([matter, kind]): EditableDocument | [] => {
    const {requireAuthor} = kind
    if (!requireAuthor) return []
    return {
      name: requestDocumentName(matter),
      async requireAuthor(deps, db, caller, subjectId) {
        const author = await requireAuthor(deps, db, caller, subjectId)
        return (await findOpenDecision(db, kind.subject, subjectId)) ? {...author, stage: 'frozen'} : author
      },
      async draft(_, db, subjectId) {
        const drawn = await kind.draw(db, subjectId)
        if (!drawn) return null
        // Besides names keyed by record ID, `names` holds other values stored at submission. Keep only the entries
        // whose key is an ID.
        const names = Object.entries(drawn.names ?? {}).flatMap(([key, name]) => (idPattern.test(key) ? name : []))
        return {title: drawn.title, wording: drawn.wording, names, takesUrgency: true}
      },
    }
  })
}
