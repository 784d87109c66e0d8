// Approval requests: plans, orders, reports and minutes are all submitted and decided the same way.
import {canSome, type Module} from '#core'
import {everybody} from '#services/tasks'
import {abilities} from './abilities.ts'
import {decisionsPath} from './decision.ts'
import {overview, requestsToSign} from './inbox.briefing.ts'
import {listPath} from './inbox.page.ts'
import {amendmentTasks, inboxTasks} from './inbox.tasks.ts'
import {recordsFromPaper} from './paper-list.ts'
import {records} from './records.ts'
import {editableRequests} from './request-wording.ts'
import {signedScans} from './signed-original.ts'

export {proposerActions} from './abilities.ts'
export {acceptAsSigned, supersedeEarlier} from './amendment.actions.ts'
export {
  approvalFields,
  correctEarlierApproval,
  withdrawEarlierApproval,
} from './approved-earlier.ts'
export {propose, sign, updateRequest, withdrawRequest, withdrawReturned} from './decision.actions.ts'
export {stateBadge} from './decision.page.ts'
export {decisionsOf, knownDecision, lastRemarks, openDecision, stepsOf, unarchivedDecided} from './decision.store.ts'
export {approvalKinds, contentOf, decisionPath, decisionsPath, hashOf, isIssuedState, namesOf} from './decision.ts'
export {assertNoDifferences, changedLines, differencesNotice, differencesOf, missingLines} from './differences.ts'
export {type HoldersSought, type OfficeHolder, penHolders} from './holders.ts'
export {requestsToSign} from './inbox.briefing.ts'
export {delegatedSignature, letterSignature, signerPostLines} from './letter-signature.ts'
export {toDocumentBlocks} from './live-blocks.ts'
export {letterheadOf, officeNames} from './office-names.ts'
export {recordOnPaper} from './on-paper.actions.ts'
export {isAuthor, isRequestFor} from './own-requests.store.ts'
export {
  type ApprovalKind,
  type ApprovalRequest,
  cell,
  type DocumentBlock,
  type DocumentBody,
  type Ended,
  figure,
  heading,
  labelled,
  lines,
  markAmendment,
  nameFreezer,
  type RouteTemplate,
  type Routing,
  shownBlocks,
  shownDocument,
  text,
} from './paper.ts'
export {paperForm} from './paper-list.ts'
export {approvalPower, headPower, officePower, ownDuty, whenAmended} from './power.ts'
export {memo} from './print.page.ts'
export {proposalDay} from './proposal-day.ts'
export {proposalFor, proposedOnField} from './proposal-form.ts'
export {drawRequest, requestDocumentName} from './request-wording.ts'
export {findRequestForm, findSignatureCorrection, findSignatureForm} from './resolving-forms.ts'
export {type Names, nameLine, postOf, signatureLines} from './signature.ts'
export {correctSignedDay, penApproval} from './signed-day.actions.ts'
export {type SignedSide, signedSides} from './signed-sides.ts'
export {repeatPaperApproval, withdrawPaperApproval} from './signer-changes.actions.ts'
export {holderName, holderOn, likelySigner, type Signer, signersOf} from './signers.ts'
export type {DecisionTable} from './tables.ts'
export {isBeingCorrected, type TextCorrection} from './text-correction.actions.ts'
export {withCorrection} from './text-correction.routes.ts'
export {addYearlyProposalForms} from './yearly-document.routes.ts'
export {
  describeDocumentRequests,
  findPaperApproval,
  readDocumentRequests,
  validateAmendmentDay,
  validateAmendmentReason,
  type YearlyProposal,
  yearlyDocumentRoutes,
} from './yearly-document.ts'

export const approvals: Module = {
  name: 'decision',
  pages: {under: ['decisions'], read: async () => (await import('./decision.routes.ts')).decisionRoutes},
  abilities,
  records,
  editableDocuments: editableRequests,
  signedScans,
  responsibilities: async () => (await import('./responsibilities.ts')).responsibilities,
  paperActs: {'request-signed': async () => (await import('./pen-signature.ts')).requestSigned},
  tasks: [
    {concerns: everybody, read: inboxTasks},
    {concerns: everybody, read: amendmentTasks},
  ],
  briefing: requestsToSign,
  overview,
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
      href: listPath('paper'),
      group: 'work',
      order: 4,
      // This entry also covers the other approval pages, for users who have no menu entry for the inbox.
      under: [decisionsPath],
      shows: (ability, _, deps) => recordsFromPaper(deps, ability),
    },
  ],
}
