// The docket steps that issue the notice of charges, serve it on the accused, and record the defence statement.

import {headingBlock, textBlock} from '#services/approvals'
import {addDays} from '#thai'
import {civilServiceAct} from '../acts.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {findLastStep} from '../docket/state.ts'
import * as ask from '../step/ask.ts'
import {
  buildStepLabelledValuesBlock,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  thai,
} from '../step/paper.ts'
import {appendDeemedServiceDate, buildDocumentDeliveryQuestions, buildDocumentServiceDetails} from '../step/serving.ts'
import {type DocketSnapshot, defineStepKind, markStepAsOptionalIf, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {
  buildInquiryMemberChoices,
  buildInquiryProblem,
  inquiryFieldLabels,
  selectMembersByKeys,
  validateMembersStillEligible,
} from './appointees.ts'
import {findOrderServedStep} from './informing.ts'
import {filterStepsByKind} from './members.ts'
import {moveDeadlineToWorkingDay} from './numbers.ts'
import {
  findActiveInquiryCommittee,
  findOpinionFormingMeeting,
  getHearingProgress,
  isMinorCaseWithoutCommittee,
  listInquiryMeetings,
} from './stage.ts'
import {
  buildHeadingAndTextBlocks,
  buildInquiryOrderPreamble,
  buildMemberSignatures,
  dottedBlank,
  formatOffenceGravity,
  loadProvinceNameAndGovernorTitle,
} from './wording.ts'

const canHearingProceed = (now: DocketSnapshot): boolean =>
  findActiveInquiryCommittee(now)?.fit ?? isMinorCaseWithoutCommittee(now)

const findLastHearingStep = <K extends 'charged' | 'charge-served' | 'heard'>(
  now: DocketSnapshot,
  kind: K,
): DocketStep<K> | undefined => filterStepsByKind(getHearingProgress(now), kind).at(-1)

export const chargeIssuedStep = defineStepKind({
  kind: 'charged',
  asksSigner: (now) => !findActiveInquiryCommittee(now),
  area: 'inquiry',
  about: 'accused',
  by: 'inquire',
  handed: true,
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    if (!canHearingProceed(now)) return false
    if (committee && !(listInquiryMeetings(committee, 'charge').length > 0 && findOrderServedStep(committee, now.who)))
      return false
    if (committee && !committee.working.some(({capacity}) => capacity === 'chair')) return false
    return (
      markStepAsRequiredIf(!getHearingProgress(now).stage && !(committee && findOpinionFormingMeeting(committee))) ||
      'possible'
    )
  },
  letter: 'optional',
  own: ['words'],
  earliest: (now) =>
    (listInquiryMeetings(findActiveInquiryCommittee(now), 'charge')[0] ?? findLastStep(now, 'grounds-decided', 'anew'))
      ?.onDay,
  asks(at) {
    const others = findActiveInquiryCommittee(at)?.working.filter(({capacity}) => capacity !== 'chair')
    return {
      act: ask.multilineTextQuestion(8000, {help: 'inquiry.help.act'}),
      whenWhere: ask.text(500),
      section: ask.text(240, inquiryFieldLabels('section')),
      words: ask.multilineTextQuestion(20_000, {rows: 6}),
      answerDays: ask.number(1, 90, {help: 'inquiry.help.answerDays'}),
      ...(others && {
        signers: ask.multipleChoice(buildInquiryMemberChoices(others), {first: others.map(({key}) => key)}),
      }),
    }
  },
  details(_at, {act, section, answerDays, signers}, refuse) {
    if (signers?.length === 0) refuse('signers', 'inquiry.problem.noSigner')
    return {section, answerDays, act}
  },
  problems: (at) => validateMembersStillEligible(at, findActiveInquiryCommittee(at)?.members ?? []),
  async paper(at, {words: wording, details}, input) {
    const committee = findActiveInquiryCommittee(at)
    const {governor} = await loadProvinceNameAndGovernorTitle(at)
    const who = at.who && formatNamePositionAndAgency(at.who)
    const by = committee ? 'คณะกรรมการสอบสวน' : governor
    const from = committee
      ? await buildInquiryOrderPreamble(at, committee.order)
      : `ด้วยกรณีมีมูลที่ควรกล่าวหาว่ามีการกระทำผิดวินัย${formatOffenceGravity(false)} อาศัยอำนาจตามความในมาตรา 92 แห่ง${civilServiceAct}`
    const members = committee?.members ?? []
    const signers = [
      ...members.filter(({capacity}) => capacity === 'chair'),
      ...selectMembersByKeys(members, input.signers ?? []),
    ]
    const opening = `${from} ${by}จึงแจ้งข้อกล่าวหาและสรุปพยานหลักฐานให้ ${who} ทราบ ดังนี้`
    const blocks = [
      ...buildHeadingAndTextBlocks('1. ข้อกล่าวหา', input.act),
      buildStepLabelledValuesBlock({'วัน เวลา และสถานที่': input.whenWhere, เป็นความผิดวินัยตาม: details.section}),
      ...buildHeadingAndTextBlocks('2. สรุปพยานหลักฐานที่สนับสนุนข้อกล่าวหา', wording),
      headingBlock('3. สิทธิของผู้ถูกกล่าวหา'),
      textBlock(
        `ผู้ถูกกล่าวหามีสิทธิให้ถ้อยคำหรือยื่นคำชี้แจงแก้ข้อกล่าวหาเป็นหนังสือ และแสดงหรืออ้างพยานหลักฐานเพื่อขอให้เรียกมา ภายใน ${input.answerDays} วันนับแต่วันที่ทราบหรือถือว่าทราบข้อกล่าวหา ถ้าไม่ชี้แจงภายในกำหนด ให้ถือว่าไม่ประสงค์จะชี้แจงแก้ข้อกล่าวหา`,
      ),
    ]
    const closing = 'บันทึกนี้ทำขึ้นสองฉบับ มีข้อความตรงกัน มอบให้ผู้ถูกกล่าวหาหนึ่งฉบับ และเก็บไว้ในสำนวนหนึ่งฉบับ'
    return {
      form: 'record',
      title: `บันทึกการแจ้งข้อกล่าวหาและสรุปพยานหลักฐานที่สนับสนุนข้อกล่าวหา${findLastHearingStep(at, 'charge-served') ? ' (เพิ่มเติม)' : ''}`,
      ...(committee
        ? {opening, blocks, closing}
        : buildStepDocumentBody(at, 'charged', {
            shipped: `{การอ้างอำนาจและผู้ถูกกล่าวหา}\n{ข้อกล่าวหาและสิทธิ}\n${closing}`,
            required: {การอ้างอำนาจและผู้ถูกกล่าวหา: opening, ข้อกล่าวหาและสิทธิ: blocks},
          })),
      isSignedForGovernor: !committee,
      signers: [
        ...(committee ? buildMemberSignatures(signers, members) : []),
        [`(${at.who?.name})`, 'ผู้ถูกกล่าวหา รับทราบและรับบันทึกไว้แล้ว', `วันที่ ${dottedBlank}`],
      ],
    }
  },
})

