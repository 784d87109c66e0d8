// The orders that appoint an inquiry committee and change it.

import type {Problem} from '#lib'
import {text} from '#services/approvals'
import {act, regulation} from '../acts.ts'
import {basisOf, isSerious} from '../branch/basis.ts'
import {stateOf} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {isOutside, jointOf} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {type Now, next, stepKind} from '../step/step.ts'
import {composed, compositionAsks, compositionProblems, isJoint, vouched} from './composition.ts'
import {followMembers} from './follow.ts'
import {inquiryOf, within} from './members.ts'
import {describeMembers, field, problem} from './naming.ts'
import {numberOf} from './numbers.ts'
import {isInvestigating, isWithoutCommittee, sitting, sittingOf} from './stage.ts'
import {unnamedProblems} from './unnamed.ts'
import {accusedListed, blank, gravity, listed, memberLines, part, underOrder} from './wording.ts'

/** `needed`: he cannot be dealt with otherwise. One who is before a committee already stays in the next. */
function candidatesOf(now: Now): {who: AccusedTable; needed: boolean; serious: boolean}[] {
  const before = sittingOf(now)?.accused ?? []
  return (now.docket.kind === 'complaint' ? now.accused : []).flatMap((who) => {
    const whose = {...now, who}
    const state = stateOf(whose)
    const serious = isSerious(whose)
    if (before.includes(who)) return {who, needed: false, serious}
    if (basisOf(whose) !== 'inquiry') return []
    // a minor case that has run its course can only become a serious one
    const isHeard = inquiryOf(whose)
      ? state === 'report' && !inquiryOf(whose)?.order.details.serious
      : state === 'heard'
    if (isHeard || (serious && (state === 'serious' || state === 'anew'))) return {who, needed: serious, serious: true}
    return isWithoutCommittee(whose) ? {who, needed: false, serious} : []
  })
}

const chosen = ({accused}: Now, ids: readonly string[]) => accused.filter(({id}) => ids.includes(id))

function powerProblems(now: Now, ids: readonly string[]): Problem[] {
  const accused = chosen(now, ids)
  const open = candidatesOf(now).map(({who}) => who.id)
  const {appointer} = jointOf({accused})
  const left = (sittingOf(now)?.accused ?? []).filter(({id}) => !ids.includes(id))
  const isOurs = isJoint(accused) ? !accused.every(isOutside) : appointer === null || appointer === 'governor'
  return [
    ...(ids.every((id) => open.includes(id)) ? [] : [{field: 'accused', message: {key: 'docket.problem.overtaken'}}]),
    ...left.map(({name}) => problem('accused', 'staysInInquiry', {name})),
    ...(isOurs ? [] : [problem('accused', 'otherAppointer')]),
  ]
}

const coSigner = (together: string | null | undefined) => (together ? {signers: [[`(${blank})`, together]]} : {})

