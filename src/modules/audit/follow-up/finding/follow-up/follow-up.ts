// The follow-up of an issued finding: its states and what can happen next.

import type {Message} from '#lib'
import type {Day} from '#thai'
import type {FindingState, FindingTable, FollowUpKind, FollowUpTable} from '../tables.ts'

/** Issued and not yet closed. These are on the board. */
export const openStates = ['issued', 'responded', 'in-progress'] as const satisfies readonly FindingState[]

export const isFollowedUp = ({state}: Pick<FindingTable, 'state'>): boolean =>
  (openStates as readonly FindingState[]).includes(state)

/** The agency has answered and is working on it. */
export const isUnderWay = ({state}: Pick<FindingTable, 'state'>): boolean =>
  state === 'responded' || state === 'in-progress'

/**
 * Whether the agency still has time to answer a finding of an engagement. Until then, nobody may report the finding as
 * unanswered or judge it.
 */
export const awaitsAnswer = (
  {state, engagementId}: Pick<FindingTable, 'state' | 'engagementId'>,
  responseDueOn: Day | null,
  today: Day,
): boolean => engagementId !== null && state === 'issued' && (responseDueOn === null || today <= responseDueOn)

/** Why nobody may judge it yet. Null once the agency has answered, or its time is over. */
export function notHeard(
  finding: Pick<FindingTable, 'state' | 'engagementId'> & {responseDueOn: Day | null},
  today: Day,
): Message | null {
  const {responseDueOn} = finding
  if (!awaitsAnswer(finding, responseDueOn, today)) return null
  return responseDueOn === null
    ? {key: 'followUp.problem.notAnswered'}
    : {key: 'followUp.problem.stillAnswering', values: {day: responseDueOn}}
}

/** The agency reports it as put right, and no auditor has checked yet. */
export const awaitsVerification = (finding: Pick<FindingTable, 'state' | 'doneReportedOn' | 'verifiedOn'>): boolean =>
  isFollowedUp(finding) && finding.doneReportedOn !== null && finding.verifiedOn === null

export type Completion = Pick<FindingTable, 'doneReportedOn' | 'verifiedOn'>

/** Only then does the deadline run against the agency: verifying and closing are the audit unit's acts. */
export const awaitsAgency = (finding: Completion & Pick<FindingTable, 'state'>): boolean =>
  isFollowedUp(finding) && finding.doneReportedOn === null && finding.verifiedOn === null

/** The same in SQL, for open findings. */
export const notDone = 'done_reported_on is null and verified_on is null'

export const earliest = (...days: (Day | null)[]): Day | null => days.filter(Boolean).sort()[0] ?? null

/** A completion on this day would put a late finding in time. A demand has a second, later limit in its rule. */
export function liftsDelay({dueOn, doneReportedOn, verifiedOn, source}: FindingTable, day: Day, today: Day): boolean {
  const was = earliest(doneReportedOn, verifiedOn) ?? today
  return dueOn !== null && dueOn < was && (source === 'auditor-general' ? day < was : day <= dueOn)
}

type Step = Pick<FollowUpTable, 'kind' | 'onDay' | 'percent'>

export const restartsWork = ({kind}: Step): boolean => ['not-verified', 'reopened', 'amended'].includes(kind)

export const undoesReport = (step: Step): boolean =>
  restartsWork(step) || step.kind === 'done-returned' || (step.percent ?? 100) < 100

/** What stands after these steps. To report or verify it once more does not make a completion later. */
export function completionIn(steps: readonly Step[]): Completion {
  const verdicts = steps.slice(steps.findLastIndex(restartsWork) + 1).filter(({kind}) => kind === 'verified')
  const reports = steps.slice(steps.findLastIndex(undoesReport) + 1)
  const report = reports.find(({kind}) => kind === 'done-confirmed') ?? reports.find(({percent}) => percent === 100)
  return {doneReportedOn: report?.onDay ?? null, verifiedOn: earliest(...verdicts.map(({onDay}) => onDay))}
}

/** Files an agency sends with its progress, which both sides can read, and files an auditor adds to a verification. */
export const agencyFiles = 'AgencyFollowUp'
export const auditorFiles = 'FollowUp'

/** A finding within its agency: events that do not concern the auditors. */
export const agencyFinding = 'AgencyFinding'

/** The auditors' own steps, with the permission that takes and withdraws each. A closure is undone by reopening. */
export const withdrawnBy: Partial<Record<FollowUpKind, 'follow-up' | 'verify' | 'extend'>> = {
  'followed-up': 'follow-up',
  verified: 'verify',
  'not-verified': 'verify',
  'extension-granted': 'extend',
  'extension-refused': 'extend',
}

export const isOrderStep = ({kind}: Pick<FollowUpTable, 'kind'>): boolean =>
  kind === 'ordered' || kind === 'order-lifted'

export const setsDueDay = ({kind, newDueOn}: Pick<FollowUpTable, 'kind' | 'newDueOn'>): boolean =>
  newDueOn !== null && kind !== 'extension-asked'

/** The steps that gave the finding its repaid amount and its due day: the latest by their day, whenever they were typed. */
export function settersOf(steps: readonly FollowUpTable[]) {
  const byDay = steps.toSorted((a, b) => a.onDay.localeCompare(b.onDay))
  return {returned: byDay.findLast(({returned}) => returned !== null), dueOn: byDay.findLast(setsDueDay)}
}
