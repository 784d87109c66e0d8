// Derives the members of an inquiry committee on a given date from the docket's steps alone.
import {addDays, type Day} from '#thai'
import type {Member, StepName} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import {last, type Whose} from '../docket/standing.ts'

/** A docket's steps, optionally narrowed to one accused (`who`). */
type Of = Omit<Whose, 'who'> & Partial<Pick<Whose, 'who'>>

/** An order that appoints an inquiry committee, and all steps from that order until the next such order. */
export type Inquiry = {order: Step<'inquiry-ordered'>; steps: Step[]}

/**
 * Finds the inquiry in the current proceedings against the accused `who`. Without `who`, finds the docket's latest
 * inquiry.
 */
export function inquiryOf({steps, proposed, who}: Of): Inquiry | undefined {
  const isOrder = (step: Step) => step.kind === 'inquiry-ordered'
  const order = who ? last({steps, proposed, who}, 'inquiry-ordered') : steps.findLast(isOrder)
  if (!order) return undefined
  const after = steps.slice(steps.indexOf(order) + 1)
  const end = after.findIndex(isOrder)
  return {order, steps: [order, ...(end < 0 ? after : after.slice(0, end))]}
}

export const within = <K extends StepName>(inquiry: Pick<Inquiry, 'steps'> | undefined, ...kinds: K[]): Step<K>[] =>
  (inquiry?.steps ?? []).filter(({kind}) => kinds.includes(kind as K)) as Step<K>[]

export type Objection = {
  step: Step<'objection'>
  member: Member | undefined
  /**
   * The objection's status. `lapsed` means that it was not decided in time; `moot` that the member had already left the
   * committee for another reason.
   */
  state: 'open' | 'upheld' | 'refused' | 'lapsed' | 'moot'
  /** The date on which the objection was decided, lapsed or became moot. */
  endedOn: Day | null
  /** A decision after the deadline is recorded, but the objection stays lapsed and the member stays out (DP-14). */
  decision: Step<'objection-decided'> | undefined
}

export function objectionsOf(of: Of, today: Day): Objection[] {
  const inquiry = inquiryOf(of)
  const named = within(inquiry, 'inquiry-ordered', 'members-changed').flatMap(({details}) => details.members)
  return within(inquiry, 'objection').map((step) => ({
    step,
    member: named.findLast(({key}) => key === step.details.memberKey),
    decision: within(inquiry, 'objection-decided').find(({details}) => details.objectionStepId === step.id),
    ...endOf(inquiry as Inquiry, step, today),
  }))
}

function endOf(inquiry: Inquiry, objection: Step<'objection'>, today: Day): Pick<Objection, 'state' | 'endedOn'> {
  const {memberKey, decideBy} = objection.details
  const decisions = within(inquiry, 'objection-decided')
  const decided = decisions.find(({details}) => details.objectionStepId === objection.id)
  if (decided && decided.onDay <= decideBy)
    return {state: decided.details.upheld ? 'upheld' : 'refused', endedOn: decided.onDay}
  const others = within(inquiry, 'objection').filter(({details}) => details.memberKey === memberKey)
  const gone = [
    ...within(inquiry, 'member-out').filter(({details}) => details.memberKey === memberKey),
    ...decisions.filter(({details}) => details.upheld && others.some(({id}) => id === details.objectionStepId)),
    ...within({steps: inquiry.steps.slice(inquiry.steps.indexOf(objection))}, 'members-changed').filter(({details}) =>
      details.members.every(({key}) => key !== memberKey),
    ),
  ].find(({onDay}) => onDay <= decideBy)
  if (gone) return {state: 'moot', endedOn: gone.onDay}
  return decided || today > decideBy ? {state: 'lapsed', endedOn: addDays(decideBy, 1)} : {state: 'open', endedOn: null}
}

/**
 * Lists the committee's members, including suspended members. A member is left out once an objection to them has
 * lapsed, even if no step records the removal yet.
 */
export function membersOf(of: Of, today: Day): Member[] {
  const inquiry = inquiryOf(of)
  const out = [
    ...within(inquiry, 'member-out'),
    ...objectionsOf(of, today).flatMap(({step, state}) => (state === 'upheld' || state === 'lapsed' ? step : [])),
  ].map(({details}) => details.memberKey)
  const named = within(inquiry, 'inquiry-ordered', 'members-changed').at(-1)?.details.members ?? []
  return named.filter(({key}) => !out.includes(key))
}

/** Members who may not work until the objection to them is decided. */
export function restingOf(of: Of, today: Day): Member[] {
  const open = objectionsOf(of, today).filter(({state}) => state === 'open')
  return membersOf(of, today).filter(({key}) => open.some(({step}) => step.details.memberKey === key))
}

export type Fault = 'too-few' | 'no-chair' | 'no-secretary' | 'none-qualified' | 'chair-below'

export function compositionFaults(members: readonly Member[], fewest: number, chairBelowAccused: boolean): Fault[] {
  const has = (capacity: Member['capacity']) => members.some((member) => member.capacity === capacity)
  const found: [Fault, boolean][] = [
    ['too-few', members.length < fewest],
    ['no-chair', !has('chair')],
    ['no-secretary', !has('secretary')],
    ['none-qualified', !members.some(({qualified}) => qualified)],
    ['chair-below', has('chair') && chairBelowAccused],
  ]
  return found.flatMap(([fault, is]) => (is ? fault : []))
}

/** Lists the faults in the committee's composition on a given date. The list is empty if there is no committee. */
export function faultsOf(of: Of, today: Day): Fault[] {
  const inquiry = inquiryOf(of)
  const latest = within(inquiry, 'inquiry-ordered', 'members-changed').at(-1)
  if (!inquiry || !latest) return []
  const {members, fewest = members.length} = inquiry.order.details
  return compositionFaults(membersOf(of, today), fewest, latest.details.chairBelowAccused)
}
