// The docket steps for an objection to a committee member, the member's answer and the decision, and for removing a
// member for another reason.

import {requireDueDate} from '#modules/compliance'
import {addDays} from '#thai'
import {disciplinaryRegulation} from '../acts.ts'
import type {InquiryMember} from '../docket/details.ts'
import {loadDisciplineLaw} from '../law.ts'
import * as ask from '../step/ask.ts'
import {buildStepLabelledValuesBlock, formatDocketDocumentDate, thai} from '../step/paper.ts'
import {
  type DocketSnapshot,
  type DocketStepContext,
  defineStepKind,
  markStepAsOptionalIf,
  markStepAsRequiredIf,
} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {buildInquiryMemberChoices, buildInquiryProblem} from './appointees.ts'
import {findOrderServedStep, objectionGrounds} from './informing.ts'
import {
  describeMemberRemoval,
  findInquiryMemberByKey,
  recuseInquiryMember,
  syncInquiryMembers,
  undoAutomaticMemberRemoval,
} from './member-sync.ts'
import {filterStepsByKind, listMemberObjections, type MemberObjection} from './members.ts'
import {loadDisciplineParameter, moveDeadlineToWorkingDay} from './numbers.ts'
import {
  findActiveInquiryCommittee,
  hasExcludedMember,
  listActiveInvestigators,
  requireInquiryCommittee,
} from './stage.ts'
import {buildHeadingAndTextBlocks, buildInquiryOrderPreamble, loadProvinceNameAndGovernorTitle} from './wording.ts'

const buildDateRow = (label: string, day: string) => ({
  label: `inquiry.objection.${label}`,
  value: {key: 'docket.day', values: {day}},
})

