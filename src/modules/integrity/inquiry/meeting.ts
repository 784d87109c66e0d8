// A meeting of the inquiry committee, with its minutes.

import {heading} from '#services/approvals'
import {addDays} from '#thai'
import {lawOf} from '../law.ts'
import * as ask from '../step/ask.ts'
import {facts, thai} from '../step/paper.ts'
import {type Now, next, stepKind} from '../step/step.ts'
import {within} from './members.ts'
import {field, keyed, memberChoices} from './naming.ts'
import {attendanceProblems, type Purpose, quorumOf} from './quorum.ts'
import {allHeard, hearingOf, meetingsOf, opinionMeetingOf, type Sitting, sitting, sittingOf} from './stage.ts'
import {memberLines, part, signing, underOrder} from './wording.ts'

/** What it can meet for now, and the meeting for which the inquiry waits. */
function purposesOf(now: Now, committee: Sitting): {open: Purpose[]; awaited: Purpose | null} {
  if (meetingsOf(committee, 'first').length === 0) return {open: ['first'], awaited: 'first'}
  if (meetingsOf(committee, 'charge').length === 0) return {open: ['questioning', 'charge'], awaited: 'charge'}
  if (!allHeard(now, committee)) return {open: ['questioning', 'charge'], awaited: null}
  const isDue = committee.accused.some((who) => hearingOf({...now, who}).stage) && !opinionMeetingOf(committee)
  return {open: ['questioning', 'charge', 'opinion'], awaited: isDue ? 'opinion' : null}
}

export const meeting = stepKind({
  kind: 'meeting',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = sittingOf(now)
    if (!committee?.fit || within(committee, 'chair-informed').length === 0) return false
    const {members, working, order} = committee
    const {awaited} = purposesOf(now, committee)
    const fewest = order.details.fewest ?? order.details.members.length
    return next(awaited && working.length >= quorumOf(awaited, members.length, fewest)) || 'possible'
  },
  words: 'required',
  files: 'optional',
  own: ['onDay', 'words'],
  earliest: (now) => (meetingsOf(sitting(now), 'first')[0] ?? within(sitting(now), 'chair-informed')[0])?.onDay,
  asks(at) {
    const committee = sitting(at)
    const {open, awaited} = purposesOf(at, committee)
    return {
      purpose: ask.one(ask.worded('inquiry.purpose', open), {first: awaited ?? ''}),
      place: ask.text(240, {label: 'inquiry.field.place'}),
      present: ask.some(memberChoices(committee.members), field('present')),
      ...(awaited === 'first' &&
        committee.order.details.serious && {whyLate: ask.optionalLines(2000, {...field('whyLate'), rows: 2})}),
    }
  },
  async details(at, {purpose, present, onDay, whyLate}, refuse) {
    const committee = sitting(at)
    const informed = within(committee, 'chair-informed')[0]?.onDay ?? committee.order.onDay
    const before = [...meetingsOf(committee, 'charge'), ...within(committee, 'heard', 'inquiry-resumed')]
    const day = before.reduce((latest, step) => (step.onDay > latest ? step.onDay : latest), informed)
    if (purpose === 'opinion' && onDay < day) refuse('onDay', 'docket.problem.tooEarly', {day})
    if (purpose !== 'first' || !committee.order.details.serious) return {purpose, present}
    const law = await lawOf(at)
    const due = law.dueOn('firstMeeting', {inquiryAppointedOn: informed, inquiryFirstMeetingOn: null})
    if (due && onDay > due && !whyLate) refuse('whyLate', 'inquiry.problem.firstMeetingLate', {day: due})
    return {purpose, present, reportBy: addDays(onDay, law('reportDelayDays', onDay))}
  },
  problems: (at, {details, onDay}) => attendanceProblems(at, details.purpose, details.present, onDay),
  async paper(at, {details, words: text}, {place, whyLate}) {
    const committee = sitting(at)
    const {members, order} = committee
    const present = keyed(members, details.present)
    const absent = members.filter((member) => !present.includes(member))
    return {
      form: 'record',
      title: `รายงานการประชุมคณะกรรมการสอบสวน ครั้งที่ ${within(committee, 'meeting').length + 1}`,
      opening: `${await underOrder(at, order)} คณะกรรมการสอบสวนได้ประชุม ดังนี้`,
      blocks: [
        facts({
          การประชุม: thai(`inquiry.purpose.${details.purpose}`),
          สถานที่: place,
          องค์ประชุม: `มาประชุม ${present.length} คน จากกรรมการทั้งหมด ${members.length} คน ครบองค์ประชุม`,
        }),
        heading('ผู้มาประชุม'),
        ...memberLines(present, members),
        ...(absent.length > 0 ? [heading('ผู้ไม่มาประชุม'), ...memberLines(absent, members)] : []),
        ...part('เหตุที่ไม่อาจประชุมครั้งแรกได้ภายในกำหนด ซึ่งรายงานต่อผู้สั่งแต่งตั้ง', whyLate),
        ...part('การพิจารณาและมติ', text),
      ],
      closing: 'กรรมการที่มาประชุมได้ลงลายมือชื่อไว้เป็นหลักฐาน',
      signers: signing(present, members),
    }
  },
})
