// The steps of a preliminary investigation (การสืบสวน), in which one official or a committee establishes whether a
// complaint has grounds.

import {act} from '../acts.ts'
import {lawOf} from '../law.ts'
import {isOutside} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {longDay} from '../step/paper.ts'
import {type At, next, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {evidenceBlocks} from './evidence.ts'
import {followMembers} from './follow.ts'
import {within} from './members.ts'
import {describeMembers, field, membersTyped, namingProblems, unfitMemberProblems} from './naming.ts'
import {factFindersOf, factFindingOf, hasBarred, isInvestigating} from './stage.ts'
import {accusedListed, memberLines, orderCited, part, provinceOf, signing} from './wording.ts'

const caseOf = ({accused, docket}: At) =>
  `${accused.length > 0 ? `มีการกล่าวหา ${accusedListed(accused)}` : 'มีกรณีเป็นที่สงสัยว่ามีการกระทำผิดวินัย'} ในเรื่อง ${docket.title}`

export const factFindingOrdered = stepKind({
  kind: 'fact-finding-ordered',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when(now) {
    if (!isInvestigating(now)) return false
    const finding = factFindingOf(now)
    const isOurs = now.accused.length === 0 || !now.accused.every(isOutside)
    return next(isOurs && (!finding || (finding.open && finding.members.length === 0))) || 'possible'
  },
  letter: 'optional',
  isOrder: true,
  words: 'optional',
  own: ['words'],
  asks: () => ({
    chair: ask.text(240, {help: 'docket.help.official'}),
    members: ask.optionalLines(4000, {...field('members'), rows: 3}),
    secretary: ask.optionalText(240, field('secretary')),
  }),
  details: async (at, input, refuse) => ({members: await membersTyped(at, input, refuse)}),
  problems: (at, {details}) => namingProblems(at, details.members),
  says: (_at, {details}) => describeMembers(details.members),
  async paper(at, {details: {members}, words: wording}) {
    const earlier = factFindingOf(at)
    const {province} = await provinceOf(at)
    const reached = within(at, 'screened').at(-1)?.details.proposedOn
    const due = reached && (await lawOf(at)).dueOn('findFacts', {reachedCommanderOn: reached})
    const named = members.length > 1 ? 'คณะกรรมการสืบสวนข้อเท็จจริง' : 'ผู้สืบสวนข้อเท็จจริง'
    return {
      form: 'order',
      title: `แต่งตั้ง${named}`,
      ...stepBody(at, 'fact-finding-ordered', {
        shipped: `
          ด้วย{กรณีที่กล่าวหา}
          อาศัยอำนาจตามความในมาตรา 91 แห่ง${act} จึง{การยกเลิกคำสั่งเดิม}แต่งตั้ง{ผู้สืบสวน} ดังนี้
          {รายชื่อผู้สืบสวน}
          {ประเด็นที่ให้สืบสวน}
          ให้{ผู้สืบสวน}รวบรวมข้อเท็จจริงและพยานหลักฐานในทางลับ แล้วรายงานพร้อมความเห็นว่ากรณีมีมูลที่ควรกล่าวหาว่ากระทำผิดวินัยหรือไม่ {กำหนดรายงาน}
          ทั้งนี้ ตั้งแต่บัดนี้เป็นต้นไป`,
        required: {
          กรณีที่กล่าวหา: caseOf(at),
          การยกเลิกคำสั่งเดิม: earlier?.open ? `ยกเลิก${orderCited(province, earlier.order)} และ` : '',
          รายชื่อผู้สืบสวน: memberLines(members),
          ประเด็นที่ให้สืบสวน: part('ประเด็นที่ให้สืบสวน', wording),
          กำหนดรายงาน: due && due > at.today ? `ภายในวันที่ ${longDay(due)}` : 'โดยเร็ว',
        },
        optional: {ผู้สืบสวน: named},
      }),
    }
  },
  done: (tx, at) => followMembers(tx, at),
})

export const factFindingReported = stepKind({
  kind: 'fact-finding-reported',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when: (now) => next(factFindersOf(now).length > 0 && !hasBarred(now, factFindersOf(now))),
  letter: 'optional',
  files: 'optional',
  own: ['words'],
  earliest: (now) => factFindingOf(now)?.order.onDay,
  asks: () => ({
    words: ask.lines(20_000, {rows: 6}),
    reasons: ask.lines(8000),
    grounds: ask.one(ask.worded('inquiry.grounds', ['yes', 'no'])),
  }),
  details: (_at, {grounds}) => ({grounds: grounds === 'yes'}),
  problems: (at) => unfitMemberProblems(at, factFindersOf(at)),
  async paper(at, {details, words: wording}, {reasons}) {
    const finding = factFindingOf(at)
    const {province, governor} = await provinceOf(at)
    const {order, members} = finding as NonNullable<typeof finding>
    return {
      form: 'memo',
      title: 'รายงานการสืบสวนข้อเท็จจริง',
      to: governor,
      ...stepBody(at, 'fact-finding-reported', {
        shipped: `
          ตาม{คำสั่งแต่งตั้ง} ให้สืบสวนข้อเท็จจริงกรณี{กรณีที่กล่าวหา} นั้น บัดนี้ การสืบสวนเสร็จแล้ว ขอรายงานดังนี้
          {ข้อเท็จจริง}
          {พยานหลักฐาน}
          {ข้อพิจารณา}
          # ความเห็น
          กรณี{ผลการสืบสวน}ที่ควรกล่าวหาว่ากระทำผิดวินัย
          จึงเรียนมาเพื่อโปรดพิจารณา`,
        required: {
          คำสั่งแต่งตั้ง: orderCited(province, order),
          กรณีที่กล่าวหา: caseOf(at),
          ข้อเท็จจริง: part('ข้อเท็จจริงที่ได้จากการสืบสวน', wording),
          พยานหลักฐาน: evidenceBlocks(at),
          ข้อพิจารณา: part('ข้อพิจารณา', reasons),
          ผลการสืบสวน: details.grounds ? 'มีมูล' : 'ไม่มีมูล',
        },
      }),
      signers: signing(members, order.details.members),
    }
  },
})
