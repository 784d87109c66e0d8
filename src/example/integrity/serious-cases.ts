// Example disciplinary cases about serious offences.
import {Refusal} from '#lib'
import {oldestMeetingDaysAgo} from '../committee/meeting.ts'
import {seedConfidentialItemResolution} from '../committee/offer.ts'
import {
  type ComplaintCaseScenario,
  complaintAcceptedStep,
  complaintAcknowledgementStep,
  complaintEntryStep,
  createApprovedComplaintCaseStep,
  createComplaintCaseFormStep,
  createDisciplinaryChargeStep,
  type DemoComplaintCaseStep,
  handDeliveryInput,
  publicComplaintStep,
} from './docket-steps.ts'
import {seriousCasesText} from './texts/index.ts'

const committee = {chair: seriousCasesText.inquiryChair, members: seriousCasesText.inquiryMember, rankConfirmed: 'yes'}
const place = seriousCasesText.place

/**
 * Records a meeting of the inquiry committee. A long holiday can delay the first meeting past its deadline, so the step
 * is retried with a reason if the form requires one.
 */
const meeting =
  (purpose: string, text: string, by?: string): DemoComplaintCaseStep =>
  (scene) => {
    const record = (more = {}) =>
      createComplaintCaseFormStep('meeting', {purpose, place, words: text, ...more}, by)(scene)
    return record().catch((error) => {
      if (!(error instanceof Refusal && error.problems.some(({field}) => field === 'whyLate'))) throw error
      return record({whyLate: seriousCasesText.whyLate})
    })
  }

const toSubcommittee = (text: string) =>
  createApprovedComplaintCaseStep('sent-to-committee', {to: 'province', words: text})
const beforeSubcommittee =
  (resolution: string): DemoComplaintCaseStep =>
  ({deps}) =>
    seedConfidentialItemResolution(deps, resolution)

const appealWon: ComplaintCaseScenario = [
  [
    540,
    complaintEntryStep(seriousCasesText.survey.accused, {
      title: seriousCasesText.survey.title,
      category: 'duty',
      what: seriousCasesText.survey.what,
      evidence: seriousCasesText.survey.evidence,
      name: seriousCasesText.survey.complainant,
    }),
    complaintAcknowledgementStep,
  ],
  [534, complaintAcceptedStep(seriousCasesText.survey.screening)],
  [
    511,
    createApprovedComplaintCaseStep('grounds-decided', {grounds: 'serious', words: seriousCasesText.survey.grounds}),
    createApprovedComplaintCaseStep('inquiry-ordered', {
      ...committee,
      secretary: seriousCasesText.survey.secretary,
      words: seriousCasesText.survey.title,
    }),
  ],
  [508, createComplaintCaseFormStep('chair-informed'), createComplaintCaseFormStep('order-served', handDeliveryInput)],
  [504, meeting('first', seriousCasesText.survey.firstMeeting)],
  [
    471,
    meeting('charge', seriousCasesText.survey.chargeMeeting),
    createDisciplinaryChargeStep(140, {
      act: seriousCasesText.survey.charge.act,
      whenWhere: seriousCasesText.survey.charge.whenWhere,
      section: seriousCasesText.survey.charge.section,
      words: seriousCasesText.survey.charge.evidence,
      answerDays: '15',
    }),
    createComplaintCaseFormStep('charge-served', handDeliveryInput),
  ],
  [459, createComplaintCaseFormStep('heard', {answer: 'denies', words: seriousCasesText.survey.defence})],
  [
    436,
    meeting('opinion', seriousCasesText.survey.opinionMeeting),
    createComplaintCaseFormStep('inquiry-reported', {
      found: seriousCasesText.survey.report.found,
      words: seriousCasesText.survey.report.reasons,
      guilt1: 'serious',
      section1: seriousCasesText.survey.charge.section,
      penalty1: 'ปลดออก',
    }),
  ],
  [415, toSubcommittee(seriousCasesText.survey.submission)],
  [oldestMeetingDaysAgo, beforeSubcommittee(seriousCasesText.survey.resolution)],
  [
    389,
    createComplaintCaseFormStep('resolved', {guilt: 'serious', penalty: 'ปลดออก'}),
    createApprovedComplaintCaseStep('penalty-ordered', {
      penalty: 'ปลดออก',
      section: '85 (7)',
      words: seriousCasesText.survey.penalty,
    }),
    createComplaintCaseFormStep('penalty-served', handDeliveryInput),
  ],
  [374, createApprovedComplaintCaseStep('reported-up', {to: 'ministry-subcommittee'})],
  [368, createComplaintCaseFormStep('appealed', {letter: 'นร 1010.3/41', words: seriousCasesText.survey.appeal})],
  [
    255,
    createComplaintCaseFormStep('appeal-decided', {
      letter: 'เรื่องแดงที่ 0058169',
      by: 'commission',
      outcome: 'quashed',
      words: seriousCasesText.survey.ruling,
    }),
  ],
  [246, createApprovedComplaintCaseStep('penalty-cancelled', {})],
  [
    239,
    createComplaintCaseFormStep('closed'),
    createComplaintCaseFormStep('told', {what: 'result', words: seriousCasesText.survey.result}),
  ],
]

