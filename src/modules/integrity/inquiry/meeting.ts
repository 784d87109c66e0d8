// The sittings of the inquiry committee: its meetings with their minutes, and the statements that it takes.

import type {Problem} from '#lib'
import {headingBlock} from '#services/approvals'
import {addDays, type Day} from '#thai'
import type {DocketStepDetails, InquiryMember} from '../docket/details.ts'
import {loadDisciplineLaw} from '../law.ts'
import * as ask from '../step/ask.ts'
import {buildStepLabelledValuesBlock, formatNamePositionAndAgency, thai} from '../step/paper.ts'
import {
  type DocketSnapshot,
  type DocketStepContext,
  defineStepKind,
  markStepAsOptionalIf,
  markStepAsRequiredIf,
} from '../step/step.ts'
import {
  buildInquiryMemberChoices,
  buildInquiryProblem,
  inquiryFieldLabels,
  selectMembersByKeys,
  validateMembersStillEligible,
} from './appointees.ts'
import {filterStepsByKind, listMemberObjections} from './members.ts'
import {
  areAllAccusedHeard,
  findActiveInquiryCommittee,
  findOpinionFormingMeeting,
  getHearingProgress,
  type InquiryCommittee,
  isAwaitingGroundsDecision,
  isMinorCaseWithoutCommittee,
  listActiveInvestigators,
  listInquiryMeetings,
  requireInquiryCommittee,
} from './stage.ts'
import {
  buildHeadingAndTextBlocks,
  buildInquiryOrderPreamble,
  buildMemberListBlocks,
  buildMemberSignatures,
  dottedBlank,
} from './wording.ts'

type Purpose = DocketStepDetails['meeting']['purpose']

/**
 * Returns how many members must attend an inquiry committee's meeting: half of them, rounded up. A meeting that decides
 * on the charge or on the committee's opinion also needs at least `fewest`, the minimum size of a committee.
 */
export const calculateInquiryQuorum = (purpose: Purpose, members: number, fewest: number): number =>
  Math.max(Math.ceil(members / 2), purpose === 'charge' || purpose === 'opinion' ? fewest : 1)

/**
 * Validates a meeting's attendance and quorum. A member who was suspended on that date, or was appointed later, cannot
 * be counted as present.
 */
async function validateAttendance(
  at: DocketStepContext,
  purpose: Purpose,
  keys: readonly string[],
  onDay: Day,
): Promise<Problem[]> {
  const committee = requireInquiryCommittee(at)
  const {members, order} = committee
  const rests = listMemberObjections({...at, who: null}, at.today).filter(
    ({step, endedOn}) => step.onDay <= onDay && (endedOn === null || onDay < endedOn),
  )
  const orders = filterStepsByKind(committee, 'inquiry-ordered', 'members-changed').filter(
    (step) => step.onDay <= onDay,
  )
  const absent = selectMembersByKeys(members, keys).flatMap(({key, name}) => {
    if (rests.some(({step}) => step.details.memberKey === key)) return buildInquiryProblem('present', 'rested', {name})
    const sat = orders.length === 0 || orders.some(({details}) => details.members.some((member) => member.key === key))
    return sat ? [] : buildInquiryProblem('present', 'notYetMember', {name})
  })
  const needed = calculateInquiryQuorum(purpose, members.length, order.details.fewest ?? order.details.members.length)
  const present = keys.length - absent.length
  return [
    ...absent,
    ...(present < needed
      ? [buildInquiryProblem('present', 'noQuorum', {needed, members: members.length, present})]
      : []),
    ...(await validateMembersStillEligible(at, members, 'present')),
  ]
}

/**
 * Returns the purposes for which the committee can meet now (`open`), and the purpose of the meeting that is required
 * next (`awaited`).
 */
function listMeetingPurposes(
  now: DocketSnapshot,
  committee: InquiryCommittee,
): {open: Purpose[]; awaited: Purpose | null} {
  if (listInquiryMeetings(committee, 'first').length === 0) return {open: ['first'], awaited: 'first'}
  if (listInquiryMeetings(committee, 'charge').length === 0) return {open: ['questioning', 'charge'], awaited: 'charge'}
  if (!areAllAccusedHeard(now, committee)) return {open: ['questioning', 'charge'], awaited: null}
  const isDue =
    committee.accused.some((who) => getHearingProgress({...now, who}).stage) && !findOpinionFormingMeeting(committee)
  return {open: ['questioning', 'charge', 'opinion'], awaited: isDue ? 'opinion' : null}
}