export const memberObjectionStep = defineStepKind({
  kind: 'objection',
  asksSigner: () => true,
  area: 'inquiry',
  about: 'accused',
  by: 'edit',
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    return markStepAsOptionalIf(
      committee && committee.members.length > 0 && findOrderServedStep(committee, now.who, committee.order),
    )
  },
  words: 'required',
  files: 'optional',
  own: ['onDay', 'words'],
  earliest: (now) => requireInquiryCommittee(now).order.onDay,
  asks: (at) => ({
    member: ask.singleChoice(buildInquiryMemberChoices(requireInquiryCommittee(at).members)),
    ground: ask.singleChoice(ask.translatedChoices('inquiry.ground', objectionGrounds)),
    learntOn: ask.optionalDateQuestion({help: 'inquiry.help.learntOn'}),
  }),
  async details(at, {member, ground, learntOn, onDay}, refuse) {
    const committee = requireInquiryCommittee(at)
    const order = filterStepsByKind(committee, 'inquiry-ordered', 'members-changed').find(({details}) =>
      details.members.some(({key}) => key === member),
    )
    const known = findOrderServedStep(committee, at.who, order)?.details.knownOn ?? onDay
    if (learntOn !== null && learntOn > onDay) refuse('learntOn', 'inquiry.problem.learntLater')
    if (openObjections(at).some(({step}) => step.accusedId === at.who?.id && step.details.memberKey === member))
      refuse('member', 'inquiry.problem.objectedAlready')
    const from = learntOn !== null && learntOn > known ? learntOn : known
    const lastDay = await moveDeadlineToWorkingDay(at, addDays(from, await loadDisciplineParameter(at, 'objectDays')))
    return {
      memberKey: member,
      ground,
      decideBy: requireDueDate((await loadDisciplineLaw(at)).dueOn('decideObjection', {objectionReceivedOn: onDay})),
      late: onDay > lastDay,
    }
  },
  says: (_at, {details}, answers) => [
    ...answers,
    {label: 'inquiry.objection.time', value: {key: `inquiry.objection.${details.late ? 'late' : 'inTime'}`}},
    buildDateRow('decideBy', details.decideBy),
  ],
  async paper(at, {onDay, words: text, details}) {
    const {name} = findInquiryMemberByKey(at, details.memberKey) as InquiryMember
    return {
      form: 'record',
      title: 'บันทึกแจ้งคำคัดค้านกรรมการสอบสวน',
      to: name,
      ...buildStepDocumentBody(at, 'objection', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} {ผู้คัดค้าน} ได้ยื่นหนังสือคัดค้านท่านเมื่อวันที่ {วันที่คัดค้าน} ด้วยเหตุว่าท่าน{เหตุคัดค้าน}
          {ข้อเท็จจริงที่อ้าง}
          จึงแจ้งมาเพื่อให้หยุดปฏิบัติหน้าที่กรรมการสอบสวนไว้ก่อน และชี้แจงเป็นหนังสือต่อ{ผู้สั่งแต่งตั้ง}ภายใน {จำนวนวัน} วันนับแต่วันที่ได้รับแจ้ง`,
        required: {
          การอ้างคำสั่งสอบสวน: await buildInquiryOrderPreamble(at, requireInquiryCommittee(at).order),
          ผู้คัดค้าน: at.who?.name ?? '',
          วันที่คัดค้าน: formatDocketDocumentDate(onDay),
          เหตุคัดค้าน: thai(`inquiry.ground.${details.ground}`),
          ข้อเท็จจริงที่อ้าง: buildHeadingAndTextBlocks('ข้อเท็จจริงที่อ้างในคำคัดค้าน', text),
          จำนวนวัน: String(await loadDisciplineParameter(at, 'answerObjectionDays')),
        },
        optional: {ผู้สั่งแต่งตั้ง: (await loadProvinceNameAndGovernorTitle(at)).governor},
      }),
      isSignedForGovernor: true,
      signers: [[`(${name})`, 'ผู้ถูกคัดค้าน รับทราบ']],
    }
  },
  done: (tx, at) => syncInquiryMembers(tx, at),
  recounted: true,
})

function openObjections(now: DocketSnapshot): MemberObjection[] {
  // A committee member is removed if an objection to them is not decided in time. Ignore those removals here, because
  // `now.today` may be a past date on which the objection was still open. The objection's deadline shows whether it had
  // expired by then.
  const steps = now.steps.filter((step) => step.kind !== 'member-out' || step.details.why !== 'undecided')
  const members = findActiveInquiryCommittee({...now, steps, who: null})?.members ?? []
  return listMemberObjections({...now, who: null}, now.today).filter(
    ({state, member}) => state === 'open' && members.some(({key}) => key === member?.key),
  )
}

const listLapsedDeadlines = (now: DocketSnapshot) =>
  listMemberObjections({...now, who: null}, now.today).flatMap(({state, step}) =>
    state === 'lapsed' ? step.details.decideBy : [],
  )

const undecidedLapses = (now: DocketSnapshot) =>
  listMemberObjections({...now, who: null}, now.today).filter(({state, decision}) => state === 'lapsed' && !decision)

/**
 * Lists the objections for which a decision can be entered. Mukda drafts no decision after the deadline, but records a
 * late decision that was signed on paper.
 */
const decidableObjections = (at: DocketStepContext) => [
  ...openObjections(at),
  ...(at.fromPaper ? undecidedLapses(at) : []),
]

const isAnswered = (now: DocketSnapshot, {step}: MemberObjection) =>
  filterStepsByKind(now, 'objection-answered').some(({details}) => details.objectionStepId === step.id)

function buildObjectionQuestion(now: DocketSnapshot, objections: MemberObjection[]) {
  const choices = objections.map(({step, member}) => {
    const by = now.accused.length > 1 ? ` (${now.accused.find(({id}) => id === step.accusedId)?.name})` : ''
    return {value: step.id, label: `${member?.name}${by}`}
  })
  const likely = objections.length > 1 ? objections.filter(({state}) => state !== 'lapsed') : objections
  return ask.singleChoice(choices, {
    label: 'inquiry.objection.member',
    first: likely.length === 1 ? (likely[0]?.step.id ?? '') : '',
  })
}

const objectionById = (now: DocketSnapshot, id: string) =>
  listMemberObjections({...now, who: null}, now.today).find(({step}) => step.id === id) as MemberObjection

export const objectionAnsweredStep = defineStepKind({
  kind: 'objection-answered',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  when: (now) => markStepAsRequiredIf(openObjections(now).some((each) => !isAnswered(now, each))),
  lapsedAfter: listLapsedDeadlines,
  words: 'required',
  files: 'optional',
  own: ['words'],
  asks: (at) => ({
    objection: buildObjectionQuestion(
      at,
      openObjections(at).filter((each) => !isAnswered(at, each)),
    ),
  }),
  details(at, {objection: id, onDay}, refuse) {
    const day = objectionById(at, id).step.onDay
    if (onDay < day) refuse('onDay', 'docket.problem.tooEarly', {day})
    return {objectionStepId: id}
  },
})

const outcomes = {
  upheld: 'คำคัดค้านรับฟังได้ จึงให้ผู้ถูกคัดค้านพ้นจากหน้าที่กรรมการสอบสวน',
  refused: 'คำคัดค้านไม่อาจรับฟังได้ จึงให้ยกคำคัดค้าน และให้ผู้ถูกคัดค้านปฏิบัติหน้าที่ต่อไป คำสั่งยกคำคัดค้านนี้เป็นที่สุด',
  late: 'คำคัดค้านยื่นเมื่อพ้นกำหนดเวลา จึงไม่รับคำคัดค้าน และให้ผู้ถูกคัดค้านปฏิบัติหน้าที่ต่อไป',
}

export const objectionDecidedStep = defineStepKind({
  kind: 'objection-decided',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  handed: true,
  when: (now) =>
    markStepAsRequiredIf(openObjections(now).length > 0) || markStepAsOptionalIf(undecidedLapses(now).length > 0),
  isOnlyFromPaper: (now) => openObjections(now).length === 0,
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks(at) {
    const open = decidableObjections(at)
    const late = open.some(({step}) => step.details.late) ? (['late'] as const) : []
    return {
      objection: buildObjectionQuestion(at, open),
      outcome: ask.singleChoice(ask.translatedChoices('inquiry.outcome', ['upheld', 'refused', ...late])),
    }
  },
  details(at, {objection: id, outcome}, refuse) {
    if (outcome === 'late' && !objectionById(at, id).step.details.late) refuse('outcome', 'inquiry.problem.notLate')
    return {objectionStepId: id, upheld: outcome === 'upheld'}
  },
  says(at, {onDay, details}, answers) {
    const day = objectionById(at, details.objectionStepId).step.details.decideBy
    const effect = {label: 'inquiry.objection.effect', value: {key: 'inquiry.objection.decidedLate', values: {day}}}
    return onDay > day ? [...answers, effect] : answers
  },
  problems: async (at, {details}) =>
    decidableObjections(at).some(({step}) => step.id === details.objectionStepId)
      ? []
      : [buildInquiryProblem('objection', 'notOpen')],
  async paper(at, {words: wording}, {objection: id, outcome}) {
    const {step, member} = objectionById(at, id)
    const answer = filterStepsByKind(at, 'objection-answered').find(({details}) => details.objectionStepId === id)
    return {
      form: 'order',
      title: 'การคัดค้านกรรมการสอบสวน',
      ...buildStepDocumentBody(at, 'objection-decided', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} ผู้ถูกกล่าวหาได้คัดค้านกรรมการสอบสวน ดังนี้
          {คำคัดค้าน}
          {ข้อพิจารณา}
          อาศัยอำนาจตาม${disciplinaryRegulation} พิจารณาแล้วเห็นว่า{คำวินิจฉัย}
          ให้แจ้งผู้คัดค้าน ผู้ถูกคัดค้าน และประธานกรรมการทราบโดยเร็ว`,
        required: {
          การอ้างคำสั่งสอบสวน: await buildInquiryOrderPreamble(at, requireInquiryCommittee(at).order),
          คำคัดค้าน: [
            buildStepLabelledValuesBlock({
              ผู้คัดค้าน: at.accused.find((who) => who.id === step.accusedId)?.name,
              ผู้ถูกคัดค้าน: member?.name,
              เหตุที่อ้าง: thai(`inquiry.ground.${step.details.ground}`),
              วันที่ได้รับคำคัดค้าน: formatDocketDocumentDate(step.onDay),
              วันที่ผู้ถูกคัดค้านชี้แจง: answer ? formatDocketDocumentDate(answer.onDay) : 'ไม่มีคำชี้แจง',
            }),
          ],
          ข้อพิจารณา: buildHeadingAndTextBlocks('ข้อพิจารณา', wording),
          คำวินิจฉัย: outcomes[outcome],
        },
      }),
    }
  },
  async done(tx, before, {details}) {
    const at = await undoAutomaticMemberRemoval(tx, before, details)
    const objected = filterStepsByKind(at, 'objection').find(({id}) => id === details.objectionStepId)
    const member = objected && findInquiryMemberByKey(at, objected.details.memberKey)
    await syncInquiryMembers(tx, details.upheld && member ? await recuseInquiryMember(tx, at, member) : at)
  },
})

