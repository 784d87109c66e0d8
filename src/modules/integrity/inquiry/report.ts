// The report of the inquiry: the evidence weighed, an opinion on each accused, and any dissent.

import {penalties} from '#modules/committee'
import {textBlock} from '#services/approvals'
import type {InquiryOpinion} from '../docket/details.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {isSeriousPenalty} from '../penalty/case-status.ts'
import {validateOffenceSection} from '../penalty/offence.ts'
import * as ask from '../step/ask.ts'
import {formatDocketDocumentDate, thai} from '../step/paper.ts'
import {type DocketStepContext, defineStepKind, type FieldErrorCallback, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {buildInquiryMemberChoices, selectMembersByKeys, validateMembersStillEligible} from './appointees.ts'
import {buildEvidenceBlocks} from './evidence.ts'
import {filterStepsByKind} from './members.ts'
import {
  areAllAccusedHeard,
  findActiveInquiryCommittee,
  findOpinionFormingMeeting,
  getHearingProgress,
  requireInquiryCommittee,
} from './stage.ts'
import {
  buildHeadingAndTextBlocks,
  buildInquiryOrderPreamble,
  buildMemberSignatures,
  formatOffenceGravity,
  joinThaiNames,
  loadProvinceNameAndGovernorTitle,
} from './wording.ts'

/** Returns the 1-based position of an accused in the appointment order, which numbers that person's form fields. */
const getAccusedNumber = (at: DocketStepContext, {id}: AccusedTable) =>
  requireInquiryCommittee(at).order.details.accusedIds.indexOf(id) + 1

function buildOpinionQuestions(at: DocketStepContext, who: AccusedTable): ask.StepQuestions {
  const labelled = (name: string) => ({label: `inquiry.inquiry-reported.${name}`, values: {name: who.name}})
  const place = getAccusedNumber(at, who)
  return {
    [`guilt${place}`]: ask.singleChoice(
      ask.translatedChoices('inquiry.guilt', ['none', 'minor', 'serious']),
      labelled('guilt'),
    ),
    [`section${place}`]: ask.optionalText(240, {...labelled('section'), help: 'inquiry.help.section'}),
    [`penalty${place}`]: ask.optionalSingleChoice(
      penalties.map((value) => ({value, label: value})),
      {...labelled('penalty'), help: 'inquiry.help.penalty'},
    ),
  }
}

function parseOpinion(
  at: DocketStepContext,
  who: AccusedTable,
  input: Record<string, unknown>,
  refuse: FieldErrorCallback,
): InquiryOpinion {
  const place = getAccusedNumber(at, who)
  const guilt = input[`guilt${place}`]
  const section = input[`section${place}`]
  const penalty = input[`penalty${place}`]
  const opinion = {accusedId: who.id, guilt, section, penalty} as InquiryOpinion
  const reportProblem = (name: string, key: string) => refuse(`${name}${place}`, `inquiry.problem.${key}`)
  if (guilt === 'none') {
    if (penalty !== null) reportProblem('penalty', 'penaltyWithoutGuilt')
    return {...opinion, section: null}
  }
  if (getHearingProgress({...at, who}).stage !== 'heard') reportProblem('guilt', 'notHeard')
  if (section === null) reportProblem('section', 'noSection')
  const misfit = opinion.section && validateOffenceSection(opinion.section, guilt === 'serious')
  if (misfit) refuse(`section${place}`, misfit.key, misfit.values)
  if (opinion.penalty !== null && isSeriousPenalty(opinion.penalty) !== (guilt === 'serious'))
    reportProblem('penalty', `penaltyFor.${guilt}`)
  if (penalty === null && guilt === 'serious' && requireInquiryCommittee(at).order.details.serious)
    reportProblem('penalty', 'penaltyFor.serious')
  return opinion
}

function opinionText(at: DocketStepContext, {accusedId, guilt, section, penalty}: InquiryOpinion): string {
  const name = at.accused.find(({id}) => id === accusedId)?.name
  if (guilt === 'none') return `${name} ไม่ได้กระทำผิดวินัย เห็นควรยุติเรื่อง`
  const needsInquiry = guilt === 'serious' && !requireInquiryCommittee(at).order.details.serious
  const proposed = needsInquiry ? 'แต่งตั้งคณะกรรมการสอบสวนวินัยอย่างร้ายแรง' : penalty ? `ลงโทษ${penalty}` : 'งดโทษ'
  return `${name} กระทำผิดวินัย${formatOffenceGravity(guilt === 'serious')} ตาม${section?.replace(/^(?=\d)/, 'มาตรา ')} เห็นควร${proposed}`
}

function hearingBlocks(at: DocketStepContext, who: AccusedTable) {
  const sentences = getHearingProgress({...at, who}).steps.flatMap((step) => {
    if (step.kind === 'charged') return `ข้อกล่าวหา: ${step.details.act ?? ''} (${step.details.section})`
    if (step.kind === 'charge-served')
      return `ทราบหรือถือว่าทราบข้อกล่าวหาเมื่อวันที่ ${formatDocketDocumentDate(step.details.knownOn)}`
    return step.kind === 'heard'
      ? `${thai(`inquiry.answer.${step.details.answer}`)} (${formatDocketDocumentDate(step.onDay)}) ${step.words ?? ''}`
      : []
  })
  return buildHeadingAndTextBlocks(`ข้อกล่าวหาและคำชี้แจงของ ${who.name}`, sentences.join('\n') || 'ไม่มีการแจ้งข้อกล่าวหา')
}

export const inquiryReportedStep = defineStepKind({
  kind: 'inquiry-reported',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    if (!committee?.fit || committee.working.length < committee.members.length) return false
    return markStepAsRequiredIf(areAllAccusedHeard(now, committee) && findOpinionFormingMeeting(committee))
  },
  letter: 'optional',
  files: 'optional',
  own: ['onDay', 'words'],
  earliest: (now) => findOpinionFormingMeeting(requireInquiryCommittee(now))?.onDay,
  asks(at) {
    const committee = requireInquiryCommittee(at)
    const voters = selectMembersByKeys(committee.members, findOpinionFormingMeeting(committee)?.details.present ?? [])
    return {
      found: ask.multilineTextQuestion(20_000, {rows: 6}),
      words: ask.multilineTextQuestion(20_000, {rows: 6}),
      ...(Object.assign({}, ...committee.accused.map((who) => buildOpinionQuestions(at, who))) as Record<never, never>),
      dissenters: ask.multipleChoice(buildInquiryMemberChoices(voters), {optional: true}),
      dissent: ask.optionalTextareaQuestion(8000),
    }
  },
  details(at, input, refuse) {
    const committee = requireInquiryCommittee(at)
    const {dissenters, dissent} = input
    const voters = findOpinionFormingMeeting(committee)?.details.present.length ?? 0
    if (dissenters.length > 0 && dissent === null) refuse('dissent', 'inquiry.problem.noDissent')
    if (dissenters.length === 0 && dissent !== null) refuse('dissenters', 'inquiry.problem.noDissenter')
    if (dissenters.length * 2 > voters) refuse('dissenters', 'inquiry.problem.majorityDissents')
    return {
      accusedIds: committee.accused.map(({id}) => id),
      opinions: committee.accused.map((who) => parseOpinion(at, who, input, refuse)),
    }
  },
  problems: (at) => validateMembersStillEligible(at, requireInquiryCommittee(at).members),
  says: (at, {details}, answers) => [
    ...details.opinions.map((opinion) => ({
      label: 'inquiry.inquiry-reported.opinion',
      value: opinionText(at, opinion),
    })),
    ...answers.filter(({label}) => /\.dissent(ers)?$/.test(label)),
  ],
  async paper(at, {details, words: wording}, {found, dissenters, dissent}) {
    const committee = requireInquiryCommittee(at)
    const {order, members, accused} = committee
    const meetings = filterStepsByKind(committee, 'meeting').map(
      ({onDay, details}) => `วันที่ ${formatDocketDocumentDate(onDay)} ${thai(`inquiry.purpose.${details.purpose}`)}`,
    )
    return {
      form: 'record',
      title: `รายงานการสอบสวน${filterStepsByKind(committee, 'inquiry-resumed').length > 0 ? 'เพิ่มเติม' : ''}`,
      to: (await loadProvinceNameAndGovernorTitle(at)).governor,
      ...buildStepDocumentBody(at, 'inquiry-reported', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} บัดนี้ คณะกรรมการสอบสวนได้สอบสวนเสร็จแล้ว ขอรายงานดังนี้
          {การประชุม}
          {ข้อกล่าวหาและคำชี้แจง}
          {พยานหลักฐาน}
          {ข้อเท็จจริง}
          {ข้อพิจารณา}
          # ความเห็นของคณะกรรมการสอบสวน ({ลักษณะมติ})
          {ความเห็น}
          {ความเห็นแย้ง}
          จึงเสนอรายงานการสอบสวนพร้อมสำนวนการสอบสวนมาเพื่อโปรดพิจารณา`,
        required: {
          การอ้างคำสั่งสอบสวน: await buildInquiryOrderPreamble(at, order),
          การประชุม: buildHeadingAndTextBlocks('การประชุมของคณะกรรมการสอบสวน', meetings.join('\n')),
          ข้อกล่าวหาและคำชี้แจง: accused.flatMap((who) => hearingBlocks(at, who)),
          พยานหลักฐาน: buildEvidenceBlocks(at),
          ข้อเท็จจริง: buildHeadingAndTextBlocks('ข้อเท็จจริงที่รับฟังได้', found),
          ข้อพิจารณา: buildHeadingAndTextBlocks('การชั่งน้ำหนักพยานหลักฐานและข้อกฎหมาย', wording),
          ลักษณะมติ: dissent ? 'เสียงข้างมาก' : 'ไม่มีผู้ทำความเห็นแย้ง',
          ความเห็น: details.opinions.map((opinion) => textBlock(opinionText(at, opinion))),
          ความเห็นแย้ง: buildHeadingAndTextBlocks(
            `ความเห็นแย้งของ ${joinThaiNames(selectMembersByKeys(members, dissenters).map(({name}) => name))}`,
            dissent,
          ),
        },
      }),
      signers: buildMemberSignatures(members),
    }
  },
})
