// The docket steps for an objection to a committee member, the member's answer and the decision, and for removing a
// member for another reason.

import {certain} from '#modules/compliance'
import {addDays} from '#thai'
import {regulation} from '../acts.ts'
import type {Member} from '../docket/details.ts'
import {lawOf} from '../law.ts'
import * as ask from '../step/ask.ts'
import {letterSigners} from '../step/letter-signers.ts'
import {facts, longDay, thai} from '../step/paper.ts'
import {type At, type Now, next, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {describeOut, followMembers, memberByKey, recuse, undoLapse} from './follow.ts'
import {grounds, servedSince} from './informing.ts'
import {type Objection, objectionsOf, within} from './members.ts'
import {memberChoices, problem} from './naming.ts'
import {numberOf, personsLastDay} from './numbers.ts'
import {factFindersOf, hasBarred, sitting, sittingOf} from './stage.ts'
import {part, provinceOf, underOrder} from './wording.ts'

const dayed = (label: string, day: string) => ({
  label: `inquiry.objection.${label}`,
  value: {key: 'docket.day', values: {day}},
})

export const objection = stepKind({
  kind: 'objection',
  area: 'inquiry',
  about: 'accused',
  by: 'edit',
  when(now) {
    const committee = sittingOf(now)
    return possible(committee && committee.members.length > 0 && servedSince(committee, now.who, committee.order))
  },
  words: 'required',
  files: 'optional',
  own: ['onDay', 'words'],
  earliest: (now) => sitting(now).order.onDay,
  asks: (at) => ({
    member: ask.one(memberChoices(sitting(at).members)),
    ground: ask.one(ask.worded('inquiry.ground', grounds)),
    learntOn: ask.optionalDay({help: 'inquiry.help.learntOn'}),
  }),
  async details(at, {member, ground, learntOn, onDay}, refuse) {
    const committee = sitting(at)
    const order = within(committee, 'inquiry-ordered', 'members-changed').find(({details}) =>
      details.members.some(({key}) => key === member),
    )
    const known = servedSince(committee, at.who, order)?.details.knownOn ?? onDay
    if (learntOn !== null && learntOn > onDay) refuse('learntOn', 'inquiry.problem.learntLater')
    if (openObjections(at).some(({step}) => step.accusedId === at.who?.id && step.details.memberKey === member))
      refuse('member', 'inquiry.problem.objectedAlready')
    const from = learntOn !== null && learntOn > known ? learntOn : known
    const lastDay = await personsLastDay(at, addDays(from, await numberOf(at, 'objectDays')))
    return {
      memberKey: member,
      ground,
      decideBy: certain((await lawOf(at)).dueOn('decideObjection', {objectionReceivedOn: onDay})),
      late: onDay > lastDay,
    }
  },
  says: (_at, {details}, answers) => [
    ...answers,
    {label: 'inquiry.objection.time', value: {key: `inquiry.objection.${details.late ? 'late' : 'inTime'}`}},
    dayed('decideBy', details.decideBy),
  ],
  async paper(at, {onDay, words: text, details}) {
    const {name} = memberByKey(at, details.memberKey) as Member
    return {
      form: 'record',
      title: 'บันทึกแจ้งคำคัดค้านกรรมการสอบสวน',
      to: name,
      ...stepBody(at, 'objection', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} {ผู้คัดค้าน} ได้ยื่นหนังสือคัดค้านท่านเมื่อวันที่ {วันที่คัดค้าน} ด้วยเหตุว่าท่าน{เหตุคัดค้าน}
          {ข้อเท็จจริงที่อ้าง}
          จึงแจ้งมาเพื่อให้หยุดปฏิบัติหน้าที่กรรมการสอบสวนไว้ก่อน และชี้แจงเป็นหนังสือต่อ{ผู้สั่งแต่งตั้ง}ภายใน {จำนวนวัน} วันนับแต่วันที่ได้รับแจ้ง`,
        required: {
          การอ้างคำสั่งสอบสวน: await underOrder(at, sitting(at).order),
          ผู้คัดค้าน: at.who?.name ?? '',
          วันที่คัดค้าน: longDay(onDay),
          เหตุคัดค้าน: thai(`inquiry.ground.${details.ground}`),
          ข้อเท็จจริงที่อ้าง: part('ข้อเท็จจริงที่อ้างในคำคัดค้าน', text),
          จำนวนวัน: String(await numberOf(at, 'answerObjectionDays')),
        },
        optional: {ผู้สั่งแต่งตั้ง: (await provinceOf(at)).governor},
      }),
      signers: [...(await letterSigners(at)), [`(${name})`, 'ผู้ถูกคัดค้าน รับทราบ']],
    }
  },
  done: (tx, at) => followMembers(tx, at),
  recounted: true,
})

function openObjections(now: Now): Objection[] {
  // A lapse is derived from the date. The step that recorded it is ignored, so that the lapse does not count on an
  // earlier date.
  const steps = now.steps.filter((step) => step.kind !== 'member-out' || step.details.why !== 'undecided')
  const members = sittingOf({...now, steps, who: null})?.members ?? []
  return objectionsOf({...now, who: null}, now.today).filter(
    ({state, member}) => state === 'open' && members.some(({key}) => key === member?.key),
  )
}

const lapsedAfter = (now: Now) =>
  objectionsOf({...now, who: null}, now.today).flatMap(({state, step}) =>
    state === 'lapsed' ? step.details.decideBy : [],
  )

const undecidedLapses = (now: Now) =>
  objectionsOf({...now, who: null}, now.today).filter(({state, decision}) => state === 'lapsed' && !decision)

/**
 * Lists the objections for which a decision can be entered. Mukda drafts no decision after the deadline, but records a
 * late decision that was signed on paper.
 */
const decidableObjections = (at: At) => [...openObjections(at), ...(at.fromPaper ? undecidedLapses(at) : [])]

const isAnswered = (now: Now, {step}: Objection) =>
  within(now, 'objection-answered').some(({details}) => details.objectionStepId === step.id)

function which(now: Now, objections: Objection[]) {
  const choices = objections.map(({step, member}) => {
    const by = now.accused.length > 1 ? ` (${now.accused.find(({id}) => id === step.accusedId)?.name})` : ''
    return {value: step.id, label: `${member?.name}${by}`}
  })
  const likely = objections.length > 1 ? objections.filter(({state}) => state !== 'lapsed') : objections
  return ask.one(choices, {
    label: 'inquiry.objection.member',
    first: likely.length === 1 ? (likely[0]?.step.id ?? '') : '',
  })
}

const objectionById = (now: Now, id: string) =>
  objectionsOf({...now, who: null}, now.today).find(({step}) => step.id === id) as Objection

export const objectionAnswered = stepKind({
  kind: 'objection-answered',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  when: (now) => next(openObjections(now).some((each) => !isAnswered(now, each))),
  lapsedAfter,
  words: 'required',
  files: 'optional',
  own: ['words'],
  asks: (at) => ({
    objection: which(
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

export const objectionDecided = stepKind({
  kind: 'objection-decided',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  handed: true,
  when: (now) => next(openObjections(now).length > 0) || possible(undecidedLapses(now).length > 0),
  isOnlyFromPaper: (now) => openObjections(now).length === 0,
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks(at) {
    const open = decidableObjections(at)
    const late = open.some(({step}) => step.details.late) ? (['late'] as const) : []
    return {objection: which(at, open), outcome: ask.one(ask.worded('inquiry.outcome', ['upheld', 'refused', ...late]))}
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
      : [problem('objection', 'notOpen')],
  async paper(at, {words: wording}, {objection: id, outcome}) {
    const {step, member} = objectionById(at, id)
    const answer = within(at, 'objection-answered').find(({details}) => details.objectionStepId === id)
    return {
      form: 'order',
      title: 'การคัดค้านกรรมการสอบสวน',
      ...stepBody(at, 'objection-decided', {
        shipped: `
          {การอ้างคำสั่งสอบสวน} ผู้ถูกกล่าวหาได้คัดค้านกรรมการสอบสวน ดังนี้
          {คำคัดค้าน}
          {ข้อพิจารณา}
          อาศัยอำนาจตาม${regulation} พิจารณาแล้วเห็นว่า{คำวินิจฉัย}
          ให้แจ้งผู้คัดค้าน ผู้ถูกคัดค้าน และประธานกรรมการทราบโดยเร็ว`,
        required: {
          การอ้างคำสั่งสอบสวน: await underOrder(at, sitting(at).order),
          คำคัดค้าน: [
            facts({
              ผู้คัดค้าน: at.accused.find((who) => who.id === step.accusedId)?.name,
              ผู้ถูกคัดค้าน: member?.name,
              เหตุที่อ้าง: thai(`inquiry.ground.${step.details.ground}`),
              วันที่ได้รับคำคัดค้าน: longDay(step.onDay),
              วันที่ผู้ถูกคัดค้านชี้แจง: answer ? longDay(answer.onDay) : 'ไม่มีคำชี้แจง',
              // The deadline row appears only if the order was submitted by an earlier release, whose text already
              // contains it.
              ต้องสั่งภายในวันที่: at.proposedText?.includes('"label":"ต้องสั่งภายในวันที่"')
                ? longDay(step.details.decideBy)
                : null,
            }),
          ],
          ข้อพิจารณา: part('ข้อพิจารณา', wording),
          คำวินิจฉัย: outcomes[outcome],
        },
      }),
    }
  },
  async done(tx, before, {details}) {
    const at = await undoLapse(tx, before, details)
    const objected = within(at, 'objection').find(({id}) => id === details.objectionStepId)
    const member = objected && memberByKey(at, objected.details.memberKey)
    await followMembers(tx, details.upheld && member ? await recuse(tx, at, member) : at)
  },
})

const activeMembers = (now: Now) => [...factFindersOf(now), ...(sittingOf(now)?.members ?? [])]

export const memberOut = stepKind({
  kind: 'member-out',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  when: (now) => next(hasBarred(now, activeMembers(now))) || possible(activeMembers(now).length > 0),
  words: 'required',
  files: 'optional',
  earliest: (now) => within(now, 'fact-finding-ordered', 'inquiry-ordered').at(-1)?.onDay,
  asks: (at) => ({
    member: ask.one(memberChoices(activeMembers(at))),
    why: ask.one(ask.worded('inquiry.why', ['kin', 'left', 'other'])),
  }),
  details: (_at, {member, why}) => ({memberKey: member, why, objectionStepId: null}),
  says: (at, {details}) => describeOut(memberByKey(at, details.memberKey) as Member, details.why),
  async done(tx, at, {details}) {
    const member = memberByKey(at, details.memberKey) as Member
    await followMembers(tx, details.why === 'kin' ? await recuse(tx, at, member) : at)
  },
})
