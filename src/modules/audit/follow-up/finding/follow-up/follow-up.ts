// The follow-up of an issued finding: its states and what can happen next.

import type {Message} from '#lib'
import type {Day} from '#thai'
import type {FindingState, FindingTable, FollowUpKind, FollowUpTable} from '../tables.ts'

/** The statuses of a finding that is issued and not yet closed. The findings board shows these by default. */
export const openFindingStates = ['issued', 'responded', 'in-progress'] as const satisfies readonly FindingState[]

export const isFindingInFollowUp = ({state}: Pick<FindingTable, 'state'>): boolean =>
  (openFindingStates as readonly FindingState[]).includes(state)

/** Whether the agency has responded to the finding and is working on the corrective action. */
export const isCorrectiveActionUnderWay = ({state}: Pick<FindingTable, 'state'>): boolean =>
  state === 'responded' || state === 'in-progress'

/**
 * Whether the agency still has time to answer a finding of an engagement. Until then, nobody may report the finding as
 * unanswered or judge it.
 */
export const awaitsAgencyResponse = (
  {state, engagementId}: Pick<FindingTable, 'state' | 'engagementId'>,
  responseDueOn: Day | null,
  today: Day,
): boolean => engagementId !== null && state === 'issued' && (responseDueOn === null || today <= responseDueOn)

/**
 * Returns the reason why a finding cannot be verified or closed yet. Returns null once the agency has responded or its
 * time to respond has ended.
 */
export function awaitingResponseMessage(
  finding: Pick<FindingTable, 'state' | 'engagementId'> & {responseDueOn: Day | null},
  today: Day,
): Message | null {
  const {responseDueOn} = finding
  if (!awaitsAgencyResponse(finding, responseDueOn, today)) return null
  return responseDueOn === null
    ? {key: 'followUp.problem.notAnswered'}
    : {key: 'followUp.problem.stillAnswering', values: {day: responseDueOn}}
}

/** Whether the agency has reported the corrective action as complete and no auditor has verified it yet. */
export const awaitsVerification = (finding: Pick<FindingTable, 'state' | 'doneReportedOn' | 'verifiedOn'>): boolean =>
  isFindingInFollowUp(finding) && finding.doneReportedOn !== null && finding.verifiedOn === null

export type FindingCompletionDates = Pick<FindingTable, 'doneReportedOn' | 'verifiedOn'>

/**
 * Whether an open finding still awaits the agency's corrective action. Only then can the agency be overdue, because
 * verifying and closing are the audit unit's tasks.
 */
export const awaitsCorrectiveAction = (finding: FindingCompletionDates & Pick<FindingTable, 'state'>): boolean =>
  isFindingInFollowUp(finding) && finding.doneReportedOn === null && finding.verifiedOn === null

/** The SQL condition that an open finding's corrective action is neither reported complete nor verified. */
export const correctiveActionIncompleteSql = 'done_reported_on is null and verified_on is null'

export const earliestKnownDate = (...days: (Day | null)[]): Day | null => days.filter(Boolean).sort()[0] ?? null

/**
 * Returns whether backdating a corrective action's completion to `day` would turn a missed deadline into a met one. For
 * an overdue demand from the Auditor General, any backdating returns true. Such a demand has a second, later deadline,
 * which the new date could meet even if it misses the first.
 */
export function wouldMakeCompletionOnTime(
  {dueOn, doneReportedOn, verifiedOn, source}: FindingTable,
  day: Day,
  today: Day,
): boolean {
  const was = earliestKnownDate(doneReportedOn, verifiedOn) ?? today
  return dueOn !== null && dueOn < was && (source === 'auditor-general' ? day < was : day <= dueOn)
}

type Step = Pick<FollowUpTable, 'kind' | 'onDay' | 'percent'>

export const restartsCorrectiveAction = ({kind}: Pick<Step, 'kind'>): boolean =>
  ['not-verified', 'reopened', 'amended'].includes(kind)

export const cancelsReportedCompletion = (step: Step): boolean =>
  restartsCorrectiveAction(step) || step.kind === 'done-returned' || (step.percent ?? 100) < 100

/**
 * Derives from the follow-up steps the dates on which completion was reported and verified. Repeating a report or
 * verification does not move these dates later.
 */
export function deriveCompletionDates(steps: readonly Step[]): FindingCompletionDates {
  const verdicts = steps
    .slice(steps.findLastIndex(restartsCorrectiveAction) + 1)
    .filter(({kind}) => kind === 'verified')
  const reports = steps.slice(steps.findLastIndex(cancelsReportedCompletion) + 1)
  const report = reports.find(({kind}) => kind === 'done-confirmed') ?? reports.find(({percent}) => percent === 100)
  return {doneReportedOn: report?.onDay ?? null, verifiedOn: earliestKnownDate(...verdicts.map(({onDay}) => onDay))}
}

/**
 * The subject name for files that an agency sends with a progress report. Both the agency and the auditors can read
 * them.
 */
export const progressReportFilesSubject = 'AgencyFollowUp'
export const verificationFilesSubject = 'FollowUp'

/** The subject name for an agency's internal events about a finding, which the auditors cannot read. */
export const agencyFindingSubject = 'AgencyFinding'

/**
 * Maps each type of auditor's step to the permission needed to take or withdraw it. A closure is undone by reopening
 * instead.
 */
export const followUpWithdrawalPermissions: Partial<Record<FollowUpKind, 'follow-up' | 'verify' | 'extend'>> = {
  'followed-up': 'follow-up',
  'letter-received': 'follow-up',
  verified: 'verify',
  'not-verified': 'verify',
  'extension-granted': 'extend',
  'extension-refused': 'extend',
}

export const isGovernorOrderEntry = ({kind}: Pick<FollowUpTable, 'kind'>): boolean =>
  kind === 'ordered' || kind === 'order-lifted'

/** Whether the auditors see a step. A completion that the agency's head returns to the staff stays within the agency. */
export const isStepShownToAuditors = ({kind}: Pick<FollowUpTable, 'kind'>): boolean => kind !== 'done-returned'

export const followUpChangesDueDate = ({kind, newDueOn}: Pick<FollowUpTable, 'kind' | 'newDueOn'>): boolean =>
  newDueOn !== null && kind !== 'extension-asked'

/** Finds the follow-up entry that last changed a finding's due date, by the date of the event and not of its entry. */
export const findLatestDueDateEntry = (steps: readonly FollowUpTable[]) =>
  steps.toSorted((a, b) => a.onDay.localeCompare(b.onDay)).findLast(followUpChangesDueDate)
