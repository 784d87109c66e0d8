// Scenarios of disciplinary cases that together cover every step type.
import type {DocketStepName} from '#modules/integrity/docket/details.ts'
import type {Client} from '../../app.ts'
import {
  appealRulingInput,
  offenceInput,
  salaryDeductionInput,
  salaryReductionInput,
  suspensionInput,
} from '../../services/disciplinary-decisions.ts'
import {chargeInput, inquiryReportInput} from './inquiries.ts'

/** A sequence of steps with their form values. The value `*` selects every option, and `?` the first option. */
type Story = [DocketStepName, Record<string, string>?][]

const takenUp: Story = [['screened', {marks: '*', end: 'ours'}]]
const committee = {chair: 'ประธาน เที่ยงธรรม', members: 'นิติ รู้กฎ', secretary: 'เลขา จดครบ'}
const present = {place: 'ห้อง 3', present: '*'}
const confessed: Story = [
  ...takenUp,
  ['grounds-decided', {grounds: 'minor', corruption: ''}],
  ['manifest', {ground: '?', proof: 'หนังสือ'}],
]

export const caseStepScenarios: Record<string, Story> = {
  inquiry: [
    ['note'],
    ['told'],
    ['added'],
    ['post-stated', {source: 'ก.พ. 7', post: 'นักวิชาการคลัง'}],
    ...takenUp,
    ['fact-finding-ordered', committee],
    ['evidence', {item: 'บัญชี', from: 'ธนาคาร', form: 'electronic'}],
    ['fact-finding-reported', {reasons: 'ตรงกัน', grounds: 'yes'}],
    ['grounds-decided', {grounds: 'serious'}],
    ['inquiry-ordered', committee],
    ['amended', {step: '?', was: 'กลั่นกรอง', reads: 'ตรวจ'}],
    ['nacc-told'],
    ['chair-informed'],
    ['member-out', {member: '?', why: 'other'}],
    ['members-changed', {chair: 'สำรอง มาแทน'}],
    ['order-served', {way: 'post'}],
    ['objection', {member: '?', ground: 'quarrel'}],
    ['objection-answered'],
    ['objection-decided', {outcome: 'refused'}],
    ['meeting', present],
    ['statement', {...present, of: 'witness', name: 'นางพยาน เห็นจริง'}],
    ['extended', {days: '30'}],
    ['delay-reported'],
    ['meeting', present],
    ['charged', chargeInput],
    ['charge-served', {way: 'hand'}],
    ['heard', {answer: 'denies'}],
    ['meeting', present],
    ['inquiry-reported', {...inquiryReportInput, guilt1: 'serious', section1: chargeInput.section, penalty1: 'ไล่ออก'}],
    ['inquiry-resumed'],
  ],
  dismissal: [
    ['finding-received', {finder: 'nacc', offence: 'corruption'}],
    ['review-asked'],
    ['review-answered', {answer: 'stands'}],
    ['suspended', suspensionInput],
    ['suspension-reviewed', {need: 'no-more'}],
    ['brought-back'],
    ['sent-to-committee', {decidedOutside: 'yes'}],
    ['resolved', {guilt: 'serious', penalty: 'ไล่ออก'}],
    ['penalty-ordered', offenceInput],
    ['penalty-served', {way: 'hand'}],
    ['appealed'],
    ['appeal-extended'],
    ['appeal-decided', {...appealRulingInput, outcome: 'quashed-procedure'}],
    ['penalty-cancelled'],
    ['anew', {as: 'serious'}],
  ],
  'changed penalty': [
    ...confessed,
    ['penalty-ordered', {...salaryReductionInput, inRegister: 'unreduced'}],
    ['payer-told', {to: 'คลัง'}],
    ['reported-up'],
    ['superior-answered', {answer: 'penalty', penalty: 'ตัดเงินเดือน'}],
    ['penalty-ordered', salaryDeductionInput],
  ],
  remission: [...confessed, ['discharged', {way: 'warning'}], ['reported-up'], ['closed']],
  move: [
    ...takenUp,
    ['accused-moved', {administration: 'central'}],
    ['sent-on'],
    ['hand-over-received', {receipt: '7'}],
  ],
  death: [['accused-left', {how: 'retired'}], ['accused-died']],
  'grievance decided': [['grievance-decided', {outcome: 'dismissed'}]],
  'grievance sent': [['grievance-sent', {to: 'ปลัดกระทรวง'}]],
}

/** Expands wildcards in a test's form input. `*` becomes all options of the field, and `?` becomes its first option. */
export async function resolveWildcardAnswers(client: Client, form: string, answers: Record<string, string>) {
  const {fields} = (await client.getJson(form)).json().form
  const choices = (field: string) => fields[field].options.map(({value}: {value: string}) => value).filter(Boolean)
  return Object.fromEntries(
    Object.entries(answers).map(([field, value]) => [
      field,
      value === '*' ? choices(field) : value === '?' ? choices(field)[0] : value,
    ]),
  )
}
