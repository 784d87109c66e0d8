// The docket steps that extend a time limit, report a delayed inquiry to the ministry's อ.ก.พ., and notify ป.ป.ช. of an
// inquiry into corruption.

import {corruptionAct, regulation} from '../acts.ts'
import {isCorruption} from '../branch/basis.ts'
import {isEnd} from '../docket/docket.ts'
import {stateOf} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {facts, longDay} from '../step/paper.ts'
import {type Now, next, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {type Inquiry, inquiryOf, within} from './members.ts'
import {problem} from './naming.ts'
import {numberOf} from './numbers.ts'
import {isWithoutCommittee, meetingsOf, sitting, sittingOf} from './stage.ts'
import {accusedListed, listed, orderCited, part, provinceOf, underOrder} from './wording.ts'

/**
 * Groups the accused by the time limit that can be extended for them: the committee's inquiry or the governor's
 * decision.
 */
function running(now: Now) {
  const committee = sittingOf(now)
  const begun = committee && within(committee, 'chair-informed').length > 0
  const decision = now.accused.filter((who) => {
    const whose = {...now, who}
    return (
      isWithoutCommittee(whose) ||
      (stateOf(whose) === 'report' && within(inquiryOf(whose), 'inquiry-reported').length > 0)
    )
  })
  return {inquiry: begun ? committee.accused : [], decision}
}

const kindsOfTime = (now: Now) => (['inquiry', 'decision'] as const).filter((of) => running(now)[of].length > 0)

export const extended = stepKind({
  kind: 'extended',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when: (now) => possible(now.docket.kind === 'complaint' && kindsOfTime(now).length > 0),
  letter: 'optional',
  words: 'required',
  own: ['words'],
  async asks(at) {
    const kinds = kindsOfTime(at)
    const most = await numberOf(at, 'longestExtensionDays')
    return {
      of: ask.one(ask.worded('inquiry.time', kinds), {first: kinds[0] ?? ''}),
      days: ask.number(1, most, {help: 'inquiry.help.days', values: {most}}),
    }
  },
  details: (at, {of, days}) => ({of, days, accusedIds: running(at)[of].map(({id}) => id)}),
  problems: async (at, {details}) => (kindsOfTime(at).includes(details.of) ? [] : [problem('of', 'timeOver')]),
  async paper(at, {details: {of, days}, words: text}) {
    const earlier = within(of === 'inquiry' ? sitting(at) : at, 'extended').filter(({details}) => details.of === of)
    const what = of === 'inquiry' ? 'การสอบสวน' : 'การพิจารณาดำเนินการทางวินัย'
    const chair = of === 'inquiry' && sitting(at).members.find(({capacity}) => capacity === 'chair')
    return {
      form: 'memo',
      ...(chair && {proposer: {name: chair.name, post: 'ประธานกรรมการสอบสวน', unit: 'คณะกรรมการสอบสวน'}}),
      title: `ขอขยายเวลา${what} ครั้งที่ ${earlier.length + 1}`,
      to: (await provinceOf(at)).governor,
      ...stepBody(at, 'extended', {
        shipped: `
          {เรื่องเดิม} {งานที่ขอขยายเวลา}ไม่อาจแล้วเสร็จภายในกำหนดเวลา
          {เหตุผล}
          จึงเรียนมาเพื่อโปรดพิจารณาขยายเวลา{งานที่ขอขยายเวลา}ออกไปอีก {จำนวนวัน} วันนับแต่วันครบกำหนดเดิม ตาม${regulation}`,
        required: {
          เรื่องเดิม:
            of === 'inquiry'
              ? await underOrder(at, sitting(at).order)
              : `ตามที่มีการดำเนินการทางวินัยแก่ ${accusedListed(running(at).decision)} นั้น`,
          งานที่ขอขยายเวลา: what,
          เหตุผล: part('เหตุผลและความจำเป็น', text),
          จำนวนวัน: String(days),
        },
      }),
    }
  },
})

/**
 * Returns the latest inquiry if it concerns a serious offence and no letter of this `kind` has been recorded for it.
 * The letter is still required after the case is closed.
 */
function untold(now: Now, kind: 'delay-reported' | 'nacc-told'): Inquiry | undefined {
  const inquiry = isEnd(now.docket.state) && now.docket.state !== 'final' ? undefined : inquiryOf(now)
  return inquiry?.order.details.serious && within(inquiry, kind).length === 0 ? inquiry : undefined
}

const accusedIn = (now: Now) => now.accused.filter(({id}) => sitting(now).order.details.accusedIds.includes(id))

export const delayReported = stepKind({
  kind: 'delay-reported',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when(now) {
    const inquiry = untold(now, 'delay-reported')
    const [first] = meetingsOf(inquiry, 'first')
    const reportBy = first?.details.reportBy
    if (!first) return false
    if (sittingOf(now)) return next(reportBy && now.today >= reportBy) || 'possible'
    return possible(reportBy && within(inquiry, 'inquiry-reported').some(({onDay}) => onDay > reportBy))
  },
  letter: 'optional',
  words: 'required',
  own: ['words'],
  asks(at) {
    const ministries = [...new Set(accusedIn(at).flatMap(({ministry}) => ministry ?? []))]
    const first = listed(ministries.map((name) => `ประธาน อ.ก.พ. ${name}`))
    return {to: ask.text(240, {label: 'inquiry.field.to', first: first || 'ประธาน อ.ก.พ. กระทรวง'})}
  },
  details: (at) => ({accusedIds: sitting(at).order.details.accusedIds}),
  async paper(at, {words: text}, {to}) {
    const committee = sitting(at)
    const more = within(committee, 'extended').filter(({details}) => details.of === 'inquiry')
    const days = more.reduce((sum, {details}) => sum + details.days, 0)
    return {
      form: 'letter',
      title: 'รายงานการสอบสวนทางวินัยที่ใช้เวลาเกินกำหนด',
      to,
      ...stepBody(at, 'delay-reported', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} การสอบสวนไม่อาจแล้วเสร็จภายใน {จำนวนวัน} วันนับแต่วันประชุมครั้งแรก จึงขอรายงานตาม${regulation} ดังนี้
          {ระยะเวลาที่ใช้}
          {เหตุที่ล่าช้า}
          จึงเรียนมาเพื่อโปรดทราบและติดตามเร่งรัดต่อไป`,
        required: {
          การอ้างคำสั่งสอบสวน: await underOrder(at, committee.order),
          จำนวนวัน: String(await numberOf(at, 'reportDelayDays')),
          ระยะเวลาที่ใช้: [
            facts({
              วันประชุมครั้งแรก: longDay(meetingsOf(committee, 'first')[0]?.onDay ?? at.today),
              การขยายเวลา: more.length > 0 ? `${more.length} ครั้ง รวม ${days} วัน` : 'ไม่มี',
            }),
          ],
          เหตุที่ล่าช้า: part('เหตุที่ล่าช้าและความคืบหน้า', text),
        },
      }),
    }
  },
})

export const naccTold = stepKind({
  kind: 'nacc-told',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when: (now) =>
    untold(now, 'nacc-told')
      ? next(accusedIn(now).some((who) => isCorruption({...now, who}))) || possible(!isEnd(now.docket.state))
      : false,
  letter: 'optional',
  words: 'optional',
  own: ['words'],
  asks: () => ({to: ask.text(240, {label: 'inquiry.field.to', first: 'เลขาธิการคณะกรรมการ ป.ป.ช.'})}),
  details: (at) => ({accusedIds: sitting(at).order.details.accusedIds}),
  async paper(at, {words: wording}, {to}) {
    const {order} = sitting(at)
    return {
      form: 'letter',
      title: 'แจ้งการดำเนินการทางวินัยกรณีทุจริตต่อหน้าที่',
      to,
      enclosed: `สำเนา${orderCited((await provinceOf(at)).province, order)}`,
      ...stepBody(at, 'nacc-told', {
        shipped: `
          {การอ้างคำสั่งสอบสวน}
          เนื่องจากเป็นการดำเนินการทางวินัยในความผิดฐานทุจริตต่อหน้าที่ จังหวัดจึงขอแจ้งให้คณะกรรมการ ป.ป.ช. ทราบ ตามมาตรา 136 แห่ง${corruptionAct}
          {ข้อเท็จจริง}
          จึงเรียนมาเพื่อโปรดทราบ`,
        required: {การอ้างคำสั่งสอบสวน: await underOrder(at, order), ข้อเท็จจริง: part('ข้อเท็จจริงโดยสังเขป', wording)},
      }),
    }
  },
})
