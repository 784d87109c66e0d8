// Determines the stage of a preliminary investigation or inquiry, which decides the steps that can be taken next.
import {conflict} from '#lib'
import type {Day} from '#thai'
import {basisOf, isSerious} from '../branch/basis.ts'
import {isBarred} from '../docket/concern.ts'
import type {Member} from '../docket/details.ts'
import type {DocketState} from '../docket/docket.ts'
import type {Dossier, Step} from '../docket/dossier.ts'
import {all, stateOf, statesIn, type Whose} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {faultsOf, type Inquiry, inquiryOf, membersOf, restingOf, within} from './members.ts'

type On = Dossier & {today: Day}

/** Returns true if it is still undecided, for at least one accused, whether the complaint has grounds. */
export const isInvestigating = (dossier: Dossier): boolean =>
  dossier.docket.kind === 'complaint' && statesIn(dossier).includes('investigating')

/**
 * Finds the latest order for a preliminary investigation, with its remaining investigators. `open` is true while their
 * report is pending.
 */
export function factFindingOf(dossier: Dossier) {
  const {steps} = dossier
  const order = within({steps}, 'fact-finding-ordered').at(-1)
  if (!order) return undefined
  const since = {steps: steps.slice(steps.indexOf(order))}
  const out = within(since, 'member-out').map(({details}) => details.memberKey)
  const members = order.details.members.filter(({key}) => !out.includes(key))
  const open = isInvestigating(dossier) && within(since, 'fact-finding-reported').length === 0
  return {order, members, open, ...since}
}

/** Lists the investigators of the preliminary investigation that is under way. */
export function factFindersOf(dossier: Dossier): Member[] {
  const finding = factFindingOf(dossier)
  return finding?.open ? finding.members : []
}

const underInquiry: DocketState[] = ['inquiry', 'charged', 'heard']

/** Lists the accused in the latest inquiry whose case has one of the given statuses. */
export function inquiredInto(dossier: Dossier, states = underInquiry): AccusedTable[] {
  const order = inquiryOf({...dossier, who: null})?.order
  return dossier.accused.filter(
    (who) => order && inquiryOf({...dossier, who})?.order === order && states.includes(stateOf({...dossier, who})),
  )
}

export const hasBarred = (dossier: Dossier, members: readonly Member[]): boolean =>
  members.some(({officialId, name}) => isBarred(dossier, {officialId, accountId: null, name}))

/**
 * An inquiry committee with its accused and members. `fit` is true if it is correctly composed and no member is
 * excluded from the docket. `working` lists the members who are not suspended.
 */
export type Sitting = Inquiry & {accused: AccusedTable[]; members: Member[]; working: Member[]; fit: boolean}

/**
 * Finds the inquiry committee that has not yet reported. If `who` is given, the committee must be inquiring into that
 * accused.
 */
export function sittingOf(now: On & {who?: AccusedTable | null}): Sitting | undefined {
  const whole = {...now, who: null}
  const accused = inquiredInto(now)
  const inquiry = inquiryOf(whole)
  if (!inquiry || !accused.some(({id}) => !now.who || id === now.who.id)) return undefined
  const members = membersOf(whole, now.today)
  const resting = restingOf(whole, now.today)
  const working = members.filter((member) => !resting.includes(member))
  return {
    ...inquiry,
    accused,
    members,
    working,
    fit: faultsOf(whole, now.today).length === 0 && !hasBarred(now, members),
  }
}

/**
 * Returns the active inquiry committee, or else the most recent committee.
 * @throws Refusal conflict if no committee was ever appointed.
 */
export const sitting = (now: On): Sitting => sittingOf({...now, who: null}) ?? lastSitting(now)

function lastSitting(now: On): Sitting {
  const inquiry = inquiryOf({...now, who: null})
  if (!inquiry) throw conflict('docket.problem.notNow')
  const members = membersOf({...now, who: null}, now.today)
  const accused = now.accused.filter(({id}) => inquiry.order.details.accusedIds.includes(id))
  return {...inquiry, accused, members, working: members, fit: false}
}

export const meetingsOf = (inquiry: Inquiry | undefined, purpose: Step<'meeting'>['details']['purpose']) =>
  within(inquiry, 'meeting').filter(({details}) => details.purpose === purpose)

/** Returns true for a minor case that the governor conducts without an inquiry committee. */
export const isWithoutCommittee = (whose: Whose): boolean =>
  ['minor', 'anew', 'charged', 'heard'].includes(stateOf(whose)) &&
  basisOf(whose) === 'inquiry' &&
  !isSerious(whose) &&
  inquiryOf(whose) === undefined

/**
 * Returns the charge, service and defence steps of one accused, and the latest stage reached. The hearing restarts when
 * a new committee is appointed.
 */
export function hearingOf(whose: Whose) {
  const steps = all(whose, 'inquiry-ordered', 'charged', 'charge-served', 'heard')
  const since = steps.slice(steps.findLastIndex(({kind}) => kind === 'inquiry-ordered') + 1)
  return {steps: since, stage: since.at(-1)?.kind as 'charged' | 'charge-served' | 'heard' | undefined}
}

/** Returns true if every accused who was charged has also been heard. */
export const allHeard = (now: Dossier, {accused}: Sitting): boolean =>
  accused.every((who) => [undefined, 'heard'].includes(hearingOf({...now, who}).stage))

/**
 * Finds the meeting at which the committee formed its opinion. The meeting no longer counts if someone was later
 * charged or heard, or a further inquiry was ordered.
 */
export function opinionMeetingOf(inquiry: Inquiry): Step<'meeting'> | undefined {
  const meeting = meetingsOf(inquiry, 'opinion').at(-1)
  const since =
    meeting &&
    within({steps: inquiry.steps.slice(inquiry.steps.indexOf(meeting))}, 'charged', 'heard', 'inquiry-resumed')
  return since?.length === 0 ? meeting : undefined
}
