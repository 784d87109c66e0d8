// Approval requests: plans, orders, reports and minutes are all submitted and decided the same way.
import {canSome, type Module} from '#core'
import {allUsersAudience} from '#services/tasks'
import {abilities} from './abilities.ts'
import {decisionsPath} from './decision.ts'
import {listEditionApprovals} from './edition-approval.ts'
import {buildSignatureBriefing, pendingSignatureOverviewCards} from './inbox.briefing.ts'
import {inboxListPath} from './inbox.page.ts'
import {amendmentTasks, inboxTasks} from './inbox.tasks.ts'
import {canRecordAnyActionFromPaper} from './paper-list.ts'
import {approvalRecordKinds} from './records.ts'
import {listEditableRequestDocuments} from './request-wording.ts'
import {listSignedScanUrls} from './signed-original.ts'

export {approvalSubmitterPermissions} from './abilities.ts'
export {recordDifferencesFromSignedDocument, supersedeEarlierRequests} from './amendment.actions.ts'
export {
  type ApprovalKind,
  type ApprovalRequest,
  type ApprovalResult,
  type ApprovalRouteTemplate,
  type ApprovalSubmissionInput,
  appendAmendmentNumberToTitle,
  buildLabelledDocumentBlocks,
  createSubmittedNameLookup,
  documentCell,
  headingBlock,
  linesToBlocks,
  numericCell,
  type SignerCorrection,
  textBlock,
} from './approval-request.ts'
export {correctPriorPaperApproval, paperApprovalFields, withdrawPriorPaperApproval} from './approved-earlier.ts'
export {
  replaceOutdatedRequest,
  signApprovalRequest,
  submitForApproval,
  withdrawRequest,
  withdrawReturnedRequest,
} from './decision.actions.ts'
export {decisionStateBadge} from './decision.page.ts'
export {
  decisionById,
  findLastSignerComment,
  findOpenDecision,
  findVisibleDecision,
  listDecisionSteps,
  listRecordDecisions,
  selectSignedSteps,
  unarchivedApprovalsQuery,
} from './decision.store.ts'
export {
  decisionPath,
  hashRequestContent,
  isSuccessfulDecisionState,
  listApprovalMatters,
  loadApprovalKinds,
  parseDecisionContent,
  parseNamesAtSubmission,
} from './decision.ts'
export {
  assertNoDifferences,
  compareRequestFacts,
  diffDocumentLines,
  differencesNotice,
  listRequestDifferences,
} from './differences.ts'
export {findRequestApproval} from './edition-approval.ts'
export {codedFact, describeChangedFact, type FactRow, type RequestFacts} from './facts.ts'
export {compareFactsWithText} from './facts-in-text.ts'
export {toDocumentBlocks} from './live-blocks.ts'
export {
  assessDutyWaiverConflictOfInterest,
  assessPlanApprovalConflictOfInterest,
  createApprovalSigningPolicyLoader,
  findExpectedSignerName,
} from './office-authority.ts'
export {loadLetterhead} from './office-names.ts'
export {recordCurrentStepFromPaper} from './on-paper.actions.ts'
export type {WaitingDocument} from './out-for-signature.ts'
export {authoredRequestsCondition, buildRequestRecordIdFilter} from './own-requests.store.ts'
export {buildMemorandumModel} from './print.page.ts'
export {resolveSubmissionDate} from './proposal-day.ts'
export {buildSubmitForApprovalForm, submissionDateField} from './proposal-form.ts'
export type {RecordNumbering} from './record-numbering.ts'
export {
  findExpectedSigner,
  findPendingSigner,
  findPrintedOrExpectedSigner,
  offerRequestSigners,
  type RequestDocument,
} from './request-document.ts'
export {listStepSigners} from './request-signer.ts'
export {
  buildApprovalRequest,
  buildBodyAsSubmitted,
  freezeShippedWording,
  requestDocumentName,
} from './request-wording.ts'
export {findFormToAdvanceApproval, findFormToCorrectSignature, findPendingSignatureForm} from './resolving-forms.ts'
export {findPaperApprovalStep} from './signature-withdrawal.actions.ts'
export {buildApprovalScanNotes} from './signed-original.ts'
export {listPartySignatures, type PartySignature} from './signed-sides.ts'
export {copyPaperApprovalToNewRequest, withdrawPaperApproval} from './signer-changes.actions.ts'
export type {DecisionTable} from './tables.ts'
export {isBeingCorrected, type TextCorrection} from './text-correction.actions.ts'
export {withTextCorrection} from './text-correction.routes.ts'
export {formatRuleWarning, toWarningLines} from './warning-lines.ts'
export {buildYearlyApprovalHooks, buildYearlyPaperHandler, proposeYearlyDocument} from './yearly-document.actions.ts'
export {
  loadYearlyDocumentPage,
  loadYearlySignature,
  noteYearlyDraftPrinted,
  readApprovingSignature,
} from './yearly-document.page.ts'
export {addYearlyDocumentApprovalForms, buildYearlyApprovalForms} from './yearly-document.routes.ts'
export {
  buildYearlyAuthorGuard,
  readDocumentApprovalRequests,
  storeYearlyDocumentIn,
  type YearlyDocument,
} from './yearly-document.ts'

export const approvals: Module = {
  name: 'decision',
  pages: {under: ['decisions'], read: async () => (await import('./decision.routes.ts')).decisionRoutes},
  lists: async () => (await import('./request.list.ts')).lists,
  abilities,
  records: approvalRecordKinds,
  documents: {
    'approval-request': {
      paper: {
        'request-signed': async () => (await import('./step-signature.editor.ts')).requestSignatureHandler,
        'memorandum-signed': async () => (await import('./memorandum-number.ts')).memorandumSignatureHandler,
      },
    },
  },
  jobs: {
    'decision.store-facts': async (...job) => (await import('./store-facts.job.ts')).storePendingRequestFacts(...job),
  },
  editableRequests: listEditableRequestDocuments,
  editionApprovals: listEditionApprovals,
  signedScans: listSignedScanUrls,
  responsibilities: async () => (await import('./responsibilities.ts')).approvalResponsibilities,
  tasks: [
    {concerns: allUsersAudience, read: inboxTasks},
    {concerns: allUsersAudience, read: amendmentTasks},
  ],
  briefing: buildSignatureBriefing,
  overview: pendingSignatureOverviewCards,
  nav: [
    {
      label: 'decision.nav',
      href: decisionsPath,
      group: 'work',
      order: 3,
      hidden: 'when-empty',
      shows: (ability) => canSome(ability, 'decide', 'DecisionStep'),
    },
    {
      label: 'decision.navPaper',
      href: inboxListPath('paper'),
      group: 'work',
      order: 4,
      // Treat all approval pages as belonging to this menu entry too, because some users have no entry for the
      // approvals inbox.
      under: [decisionsPath],
      shows: (ability, _, deps) => canRecordAnyActionFromPaper(deps, ability),
    },
  ],
}
