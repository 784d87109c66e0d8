// Demo data: disciplinary cases about minor offences, which are decided without an inquiry committee.
import {
  type ComplaintCaseScenario,
  complaintAcceptedStep,
  complaintAcknowledgementStep,
  complaintEntryStep,
  createApprovedComplaintCaseStep,
  createComplaintCaseFormStep,
  createDisciplinaryChargeStep,
  handDeliveryInput,
} from './docket-steps.ts'
import {minorCasesText as text} from './texts/index.ts'

const salaryDeductionCase: ComplaintCaseScenario = [
  [
    88,
    complaintEntryStep(text.vehicle.accused, {
      title: text.vehicle.title,
      category: 'conduct',
      what: text.vehicle.what,
      evidence: text.vehicle.evidence,
      name: text.vehicle.complainant,
    }),
    complaintAcknowledgementStep,
  ],
  [86, complaintAcceptedStep(text.vehicle.screening)],
  [67, createApprovedComplaintCaseStep('grounds-decided', {grounds: 'minor', words: text.vehicle.grounds})],
  [
    64,
    createComplaintCaseFormStep('charged', {
      act: text.vehicle.charge.act,
      whenWhere: text.vehicle.charge.whenWhere,
      section: text.vehicle.charge.section,
      words: text.vehicle.charge.evidence,
      answerDays: '15',
    }),
    createComplaintCaseFormStep('charge-served', handDeliveryInput),
  ],
  [53, createComplaintCaseFormStep('heard', {answer: 'admits', words: text.vehicle.defence})],
  [
    39,
    createApprovedComplaintCaseStep('penalty-ordered', {
      penalty: 'ตัดเงินเดือน',
      section: '82 (2)',
      cutPercent: '2',
      cutMonths: '2',
      words: text.vehicle.penalty,
    }),
    createComplaintCaseFormStep('penalty-served', handDeliveryInput),
    createComplaintCaseFormStep('payer-told', {to: text.vehicle.payer}),
  ],
  [30, createApprovedComplaintCaseStep('reported-up', {to: 'ministry-subcommittee'})],
]

/** A case against the demo account `official`, whose time limit to answer the charge is still running. */
const pendingChargeCase: ComplaintCaseScenario = [
  [
    25,
    complaintEntryStep(text.rudeness.accused, {
      title: text.rudeness.title,
      category: 'conduct',
      what: text.rudeness.what,
      name: text.rudeness.complainant,
    }),
    complaintAcknowledgementStep,
  ],
  [23, complaintAcceptedStep(text.rudeness.screening)],
  [7, createApprovedComplaintCaseStep('grounds-decided', {grounds: 'minor', words: text.rudeness.grounds})],
  [
    3,
    createDisciplinaryChargeStep(28, {
      act: text.rudeness.charge.act,
      whenWhere: text.rudeness.charge.whenWhere,
      section: text.rudeness.charge.section,
      words: text.rudeness.charge.evidence,
      answerDays: '15',
    }),
    createComplaintCaseFormStep('charge-served', handDeliveryInput),
  ],
]

export const minorCases = [salaryDeductionCase, pendingChargeCase]
