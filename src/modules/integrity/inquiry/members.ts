// Who sits on an inquiry committee on a day. It follows from the steps and the calendar alone.
import {addDays, type Day} from '#thai'
import type {Member, StepName} from '../docket/details.ts'
import type {Step} from '../docket/dossier.ts'
import {last, type Whose} from '../docket/standing.ts'

/** A docket as a whole, or as it is for one accused. */
type Of = Omit<Whose, 'who'> & Partial<Pick<Whose, 'who'>>

/** An appointing order, and all that was done from it until the next. */
export type Inquiry = {order: Step<'inquiry-ordered'>; steps: Step[]}

/** The inquiry of his present proceedings; of a docket as a whole, the latest. */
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
  /** `lapsed`: it was not decided in time. `moot`: the member went before, for another reason. */
  state: 'open' | 'upheld' | 'refused' | 'lapsed' | 'moot'
  /** The day on which it ceased to be open. */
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

/** Its members, also those who rest. One whose objection lapsed is out whether or not a step says so yet. */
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

/** What is wrong with the committee as it is on a day; nothing where there is none. */
export function faultsOf(of: Of, today: Day): Fault[] {
  const inquiry = inquiryOf(of)
  const latest = within(inquiry, 'inquiry-ordered', 'members-changed').at(-1)
  if (!inquiry || !latest) return []
  const {members, fewest = members.length} = inquiry.order.details
  return compositionFaults(membersOf(of, today), fewest, latest.details.chairBelowAccused)
}
