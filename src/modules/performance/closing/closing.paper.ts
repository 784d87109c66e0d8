// The approval request for the year-end score sheet (closing sheet), and each agency's printed result notice.
import {type Reader, translator} from '#core'
import {
  type ApprovalKind,
  buildYearlyApprovalHooks,
  buildYearlyAuthorGuard,
  readApprovingSignature,
} from '#services/approvals'
import {toDocumentView} from '#services/documents'
import {type Day, fiscalYearEnd, formatDay} from '#thai'
import {agreementPath} from '../agreement/agreement.ts'
import {yearlyClosing} from './closing.actions.ts'
import {
  type FinalScore,
  findAgreementClosing,
  listClosingApprovalRequests,
  listResultNoticeSnapshots,
} from './closing.store.ts'
import {buildClosingApprovalDocument, listYearEndScoreWarnings} from './closing.text.ts'
import {
  type AgencyResultNotice,
  agreementClosings,
  closingPath,
  closingSubject,
  readResultNoticeJson,
} from './closing.ts'

export const resultNoticeView = 'performance/closing/notice'

export const buildResultNoticePrintout = (
  agreementId: string,
  notice: AgencyResultNotice,
  signature: string[],
  signedOn?: Day | null,
) => ({
  ...notice,
  crumbs: [],
  back: agreementPath(agreementId),
  document: toDocumentView(notice.document),
  signature,
  date: signedOn ? formatDay(signedOn, 'th', 'long') : null,
})

/**
 * Loads the stored copy of the notice that informs an agency of its final score, with the signature of the person who
 * approved the year's scores.
 */
export async function readSignedResultNotice(db: Reader, {agreementId, decisionId, closedOn}: FinalScore) {
  const frozen = (await listResultNoticeSnapshots(db, decisionId)).find((row) => row.agreementId === agreementId)
  const signed = await readApprovingSignature(db, decisionId)
  return (
    frozen &&
    buildResultNoticePrintout(agreementId, readResultNoticeJson(frozen.notice), signed?.signature ?? [], closedOn)
  )
}

export const agreementClosingApprovalKind: ApprovalKind = {
  ...buildYearlyApprovalHooks(yearlyClosing),
  label: 'agreementClosing.one',
  href: closingPath,
  draw: buildClosingApprovalDocument,
  requireAuthor: buildYearlyAuthorGuard(agreementClosings, closingSubject, closingPath),
  async earliestDay(db, id) {
    const closing = await findAgreementClosing(db, {id})
    return closing && fiscalYearEnd(closing.fiscalYear)
  },
  warnings: ({db}, id, lang) => listYearEndScoreWarnings(db, id, translator(lang)),
  async toSign(db, id, signature) {
    const {open} = await listClosingApprovalRequests(db, id)
    if (!open) return null
    return (await listResultNoticeSnapshots(db, open.id)).map(({agreementId, notice}) => ({
      view: resultNoticeView,
      model: buildResultNoticePrintout(agreementId, readResultNoticeJson(notice), signature),
    }))
  },
}
