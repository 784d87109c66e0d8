// The sittings of the inquiry committee: its meetings with their minutes, and the statements that it takes.

import type {Problem} from '#lib'
import {heading} from '#services/approvals'
import {addDays, type Day} from '#thai'
import type {Details, Member} from '../docket/details.ts'
import {lawOf} from '../law.ts'
import * as ask from '../step/ask.ts'
import {facts, thai, withPost} from '../step/paper.ts'
import {type At, type Now, next, possible, stepKind} from '../step/step.ts'
import {objectionsOf, within} from './members.ts'
import {field, keyed, memberChoices, problem, unfitMemberProblems} from './naming.ts'
import {
  allHeard,
  factFindersOf,
  hearingOf,
  isInvestigating,
  isWithoutCommittee,
  meetingsOf,
  opinionMeetingOf,
  type Sitting,
  sitting,
  sittingOf,
} from './stage.ts'
import {blank, memberLines, part, signing, underOrder} from './wording.ts'


type Purpose = Details['meeting']['purpose']

/**
 * Returns the quorum, which is half of all members. A meeting on the charge or the opinion also needs at least the
 * minimum committee size, `fewest`.
 */
export const quorumOf = (purpose: Purpose, members: number, fewest: number): number =>
  Math.max(Math.ceil(members / 2), purpose === 'charge' || purpose === 'opinion' ? fewest : 1)

/**
 * Validates a meeting's attendance and quorum. A member who was suspended on that date, or was appointed later, cannot
 * be counted as present.
 */
async function attendanceProblems(at: At, purpose: Purpose, keys: readonly string[], onDay: Day): Promise<Problem[]> {
  const committee = sitting(at)
  const {members, order} = committee
  const rests = objectionsOf({...at, who: null}, at.today).filter(
    ({step, endedOn}) => step.onDay <= onDay && (endedOn === null || onDay < endedOn),
  )
  const orders = within(committee, 'inquiry-ordered', 'members-changed').filter((step) => step.onDay <= onDay)
  const absent = keyed(members, keys).flatMap(({key, name}) => {
    if (rests.some(({step}) => step.details.memberKey === key)) return problem('present', 'rested', {name})
    const sat = orders.length === 0 || orders.some(({details}) => details.members.some((member) => member.key === key))
    return sat ? [] : problem('present', 'notYetMember', {name})
  })
  const needed = quorumOf(purpose, members.length, order.details.fewest ?? order.details.members.length)
  const present = keys.length - absent.length
  return [
    ...absent,
    ...(present < needed ? [problem('present', 'noQuorum', {needed, members: members.length, present})] : []),
    ...(await unfitMemberProblems(at, members, 'present')),
  ]
}

/**
 * Returns the purposes for which the committee can meet now (`open`), and the purpose of the meeting that is required
 * next (`awaited`).
 */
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


/**
 * Lists the committee members or investigators who take statements. The list is empty if the governor's own staff take
 * them.
 */
const questionersOf = (now: Now): Member[] => sittingOf(now)?.members ?? factFindersOf(now)

const warned = {
  witness: 'ผู้สอบถามได้แจ้งให้พยานทราบแล้วว่า การให้ถ้อยคำอันเป็นเท็จอาจเป็นความผิดตามกฎหมาย',
  committee:
    'คณะกรรมการสอบสวนได้แจ้งให้พยานทราบแล้วว่า กรรมการสอบสวนมีฐานะเป็นเจ้าพนักงานตามประมวลกฎหมายอาญา และการให้ถ้อยคำอันเป็นเท็จอาจเป็นความผิดตามกฎหมาย',
}

export const statement = stepKind({
  kind: 'statement',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = sittingOf(now)
    if (committee) return possible(committee.fit && meetingsOf(committee, 'first').length > 0)
    const isOpen = isInvestigating(now) || now.accused.some((who) => isWithoutCommittee({...now, who}))
    return possible(now.docket.kind === 'complaint' && isOpen)
  },
  words: 'required',
  files: 'optional',
  own: ['words', 'files'],
  earliest: (now) => meetingsOf(sittingOf(now), 'first')[0]?.onDay,
  asks(at) {
    const accused = (sittingOf(at)?.accused ?? at.accused).map(({id, name}) => ({value: id, label: name}))
    const questioners = questionersOf(at)
    return {
      of: ask.one([{value: 'witness', word: 'inquiry.statement.witness'}, ...accused]),
      name: ask.optionalText(240, {help: 'inquiry.help.witness'}),
      post: ask.optionalText(240),
      address: ask.optionalText(500),
      place: ask.text(240, {label: 'inquiry.field.place'}),
      ...(questioners.length > 0 && {present: ask.some(memberChoices(questioners))}),
    }
  },
  details(_at, {of, name, post, address, present = []}, refuse) {
    if (of === 'witness' && name === null) refuse('name', 'inquiry.problem.noWitnessName')
    if (of !== 'witness' && (name ?? post ?? address) !== null) refuse('of', 'inquiry.problem.notAWitness')
    if (of !== 'witness') return {of: 'accused' as const, accusedId: of, present}
    return {of: 'witness' as const, witness: {name: name ?? '', post, address}, present}
  },
  whose: ({details}) => details.accusedId ?? null,
  async problems(at, {details: {present = []}, onDay}) {
    if (sittingOf(at)) return attendanceProblems(at, 'questioning', present, onDay)
    const finders = factFindersOf(at)
    return finders.length > 0 && present.length === 0
      ? [problem('present', 'nobodyAsked')]
      : unfitMemberProblems(at, finders, 'present')
  },
  async paper(at, {details: {witness, accusedId, present = []}, words: text}, {place}) {
    const committee = sittingOf(at)
    const questioners = questionersOf(at)
    const who = at.accused.find(({id}) => id === accusedId)
    const role = witness ? 'พยาน' : 'ผู้ถูกกล่าวหา'
    const signatures = signing(keyed(questioners, present), questioners)
    return {
      form: 'record',
      title: `บันทึกถ้อยคำของ${role}`,
      opening: `${committee ? `${await underOrder(at, committee.order)} ` : ''}${role}ได้มาให้ถ้อยคำ ดังนี้`,
      blocks: [
        facts({
          ผู้ให้ถ้อยคำ: who ? withPost(who) : witness?.name,
          ตำแหน่งหรืออาชีพ: witness?.post,
          ที่อยู่: witness?.address,
          สถานที่: place,
        }),
        ...part('ข้อที่แจ้งให้ทราบ', witness && warned[committee ? 'committee' : 'witness']),
        ...part('ถ้อยคำ', text),
      ],
      closing: 'ข้าพเจ้าให้ถ้อยคำโดยไม่มีผู้ใดให้คำมั่นสัญญา ขู่เข็ญ หลอกลวง หรือบังคับ ได้อ่านหรือฟังบันทึกนี้แล้ว รับรองว่าถูกต้อง จึงลงลายมือชื่อไว้',
      signers: [[`(${who?.name ?? witness?.name})`, role], [`(${blank})`, 'ผู้บันทึกถ้อยคำ'], ...signatures],
    }
  },
})
