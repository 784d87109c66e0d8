// Example complaints that do not lead to disciplinary charges.
import {
  type ComplaintCaseScenario,
  complaintAcceptedStep,
  complaintAcknowledgementStep,
  complaintEntryStep,
  createApprovedComplaintCaseStep,
  createComplaintCaseFormStep,
  grievanceFilingStep,
  headOfOfficeAgreementStep,
} from './docket-steps.ts'
import {complaintsText as text} from './texts/index.ts'

/** A complaint against the head of HR, which the Chief of the Provincial Office therefore handles. */
const againstTheHeadOfHr: ComplaintCaseScenario = [
  [
    2,
    complaintEntryStep(
      text.recruitment.accused,
      {
        title: text.recruitment.title,
        category: 'duty',
        what: text.recruitment.what,
        evidence: text.recruitment.evidence,
        name: text.recruitment.complainant,
        wantsSecrecy: 'yes',
      },
      'head-of-office',
    ),
  ],
]

const awaitingGovernor: ComplaintCaseScenario = [
  [
    4,
    complaintEntryStep(text.fishStock.accused, {
      channel: 'telephone',
      title: text.fishStock.title,
      category: 'corruption',
      what: text.fishStock.what,
      witnesses: text.fishStock.witnesses,
      name: text.fishStock.complainant,
    }),
  ],
  [
    1,
    createComplaintCaseFormStep('screened', {
      end: 'ours',
      marks: ['signed', 'identified', 'enough'],
      words: text.fishStock.screening,
    }),
    headOfOfficeAgreementStep,
  ],
]

const overdue: ComplaintCaseScenario = [
  [
    66,
    complaintEntryStep(text.embankment.accused, {
      title: text.embankment.title,
      category: 'duty',
      what: text.embankment.what,
      name: text.embankment.complainant,
    }),
    complaintAcknowledgementStep,
  ],
  [63, complaintAcceptedStep(text.embankment.screening)],
  [
    59,
    createApprovedComplaintCaseStep('fact-finding-ordered', {
      chair: text.embankment.investigator,
      words: text.embankment.question,
    }),
  ],
]

const referredElsewhere: ComplaintCaseScenario = [
  [
    45,
    complaintEntryStep(text.factoryLicence.accused, {
      channel: 'damrongtham',
      letter: 'ศดธ 412/2569',
      handedBy: text.factoryLicence.handedBy,
      title: text.factoryLicence.title,
      category: 'duty',
      what: text.factoryLicence.what,
      name: text.factoryLicence.complainant,
    }),
  ],
  [
    43,
    createApprovedComplaintCaseStep('screened', {
      end: 'other-commander',
      marks: ['signed', 'identified', 'enough'],
      words: text.factoryLicence.screening,
    }),
  ],
  [
    38,
    createApprovedComplaintCaseStep('sent-on', {
      to: text.factoryLicence.referredTo,
      matter: text.factoryLicence.matter,
    }),
    createComplaintCaseFormStep('told', {what: 'result', words: text.factoryLicence.result}),
  ],
]

const withoutGrounds: ComplaintCaseScenario = [
  [
    36,
    complaintEntryStep(text.vaccine.accused, {
      channel: 'in-person',
      title: text.vaccine.title,
      category: 'corruption',
      what: text.vaccine.what,
      name: text.vaccine.complainant,
    }),
    complaintAcknowledgementStep,
  ],
  [32, complaintAcceptedStep(text.vaccine.screening)],
  [
    9,
    createApprovedComplaintCaseStep('grounds-decided', {
      grounds: 'none',
      words: text.vaccine.grounds,
    }),
  ],
]

const grievance: ComplaintCaseScenario = [
  [
    8,
    grievanceFilingStep(12, {
      aggrieved: text.grievance.aggrieved,
      cause: 'below',
      superior: text.grievance.superior,
      title: text.grievance.title,
      what: text.grievance.what,
    }),
  ],
]

export const demoComplaintScenarios = [
  againstTheHeadOfHr,
  awaitingGovernor,
  overdue,
  referredElsewhere,
  withoutGrounds,
  grievance,
]
