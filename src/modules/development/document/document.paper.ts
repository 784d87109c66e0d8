// The printed development plan or decorations list, either as signed or as a draft.
import type {Deps, Reader} from '#core'
import {
  type ApprovalRequest,
  contentOf,
  type DecisionTable,
  holderName,
  nameLine,
  namesOf,
  officeNames,
  postOf,
  shownDocument,
  stepsOf,
} from '#services/approvals'
import {type DocumentTemplate, type RequireAuthor, readSignatureLines} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {readRequests} from './document.store.ts'
import {documentPath, documentSubject, documents, type Matter} from './document.ts'

type Text = Pick<ApprovalRequest, 'title' | 'unitId' | 'unitName' | 'document'>

export const printView = 'development/document/print'

export const readFrozenText = (request: DecisionTable): Text => ({
  title: request.title,
  unitId: request.unitId,
  unitName: namesOf(request)?.[request.unitId] ?? '',
  document: contentOf(request),
})

export const buildSheet = (id: string, text: Text, signature: string[], signedOn: Day | null = null) => ({
  title: text.title,
  crumbs: [],
  back: documentPath(id),
  province: text.unitName,
  document: shownDocument(text.document),
  signature,
  date: signedOn && formatDay(signedOn, 'th', 'long'),
})

export async function buildDraftSheet(deps: Deps, id: string, text: Text) {
  const name = await holderName(deps, deps.db, 'governor', text.unitId)
  return buildSheet(id, text, [nameLine(name), postOf('governor', await officeNames(deps, deps.db, text.unitId))])
}

/**
 * Checks that the caller may edit the document's wording. It stays editable after an approval, because it then applies
 * to the next amendment.
 */
export const requireAuthor: RequireAuthor = async (_, db, {ability}, id) => {
  const {unitId} = await documents.require(db, ability, id, 'propose')
  return {record: {subject: documentSubject, subjectId: id, unitId}, href: documentPath(id), stage: 'draft'}
}

/**
 * Builds the print model of the latest signed text. The open request is checked too, because a signed text is archived
 * before its request closes.
 */
async function drawSigned(_: Deps, db: Reader, id: string) {
  const {open, approved} = await readRequests(db, {id})
  for (const request of open ? [open, ...approved] : approved) {
    const step = (await stepsOf(db, request.id)).findLast(({outcome}) => outcome === 'approve')
    if (step?.signature)
      return {
        model: buildSheet(id, readFrozenText(request), readSignatureLines(step.signature), step.signedOn),
        named: [],
      }
  }
  return null
}

export const documentTemplate = (matter: Matter): DocumentTemplate => ({
  name: matter,
  view: printView,
  draw: drawSigned,
  requireAuthor: async (...args) => ({...(await requireAuthor(...args)), stage: 'frozen'}),
  unkept: async () => [],
})
