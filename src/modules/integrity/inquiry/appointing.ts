// The orders that appoint an inquiry committee and change it.

import type {Problem} from '#lib'
import {levelsOf, postsHeldOn} from '#modules/personnel'
import {isCalled} from '#thai'
import {act, regulation} from '../acts.ts'
import {basisOf, isSerious} from '../branch/basis.ts'
import type {Member} from '../docket/details.ts'
import type {StepSummary} from '../docket/dossier.ts'
import {stateOf} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {civilServant, isOutside, jointOf} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {pen} from '../step/paper.ts'
import {type At, type Now, next, type Refuse, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {followMembers} from './follow.ts'
import {compositionFaults, type Fault, inquiryOf, within} from './members.ts'
import {describeMembers, field, fieldOfMember, membersTyped, namingProblems, problem} from './naming.ts'
import {numberOf} from './numbers.ts'
import {isInvestigating, isWithoutCommittee, sitting, sittingOf} from './stage.ts'
import {unnamedProblems} from './unnamed.ts'
import {accusedListed, gravity, listed, memberLines, part, underOrder} from './wording.ts'



type Ranked = Pick<Member, 'positionType' | 'positionLevel'>

const rankOf = ({positionType, positionLevel}: Ranked): number =>
  (levelsOf as Record<string, readonly string[]>)[positionType ?? '']?.indexOf(positionLevel ?? '') ?? -1

/**
 * Returns true if the chair's position level is lower than that of the accused. Returns null if a person must compare
 * the two, because the Act ranks levels only within one position type (s.46).
 */
export function isBelow(chair: Ranked, accused: Ranked): boolean | null {
  const own = rankOf(chair)
  const other = rankOf(accused)
  return chair.positionType === accused.positionType && own >= 0 && other >= 0 ? own < other : null
}

/** Returns true if another disciplinary authority must appoint the committee jointly with the governor. */
const isJoint = (accused: readonly AccusedTable[]): boolean =>
  ['together', 'regulation'].includes(jointOf({accused}).appointer ?? '')

/**
 * Builds the form questions for the committee's seats. No single question is required, because an empty seat is
 * reported together with all other composition faults.
 */
function compositionAsks({fromPaper}: At, joint: boolean, before: readonly Member[] = []) {
  const first = (name: string) =>
    before
      .filter((member) => fieldOfMember(member) === name)
      .map((member) => (name === 'outside' ? `${member.name}, ${member.post}` : member.name))
      .join('\n')
  const seat = (name: string, optional = false) => ({...field(name), first: first(name), optional})
  return {
    chair: ask.optionalText(240, seat('chair')),
    rankConfirmed: ask.flag(field('rankConfirmed')),
    members: ask.optionalLines(4000, {...seat('members', joint), rows: 3}),
    ...(joint && {outside: ask.optionalLines(4000, {...seat('outside', true), rows: 2})}),
    secretary: ask.optionalText(240, seat('secretary')),
    qualified: ask.optionalText(240, field('qualified')),
    qualification: ask.optionalOne(ask.worded('inquiry.qualification', ['degree', 'training', 'experience']), {
      label: 'inquiry.field.qualification',
    }),
    ...(fromPaper && {asSigned: ask.flag(field('asSigned'))}),
  }
}

type CompositionInput = Parameters<typeof membersTyped>[1] & {
  rankConfirmed: boolean
  asSigned?: boolean | undefined
  qualified: string | null
  qualification: string | null
}

async function isChairBelow(at: At, members: readonly Member[], accused: readonly AccusedTable[]): Promise<boolean> {
  const chair = members.find(({capacity}) => capacity === 'chair')
  const posts = await postsHeldOn(
    at.db,
    accused.flatMap(({officialId}) => officialId ?? []),
    at.today,
  )
  return accused.some((who) => chair && isBelow(chair, posts.find((post) => post.officialId === who.officialId) ?? who))
}

async function composed(
  at: At,
  input: CompositionInput,
  refuse: Refuse,
  accused: readonly AccusedTable[],
  before: readonly Member[] = [],
) {
  const members = await membersTyped(at, input, refuse, before)
  const {qualified, qualification, rankConfirmed, asSigned = false} = input
  const meant = members.filter(({name}) => qualified !== null && isCalled(name, qualified.replace(/\s*\(.*\)$/, '')))
  if (qualified !== null && meant.length === 0) refuse('qualified', 'inquiry.problem.notAMember', {name: qualified})
  if (qualified !== null && qualification === null) refuse('qualification', 'inquiry.problem.noQualification')
  return {
    members: members.map((member) => (member === meant[0] ? {...member, qualified: true} : member)),
    chairBelowAccused: asSigned && (await isChairBelow(at, members, accused)),
    rankConfirmed,
    ...(asSigned && {asSigned}),
  }
}

/** Selects the answers that the officer attested, such as rank and qualification, to be shown in the step's summary. */
const vouched = (answers: StepSummary): StepSummary =>
  answers.filter(({label}) => /\.(rankConfirmed|qualified|qualification|asSigned)$/.test(label))

const fieldOfFault: Record<Fault, string> = {
  'too-few': 'members',
  'no-chair': 'chair',
  'no-secretary': 'secretary',
  'none-qualified': 'qualified',
  'chair-below': 'chair',
}

/** An order from paper can be recorded with these faults, because the rule on composition reports them. */
const judgedByRule: Fault[] = ['too-few', 'none-qualified']

type Composed = {
  members: Member[]
  rankConfirmed?: boolean
  asSigned?: true
  fewest: number
  accused: readonly AccusedTable[]
}

/**
 * Validates the committee's composition, because a wrong composition voids the whole inquiry. Uses today's positions,
 * which may have changed since the order was drafted. The rank of a `sittingChair` was checked earlier and is not
 * compared again.
 */
async function compositionProblems(at: At, order: Composed, sittingChair?: Member): Promise<Problem[]> {
  const {members, rankConfirmed, asSigned, fewest, accused} = order
  const ids = [...members, ...accused].flatMap(({officialId}) => officialId ?? [])
  const posts = await postsHeldOn(at.db, ids, at.today)
  const today = (person: {officialId: string | null}) => posts.find(({officialId}) => officialId === person.officialId)
  const problems = await namingProblems(at, members)
  for (const member of members) {
    const {personnelType = civilServant, status} = today(member) ?? {}
    const {name} = member
    if (personnelType !== civilServant) problems.push(problem(fieldOfMember(member), 'noCivilServant', {name}))
    if (status === 'พักราชการ') problems.push(problem(fieldOfMember(member), 'suspended', {name}))
  }
  const chair = members.find(({capacity, key}) => capacity === 'chair' && key !== sittingChair?.key)
  const own = chair && today(chair)
  for (const who of own ? accused : []) {
    const other = today(who) ?? who
    const below = isBelow(own ?? other, other)
    const values = {chair: own?.post ?? '-', name: who.name, post: other.post ?? '-'}
    if (below && !asSigned) problems.push(problem('chair', 'chairBelow', values))
    if (below === null && !rankConfirmed) problems.push(problem('rankConfirmed', 'notComparable', values))
  }
  const faults = compositionFaults(members, fewest, false).filter(
    (fault) => !(asSigned && judgedByRule.includes(fault)),
  )
  return [...problems, ...faults.map((fault) => problem(fieldOfFault[fault], `fault.${fault}`, {fewest}))]
}

/**
 * Lists the accused whom a new inquiry order can cover. `needed` is true if the case against that accused cannot
 * proceed without a committee. Anyone already before a committee is included for its successor.
 */
function candidatesOf(now: Now): {who: AccusedTable; needed: boolean; serious: boolean}[] {
  const before = sittingOf(now)?.accused ?? []
  return (now.docket.kind === 'complaint' ? now.accused : []).flatMap((who) => {
    const whose = {...now, who}
    const state = stateOf(whose)
    const serious = isSerious(whose)
    if (before.includes(who)) return {who, needed: false, serious}
    if (basisOf(whose) !== 'inquiry') return []
    // Once a minor case has been heard or reported on, a new inquiry is possible only for a serious offence.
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

const coSigner = (together: string | null | undefined) => (together ? {signers: [[pen, together]]} : {})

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
      ...compositionAsks(at, joint),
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
      ...(await composed(at, input, refuse, chosen(at, accusedIds))),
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
      ...stepBody(at, 'inquiry-ordered', {
        shipped: `
          ด้วย {ผู้ถูกกล่าวหา} มีกรณีถูกกล่าวหาว่ากระทำผิดวินัย{ความร้ายแรง} ในเรื่อง {เรื่องที่กล่าวหา}
          อาศัยอำนาจตามความใน{มาตรา} แห่ง${act} {ผู้ร่วมแต่งตั้ง} จึง{ข้อสั่งการ}เพื่อสอบสวนผู้ถูกกล่าวหาในเรื่องดังกล่าว ประกอบด้วยบุคคลดังต่อไปนี้
          {รายชื่อกรรมการ}
          ทั้งนี้ ให้คณะกรรมการสอบสวนดำเนินการตามที่กำหนดใน${regulation} ให้แล้วเสร็จ แล้วเสนอรายงานการสอบสวนพร้อมสำนวนการสอบสวนมาเพื่อพิจารณาต่อไป
          ถ้าคณะกรรมการสอบสวนเห็นว่ากรณีมีมูลว่าผู้ถูกกล่าวหากระทำผิดวินัยในเรื่องอื่น หรือการสอบสวนพาดพิงไปถึงข้าราชการผู้อื่น ให้ประธานกรรมการรายงานมาโดยเร็ว`,
        required: {
          ผู้ถูกกล่าวหา: accusedListed(chosen(at, accusedIds)),
          ความร้ายแรง: gravity(serious),
          เรื่องที่กล่าวหา: matter ?? '',
          มาตรา: sections,
          ผู้ร่วมแต่งตั้ง: together ? `ผู้ว่าราชการจังหวัดและ${together}` : '',
          ข้อสั่งการ: `${together ? 'ร่วมกัน' : ''}แต่งตั้งคณะกรรมการสอบสวน${instead}`,
          รายชื่อกรรมการ: memberLines(members),
        },
      }),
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
  asks: (at) => compositionAsks(at, sitting(at).order.details.together !== undefined, sitting(at).members),
  async details(at, input, refuse) {
    const {members, accused} = sitting(at)
    const order = await composed(at, input, refuse, accused, members)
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
    ...stepBody(at, 'members-changed', {
      shipped: `
          {การอ้างคำสั่งสอบสวน}
          {เหตุที่เปลี่ยนแปลง}
          อาศัยอำนาจตาม${regulation} จึงเปลี่ยนแปลงกรรมการสอบสวน โดยให้คณะกรรมการสอบสวนประกอบด้วยบุคคลดังต่อไปนี้
          {รายชื่อกรรมการ}
          ทั้งนี้ ตั้งแต่บัดนี้เป็นต้นไป การเปลี่ยนแปลงนี้ไม่กระทบถึงการสอบสวนที่ได้ดำเนินการไปแล้ว`,
      required: {
        การอ้างคำสั่งสอบสวน: await underOrder(at, sitting(at).order),
        เหตุที่เปลี่ยนแปลง: part('เหตุที่เปลี่ยนแปลง', wording),
        รายชื่อกรรมการ: memberLines(details.members),
      },
    }),
    ...coSigner(sitting(at).order.details.together),
  }),
  done: (tx, at) => followMembers(tx, at),
})