const activeMembers = (now: DocketSnapshot) => [
  ...listActiveInvestigators(now),
  ...(findActiveInquiryCommittee(now)?.members ?? []),
]

export const memberRemovedStep = defineStepKind({
  kind: 'member-out',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  when: (now) =>
    markStepAsRequiredIf(hasExcludedMember(now, activeMembers(now))) ||
    markStepAsOptionalIf(activeMembers(now).length > 0),
  words: 'required',
  files: 'optional',
  earliest: (now) => filterStepsByKind(now, 'fact-finding-ordered', 'inquiry-ordered').at(-1)?.onDay,
  asks: (at) => ({
    member: ask.singleChoice(buildInquiryMemberChoices(activeMembers(at))),
    why: ask.singleChoice(ask.translatedChoices('inquiry.why', ['kin', 'left', 'other'])),
  }),
  details: (_at, {member, why}) => ({memberKey: member, why, objectionStepId: null}),
  says: (at, {details}) =>
    describeMemberRemoval(findInquiryMemberByKey(at, details.memberKey) as InquiryMember, details.why),
  async done(tx, at, {details}) {
    const member = findInquiryMemberByKey(at, details.memberKey) as InquiryMember
    await syncInquiryMembers(tx, details.why === 'kin' ? await recuseInquiryMember(tx, at, member) : at)
  },
})
