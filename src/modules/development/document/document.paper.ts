// The printed development plan or decorations list, either as signed or as a draft.
import type {Deps, Reader} from '#core'
import {
  type ApprovalRequest,
  buildYearlyAuthorGuard,
  type DecisionTable,
  parseDecisionContent,
  parseNamesAtSubmission,
  readApprovingSignature,
} from '#services/approvals'
import {type DocumentTemplate, toDocumentView} from '#services/documents'
import {type Day, formatDay} from '#thai'
import {readDevelopmentApprovals} from './document.store.ts'
import {
  type DevelopmentDocumentType,
  developmentDocumentPath,
  developmentDocumentSubject,
  developmentDocuments,
} from './document.ts'

type Text = Pick<ApprovalRequest, 'title' | 'unitId' | 'unitName' | 'document'>

export const developmentPrintView = 'development/document/print'

export const readSubmittedDevelopmentText = (request: DecisionTable): Text => ({
  title: request.title,
  unitId: request.unitId,
  unitName: parseNamesAtSubmission(request)?.[request.unitId] ?? '',
  document: parseDecisionContent(request),
})

export const buildDevelopmentSheet = (id: string, text: Text, signature: string[], signedOn: Day | null = null) => ({
  title: text.title,
  crumbs: [],
  back: developmentDocumentPath(id),
  province: text.unitName,
  document: toDocumentView(text.document),
  signature,
  date: signedOn && formatDay(signedOn, 'th', 'long'),
})

export const requireDevelopmentAuthor = buildYearlyAuthorGuard(
  developmentDocuments,
  developmentDocumentSubject,
  developmentDocumentPath,
)

/**
 * Builds the print model of the document's most recently signed version. The open approval request is searched too,
 * because signing archives the document before it closes the request.
 */
async function drawSigned(_: Deps, db: Reader, id: string) {
  const {open, approved} = await readDevelopmentApprovals(db, {id})
  for (const request of open ? [open, ...approved] : approved) {
    const signed = await readApprovingSignature(db, request.id)
    if (!signed) continue
    const text = readSubmittedDevelopmentText(request)
    return {model: buildDevelopmentSheet(id, text, signed.signature, signed.signedOn), named: []}
  }
  return null
}

export const developmentDocumentTemplate = (matter: DevelopmentDocumentType): DocumentTemplate => ({
  name: matter,
  view: developmentPrintView,
  draw: drawSigned,
  requireAuthor: async (...args) => ({...(await requireDevelopmentAuthor(...args)), stage: 'frozen'}),
  unkept: async () => [],
})