const toDateMessage = (day: string) => ({key: 'docket.day', values: {day}})

export const chargeServedStep = defineStepKind({
  kind: 'charge-served',
  area: 'inquiry',
  about: 'accused',
  by: 'inquire',
  when: (now) => markStepAsRequiredIf(canHearingProceed(now) && getHearingProgress(now).stage === 'charged'),
  files: 'optional',
  own: ['onDay', 'files'],
  earliest: (now) => findLastHearingStep(now, 'charged')?.onDay,
  recounted: true,
  asks: buildDocumentDeliveryQuestions,
  async details(at, input, refuse) {
    const {way, knownOn} = buildDocumentServiceDetails('charge', input, refuse)
    const days = findLastHearingStep(at, 'charged')?.details.answerDays ?? 0
    return {way, knownOn, answerBy: await moveDeadlineToWorkingDay(at, addDays(knownOn, days))}
  },
  says: (at, draft, answers) => [
    ...appendDeemedServiceDate(at, draft, answers),
    {label: 'inquiry.charge-served.answerBy', value: toDateMessage(draft.details.answerBy ?? draft.details.knownOn)},
  ],
})

export const defenceHeardStep = defineStepKind({
  kind: 'heard',
  area: 'inquiry',
  about: 'accused',
  by: 'inquire',
  when(now) {
    const {stage} = getHearingProgress(now)
    return (
      canHearingProceed(now) &&
      (markStepAsRequiredIf(stage === 'charge-served') || markStepAsOptionalIf(stage === 'heard'))
    )
  },
  words: 'optional',
  files: 'optional',
  own: ['words', 'files'],
  earliest: (now) => findLastHearingStep(now, 'charge-served')?.onDay,
  asks: (at) => ({
    answer: ask.singleChoice(
      ask.translatedChoices('inquiry.answer', [
        'denies',
        'admits',
        ...(getHearingProgress(at).stage === 'heard' ? [] : (['waived'] as const)),
      ]),
    ),
  }),
  details(_at, {answer, words: text, uploads}, refuse) {
    if (answer !== 'waived' && text === null && uploads.length === 0) refuse('words', 'inquiry.problem.noExplanation')
    return {answer}
  },
  async problems(at, {details, onDay}) {
    const serving = findLastHearingStep(at, 'charge-served')?.details
    const day = serving?.answerBy ?? serving?.knownOn ?? onDay
    return details.answer === 'waived' && onDay <= day ? [buildInquiryProblem('answer', 'stillTime', {day})] : []
  },
  async paper(at, {details: {answer}, words: text, onDay}, {uploads}) {
    const serving = (findLastHearingStep(at, 'charge-served') as DocketStep<'charge-served'>).details
    const known = `ตามที่ ${at.who && formatNamePositionAndAgency(at.who)} ได้ทราบหรือถือว่าทราบข้อกล่าวหาและสรุปพยานหลักฐานเมื่อวันที่ ${formatDocketDocumentDate(serving.knownOn)} นั้น`
    const waived = answer === 'waived'
    const message = waived
      ? `ผู้ถูกกล่าวหาไม่ได้ชี้แจงภายในวันที่ ${formatDocketDocumentDate(serving.answerBy ?? serving.knownOn)} จึงถือว่าไม่ประสงค์จะชี้แจงแก้ข้อกล่าวหา`
      : `ผู้ถูกกล่าวหาได้ชี้แจงเมื่อวันที่ ${formatDocketDocumentDate(onDay)} โดย${thai(`inquiry.answer.${answer}`)}${uploads.length > 0 ? ' รายละเอียดตามหนังสือชี้แจงในสำนวน' : ''}`
    return {
      form: 'record',
      title: waived ? 'บันทึกการไม่ชี้แจงแก้ข้อกล่าวหา' : 'บันทึกคำชี้แจงแก้ข้อกล่าวหา',
      opening: `${known} ${message}`,
      blocks: buildHeadingAndTextBlocks(waived ? 'หมายเหตุ' : 'คำชี้แจง', text),
      closing: 'จึงบันทึกไว้เป็นหลักฐานในสำนวน',
      signers: [...(waived ? [] : [[`(${at.who?.name})`, 'ผู้ถูกกล่าวหา']]), [`(${dottedBlank})`, 'ผู้บันทึก']],
    }
  },
})
