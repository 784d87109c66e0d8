// Determines the stage of a preliminary investigation or inquiry, which decides the steps that can be taken next.
import {conflict} from '#lib'
import type {Day} from '#thai'
import {determineProceedingsBasis, isSeriousOffence} from '../branch/basis.ts'
import {isBarredFromDocket} from '../docket/concern.ts'
import type {InquiryMember} from '../docket/details.ts'
import type {DocketState} from '../docket/docket.ts'
import type {DocketStep, Dossier} from '../docket/dossier.ts'
import {
  type AccusedProceedings,
  deriveProceedingsState,
  listAccusedStates,
  listStepsInCurrentProceedings,
} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {
  filterStepsByKind,
  findCurrentInquiry,
  type Inquiry,
  listCurrentCommitteeFaults,
  listInquiryMembers,
  listSuspendedMembers,
} from './members.ts'

type DatedDossier = Dossier & {today: Day}

/** Returns true if it is still undecided, for at least one accused, whether the complaint has grounds. */
export const isAwaitingGroundsDecision = (dossier: Dossier): boolean =>
  dossier.docket.kind === 'complaint' && listAccusedStates(dossier).includes('investigating')

/**
 * Finds the latest order for a preliminary investigation, with its remaining investigators. `open` is true while their
 * report is pending.
 */
export function findLatestFactFinding(dossier: Dossier) {
  const {steps} = dossier
  const order = filterStepsByKind({steps}, 'fact-finding-ordered').at(-1)
  if (!order) return undefined
  const since = {steps: steps.slice(steps.indexOf(order))}
  const out = filterStepsByKind(since, 'member-out').map(({details}) => details.memberKey)
  const members = order.details.members.filter(({key}) => !out.includes(key))
  const open = isAwaitingGroundsDecision(dossier) && filterStepsByKind(since, 'fact-finding-reported').length === 0
  return {order, members, open, ...since}
}

/** Lists the investigators of the preliminary investigation that is under way. */
export function listActiveInvestigators(dossier: Dossier): InquiryMember[] {
  const finding = findLatestFactFinding(dossier)
  return finding?.open ? finding.members : []
}

const underInquiry: DocketState[] = ['inquiry', 'charged', 'heard']

/** Lists the accused in the latest inquiry whose case has one of the given statuses. */
export function listAccusedUnderInquiry(dossier: Dossier, states = underInquiry): AccusedTable[] {
  const order = findCurrentInquiry({...dossier, who: null})?.order
  return dossier.accused.filter(
    (who) =>
      order &&
      findCurrentInquiry({...dossier, who})?.order === order &&
      states.includes(deriveProceedingsState({...dossier, who})),
  )
}

export const hasExcludedMember = (dossier: Dossier, members: readonly InquiryMember[]): boolean =>
  members.some(({officialId, name}) => isBarredFromDocket(dossier, {officialId, accountId: null, name}))

/**
 * An inquiry committee with its accused and members. `fit` is true if it is correctly composed and no member is
 * excluded from the docket. `working` lists the members who are not suspended.
 */
export type InquiryCommittee = Inquiry & {
  accused: AccusedTable[]
  members: InquiryMember[]
  working: InquiryMember[]
  fit: boolean
}

/**
 * Finds the inquiry committee that has not yet reported. If `who` is given, the committee must be inquiring into that
 * accused.
 */
export function findActiveInquiryCommittee(
  now: DatedDossier & {who?: AccusedTable | null},
): InquiryCommittee | undefined {
  const whole = {...now, who: null}
  const accused = listAccusedUnderInquiry(now)
  const inquiry = findCurrentInquiry(whole)
  if (!inquiry || !accused.some(({id}) => !now.who || id === now.who.id)) return undefined
  const members = listInquiryMembers(whole, now.today)
  const resting = listSuspendedMembers(whole, now.today)
  const working = members.filter((member) => !resting.includes(member))
  return {
    ...inquiry,
    accused,
    members,
    working,
    fit: listCurrentCommitteeFaults(whole, now.today).length === 0 && !hasExcludedMember(now, members),
  }
}

/**
 * Returns the active inquiry committee, or else the most recent committee.
 * @throws Refusal conflict if no committee was ever appointed.
 */
export const requireInquiryCommittee = (now: DatedDossier): InquiryCommittee =>
  findActiveInquiryCommittee({...now, who: null}) ?? requireLastCommittee(now)

function requireLastCommittee(now: DatedDossier): InquiryCommittee {
  const inquiry = findCurrentInquiry({...now, who: null})
  if (!inquiry) throw conflict('docket.problem.notNow')
  const members = listInquiryMembers({...now, who: null}, now.today)
  const accused = now.accused.filter(({id}) => inquiry.order.details.accusedIds.includes(id))
  return {...inquiry, accused, members, working: members, fit: false}
}

export const listInquiryMeetings = (
  inquiry: Inquiry | undefined,
  purpose: DocketStep<'meeting'>['details']['purpose'],
) => filterStepsByKind(inquiry, 'meeting').filter(({details}) => details.purpose === purpose)

/** Returns true for a minor case that the governor conducts without an inquiry committee. */
export const isMinorCaseWithoutCommittee = (whose: AccusedProceedings): boolean =>
  ['minor', 'anew', 'charged', 'heard'].includes(deriveProceedingsState(whose)) &&
  determineProceedingsBasis(whose) === 'inquiry' &&
  !isSeriousOffence(whose) &&
  findCurrentInquiry(whose) === undefined

/**
 * Returns how far the hearing of one accused has got: charges issued, charges delivered, or defence heard. Also returns
 * the steps that record those stages. Appointing a new committee restarts the hearing.
 */
export function getHearingProgress(whose: AccusedProceedings) {
  const steps = listStepsInCurrentProceedings(whose, 'inquiry-ordered', 'charged', 'charge-served', 'heard')
  const since = steps.slice(steps.findLastIndex(({kind}) => kind === 'inquiry-ordered') + 1)
  return {steps: since, stage: since.at(-1)?.kind as 'charged' | 'charge-served' | 'heard' | undefined}
}

/** Returns true if every accused who was charged has also been heard. */
export const areAllAccusedHeard = (now: Dossier, {accused}: InquiryCommittee): boolean =>
  accused.every((who) => [undefined, 'heard'].includes(getHearingProgress({...now, who}).stage))

/**
 * Finds the meeting at which the committee formed its opinion. The meeting no longer counts if someone was later
 * charged or heard, or a further inquiry was ordered.
 */
export function findOpinionFormingMeeting(inquiry: Inquiry): DocketStep<'meeting'> | undefined {
  const meeting = listInquiryMeetings(inquiry, 'opinion').at(-1)
  const since =
    meeting &&
    filterStepsByKind(
      {steps: inquiry.steps.slice(inquiry.steps.indexOf(meeting))},
      'charged',
      'heard',
      'inquiry-resumed',
    )
  return since?.length === 0 ? meeting : undefined
}
