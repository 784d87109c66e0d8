// The orders that appoint an inquiry committee and change it.

import type {Problem} from '#lib'
import {civilServiceAct, disciplinaryRegulation} from '../acts.ts'
import {determineProceedingsBasis, isSeriousOffence} from '../branch/basis.ts'
import {deriveProceedingsState} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {findJointInquiryAuthority, isOutsideGovernorAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {signerNamePlaceholder} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {buildInquiryProblem, describeMembers, inquiryFieldLabels} from './appointees.ts'
import {buildCompositionQuestions, parseComposition, selectAttestedAnswers, validateComposition} from './composition.ts'
import {syncInquiryMembers} from './member-sync.ts'
import {filterStepsByKind, findCurrentInquiry} from './members.ts'
import {loadDisciplineParameter} from './numbers.ts'
import {
  findActiveInquiryCommittee,
  isAwaitingGroundsDecision,
  isMinorCaseWithoutCommittee,
  requireInquiryCommittee,
} from './stage.ts'
import {
  buildHeadingAndTextBlocks,
  buildInquiryOrderPreamble,
  buildMemberListBlocks,
  formatAccusedList,
  formatOffenceGravity,
  joinThaiNames,
} from './wording.ts'

/** Returns true if another disciplinary authority must appoint the committee jointly with the governor. */
const isJointAppointment = (accused: readonly AccusedTable[]): boolean =>
  ['together', 'regulation'].includes(findJointInquiryAuthority({accused}).appointer ?? '')

/**
 * Lists the accused whom a new inquiry order can cover. `needed` is true if the case against that accused cannot
 * proceed without a committee. An accused who is already under inquiry is included too, because a new committee may
 * replace the current one.
 */
function listInquiryCandidates(now: DocketSnapshot): {who: AccusedTable; needed: boolean; serious: boolean}[] {
  const before = findActiveInquiryCommittee(now)?.accused ?? []
  return (now.docket.kind === 'complaint' ? now.accused : []).flatMap((who) => {
    const whose = {...now, who}
    const state = deriveProceedingsState(whose)
    const serious = isSeriousOffence(whose)
    if (before.includes(who)) return {who, needed: false, serious}
    if (determineProceedingsBasis(whose) !== 'inquiry') return []
    // Once a minor case has been heard or reported on, a new inquiry is possible only for a serious offence.
    const isHeard = findCurrentInquiry(whose)
      ? state === 'report' && !findCurrentInquiry(whose)?.order.details.serious
      : state === 'heard'
    if (isHeard || (serious && (state === 'serious' || state === 'anew'))) return {who, needed: serious, serious: true}
    return isMinorCaseWithoutCommittee(whose) ? {who, needed: false, serious} : []
  })
}

const selectAccusedByIds = ({accused}: DocketSnapshot, ids: readonly string[]) =>
  accused.filter(({id}) => ids.includes(id))

function validateAppointingAuthority(now: DocketSnapshot, ids: readonly string[]): Problem[] {
  const accused = selectAccusedByIds(now, ids)
  const open = listInquiryCandidates(now).map(({who}) => who.id)
  const {appointer} = findJointInquiryAuthority({accused})
  const left = (findActiveInquiryCommittee(now)?.accused ?? []).filter(({id}) => !ids.includes(id))
  const isOurs = isJointAppointment(accused)
    ? !accused.every(isOutsideGovernorAuthority)
    : appointer === null || appointer === 'governor'
  return [
    ...(ids.every((id) => open.includes(id)) ? [] : [{field: 'accused', message: {key: 'docket.problem.overtaken'}}]),
    ...left.map(({name}) => buildInquiryProblem('accused', 'staysInInquiry', {name})),
    ...(isOurs ? [] : [buildInquiryProblem('accused', 'otherAppointer')]),
  ]
}

const buildCoSigner = (together: string | null | undefined) =>
  together ? {signers: [[signerNamePlaceholder, together]]} : {}

export const inquiryOrderedStep = defineStepKind({
  kind: 'inquiry-ordered',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  handed: true,
  when(now) {
    const candidates = listInquiryCandidates(now)
    if (candidates.length === 0) return false
    return (
      markStepAsRequiredIf(
        !findActiveInquiryCommittee(now) && !isAwaitingGroundsDecision(now) && candidates.some(({needed}) => needed),
      ) || 'possible'
    )
  },
  letter: 'optional',
  isOrder: true,
  own: ['words'],
  asks(at) {
    const candidates = listInquiryCandidates(at)
    const accused = candidates.map(({who}) => who)
    const due = [
      ...(findActiveInquiryCommittee(at)?.accused ?? []),
      ...candidates.flatMap(({who, needed}) => (needed ? who : [])),
    ]
    const choices = candidates.map(({who, serious}) => ({
      value: who.id,
      label: who.name,
      help: `วินัย${formatOffenceGravity(serious)}`,
    }))
    const joint = accused.some((one) =>
      accused.some((other) => isJointAppointment(one === other ? [one] : [one, other])),
    )
    return {
      accused: ask.multipleChoice(choices, {first: (due.length > 0 ? due : accused).map(({id}) => id)}),
      words: ask.multilineTextQuestion(2000, {rows: 3}),
      ...(joint && {together: ask.optionalText(240, inquiryFieldLabels('together'))}),
      ...buildCompositionQuestions(at, joint),
    }
  },
  async details(at, input, refuse) {
    const {accused: accusedIds, words: text} = input
    const joint = isJointAppointment(selectAccusedByIds(at, accusedIds))
    if (accusedIds.length === 0) refuse('accused', 'inquiry.problem.noAccused')
    if (joint && !input.together) refuse('together', 'inquiry.problem.noTogether')
    if (!joint && input.outside) refuse('outside', 'inquiry.problem.notJoint')
    return {
      accusedIds,
      serious: listInquiryCandidates(at).some(({who, serious}) => serious && accusedIds.includes(who.id)),
      ...(await parseComposition(at, input, refuse, selectAccusedByIds(at, accusedIds))),
      fewest: await loadDisciplineParameter(at, 'leastMembers'),
      matter: text ?? '',
      ...(joint && input.together && {together: input.together}),
    }
  },
  async problems(at, {details}) {
    const order = {
      ...details,
      fewest: await loadDisciplineParameter(at, 'leastMembers'),
      accused: selectAccusedByIds(at, details.accusedIds),
    }
    return [...validateAppointingAuthority(at, details.accusedIds), ...(await validateComposition(at, order))]
  },
  says: (at, {details}, answers) => [
    {label: 'docket.accused', value: selectAccusedByIds(at, details.accusedIds).map(({name}) => name)},
    {label: 'inquiry.field.gravity', value: {key: `inquiry.guilt.${details.serious ? 'serious' : 'minor'}`}},
    ...(details.together ? [{label: 'inquiry.field.together', value: details.together}] : []),
    ...describeMembers(details.members),
    ...selectAttestedAnswers(answers),
  ],
  paper(at, {details: {accusedIds, serious, members, matter, together}}) {
    const sections = joinThaiNames([`มาตรา ${serious ? 93 : 92}`, ...(together ? ['มาตรา 94'] : [])])
    const instead = findActiveInquiryCommittee(at) ? 'ขึ้นใหม่แทนคณะเดิม ' : ''
    return {
      form: 'order',
      title: 'แต่งตั้งคณะกรรมการสอบสวน',
      ...buildStepDocumentBody(at, 'inquiry-ordered', {
        shipped: `
          ด้วย {ผู้ถูกกล่าวหา} มีกรณีถูกกล่าวหาว่ากระทำผิดวินัย{ความร้ายแรง} ในเรื่อง {เรื่องที่กล่าวหา}
          อาศัยอำนาจตามความใน{มาตรา} แห่ง${civilServiceAct} {ผู้ร่วมแต่งตั้ง} จึง{ข้อสั่งการ}เพื่อสอบสวนผู้ถูกกล่าวหาในเรื่องดังกล่าว ประกอบด้วยบุคคลดังต่อไปนี้
          {รายชื่อกรรมการ}
          ทั้งนี้ ให้คณะกรรมการสอบสวนดำเนินการตามที่กำหนดใน${disciplinaryRegulation} ให้แล้วเสร็จ แล้วเสนอรายงานการสอบสวนพร้อมสำนวนการสอบสวนมาเพื่อพิจารณาต่อไป
          ถ้าคณะกรรมการสอบสวนเห็นว่ากรณีมีมูลว่าผู้ถูกกล่าวหากระทำผิดวินัยในเรื่องอื่น หรือการสอบสวนพาดพิงไปถึงข้าราชการผู้อื่น ให้ประธานกรรมการรายงานมาโดยเร็ว`,
        required: {
          ผู้ถูกกล่าวหา: formatAccusedList(selectAccusedByIds(at, accusedIds)),
          ความร้ายแรง: formatOffenceGravity(serious),
          เรื่องที่กล่าวหา: matter ?? '',
          มาตรา: sections,
          ผู้ร่วมแต่งตั้ง: together ? `ผู้ว่าราชการจังหวัดและ${together}` : '',
          ข้อสั่งการ: `${together ? 'ร่วมกัน' : ''}แต่งตั้งคณะกรรมการสอบสวน${instead}`,
          รายชื่อกรรมการ: buildMemberListBlocks(members),
        },
      }),
      ...buildCoSigner(together),
    }
  },
  done: (tx, at) => syncInquiryMembers(tx, at),
})

export const membersChangedStep = defineStepKind({
  kind: 'members-changed',
  area: 'inquiry',
  about: 'docket',
  by: 'edit',
  signed: true,
  handed: true,
  when(now) {
    const committee = findActiveInquiryCommittee(now)
    return committee ? markStepAsRequiredIf(!committee.fit) || 'possible' : false
  },
  letter: 'optional',
  isOrder: true,
  words: 'required',
  own: ['words'],
  asks: (at) =>
    buildCompositionQuestions(
      at,
      requireInquiryCommittee(at).order.details.together !== undefined,
      requireInquiryCommittee(at).members,
    ),
  async details(at, input, refuse) {
    const {members, accused} = requireInquiryCommittee(at)
    const order = await parseComposition(at, input, refuse, accused, members)
    const seats = (all: typeof members) =>
      all
        .map(({key, capacity, qualified}) => `${key} ${capacity} ${qualified}`)
        .sort()
        .join()
    if (requireInquiryCommittee(at).fit && seats(order.members) === seats(members))
      refuse('members', 'inquiry.problem.unchanged')
    return order
  },
  async problems(at, {details}) {
    const committee = requireInquiryCommittee(at)
    const {order, accused, members} = committee
    const earlier = filterStepsByKind(at, 'inquiry-ordered', 'members-changed').flatMap((step) => step.details.members)
    const gone = details.members.filter(
      ({key}) => earlier.some((each) => each.key === key) && !members.some((each) => each.key === key),
    )
    const fewest = order.details.fewest ?? (await loadDisciplineParameter(at, 'leastMembers'))
    const chair = members.find(({capacity}) => capacity === 'chair')
    return [
      ...gone.map(({name}) => buildInquiryProblem('members', 'wentMeanwhile', {name})),
      ...(await validateComposition(at, {...details, fewest, accused}, chair)),
    ]
  },
  says: (_at, {details}, answers) => [...describeMembers(details.members), ...selectAttestedAnswers(answers)],
  paper: async (at, {details, words: wording}) => ({
    form: 'order',
    title: 'เปลี่ยนแปลงกรรมการสอบสวน',
    ...buildStepDocumentBody(at, 'members-changed', {
      shipped: `
          {การอ้างคำสั่งสอบสวน}
          {เหตุที่เปลี่ยนแปลง}
          อาศัยอำนาจตาม${disciplinaryRegulation} จึงเปลี่ยนแปลงกรรมการสอบสวน โดยให้คณะกรรมการสอบสวนประกอบด้วยบุคคลดังต่อไปนี้
          {รายชื่อกรรมการ}
          ทั้งนี้ ตั้งแต่บัดนี้เป็นต้นไป การเปลี่ยนแปลงนี้ไม่กระทบถึงการสอบสวนที่ได้ดำเนินการไปแล้ว`,
      required: {
        การอ้างคำสั่งสอบสวน: await buildInquiryOrderPreamble(at, requireInquiryCommittee(at).order),
        เหตุที่เปลี่ยนแปลง: buildHeadingAndTextBlocks('เหตุที่เปลี่ยนแปลง', wording),
        รายชื่อกรรมการ: buildMemberListBlocks(details.members),
      },
    }),
    ...buildCoSigner(requireInquiryCommittee(at).order.details.together),
  }),
  done: (tx, at) => syncInquiryMembers(tx, at),
})