export const inquiryMeetingStep = defineStepKind({
  kind: 'meeting',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    if (!committee?.fit || filterStepsByKind(committee, 'chair-informed').length === 0) return false
    const {members, working, order} = committee
    const {awaited} = listMeetingPurposes(now, committee)
    const fewest = order.details.fewest ?? order.details.members.length
    return (
      markStepAsRequiredIf(awaited && working.length >= calculateInquiryQuorum(awaited, members.length, fewest)) ||
      'possible'
    )
  },
  words: 'required',
  files: 'optional',
  own: ['onDay', 'words'],
  earliest: (now) =>
    (
      listInquiryMeetings(requireInquiryCommittee(now), 'first')[0] ??
      filterStepsByKind(requireInquiryCommittee(now), 'chair-informed')[0]
    )?.onDay,
  asks(at) {
    const committee = requireInquiryCommittee(at)
    const {open, awaited} = listMeetingPurposes(at, committee)
    return {
      purpose: ask.singleChoice(ask.translatedChoices('inquiry.purpose', open), {first: awaited ?? ''}),
      place: ask.text(240, {label: 'inquiry.field.place'}),
      present: ask.multipleChoice(buildInquiryMemberChoices(committee.members), inquiryFieldLabels('present')),
      ...(awaited === 'first' &&
        committee.order.details.serious && {
          whyLate: ask.optionalTextareaQuestion(2000, {...inquiryFieldLabels('whyLate'), rows: 2}),
        }),
    }
  },
  async details(at, {purpose, present, onDay, whyLate}, refuse) {
    const committee = requireInquiryCommittee(at)
    const informed = filterStepsByKind(committee, 'chair-informed')[0]?.onDay ?? committee.order.onDay
    const before = [
      ...listInquiryMeetings(committee, 'charge'),
      ...filterStepsByKind(committee, 'heard', 'inquiry-resumed'),
    ]
    const day = before.reduce((latest, step) => (step.onDay > latest ? step.onDay : latest), informed)
    if (purpose === 'opinion' && onDay < day) refuse('onDay', 'docket.problem.tooEarly', {day})
    if (purpose !== 'first' || !committee.order.details.serious) return {purpose, present}
    const law = await loadDisciplineLaw(at)
    const due = law.dueOn('firstMeeting', {inquiryAppointedOn: informed, inquiryFirstMeetingOn: null})
    if (due && onDay > due && !whyLate) refuse('whyLate', 'inquiry.problem.firstMeetingLate', {day: due})
    return {purpose, present, reportBy: addDays(onDay, law('reportDelayDays', onDay))}
  },
  problems: (at, {details, onDay}) => validateAttendance(at, details.purpose, details.present, onDay),
  async paper(at, {details, words: text}, {place, whyLate}) {
    const committee = requireInquiryCommittee(at)
    const {members, order} = committee
    const present = selectMembersByKeys(members, details.present)
    const absent = members.filter((member) => !present.includes(member))
    return {
      form: 'record',
      title: `รายงานการประชุมคณะกรรมการสอบสวน ครั้งที่ ${filterStepsByKind(committee, 'meeting').length + 1}`,
      opening: `${await buildInquiryOrderPreamble(at, order)} คณะกรรมการสอบสวนได้ประชุม ดังนี้`,
      blocks: [
        buildStepLabelledValuesBlock({
          การประชุม: thai(`inquiry.purpose.${details.purpose}`),
          สถานที่: place,
          องค์ประชุม: `มาประชุม ${present.length} คน จากกรรมการทั้งหมด ${members.length} คน ครบองค์ประชุม`,
        }),
        headingBlock('ผู้มาประชุม'),
        ...buildMemberListBlocks(present, members),
        ...(absent.length > 0 ? [headingBlock('ผู้ไม่มาประชุม'), ...buildMemberListBlocks(absent, members)] : []),
        ...buildHeadingAndTextBlocks('เหตุที่ไม่อาจประชุมครั้งแรกได้ภายในกำหนด ซึ่งรายงานต่อผู้สั่งแต่งตั้ง', whyLate),
        ...buildHeadingAndTextBlocks('การพิจารณาและมติ', text),
      ],
      closing: 'กรรมการที่มาประชุมได้ลงลายมือชื่อไว้เป็นหลักฐาน',
      signers: buildMemberSignatures(present, members),
    }
  },
})