/** An anonymous complaint whose inquiry committee has the demo account `unit-contact` as its secretary. */
const anonymous: ComplaintCaseScenario = [
  [
    101,
    publicComplaintStep(seriousCasesText.kickback.accused, {
      title: seriousCasesText.kickback.title,
      category: 'corruption',
      against: seriousCasesText.kickback.against,
      what: seriousCasesText.kickback.what,
      evidence: seriousCasesText.kickback.evidence,
      signed: 'no',
    }),
    complaintAcknowledgementStep,
  ],
  [
    98,
    createComplaintCaseFormStep('post-stated', {
      administration: 'provincial',
      department: 'กรมการพัฒนาชุมชน',
      source: seriousCasesText.kickback.postSource,
    }),
    createApprovedComplaintCaseStep('screened', {
      end: 'ours',
      marks: ['identified', 'enough'],
      unsigned: 'evidence',
      words: seriousCasesText.kickback.screening,
    }),
    createApprovedComplaintCaseStep('fact-finding-ordered', {chair: seriousCasesText.kickback.investigator}),
  ],
  [
    65,
    createComplaintCaseFormStep('fact-finding-reported', {
      words: seriousCasesText.kickback.investigation.found,
      reasons: seriousCasesText.kickback.investigation.reasons,
      grounds: 'yes',
    }),
  ],
  [
    57,
    createApprovedComplaintCaseStep('grounds-decided', {
      grounds: 'serious',
      corruption: 'yes',
      words: seriousCasesText.kickback.grounds,
    }),
    createApprovedComplaintCaseStep('inquiry-ordered', {
      ...committee,
      secretary: seriousCasesText.kickback.secretary,
      words: seriousCasesText.kickback.title,
    }),
  ],
  [
    53,
    createComplaintCaseFormStep('chair-informed'),
    createComplaintCaseFormStep('order-served', handDeliveryInput),
    createApprovedComplaintCaseStep('nacc-told', {to: seriousCasesText.kickback.naccAddressee}),
  ],
  [49, meeting('first', seriousCasesText.kickback.firstMeeting, 'unit-contact')],
  [
    29,
    createComplaintCaseFormStep(
      'statement',
      {
        of: 'witness',
        name: seriousCasesText.kickback.witness.name,
        post: seriousCasesText.kickback.witness.post,
        place,
        words: seriousCasesText.kickback.witness.statement,
      },
      'unit-contact',
    ),
    createComplaintCaseFormStep(
      'evidence',
      {item: seriousCasesText.kickback.exhibit.item, from: seriousCasesText.kickback.exhibit.from, form: 'copy'},
      'unit-contact',
    ),
  ],
]

const fromNacc: ComplaintCaseScenario = [
  [
    10,
    complaintEntryStep(seriousCasesText.training.accused, {
      channel: 'nacc',
      letter: 'ปช 0040(มห)/118',
      title: seriousCasesText.training.title,
      category: 'corruption',
      what: seriousCasesText.training.what,
      signed: 'no',
    }),
    createComplaintCaseFormStep('finding-received', {
      offence: 'corruption',
      section: seriousCasesText.training.section,
      words: seriousCasesText.training.finding,
    }),
  ],
]

const onTheAgenda: ComplaintCaseScenario = [
  [
    44,
    complaintEntryStep(seriousCasesText.embezzlement.accused, {
      channel: 'commander',
      sender: seriousCasesText.embezzlement.sender,
      letter: 'มห 0019/ล 27',
      title: seriousCasesText.embezzlement.title,
      category: 'conduct',
      what: seriousCasesText.embezzlement.what,
      signed: 'no',
    }),
  ],
  [42, complaintAcceptedStep(seriousCasesText.embezzlement.screening)],
  [
    24,
    createApprovedComplaintCaseStep('grounds-decided', {
      grounds: 'serious',
      words: seriousCasesText.embezzlement.grounds,
    }),
    createApprovedComplaintCaseStep('manifest', {
      ground: 'sentence',
      matter: seriousCasesText.embezzlement.title,
      proof: seriousCasesText.embezzlement.proof,
      words: seriousCasesText.embezzlement.sentence,
    }),
  ],
  [8, toSubcommittee(seriousCasesText.embezzlement.submission)],
]

export const seriousCases = [appealWon, anonymous, fromNacc, onTheAgenda]
