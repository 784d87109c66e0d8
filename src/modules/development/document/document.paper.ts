// The printed development plan or decorations list, either as signed or as a draft.
import type {Deps, Reader} from '#core'
import {
  type ApprovalRequest,
  type DecisionTable,
  findOfficeHolderName,
  formatOfficePosition,
  formatSignerNameLine,
  listDecisionSteps,
  loadOfficeNames,
  parseDecisionContent,
  parseNamesAtSubmission,
  toDocumentView,
} from '#services/approvals'
import {type DocumentAuthorGuard, type DocumentTemplate, readSignatureLines} from '#services/documents'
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

export async function buildDevelopmentDraftSheet(deps: Deps, id: string, text: Text) {
  const name = await findOfficeHolderName(deps, deps.db, 'governor', text.unitId)
  return buildDevelopmentSheet(id, text, [
    formatSignerNameLine(name),
    formatOfficePosition('governor', await loadOfficeNames(deps, deps.db, text.unitId)),
  ])
}

/**
 * Checks that the caller may edit the document's wording. It stays editable after an approval, because it then applies
 * to the next amendment.
 */
export const requireDevelopmentAuthor: DocumentAuthorGuard = async (_, db, {ability}, id) => {
  const {unitId} = await developmentDocuments.require(db, ability, id, 'propose')
  return {
    record: {subject: developmentDocumentSubject, subjectId: id, unitId},
    href: developmentDocumentPath(id),
    stage: 'draft',
  }
}

/**
 * Builds the print model of the document's most recently signed version. The open approval request is searched too,
 * because signing archives the document before it closes the request.
 */
async function drawSigned(_: Deps, db: Reader, id: string) {
  const {open, approved} = await readDevelopmentApprovals(db, {id})
  for (const request of open ? [open, ...approved] : approved) {
    const step = (await listDecisionSteps(db, request.id)).findLast(({outcome}) => outcome === 'approve')
    if (step?.signature)
      return {
        model: buildDevelopmentSheet(
          id,
          readSubmittedDevelopmentText(request),
          readSignatureLines(step.signature),
          step.signedOn,
        ),
        named: [],
      }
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
