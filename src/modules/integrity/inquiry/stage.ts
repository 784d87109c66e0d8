// How far fact-finding and inquiry have come: what decides which of their steps can be taken.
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

/** Whether there are grounds is still open for somebody. */
export const isInvestigating = (dossier: Dossier): boolean =>
  dossier.docket.kind === 'complaint' && statesIn(dossier).includes('investigating')

/** The latest order to find facts, with those of its people who are left. `open`: its report is still awaited. */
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

/** Those who are finding facts now. */
export function factFindersOf(dossier: Dossier): Member[] {
  const finding = factFindingOf(dossier)
  return finding?.open ? finding.members : []
}

const underInquiry: DocketState[] = ['inquiry', 'charged', 'heard']

/** Those of the latest inquiry who stand in one of these states. */
export function inquiredInto(dossier: Dossier, states = underInquiry): AccusedTable[] {
  const order = inquiryOf({...dossier, who: null})?.order
  return dossier.accused.filter(
    (who) => order && inquiryOf({...dossier, who})?.order === order && states.includes(stateOf({...dossier, who})),
  )
}

export const hasBarred = (dossier: Dossier, members: readonly Member[]): boolean =>
  members.some(({officialId, name}) => isBarred(dossier, {officialId, accountId: null, name}))

/** `fit`: it is rightly composed, and the docket concerns none of it. `working`: the members who do not rest. */
export type Sitting = Inquiry & {accused: AccusedTable[]; members: Member[]; working: Member[]; fit: boolean}

/** The committee that has not yet reported; with `who`, only if it inquires into him. */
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

/** The committee that sits, or else the last one. @throws Refusal conflict: there never was one */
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

/** A minor case that the governor conducts without a committee. */
export const isWithoutCommittee = (whose: Whose): boolean =>
  ['minor', 'anew', 'charged', 'heard'].includes(stateOf(whose)) &&
  basisOf(whose) === 'inquiry' &&
  !isSerious(whose) &&
  inquiryOf(whose) === undefined

/** His charges, their serving and his answers. A new committee begins them again. */
export function hearingOf(whose: Whose) {
  const steps = all(whose, 'inquiry-ordered', 'charged', 'charge-served', 'heard')
  const since = steps.slice(steps.findLastIndex(({kind}) => kind === 'inquiry-ordered') + 1)
  return {steps: since, stage: since.at(-1)?.kind as 'charged' | 'charge-served' | 'heard' | undefined}
}

/** Whether nobody who was charged is still to be heard. */
export const allHeard = (now: Dossier, {accused}: Sitting): boolean =>
  accused.every((who) => [undefined, 'heard'].includes(hearingOf({...now, who}).stage))

/** The meeting for the opinion, unless somebody was charged or heard since, or the committee was told to go on. */
export function opinionMeetingOf(inquiry: Inquiry): Step<'meeting'> | undefined {
  const meeting = meetingsOf(inquiry, 'opinion').at(-1)
  const since =
    meeting &&
    within({steps: inquiry.steps.slice(inquiry.steps.indexOf(meeting))}, 'charged', 'heard', 'inquiry-resumed')
  return since?.length === 0 ? meeting : undefined
}