export const inquiryOrdered = stepKind({
  kind: 'inquiry-ordered',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  when(now) {
    const candidates = candidatesOf(now)
    if (candidates.length === 0) return false
    return next(!sittingOf(now) && !isInvestigating(now) && candidates.some(({needed}) => needed)) || 'possible'
  },
  letter: 'optional',
  isOrder: true,
  own: ['words'],
  asks(at) {
    const candidates = candidatesOf(at)
    const accused = candidates.map(({who}) => who)
    const due = [...(sittingOf(at)?.accused ?? []), ...candidates.flatMap(({who, needed}) => (needed ? who : []))]
    const choices = candidates.map(({who, serious}) => ({
      value: who.id,
      label: who.name,
      help: `วินัย${gravity(serious)}`,
    }))
    const joint = accused.some((one) => accused.some((other) => isJoint(one === other ? [one] : [one, other])))
    return {
      accused: ask.some(choices, {first: (due.length > 0 ? due : accused).map(({id}) => id)}),
      words: ask.lines(2000, {rows: 3}),
      namesChecked: ask.flag(field('namesChecked')),
      ...(joint && {together: ask.optionalText(240, field('together'))}),
      ...compositionAsks(joint),
    }
  },
  async details(at, input, refuse) {
    const {accused: accusedIds, words: text, namesChecked} = input
    const joint = isJoint(chosen(at, accusedIds))
    if (accusedIds.length === 0) refuse('accused', 'inquiry.problem.noAccused')
    if (joint && !input.together) refuse('together', 'inquiry.problem.noTogether')
    if (!joint && input.outside) refuse('outside', 'inquiry.problem.notJoint')
    for (const {field, message} of unnamedProblems(at, {words: text}, namesChecked))
      refuse(field, message.key, message.values)
    return {
      accusedIds,
      serious: candidatesOf(at).some(({who, serious}) => serious && accusedIds.includes(who.id)),
      ...(await composed(at, input, refuse)),
      fewest: await numberOf(at, 'leastMembers'),
      matter: text ?? '',
      ...(joint && input.together && {together: input.together}),
    }
  },
  async problems(at, {details}) {
    const order = {...details, fewest: await numberOf(at, 'leastMembers'), accused: chosen(at, details.accusedIds)}
    return [...powerProblems(at, details.accusedIds), ...(await compositionProblems(at, order))]
  },
  says: (at, {details}, answers) => [
    {label: 'docket.accused', value: chosen(at, details.accusedIds).map(({name}) => name)},
    {label: 'inquiry.field.gravity', value: {key: `inquiry.guilt.${details.serious ? 'serious' : 'minor'}`}},
    ...(details.together ? [{label: 'inquiry.field.together', value: details.together}] : []),
    ...describeMembers(details.members),
    ...vouched(answers),
  ],
  paper(at, {details: {accusedIds, serious, members, matter, together}}) {
    const sections = listed([`มาตรา ${serious ? 93 : 92}`, ...(together ? ['มาตรา 94'] : [])])
    const instead = sittingOf(at) ? 'ขึ้นใหม่แทนคณะเดิม ' : ''
    return {
      form: 'order',
      title: 'แต่งตั้งคณะกรรมการสอบสวน',
      opening: `ด้วย ${accusedListed(chosen(at, accusedIds))} มีกรณีถูกกล่าวหาว่ากระทำผิดวินัย${gravity(serious)} ในเรื่อง ${matter}`,
      blocks: [
        text(
          `อาศัยอำนาจตามความใน${sections} แห่ง${act} ${together ? `ผู้ว่าราชการจังหวัดและ${together} จึงร่วมกัน` : 'จึง'}แต่งตั้งคณะกรรมการสอบสวน${instead}เพื่อสอบสวนผู้ถูกกล่าวหาในเรื่องดังกล่าว ประกอบด้วยบุคคลดังต่อไปนี้`,
        ),
        ...memberLines(members),
        text(
          `ทั้งนี้ ให้คณะกรรมการสอบสวนดำเนินการตามที่กำหนดใน${regulation} ให้แล้วเสร็จ แล้วเสนอรายงานการสอบสวนพร้อมสำนวนการสอบสวนมาเพื่อพิจารณาต่อไป`,
        ),
      ],
      closing:
        'ถ้าคณะกรรมการสอบสวนเห็นว่ากรณีมีมูลว่าผู้ถูกกล่าวหากระทำผิดวินัยในเรื่องอื่น หรือการสอบสวนพาดพิงไปถึงข้าราชการผู้อื่น ให้ประธานกรรมการรายงานมาโดยเร็ว',
      ...coSigner(together),
    }
  },
  done: (tx, at) => followMembers(tx, at),
})

export const membersChanged = stepKind({
  kind: 'members-changed',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  handed: true,
  when(now) {
    const committee = sittingOf(now)
    return committee ? next(!committee.fit) || 'possible' : false
  },
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks: (at) => compositionAsks(sitting(at).order.details.together !== undefined, sitting(at).members),
  async details(at, input, refuse) {
    const {members} = sitting(at)
    const order = await composed(at, input, refuse, members)
    const seats = (all: typeof members) =>
      all
        .map(({key, capacity, qualified}) => `${key} ${capacity} ${qualified}`)
        .sort()
        .join()
    if (sitting(at).fit && seats(order.members) === seats(members)) refuse('members', 'inquiry.problem.unchanged')
    return order
  },
  async problems(at, {details}) {
    const committee = sitting(at)
    const {order, accused, members} = committee
    const earlier = within(at, 'inquiry-ordered', 'members-changed').flatMap((step) => step.details.members)
    const gone = details.members.filter(
      ({key}) => earlier.some((each) => each.key === key) && !members.some((each) => each.key === key),
    )
    const fewest = order.details.fewest ?? (await numberOf(at, 'leastMembers'))
    const chair = members.find(({capacity}) => capacity === 'chair')
    return [
      ...gone.map(({name}) => problem('members', 'wentMeanwhile', {name})),
      ...(await compositionProblems(at, {...details, fewest, accused}, chair)),
    ]
  },
  says: (_at, {details}, answers) => [...describeMembers(details.members), ...vouched(answers)],
  paper: async (at, {details, words: wording}) => ({
    form: 'order',
    title: 'เปลี่ยนแปลงกรรมการสอบสวน',
    opening: await underOrder(at, sitting(at).order),
    blocks: [
      ...part('เหตุที่เปลี่ยนแปลง', wording),
      text(`อาศัยอำนาจตาม${regulation} จึงเปลี่ยนแปลงกรรมการสอบสวน โดยให้คณะกรรมการสอบสวนประกอบด้วยบุคคลดังต่อไปนี้`),
      ...memberLines(details.members),
    ],
    closing: 'ทั้งนี้ ตั้งแต่บัดนี้เป็นต้นไป การเปลี่ยนแปลงนี้ไม่กระทบถึงการสอบสวนที่ได้ดำเนินการไปแล้ว',
    ...coSigner(sitting(at).order.details.together),
  }),
  done: (tx, at) => followMembers(tx, at),
})