/**
 * Lists who questions witnesses in a case: the inquiry committee's members, or else the appointed investigators. Empty
 * if there are neither, in which case the governor's own staff take the statements.
 */
const listQuestioners = (now: DocketSnapshot): InquiryMember[] =>
  findActiveInquiryCommittee(now)?.members ?? listActiveInvestigators(now)

const witnessWarnings = {
  witness: 'ผู้สอบถามได้แจ้งให้พยานทราบแล้วว่า การให้ถ้อยคำอันเป็นเท็จอาจเป็นความผิดตามกฎหมาย',
  committee:
    'คณะกรรมการสอบสวนได้แจ้งให้พยานทราบแล้วว่า กรรมการสอบสวนมีฐานะเป็นเจ้าพนักงานตามประมวลกฎหมายอาญา และการให้ถ้อยคำอันเป็นเท็จอาจเป็นความผิดตามกฎหมาย',
}

export const witnessStatementStep = defineStepKind({
  kind: 'statement',
  area: 'inquiry',
  about: 'docket',
  by: 'inquire',
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    if (committee) return markStepAsOptionalIf(committee.fit && listInquiryMeetings(committee, 'first').length > 0)
    const isOpen =
      isAwaitingGroundsDecision(now) || now.accused.some((who) => isMinorCaseWithoutCommittee({...now, who}))
    return markStepAsOptionalIf(now.docket.kind === 'complaint' && isOpen)
  },
  words: 'required',
  files: 'optional',
  own: ['words', 'files'],
  earliest: (now) => listInquiryMeetings(findActiveInquiryCommittee(now), 'first')[0]?.onDay,
  asks(at) {
    const accused = (findActiveInquiryCommittee(at)?.accused ?? at.accused).map(({id, name}) => ({
      value: id,
      label: name,
    }))
    const questioners = listQuestioners(at)
    return {
      of: ask.singleChoice([{value: 'witness', word: 'inquiry.statement.witness'}, ...accused]),
      name: ask.optionalText(240, {help: 'inquiry.help.witness'}),
      post: ask.optionalText(240),
      address: ask.optionalText(500),
      place: ask.text(240, {label: 'inquiry.field.place'}),
      ...(questioners.length > 0 && {present: ask.multipleChoice(buildInquiryMemberChoices(questioners))}),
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
    if (findActiveInquiryCommittee(at)) return validateAttendance(at, 'questioning', present, onDay)
    const finders = listActiveInvestigators(at)
    return finders.length > 0 && present.length === 0
      ? [buildInquiryProblem('present', 'nobodyAsked')]
      : validateMembersStillEligible(at, finders, 'present')
  },
  async paper(at, {details: {witness, accusedId, present = []}, words: text}, {place}) {
    const committee = findActiveInquiryCommittee(at)
    const questioners = listQuestioners(at)
    const who = at.accused.find(({id}) => id === accusedId)
    const role = witness ? 'พยาน' : 'ผู้ถูกกล่าวหา'
    const signatures = buildMemberSignatures(selectMembersByKeys(questioners, present), questioners)
    return {
      form: 'record',
      title: `บันทึกถ้อยคำของ${role}`,
      opening: `${committee ? `${await buildInquiryOrderPreamble(at, committee.order)} ` : ''}${role}ได้มาให้ถ้อยคำ ดังนี้`,
      blocks: [
        buildStepLabelledValuesBlock({
          ผู้ให้ถ้อยคำ: who ? formatNamePositionAndAgency(who) : witness?.name,
          ตำแหน่งหรืออาชีพ: witness?.post,
          ที่อยู่: witness?.address,
          สถานที่: place,
        }),
        ...buildHeadingAndTextBlocks('ข้อที่แจ้งให้ทราบ', witness && witnessWarnings[committee ? 'committee' : 'witness']),
        ...buildHeadingAndTextBlocks('ถ้อยคำ', text),
      ],
      closing: 'ข้าพเจ้าให้ถ้อยคำโดยไม่มีผู้ใดให้คำมั่นสัญญา ขู่เข็ญ หลอกลวง หรือบังคับ ได้อ่านหรือฟังบันทึกนี้แล้ว รับรองว่าถูกต้อง จึงลงลายมือชื่อไว้',
      signers: [[`(${who?.name ?? witness?.name})`, role], [`(${dottedBlank})`, 'ผู้บันทึกถ้อยคำ'], ...signatures],
    }
  },
})
