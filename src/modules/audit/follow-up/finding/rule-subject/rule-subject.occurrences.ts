// The duties that can recur for one finding: follow-ups, reports to the Auditor General, and the agency's responses.
import type {Occurrence} from '#core/rules'
import {buildNumberedOccurrenceLabel, type IntervalOccurrence, listDutyIntervals} from '#modules/compliance'
import {bangkokDay, type Day, daysBetween} from '#thai'
import {isAuditorGeneralDemand} from '../others/others.ts'
import type {ExternalAuditorReplyTable} from '../tables.ts'
import {countsAsRequiredFollowUp, type FindingComplianceData, type StoredFollowUpStep} from './rule-subject.store.ts'

export const findingSubjectName = 'audit-finding'

export const findingPartsRuleId = 'internal-auditors/finding-five-parts'

export const findingComplianceRuleIds = {
  followUp: 'comptroller-general/finding-followed-up',
  response: 'comptroller-general/finding-responded',
  demandReport: 'state-audit/demand-reported',
}

type Origin = Pick<FindingComplianceData, 'engagementId' | 'source' | 'issuedOn' | 'lastFollowedUpOn' | 'recordedAt'>

/**
 * Returns the date from which a finding's follow-up history is complete, and the follow-ups since that date. An
 * imported finding comes with only its last follow-up, so compliance rules must not report earlier follow-ups as
 * missing.
 */
function knownFollowUps(finding: Origin, steps: readonly StoredFollowUpStep[]) {
  const followUps = steps.filter(countsAsRequiredFollowUp)
  const [first, ...later] = followUps
  if (!first) return {startsOn: finding.lastFollowedUpOn ?? finding.issuedOn, followUps}
  const isImported = finding.engagementId === null && finding.source === 'own'
  return isImported && first.onDay <= bangkokDay(finding.recordedAt)
    ? {startsOn: first.onDay, followUps: later}
    : {startsOn: finding.issuedOn, followUps}
}

type Duty = Omit<Parameters<typeof listDutyIntervals>[0], 'startsOn'> & {startsOn: Day | null}

type Timing = Omit<Duty, 'startsOn' | 'acts'>

/** Lists the intervals in which the auditors must follow up a finding. */
export function listRequiredFollowUpPeriods(finding: Origin, steps: readonly StoredFollowUpStep[], timing: Timing) {
  const {startsOn, followUps} = knownFollowUps(finding, steps)
  const acts = followUps.map(({id, onDay, roundCountsFrom}) => ({id, day: onDay, roundCountsFrom}))
  return intervalsWhileOpen(steps, {...timing, startsOn, acts})
}

/** Lists the intervals in which a report is owed to the Auditor General. Findings of other sources have none. */
export function listAuditorGeneralReportPeriods(
  finding: Pick<FindingComplianceData, 'source' | 'receivedOn'>,
  steps: readonly StoredFollowUpStep[],
  replies: readonly ExternalAuditorReplyTable[],
  timing: Timing,
) {
  const acts = replies
    .filter(({withdrawnReason}) => withdrawnReason === null)
    .map(({id, sentOn, roundCountsFrom}) => ({id, day: sentOn, roundCountsFrom}))
  return intervalsWhileOpen(steps, {
    ...timing,
    startsOn: isAuditorGeneralDemand(finding) ? finding.receivedOn : null,
    acts,
  })
}

/**
 * Lists the periods in which a recurring follow-up on a finding is due. No periods run while the finding is closed.
 * Counting starts afresh each time it is reopened. A follow-up or report states the position to date, so it settles the
 * periods that were missed before it.
 */
function intervalsWhileOpen(steps: readonly StoredFollowUpStep[], duty: Duty): IntervalOccurrence[] {
  if (duty.startsOn === null) return []
  const datesOf = (kind: StoredFollowUpStep['kind']) =>
    steps.filter((step) => step.kind === kind).map(({onDay}) => onDay)
  const closures = datesOf('closed')
  const occurrences = [duty.startsOn, ...datesOf('reopened')].flatMap((startsOn, index) =>
    listDutyIntervals({
      ...duty,
      startsOn,
      acts: duty.acts.filter(({day}) => day > (closures[index - 1] ?? '')),
      endedOn: closures[index] ?? duty.endedOn,
      settlesEarlierRounds: true,
    }),
  )
  // An interval without a name stands for the time before the office began keeping records in Mukda. It is left out
  // when the other intervals are numbered.
  const numbered = occurrences
    .filter(({name}) => name)
    .map((each, index) => ({...each, ...buildNumberedOccurrenceLabel(index + 1)}))
  return [...occurrences.filter(({name}) => !name), ...numbered]
}

/** Counts the days that the letter of the date `from` gave the agency to respond, or returns 0 if they are not recorded. */
export function countDaysInLetter(
  finding: FindingComplianceData,
  steps: readonly StoredFollowUpStep[],
  from: Day | null,
): number {
  if (from === null) return 0
  const amendments = steps.filter(({kind}) => kind === 'amended')
  const next = amendments.find(({onDay}) => onDay > from)
  const isFirstLetter = next === amendments[0]
  const amendedDueOn = next ? next.wasAnswerDueOn : finding.answerDueOn
  const dueOn = isFirstLetter ? (finding.letterDueOn ?? finding.responseDueOn) : amendedDueOn
  return dueOn !== null && dueOn >= from ? Math.max(1, daysBetween(from, dueOn)) : 0
}

/**
 * Lists the periods in which the agency must respond to a finding. An amendment restarts the response period, and a
 * closure ends the duty to respond. In both cases, a deadline that had already passed without a response remains a
 * breach.
 */
export function listAgencyResponsePeriods(
  finding: FindingComplianceData,
  steps: readonly StoredFollowUpStep[],
  today: Day,
  findDeadline: (facts: {issuedOn: Day; daysInLetter: number}) => Day | null,
): Occurrence[] {
  const {issuedOn, reissuedOn, respondedOn, closedOn} = finding
  if (issuedOn === null) return []
  const reissues = steps
    .filter(({kind, onDay}) => kind === 'amended' && onDay <= (reissuedOn ?? '') && onDay <= today)
    .map(({onDay}) => onDay)
  const periods = [issuedOn, ...reissues].flatMap((from, index): Omit<Occurrence, 'key' | 'name'>[] => {
    const endedOn = reissues[index] ?? (respondedOn === null ? closedOn : null)
    const period = {issuedOn: from, daysInLetter: countDaysInLetter(finding, steps, from)}
    if (endedOn !== null && endedOn <= today && (findDeadline(period) ?? endedOn) < endedOn)
      return [{facts: {...period, respondedOn: null, closedOn: null}, hasLapsed: true}]
    return index === reissues.length ? [{facts: {}}] : []
  })
  return periods.map((each, index) => ({
    ...each,
    ...(periods.length > 1 ? buildNumberedOccurrenceLabel(index + 1) : {key: '', name: ''}),
  }))
}
