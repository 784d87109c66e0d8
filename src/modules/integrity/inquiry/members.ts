// Derives the members of an inquiry committee on a given date from the docket's steps alone.
import {addDays, type Day} from '#thai'
import type {DocketStepName, InquiryMember} from '../docket/details.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {type AccusedProceedings, findLastStep} from '../docket/state.ts'

/** A docket's steps, optionally narrowed to one accused (`who`). */
type DocketScope = Omit<AccusedProceedings, 'who'> & Partial<Pick<AccusedProceedings, 'who'>>

/** An order that appoints an inquiry committee, and all steps from that order until the next such order. */
export type Inquiry = {order: DocketStep<'inquiry-ordered'>; steps: DocketStep[]}

/**
 * Finds the inquiry in the current proceedings against the accused `who`. Without `who`, finds the docket's latest
 * inquiry.
 */
export function findCurrentInquiry({steps, proposed, who}: DocketScope): Inquiry | undefined {
  const isOrder = (step: DocketStep) => step.kind === 'inquiry-ordered'
  const order = who ? findLastStep({steps, proposed, who}, 'inquiry-ordered') : steps.findLast(isOrder)
  if (!order) return undefined
  const after = steps.slice(steps.indexOf(order) + 1)
  const end = after.findIndex(isOrder)
  return {order, steps: [order, ...(end < 0 ? after : after.slice(0, end))]}
}

export const filterStepsByKind = <K extends DocketStepName>(
  inquiry: Pick<Inquiry, 'steps'> | undefined,
  ...kinds: K[]
): DocketStep<K>[] => (inquiry?.steps ?? []).filter(({kind}) => kinds.includes(kind as K)) as DocketStep<K>[]

export type MemberObjection = {
  step: DocketStep<'objection'>
  member: InquiryMember | undefined
  /**
   * The objection's status. `lapsed` means that it was not decided in time; `moot` that the member had already left the
   * committee for another reason.
   */
  state: 'open' | 'upheld' | 'refused' | 'lapsed' | 'moot'
  /** The date on which the objection was decided, lapsed or became moot. */
  endedOn: Day | null
  /**
   * The decision on the objection, if any. Missing the decision deadline removes the challenged member from the
   * committee. A later decision is recorded here, but does not bring the member back (DP-14).
   */
  decision: DocketStep<'objection-decided'> | undefined
}

export function listMemberObjections(of: DocketScope, today: Day): MemberObjection[] {
  const inquiry = findCurrentInquiry(of)
  const named = filterStepsByKind(inquiry, 'inquiry-ordered', 'members-changed').flatMap(({details}) => details.members)
  return filterStepsByKind(inquiry, 'objection').map((step) => ({
    step,
    member: named.findLast(({key}) => key === step.details.memberKey),
    decision: filterStepsByKind(inquiry, 'objection-decided').find(({details}) => details.objectionStepId === step.id),
    ...determineObjectionOutcome(inquiry as Inquiry, step, today),
  }))
}

function determineObjectionOutcome(
  inquiry: Inquiry,
  objection: DocketStep<'objection'>,
  today: Day,
): Pick<MemberObjection, 'state' | 'endedOn'> {
  const {memberKey, decideBy} = objection.details
  const decisions = filterStepsByKind(inquiry, 'objection-decided')
  const decided = decisions.find(({details}) => details.objectionStepId === objection.id)
  if (decided && decided.onDay <= decideBy)
    return {state: decided.details.upheld ? 'upheld' : 'refused', endedOn: decided.onDay}
  const others = filterStepsByKind(inquiry, 'objection').filter(({details}) => details.memberKey === memberKey)
  const gone = [
    ...filterStepsByKind(inquiry, 'member-out').filter(({details}) => details.memberKey === memberKey),
    ...decisions.filter(({details}) => details.upheld && others.some(({id}) => id === details.objectionStepId)),
    ...filterStepsByKind({steps: inquiry.steps.slice(inquiry.steps.indexOf(objection))}, 'members-changed').filter(
      ({details}) => details.members.every(({key}) => key !== memberKey),
    ),
  ].find(({onDay}) => onDay <= decideBy)
  if (gone) return {state: 'moot', endedOn: gone.onDay}
  return decided || today > decideBy ? {state: 'lapsed', endedOn: addDays(decideBy, 1)} : {state: 'open', endedOn: null}
}

/**
 * Lists the inquiry committee's members, including suspended members. If the accused objected to a member and the
 * objection was not decided by its deadline, that member is omitted, even before the removal is recorded.
 */
export function listInquiryMembers(of: DocketScope, today: Day): InquiryMember[] {
  const inquiry = findCurrentInquiry(of)
  const out = [
    ...filterStepsByKind(inquiry, 'member-out'),
    ...listMemberObjections(of, today).flatMap(({step, state}) =>
      state === 'upheld' || state === 'lapsed' ? step : [],
    ),
  ].map(({details}) => details.memberKey)
  const named = filterStepsByKind(inquiry, 'inquiry-ordered', 'members-changed').at(-1)?.details.members ?? []
  return named.filter(({key}) => !out.includes(key))
}

/** Lists the inquiry committee's members against whom an objection is pending. They may not act until it is decided. */
export function listSuspendedMembers(of: DocketScope, today: Day): InquiryMember[] {
  const open = listMemberObjections(of, today).filter(({state}) => state === 'open')
  return listInquiryMembers(of, today).filter(({key}) => open.some(({step}) => step.details.memberKey === key))
}

export type InquiryCompositionFault = 'too-few' | 'no-chair' | 'no-secretary' | 'none-qualified' | 'chair-below'

export function findCommitteeCompositionFaults(
  members: readonly InquiryMember[],
  fewest: number,
  chairBelowAccused: boolean,
): InquiryCompositionFault[] {
  const has = (capacity: InquiryMember['capacity']) => members.some((member) => member.capacity === capacity)
  const found: [InquiryCompositionFault, boolean][] = [
    ['too-few', members.length < fewest],
    ['no-chair', !has('chair')],
    ['no-secretary', !has('secretary')],
    ['none-qualified', !members.some(({qualified}) => qualified)],
    ['chair-below', has('chair') && chairBelowAccused],
  ]
  return found.flatMap(([fault, is]) => (is ? fault : []))
}

/** Lists the faults in the committee's composition on a given date. The list is empty if there is no committee. */
export function listCurrentCommitteeFaults(of: DocketScope, today: Day): InquiryCompositionFault[] {
  const inquiry = findCurrentInquiry(of)
  const latest = filterStepsByKind(inquiry, 'inquiry-ordered', 'members-changed').at(-1)
  if (!inquiry || !latest) return []
  const {members, fewest = members.length} = inquiry.order.details
  return findCommitteeCompositionFaults(listInquiryMembers(of, today), fewest, latest.details.chairBelowAccused)
}
