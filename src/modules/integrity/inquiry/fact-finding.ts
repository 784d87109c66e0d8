// The steps of a preliminary investigation (การสืบสวน), in which one official or a committee establishes whether a
// complaint has grounds.

import {civilServiceAct} from '../acts.ts'
import {loadDisciplineLaw} from '../law.ts'
import {isOutsideGovernorAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {formatDocketDocumentDate} from '../step/paper.ts'
import {type DocketStepContext, defineStepKind, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {
  describeMembers,
  inquiryFieldLabels,
  resolveEnteredMembers,
  validateAppointees,
  validateMembersStillEligible,
} from './appointees.ts'
import {buildEvidenceBlocks} from './evidence.ts'
import {syncInquiryMembers} from './member-sync.ts'
import {filterStepsByKind} from './members.ts'
import {findLatestFactFinding, hasExcludedMember, isAwaitingGroundsDecision, listActiveInvestigators} from './stage.ts'
import {
  buildHeadingAndTextBlocks,
  buildMemberListBlocks,
  buildMemberSignatures,
  formatAccusedList,
  formatInquiryOrderCitation,
  loadProvinceNameAndGovernorTitle,
} from './wording.ts'

const describeAllegation = ({accused, docket}: DocketStepContext) =>
  `${accused.length > 0 ? `มีการกล่าวหา ${formatAccusedList(accused)}` : 'มีกรณีเป็นที่สงสัยว่ามีการกระทำผิดวินัย'} ในเรื่อง ${docket.title}`

export const factFindingOrderedStep = defineStepKind({
  kind: 'fact-finding-ordered',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when(now) {
    if (!isAwaitingGroundsDecision(now)) return false
    const finding = findLatestFactFinding(now)
    const isOurs = now.accused.length === 0 || !now.accused.every(isOutsideGovernorAuthority)
    return markStepAsRequiredIf(isOurs && (!finding || (finding.open && finding.members.length === 0))) || 'possible'
  },
  letter: 'optional',
  isOrder: true,
  words: 'optional',
  own: ['words'],
  asks: () => ({
    chair: ask.text(240, {help: 'docket.help.official'}),
    members: ask.optionalTextareaQuestion(4000, {...inquiryFieldLabels('members'), rows: 3}),
    secretary: ask.optionalText(240, inquiryFieldLabels('secretary')),
  }),
  details: async (at, input, refuse) => ({members: await resolveEnteredMembers(at, input, refuse)}),
  problems: (at, {details}) => validateAppointees(at, details.members),
  says: (_at, {details}) => describeMembers(details.members),
  async paper(at, {details: {members}, words: wording}) {
    const earlier = findLatestFactFinding(at)
    const {province} = await loadProvinceNameAndGovernorTitle(at)
    const reached = filterStepsByKind(at, 'screened').at(-1)?.details.proposedOn
    const due = reached && (await loadDisciplineLaw(at)).dueOn('findFacts', {reachedCommanderOn: reached})
    const named = members.length > 1 ? 'คณะกรรมการสืบสวนข้อเท็จจริง' : 'ผู้สืบสวนข้อเท็จจริง'
    return {
      form: 'order',
      title: `แต่งตั้ง${named}`,
      ...buildStepDocumentBody(at, 'fact-finding-ordered', {
        shipped: `
          ด้วย{กรณีที่กล่าวหา}
          อาศัยอำนาจตามความในมาตรา 91 แห่ง${civilServiceAct} จึง{การยกเลิกคำสั่งเดิม}แต่งตั้ง{ผู้สืบสวน} ดังนี้
          {รายชื่อผู้สืบสวน}
          {ประเด็นที่ให้สืบสวน}
          ให้{ผู้สืบสวน}รวบรวมข้อเท็จจริงและพยานหลักฐานในทางลับ แล้วรายงานพร้อมความเห็นว่ากรณีมีมูลที่ควรกล่าวหาว่ากระทำผิดวินัยหรือไม่ {กำหนดรายงาน}
          ทั้งนี้ ตั้งแต่บัดนี้เป็นต้นไป`,
        required: {
          กรณีที่กล่าวหา: describeAllegation(at),
          การยกเลิกคำสั่งเดิม: earlier?.open ? `ยกเลิก${formatInquiryOrderCitation(province, earlier.order)} และ` : '',
          รายชื่อผู้สืบสวน: buildMemberListBlocks(members),
          ประเด็นที่ให้สืบสวน: buildHeadingAndTextBlocks('ประเด็นที่ให้สืบสวน', wording),
          กำหนดรายงาน: due && due > at.today ? `ภายในวันที่ ${formatDocketDocumentDate(due)}` : 'โดยเร็ว',
        },
        optional: {ผู้สืบสวน: named},
      }),
    }
  },
  done: (tx, at) => syncInquiryMembers(tx, at),
})

export const factFindingReportedStep = defineStepKind({
  kind: 'fact-finding-reported',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when: (now) =>
    markStepAsRequiredIf(
      listActiveInvestigators(now).length > 0 && !hasExcludedMember(now, listActiveInvestigators(now)),
    ),
  letter: 'optional',
  files: 'optional',
  own: ['words'],
  earliest: (now) => findLatestFactFinding(now)?.order.onDay,
  asks: () => ({
    words: ask.multilineTextQuestion(20_000, {rows: 6}),
    reasons: ask.multilineTextQuestion(8000),
    grounds: ask.singleChoice(ask.translatedChoices('inquiry.grounds', ['yes', 'no'])),
  }),
  details: (_at, {grounds}) => ({grounds: grounds === 'yes'}),
  problems: (at) => validateMembersStillEligible(at, listActiveInvestigators(at)),
  async paper(at, {details, words: wording}, {reasons}) {
    const finding = findLatestFactFinding(at)
    const {province, governor} = await loadProvinceNameAndGovernorTitle(at)
    const {order, members} = finding as NonNullable<typeof finding>
    return {
      form: 'memo',
      title: 'รายงานการสืบสวนข้อเท็จจริง',
      to: governor,
      ...buildStepDocumentBody(at, 'fact-finding-reported', {
        shipped: `
          ตาม{คำสั่งแต่งตั้ง} ให้สืบสวนข้อเท็จจริงกรณี{กรณีที่กล่าวหา} นั้น บัดนี้ การสืบสวนเสร็จแล้ว ขอรายงานดังนี้
          {ข้อเท็จจริง}
          {พยานหลักฐาน}
          {ข้อพิจารณา}
          # ความเห็น
          กรณี{ผลการสืบสวน}ที่ควรกล่าวหาว่ากระทำผิดวินัย
          จึงเรียนมาเพื่อโปรดพิจารณา`,
        required: {
          คำสั่งแต่งตั้ง: formatInquiryOrderCitation(province, order),
          กรณีที่กล่าวหา: describeAllegation(at),
          ข้อเท็จจริง: buildHeadingAndTextBlocks('ข้อเท็จจริงที่ได้จากการสืบสวน', wording),
          พยานหลักฐาน: buildEvidenceBlocks(at),
          ข้อพิจารณา: buildHeadingAndTextBlocks('ข้อพิจารณา', reasons),
          ผลการสืบสวน: details.grounds ? 'มีมูล' : 'ไม่มีมูล',
        },
      }),
      signers: buildMemberSignatures(members, order.details.members),
    }
  },
})
