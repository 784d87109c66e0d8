// Serious cases of the example.
import {Refusal} from '#lib'
import {oldestMeetingAgo} from '../committee/meeting.ts'
import {secretMatterDemo} from '../committee/offer.ts'
import {
  byHand,
  chargedWith,
  type Deed,
  entered,
  receiptSent,
  reported,
  type Story,
  signed,
  step,
  takenUp,
} from './deeds.ts'
import {seriousCasesText} from './texts/index.ts'

const committee = {chair: seriousCasesText.inquiryChair, members: seriousCasesText.inquiryMember, rankConfirmed: 'yes'}
const place = seriousCasesText.place

/**
 * Records a meeting of the inquiry committee. A long holiday can delay the first meeting past its deadline, so the step
 * is retried with a reason if the form requires one.
 */
const meeting =
  (purpose: string, text: string, by?: string): Deed =>
  (scene) => {
    const record = (more = {}) => step('meeting', {purpose, place, words: text, ...more}, by)(scene)
    return record().catch((error) => {
      if (!(error instanceof Refusal && error.problems.some(({field}) => field === 'whyLate'))) throw error
      return record({whyLate: seriousCasesText.whyLate})
    })
  }

const toSubcommittee = (text: string) => signed('sent-to-committee', {to: 'province', words: text})
const beforeSubcommittee =
  (resolution: string): Deed =>
  ({deps}) =>
    secretMatterDemo(deps, resolution)

const appealWon: Story = [
  [
    540,
    entered(seriousCasesText.survey.accused, {
      title: seriousCasesText.survey.title,
      category: 'duty',
      what: seriousCasesText.survey.what,
      evidence: seriousCasesText.survey.evidence,
      name: seriousCasesText.survey.complainant,
    }),
    receiptSent,
  ],
  [534, takenUp(seriousCasesText.survey.screening)],
  [
    511,
    signed('grounds-decided', {grounds: 'serious', words: seriousCasesText.survey.grounds}),
    signed('inquiry-ordered', {
      ...committee,
      secretary: seriousCasesText.survey.secretary,
      words: seriousCasesText.survey.title,
    }),
  ],
  [508, step('chair-informed'), step('order-served', byHand)],
  [504, meeting('first', seriousCasesText.survey.firstMeeting)],
  [
    471,
    meeting('charge', seriousCasesText.survey.chargeMeeting),
    chargedWith(140, {
      act: seriousCasesText.survey.charge.act,
      whenWhere: seriousCasesText.survey.charge.whenWhere,
      section: seriousCasesText.survey.charge.section,
      words: seriousCasesText.survey.charge.evidence,
      answerDays: '15',
    }),
    step('charge-served', byHand),
  ],
  [459, step('heard', {answer: 'denies', words: seriousCasesText.survey.defence})],
  [
    436,
    meeting('opinion', seriousCasesText.survey.opinionMeeting),
    step('inquiry-reported', {
      found: seriousCasesText.survey.report.found,
      words: seriousCasesText.survey.report.reasons,
      guilt1: 'serious',
      section1: seriousCasesText.survey.charge.section,
      penalty1: 'ปลดออก',
    }),
  ],
  [415, toSubcommittee(seriousCasesText.survey.submission)],
  [oldestMeetingAgo, beforeSubcommittee(seriousCasesText.survey.resolution)],
  [
    389,
    step('resolved', {guilt: 'serious', penalty: 'ปลดออก'}),
    signed('penalty-ordered', {
      penalty: 'ปลดออก',
      section: '85 (7)',
      words: seriousCasesText.survey.penalty,
    }),
    step('penalty-served', byHand),
  ],
  [374, signed('reported-up', {to: 'ministry-subcommittee'})],
  [368, step('appealed', {letter: 'นร 1010.3/41', words: seriousCasesText.survey.appeal})],
  [
    255,
    step('appeal-decided', {
      letter: 'เรื่องแดงที่ 0058169',
      by: 'commission',
      outcome: 'quashed',
      words: seriousCasesText.survey.ruling,
    }),
  ],
  [246, signed('penalty-cancelled', {})],
  [239, step('closed'), step('told', {what: 'result', words: seriousCasesText.survey.result})],
]

/** An anonymous complaint whose inquiry committee has the demo account `unit-contact` as its secretary. */
const anonymous: Story = [
  [
    101,
    reported(seriousCasesText.kickback.accused, {
      title: seriousCasesText.kickback.title,
      category: 'corruption',
      against: seriousCasesText.kickback.against,
      what: seriousCasesText.kickback.what,
      evidence: seriousCasesText.kickback.evidence,
      signed: 'no',
    }),
    receiptSent,
  ],
  [
    98,
    step('post-stated', {
      administration: 'provincial',
      department: 'กรมการพัฒนาชุมชน',
      source: seriousCasesText.kickback.postSource,
    }),
    signed('screened', {
      end: 'ours',
      marks: ['identified', 'enough'],
      unsigned: 'evidence',
      words: seriousCasesText.kickback.screening,
    }),
    signed('fact-finding-ordered', {chair: seriousCasesText.kickback.investigator}),
  ],
  [
    65,
    step('fact-finding-reported', {
      words: seriousCasesText.kickback.investigation.found,
      reasons: seriousCasesText.kickback.investigation.reasons,
      grounds: 'yes',
    }),
  ],
  [
    57,
    signed('grounds-decided', {grounds: 'serious', corruption: 'yes', words: seriousCasesText.kickback.grounds}),
    signed('inquiry-ordered', {
      ...committee,
      secretary: seriousCasesText.kickback.secretary,
      words: seriousCasesText.kickback.title,
    }),
  ],
  [
    53,
    step('chair-informed'),
    step('order-served', byHand),
    signed('nacc-told', {to: seriousCasesText.kickback.naccAddressee}),
  ],
  [49, meeting('first', seriousCasesText.kickback.firstMeeting, 'unit-contact')],
  [
    29,
    step(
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
    step(
      'evidence',
      {item: seriousCasesText.kickback.exhibit.item, from: seriousCasesText.kickback.exhibit.from, form: 'copy'},
      'unit-contact',
    ),
  ],
]

const fromNacc: Story = [
  [
    10,
    entered(seriousCasesText.training.accused, {
      channel: 'nacc',
      letter: 'ปช 0040(มห)/118',
      title: seriousCasesText.training.title,
      category: 'corruption',
      what: seriousCasesText.training.what,
      signed: 'no',
    }),
    step('finding-received', {
      offence: 'corruption',
      section: seriousCasesText.training.section,
      words: seriousCasesText.training.finding,
    }),
  ],
]

const onTheAgenda: Story = [
  [
    44,
    entered(seriousCasesText.embezzlement.accused, {
      channel: 'commander',
      sender: seriousCasesText.embezzlement.sender,
      letter: 'มห 0019/ล 27',
      title: seriousCasesText.embezzlement.title,
      category: 'conduct',
      what: seriousCasesText.embezzlement.what,
      signed: 'no',
    }),
  ],
  [42, takenUp(seriousCasesText.embezzlement.screening)],
  [
    24,
    signed('grounds-decided', {grounds: 'serious', words: seriousCasesText.embezzlement.grounds}),
    signed('manifest', {
      ground: 'sentence',
      matter: seriousCasesText.embezzlement.title,
      proof: seriousCasesText.embezzlement.proof,
      words: seriousCasesText.embezzlement.sentence,
    }),
  ],
  [8, toSubcommittee(seriousCasesText.embezzlement.submission)],
]

export const seriousCases = [appealWon, anonymous, fromNacc, onTheAgenda]
