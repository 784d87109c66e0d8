// Defines three steps of a disciplinary case. One extends a time limit. One reports a delayed inquiry to the ministry's
// civil service sub-commission (อ.ก.พ.). One notifies the National Anti-Corruption Commission (ป.ป.ช.) of a corruption
// inquiry.

import {antiCorruptionAct, disciplinaryRegulation} from '../acts.ts'
import {isCorruptionCase} from '../branch/basis.ts'
import {isFinalDocketState} from '../docket/docket.ts'
import {deriveProceedingsState} from '../docket/state.ts'
import * as ask from '../step/ask.ts'
import {buildStepLabelledValuesBlock, formatDocketDocumentDate} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsOptionalIf, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {buildInquiryProblem} from './appointees.ts'
import {filterStepsByKind, findCurrentInquiry, type Inquiry} from './members.ts'
import {loadDisciplineParameter} from './numbers.ts'
import {
  findActiveInquiryCommittee,
  isMinorCaseWithoutCommittee,
  listInquiryMeetings,
  requireInquiryCommittee,
} from './stage.ts'
import {
  buildHeadingAndTextBlocks,
  buildInquiryOrderPreamble,
  formatAccusedList,
  formatInquiryOrderCitation,
  joinThaiNames,
  loadProvinceNameAndGovernorTitle,
} from './wording.ts'

/**
 * Sorts the accused by which deadline can currently be extended for them. `inquiry` lists those whom the committee is
 * still investigating. `decision` lists those who await the governor's decision.
 */
function groupAccusedByTimeLimit(now: DocketSnapshot) {
  const committee = findActiveInquiryCommittee(now)
  const begun = committee && filterStepsByKind(committee, 'chair-informed').length > 0
  const decision = now.accused.filter((who) => {
    const whose = {...now, who}
    return (
      isMinorCaseWithoutCommittee(whose) ||
      (deriveProceedingsState(whose) === 'report' &&
        filterStepsByKind(findCurrentInquiry(whose), 'inquiry-reported').length > 0)
    )
  })
  return {inquiry: begun ? committee.accused : [], decision}
}

const listExtendableTimeLimits = (now: DocketSnapshot) =>
  (['inquiry', 'decision'] as const).filter((of) => groupAccusedByTimeLimit(now)[of].length > 0)

export const inquiryDeadlineExtendedStep = defineStepKind({
  kind: 'extended',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when: (now) => markStepAsOptionalIf(now.docket.kind === 'complaint' && listExtendableTimeLimits(now).length > 0),
  letter: 'optional',
  words: 'required',
  own: ['words'],
  async asks(at) {
    const kinds = listExtendableTimeLimits(at)
    const maxDays = await loadDisciplineParameter(at, 'longestExtensionDays')
    return {
      of: ask.singleChoice(ask.translatedChoices('inquiry.time', kinds), {first: kinds[0] ?? ''}),
      days: ask.number(1, maxDays, {help: 'inquiry.help.days', values: {most: maxDays}}),
    }
  },
  details: (at, {of, days}) => ({of, days, accusedIds: groupAccusedByTimeLimit(at)[of].map(({id}) => id)}),
  problems: async (at, {details}) =>
    listExtendableTimeLimits(at).includes(details.of) ? [] : [buildInquiryProblem('of', 'timeOver')],
  async paper(at, {details: {of, days}, words: text}) {
    const earlier = filterStepsByKind(of === 'inquiry' ? requireInquiryCommittee(at) : at, 'extended').filter(
      ({details}) => details.of === of,
    )
    const what = of === 'inquiry' ? 'การสอบสวน' : 'การพิจารณาดำเนินการทางวินัย'
    const chair = of === 'inquiry' && requireInquiryCommittee(at).members.find(({capacity}) => capacity === 'chair')
    return {
      form: 'memo',
      ...(chair && {proposer: {name: chair.name, post: 'ประธานกรรมการสอบสวน', unit: 'คณะกรรมการสอบสวน'}}),
      title: `ขอขยายเวลา${what} ครั้งที่ ${earlier.length + 1}`,
      to: (await loadProvinceNameAndGovernorTitle(at)).governor,
      ...buildStepDocumentBody(at, 'extended', {
        shipped: `
          {เรื่องเดิม} {งานที่ขอขยายเวลา}ไม่อาจแล้วเสร็จภายในกำหนดเวลา
          {เหตุผล}
          จึงเรียนมาเพื่อโปรดพิจารณาขยายเวลา{งานที่ขอขยายเวลา}ออกไปอีก {จำนวนวัน} วันนับแต่วันครบกำหนดเดิม ตาม${disciplinaryRegulation}`,
        required: {
          เรื่องเดิม:
            of === 'inquiry'
              ? await buildInquiryOrderPreamble(at, requireInquiryCommittee(at).order)
              : `ตามที่มีการดำเนินการทางวินัยแก่ ${formatAccusedList(groupAccusedByTimeLimit(at).decision)} นั้น`,
          งานที่ขอขยายเวลา: what,
          เหตุผล: buildHeadingAndTextBlocks('เหตุผลและความจำเป็น', text),
          จำนวนวัน: String(days),
        },
      }),
    }
  },
})

/**
 * Returns the latest inquiry if it is about a serious offence and still lacks the letter named by `kind`.
 * 'delay-reported' is the report of a delay, and 'nacc-told' is the notice to the anti-corruption commission (NACC).
 * Such a letter is required even after the case is closed.
 */
