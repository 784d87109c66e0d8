// The docket steps of a grievance (ร้องทุกข์). A grievance is decided one level above the superior who caused it
// (s.122, s.123).
import {civilServiceAct, markPlaceForOffice} from '../acts.ts'
import {type DocketStepDetails, grievanceCauses} from '../docket/details.ts'
import {deriveProceedingsState, findLastStep} from '../docket/state.ts'
import {buildParagraphBlocks} from '../penalty/wording.ts'
import * as ask from '../step/ask.ts'
import {buildStepLabelledValuesBlock, formatDocketDocumentDate, thai} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'

export const newGrievancePath = '/integrity/grievances/new'

type Cause = (typeof grievanceCauses)[number]

export const grievanceCauseChoices = ask.translatedChoices('grievance.cause', grievanceCauses)

/**
 * The authority that decides a grievance, by the level of the superior who caused it. The rule that a grievance against
 * the governor goes to the permanent secretary is from memory and unconfirmed (DP-33).
 */
export const grievanceAuthorityBySuperiorLevel = {
  below: 'governor',
  governor: 'interior',
  'director-general': 'permanent-secretary',
  highest: 'commission',
} as const satisfies Record<Cause, string>

const getFilingDetails = (now: DocketSnapshot): Partial<DocketStepDetails['grievance-filed']> =>
  findLastStep(now, 'grievance-filed')?.details ?? {}
const getGrievanceDecider = (now: DocketSnapshot) =>
  grievanceAuthorityBySuperiorLevel[getFilingDetails(now).cause ?? 'below']
const isGrievanceOpen = (now: DocketSnapshot) =>
  deriveProceedingsState(now) === 'grieved' && now.proposed.every(({kind}) => !kind.startsWith('grievance-'))

/**
 * Returns true if the grievance is open for a step of this kind. A pending proposal of the same kind is ignored, so
 * that the proposal can be validated again when it is signed.
 */
const isOpenForStep = (now: DocketSnapshot, kind: string) =>
  isGrievanceOpen({...now, proposed: now.proposed.filter((step) => step.kind !== kind)})

function buildGrievanceFacts(now: DocketSnapshot) {
  const {aggrieved, causeKnownOn} = getFilingDetails(now)
  return buildStepLabelledValuesBlock({
    ผู้ร้องทุกข์: aggrieved?.name,
    ผู้เป็นเหตุแห่งการร้องทุกข์: now.docket.against,
    เรื่อง: now.docket.title,
    วันทราบเหตุ: causeKnownOn && formatDocketDocumentDate(causeKnownOn),
    วันยื่นคำร้องทุกข์: formatDocketDocumentDate(now.docket.receivedOn),
  })
}

const commonStepOptions = {area: 'grievance', about: 'docket', by: 'edit', letter: 'optional'} as const

export const grievanceSentStep = defineStepKind({
  ...commonStepOptions,
  kind: 'grievance-sent',
  signed: 'past-governor',
  when: (now) =>
    isOpenForStep(now, 'grievance-sent') && (getGrievanceDecider(now) === 'governor' ? 'possible' : 'next'),
  words: 'optional',
  asks(at) {
    const decider = getGrievanceDecider(at)
    const first = decider === 'governor' ? '' : thai(`grievance.addressee.${decider}`)
    return {to: ask.text(200, {first, ...(decider === 'interior' && {help: 'grievance.recalled'})})}
  },
  details: (_at, {to}) => ({to}),
  paper: (at, {details: {to}, words: text}) => ({
    form: 'letter',
    title: 'ส่งคำร้องทุกข์',
    to,
    enclosed: 'คำร้องทุกข์และเอกสารประกอบ',
    ...buildStepDocumentBody(at, 'grievance-sent', {
      shipped: `
          ด้วยจังหวัดได้รับคำร้องทุกข์ซึ่งอยู่ในอำนาจพิจารณาของท่านตามมาตรา 123 แห่ง${civilServiceAct} จึงขอส่งคำร้องทุกข์พร้อมเอกสารประกอบมา ดังนี้
          {คำร้องทุกข์}
          {รายละเอียด}
          จึงเรียนมาเพื่อโปรดพิจารณา`,
      required: {คำร้องทุกข์: [buildGrievanceFacts(at)], รายละเอียด: buildParagraphBlocks(text)},
    }),
  }),
})

/** States the further remedy. Its court and period are unconfirmed. */
const furtherRemedy = `หากผู้ร้องทุกข์ไม่เห็นด้วยกับคำวินิจฉัยนี้ มีสิทธิโต้แย้งต่อ ${markPlaceForOffice('ศาลหรือผู้มีอำนาจพิจารณา')} ภายใน ${markPlaceForOffice('กำหนดเวลา')} ตาม ${markPlaceForOffice('กฎหมายและมาตรา')}`

export const grievanceDecidedStep = defineStepKind({
  ...commonStepOptions,
  kind: 'grievance-decided',
  signed: true,
  when: (now) =>
    markStepAsRequiredIf(isOpenForStep(now, 'grievance-decided') && getGrievanceDecider(now) === 'governor'),
  words: 'required',
  own: ['words'],
  asks: (at) => ({
    outcome: ask.singleChoice(
      ask.translatedChoices('grievance.outcome', [
        'upheld',
        'dismissed',
        ...(getFilingDetails(at).late !== false ? (['late'] as const) : []),
        'withdrawn',
      ]),
    ),
    remedy: ask.optionalTextareaQuestion(4000, {rows: 3}),
  }),
  details(_at, {outcome, remedy}, refuse) {
    if (outcome === 'upheld' && remedy === null) refuse('remedy', 'grievance.problem.remedy')
    return {outcome}
  },
  paper: (at, {details: {outcome}, words: text}, {remedy}) => ({
    form: 'record',
    title: 'คำวินิจฉัยร้องทุกข์',
    ...buildStepDocumentBody(at, 'grievance-decided', {
      shipped: `
          ผู้ว่าราชการจังหวัดได้พิจารณาคำร้องทุกข์ตามมาตรา 122 และมาตรา 123 แห่ง${civilServiceAct} แล้ว ดังนี้
          {คำร้องทุกข์}
          {เหตุผล}
          จึงวินิจฉัยว่า {คำวินิจฉัย} {การเยียวยา}
          ${furtherRemedy}`,
      required: {
        คำร้องทุกข์: [buildGrievanceFacts(at)],
        เหตุผล: buildParagraphBlocks(text),
        คำวินิจฉัย: thai(`grievance.outcome.${outcome}`),
        การเยียวยา: remedy ?? '',
      },
    }),
  }),
})
