// The report of the inquiry: the evidence weighed, an opinion on each accused, and any dissent.

import {penalties} from '#modules/committee'
import {text} from '#services/approvals'
import type {Opinion} from '../docket/details.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {isGrave} from '../penalty/course.ts'
import {sectionProblem} from '../penalty/offence.ts'
import * as ask from '../step/ask.ts'
import {longDay, thai} from '../step/paper.ts'
import {type At, next, type Refuse, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {evidenceBlocks} from './evidence.ts'
import {within} from './members.ts'
import {keyed, memberChoices, unfitMemberProblems} from './naming.ts'
import {allHeard, hearingOf, opinionMeetingOf, sitting, sittingOf} from './stage.ts'
import {gravity, listed, part, provinceOf, signing, underOrder} from './wording.ts'

/** Returns the 1-based position of an accused in the appointment order, which numbers that person's form fields. */
const placeOf = (at: At, {id}: AccusedTable) => sitting(at).order.details.accusedIds.indexOf(id) + 1

function opinionAsks(at: At, who: AccusedTable): ask.Asks {
  const labelled = (name: string) => ({label: `inquiry.inquiry-reported.${name}`, values: {name: who.name}})
  const place = placeOf(at, who)
  return {
    [`guilt${place}`]: ask.one(ask.worded('inquiry.guilt', ['none', 'minor', 'serious']), labelled('guilt')),
    [`section${place}`]: ask.optionalText(240, {...labelled('section'), help: 'inquiry.help.section'}),
    [`penalty${place}`]: ask.optionalOne(
      penalties.map((value) => ({value, label: value})),
      {...labelled('penalty'), help: 'inquiry.help.penalty'},
    ),
  }
}

function opinionOn(at: At, who: AccusedTable, input: Record<string, unknown>, refuse: Refuse): Opinion {
  const place = placeOf(at, who)
  const guilt = input[`guilt${place}`]
  const section = input[`section${place}`]
  const penalty = input[`penalty${place}`]
  const opinion = {accusedId: who.id, guilt, section, penalty} as Opinion
  const reportProblem = (name: string, key: string) => refuse(`${name}${place}`, `inquiry.problem.${key}`)
  if (guilt === 'none') {
    if (penalty !== null) reportProblem('penalty', 'penaltyWithoutGuilt')
    return {...opinion, section: null}
  }
  if (hearingOf({...at, who}).stage !== 'heard') reportProblem('guilt', 'notHeard')
  if (section === null) reportProblem('section', 'noSection')
  const misfit = opinion.section && sectionProblem(opinion.section, guilt === 'serious')
  if (misfit) refuse(`section${place}`, misfit.key, misfit.values)
  if (opinion.penalty !== null && isGrave(opinion.penalty) !== (guilt === 'serious'))
    reportProblem('penalty', `penaltyFor.${guilt}`)
  if (penalty === null && guilt === 'serious' && sitting(at).order.details.serious)
    reportProblem('penalty', 'penaltyFor.serious')
  return opinion
}

function opinionText(at: At, {accusedId, guilt, section, penalty}: Opinion): string {
  const name = at.accused.find(({id}) => id === accusedId)?.name
  if (guilt === 'none') return `${name} ไม่ได้กระทำผิดวินัย เห็นควรยุติเรื่อง`
  const needsInquiry = guilt === 'serious' && !sitting(at).order.details.serious
  const proposed = needsInquiry ? 'แต่งตั้งคณะกรรมการสอบสวนวินัยอย่างร้ายแรง' : penalty ? `ลงโทษ${penalty}` : 'งดโทษ'
  return `${name} กระทำผิดวินัย${gravity(guilt === 'serious')} ตาม${section?.replace(/^(?=\d)/, 'มาตรา ')} เห็นควร${proposed}`
}

function hearingBlocks(at: At, who: AccusedTable) {
  const sentences = hearingOf({...at, who}).steps.flatMap((step) => {
    if (step.kind === 'charged') return `ข้อกล่าวหา: ${step.details.act ?? ''} (${step.details.section})`
    if (step.kind === 'charge-served') return `ทราบหรือถือว่าทราบข้อกล่าวหาเมื่อวันที่ ${longDay(step.details.knownOn)}`
    return step.kind === 'heard'
      ? `${thai(`inquiry.answer.${step.details.answer}`)} (${longDay(step.onDay)}) ${step.words ?? ''}`
      : []
  })
  return part(`ข้อกล่าวหาและคำชี้แจงของ ${who.name}`, sentences.join('\n') || 'ไม่มีการแจ้งข้อกล่าวหา')
}

export const inquiryReported = stepKind({
  kind: 'inquiry-reported',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = sittingOf(now)
    if (!committee?.fit || committee.working.length < committee.members.length) return false
    return next(allHeard(now, committee) && opinionMeetingOf(committee))
  },
  letter: 'optional',
  files: 'optional',
  own: ['onDay', 'words'],
  earliest: (now) => opinionMeetingOf(sitting(now))?.onDay,
  asks(at) {
    const committee = sitting(at)
    const voters = keyed(committee.members, opinionMeetingOf(committee)?.details.present ?? [])
    return {
      found: ask.lines(20_000, {rows: 6}),
      words: ask.lines(20_000, {rows: 6}),
      ...(Object.assign({}, ...committee.accused.map((who) => opinionAsks(at, who))) as Record<never, never>),
      dissenters: ask.some(memberChoices(voters), {optional: true}),
      dissent: ask.optionalLines(8000),
    }
  },
  details(at, input, refuse) {
    const committee = sitting(at)
    const {dissenters, dissent} = input
    const voters = opinionMeetingOf(committee)?.details.present.length ?? 0
    if (dissenters.length > 0 && dissent === null) refuse('dissent', 'inquiry.problem.noDissent')
    if (dissenters.length === 0 && dissent !== null) refuse('dissenters', 'inquiry.problem.noDissenter')
    if (dissenters.length * 2 > voters) refuse('dissenters', 'inquiry.problem.majorityDissents')
    return {
      accusedIds: committee.accused.map(({id}) => id),
      opinions: committee.accused.map((who) => opinionOn(at, who, input, refuse)),
    }
  },
  problems: (at) => unfitMemberProblems(at, sitting(at).members),
  says: (at, {details}, answers) => [
    ...details.opinions.map((opinion) => ({
      label: 'inquiry.inquiry-reported.opinion',
      value: opinionText(at, opinion),
    })),
    ...answers.filter(({label}) => /\.dissent(ers)?$/.test(label)),
  ],
  async paper(at, {details, words: wording}, {found, dissenters, dissent}) {
    const committee = sitting(at)
    const {order, members, accused} = committee
    const meetings = within(committee, 'meeting').map(
      ({onDay, details}) => `วันที่ ${longDay(onDay)} ${thai(`inquiry.purpose.${details.purpose}`)}`,
    )
    return {
      form: 'record',
      title: `รายงานการสอบสวน${within(committee, 'inquiry-resumed').length > 0 ? 'เพิ่มเติม' : ''}`,
      to: (await provinceOf(at)).governor,
      ...stepBody(at, 'inquiry-reported', {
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
          การอ้างคำสั่งสอบสวน: await underOrder(at, order),
          การประชุม: part('การประชุมของคณะกรรมการสอบสวน', meetings.join('\n')),
          ข้อกล่าวหาและคำชี้แจง: accused.flatMap((who) => hearingBlocks(at, who)),
          พยานหลักฐาน: evidenceBlocks(at),
          ข้อเท็จจริง: part('ข้อเท็จจริงที่รับฟังได้', found),
          ข้อพิจารณา: part('การชั่งน้ำหนักพยานหลักฐานและข้อกฎหมาย', wording),
          ลักษณะมติ: dissent ? 'เสียงข้างมาก' : 'ไม่มีผู้ทำความเห็นแย้ง',
          ความเห็น: details.opinions.map((opinion) => text(opinionText(at, opinion))),
          ความเห็นแย้ง: part(`ความเห็นแย้งของ ${listed(keyed(members, dissenters).map(({name}) => name))}`, dissent),
        },
      }),
      signers: signing(members),
    }
  },
})