function findUnreportedInquiry(now: DocketSnapshot, kind: 'delay-reported' | 'nacc-told'): Inquiry | undefined {
  const inquiry =
    isFinalDocketState(now.docket.state) && now.docket.state !== 'final' ? undefined : findCurrentInquiry(now)
  return inquiry?.order.details.serious && filterStepsByKind(inquiry, kind).length === 0 ? inquiry : undefined
}

const listAccusedInOrder = (now: DocketSnapshot) =>
  now.accused.filter(({id}) => requireInquiryCommittee(now).order.details.accusedIds.includes(id))

export const delayReportedStep = defineStepKind({
  kind: 'delay-reported',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when(now) {
    const inquiry = findUnreportedInquiry(now, 'delay-reported')
    const [first] = listInquiryMeetings(inquiry, 'first')
    const reportBy = first?.details.reportBy
    if (!first) return false
    if (findActiveInquiryCommittee(now)) return markStepAsRequiredIf(reportBy && now.today >= reportBy) || 'possible'
    return markStepAsOptionalIf(
      reportBy && filterStepsByKind(inquiry, 'inquiry-reported').some(({onDay}) => onDay > reportBy),
    )
  },
  letter: 'optional',
  words: 'required',
  own: ['words'],
  asks(at) {
    const ministries = [...new Set(listAccusedInOrder(at).flatMap(({ministry}) => ministry ?? []))]
    const first = joinThaiNames(ministries.map((name) => `ประธาน อ.ก.พ. ${name}`))
    return {to: ask.text(240, {label: 'inquiry.field.to', first: first || 'ประธาน อ.ก.พ. กระทรวง'})}
  },
  details: (at) => ({accusedIds: requireInquiryCommittee(at).order.details.accusedIds}),
  async paper(at, {words: text}, {to}) {
    const committee = requireInquiryCommittee(at)
    const more = filterStepsByKind(committee, 'extended').filter(({details}) => details.of === 'inquiry')
    const days = more.reduce((sum, {details}) => sum + details.days, 0)
    return {
      form: 'letter',
      title: 'รายงานการสอบสวนทางวินัยที่ใช้เวลาเกินกำหนด',
      to,
      ...buildStepDocumentBody(at, 'delay-reported', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} การสอบสวนไม่อาจแล้วเสร็จภายใน {จำนวนวัน} วันนับแต่วันประชุมครั้งแรก จึงขอรายงานตาม${disciplinaryRegulation} ดังนี้
          {ระยะเวลาที่ใช้}
          {เหตุที่ล่าช้า}
          จึงเรียนมาเพื่อโปรดทราบและติดตามเร่งรัดต่อไป`,
        required: {
          การอ้างคำสั่งสอบสวน: await buildInquiryOrderPreamble(at, committee.order),
          จำนวนวัน: String(await loadDisciplineParameter(at, 'reportDelayDays')),
          ระยะเวลาที่ใช้: [
            buildStepLabelledValuesBlock({
              วันประชุมครั้งแรก: formatDocketDocumentDate(listInquiryMeetings(committee, 'first')[0]?.onDay ?? at.today),
              การขยายเวลา: more.length > 0 ? `${more.length} ครั้ง รวม ${days} วัน` : 'ไม่มี',
            }),
          ],
          เหตุที่ล่าช้า: buildHeadingAndTextBlocks('เหตุที่ล่าช้าและความคืบหน้า', text),
        },
      }),
    }
  },
})

export const naccNotifiedStep = defineStepKind({
  kind: 'nacc-told',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when: (now) =>
    findUnreportedInquiry(now, 'nacc-told')
      ? markStepAsRequiredIf(listAccusedInOrder(now).some((who) => isCorruptionCase({...now, who}))) ||
        markStepAsOptionalIf(!isFinalDocketState(now.docket.state))
      : false,
  letter: 'optional',
  words: 'optional',
  own: ['words'],
  asks: () => ({to: ask.text(240, {label: 'inquiry.field.to', first: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})}),
  details: (at) => ({accusedIds: requireInquiryCommittee(at).order.details.accusedIds}),
  async paper(at, {words: wording}, {to}) {
    const {order} = requireInquiryCommittee(at)
    return {
      form: 'letter',
      title: 'แจ้งการดำเนินการทางวินัยกรณีทุจริตต่อหน้าที่',
      to,
      enclosed: `สำเนา${formatInquiryOrderCitation((await loadProvinceNameAndGovernorTitle(at)).province, order)}`,
      ...buildStepDocumentBody(at, 'nacc-told', {
        shipped: `
          {การอ้างคำสั่งสอบสวน}
          เนื่องจากเป็นการดำเนินการทางวินัยในความผิดฐานทุจริตต่อหน้าที่ จังหวัดจึงขอแจ้งให้คณะกรรมการ ป.ป.ช. ทราบ ตามมาตรา 136 แห่ง${antiCorruptionAct}
          {ข้อเท็จจริง}
          จึงเรียนมาเพื่อโปรดทราบ`,
        required: {
          การอ้างคำสั่งสอบสวน: await buildInquiryOrderPreamble(at, order),
          ข้อเท็จจริง: buildHeadingAndTextBlocks('ข้อเท็จจริงโดยสังเขป', wording),
        },
      }),
    }
  },
})
