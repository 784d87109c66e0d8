// All kinds of step, in the order in which the page of a docket offers them.

import {appealDecidedStep, appealExtendedStep, appealFiledStep} from './appeal/appeal.ts'
import {penaltyCancelledStep, restartProceedingsStep} from './appeal/cancellation.ts'
import {accusedDiedStep, accusedLeftServiceStep, accusedTransferredStep} from './branch/accused.ts'
import {
  antiCorruptionFindingReceivedStep,
  findingReviewAnsweredStep,
  findingReviewRequestedStep,
  manifestOffenceStep,
} from './branch/finding.ts'
import {complainantAddedInformationStep, complainantNotifiedStep} from './complainant/correspondence.ts'
import {centreHandoverStep} from './complaint/taken-over.ts'
import {defineAmendmentSteps} from './correction/amendment.ts'
import {caseDiaryStep} from './docket/note.ts'
import {grievanceDecidedStep, grievanceSentStep} from './grievance/grievance.ts'
import {inquiryStepKinds} from './inquiry/kinds.ts'
import {closedWithoutPenaltyStep} from './penalty/discharge.ts'
import {penaltyOrderedStep} from './penalty/penalty.ts'
import {payingOfficeNotifiedStep, penaltyServedStep} from './penalty/receipt.ts'
import {caseClosedStep, decisionReportedStep, higherAuthorityRulingStep} from './penalty/report.ts'
import {accusedReinstatedStep, accusedSuspendedStep, suspensionReviewedStep} from './penalty/suspension.ts'
import {recordAccusedPositionStep} from './power/post.ts'
import {resolutionRecordedStep, subcommissionDecisionStep} from './resolution/resolved.ts'
import {sentToCommitteeStep} from './resolution/sending.ts'
import {groundsDecidedStep} from './screening/grounds.ts'
import {docketMergedStep} from './screening/joined.ts'
import {complaintScreenedStep} from './screening/screened.ts'
import {caseReferredStep, referralReceivedStep} from './screening/sent-on.ts'
import type {StepKind, StepKindFinder} from './step/step.ts'

export const docketStepKinds: readonly StepKind[] = [
  // Intake of the complaint.
  centreHandoverStep,
  complainantNotifiedStep,
  complainantAddedInformationStep,

  // Screening of the complaint.
  recordAccusedPositionStep,
  antiCorruptionFindingReceivedStep,
  complaintScreenedStep,
  docketMergedStep,
  caseReferredStep,
  referralReceivedStep,
  groundsDecidedStep,

  // Preliminary investigation and disciplinary inquiry.
  ...inquiryStepKinds,

  // Special cases that depart from the usual procedure.
  manifestOffenceStep,
  findingReviewRequestedStep,
  findingReviewAnsweredStep,
  accusedTransferredStep,
  accusedLeftServiceStep,
  accusedDiedStep,

  // Steps that refer the case to the civil service sub-commission and record its resolution.
  sentToCommitteeStep,
  subcommissionDecisionStep,
  resolutionRecordedStep,

  // Penalty and appeal.
  penaltyOrderedStep,
  closedWithoutPenaltyStep,
  penaltyServedStep,
  payingOfficeNotifiedStep,
  penaltyCancelledStep,
  restartProceedingsStep,
  accusedReinstatedStep,
  decisionReportedStep,
  higherAuthorityRulingStep,
  appealFiledStep,
  appealDecidedStep,
  appealExtendedStep,
  accusedSuspendedStep,
  suspensionReviewedStep,
  grievanceDecidedStep,
  grievanceSentStep,
  caseClosedStep,

  caseDiaryStep,
  ...defineAmendmentSteps((name) => findDocketStepKind(name)),
]

export const findDocketStepKind: StepKindFinder = (name) => docketStepKinds.find(({kind}) => kind === name)
