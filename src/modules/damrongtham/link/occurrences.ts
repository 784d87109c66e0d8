// Analyses the history of a petition that the Damrongtham centre referred to an agency. Works out when the centre
// should have reminded the agency, and whether the agency's answer was overdue when the referral ended.
import type {Occurrence} from '#core/rules'
import {buildNumberedOccurrenceLabel} from '#modules/compliance'
import type {Day} from '#thai'
import type {ReferralDeadlines} from './clock.ts'
import {
  buildSentReferralColumns,
  type ReferralProgress,
  type ReferralProgressEntry,
  replayReferralEntry,
} from './progress.ts'
import type {ReferralToEvaluate} from './rule-subject.store.ts'

/**
 * A period in which the centre waited without an update from the agency. `key` is the ID of the entry that began the
 * period, or `sent`.
 */
type WaitingPeriod = {key: string; from: Day; endedOn: Day | null; reminders: ReferralProgressEntry[]}

/** Returns the date on which the event recorded by a referral entry, such as a reply or a reminder, took place. */
function entryActDate(
  {matterClosedOn}: ReferralToEvaluate,
  {kind, onDay, firstIssuedOn}: ReferralToEvaluate['entries'][number],
): Day {
  // Use the earlier of the entry's date and the date on which the action took effect. For example, the agency sees a
  // reminder as soon as Mukda issues it, even if the registry gives the letter a later date.
  const otherDay = kind.startsWith('matter-') ? matterClosedOn : firstIssuedOn
  return otherDay && otherDay < onDay ? otherDay : onDay
}

/**
 * Lists the periods in which a referral had no update from the agency, oldest first. For an imported referral, the
 * first period begins at the import.
 */
export function listReferralWaitingPeriods(link: ReferralToEvaluate, clock: ReferralDeadlines): WaitingPeriod[] {
  if (link.sentOn === null || link.matterOutcome === 'mistaken') return []
  const from = link.importedOn ?? link.sentOn
  const course: ReferralProgress = {
    ...buildSentReferralColumns(link.sentOn, clock),
    lastNewsOn: from,
    receivedOn: null,
    reportedOn: null,
    reminders: 0,
  }
  const silences: WaitingPeriod[] = [{key: 'sent', from, endedOn: null, reminders: []}]
  for (const entry of link.entries) {
    const onDay = entryActDate(link, entry)
    const changes = replayReferralEntry(course, entry, clock)
    Object.assign(course, changes)
    if (entry.kind === 'reminder' || entry.kind === 'reminded')
      silences.findLast((silence) => silence.from <= onDay)?.reminders.push({...entry, onDay})
    if (!changes.state && !changes.lastNewsOn) continue
    for (const silence of silences) silence.endedOn ??= onDay
    if (course.state === 'sent') silences.push({key: entry.id, from: onDay, endedOn: null, reminders: []})
  }
  return silences
}

/**
 * Picks the sent reminders that count as the required first reminder, second reminder and so on. A reminder counts only
 * if it was sent after the previous one was due. Sending two before the first deadline therefore fulfils only one
 * requirement.
 */
function selectAnsweringReminders(
  reminders: readonly ReferralProgressEntry[],
  from: Day,
  clock: ReferralDeadlines,
): ReferralProgressEntry[] {
  const answering: ReferralProgressEntry[] = []
  for (const entry of reminders.toSorted((one, other) => one.onDay.localeCompare(other.onDay))) {
    const previousDueOn = answering.length > 0 ? clock.nextReminder(from, answering.length - 1) : null
    if (previousDueOn === null || entry.onDay > previousDueOn) answering.push(entry)
  }
  return answering
}

/** A required reminder, with the entry that fulfils it, if any. */
type ReminderOccurrence = Occurrence & {entry: ReferralProgressEntry | undefined}

/**
 * Lists the reminders that the centre must send while an agency has not answered a referral: those sent, those overdue
 * and the next one due. Each period of waiting for the agency is counted separately. One sent reminder counts for at
 * most one required reminder in its period.
 */
export function listRequiredReminders(
  silences: readonly WaitingPeriod[],
  clock: ReferralDeadlines,
  today: Day,
): ReminderOccurrence[] {
  const occurrences: ReminderOccurrence[] = []
  for (const {key, from, endedOn, reminders} of silences) {
    const entries = selectAnsweringReminders(reminders, from, clock)
    for (let index = 0; ; index += 1) {
      const dueOn = clock.nextReminder(from, index)
      const entry = entries[index]
      if (dueOn === null) break
      const wasOwed = endedOn === null || dueOn < endedOn
      // Mukda may have reminded an agency whose answer had arrived but was not yet recorded. Such a reminder is
      // ignored.
      if (!wasOwed && (!entry || entry.onDay > endedOn)) break
      occurrences.push({
        key: `${key}-${index + 1}`,
        name: buildNumberedOccurrenceLabel(occurrences.length + 1).name,
        facts: {lastNewsOn: from, remindersSince: index, doneOn: entry?.onDay ?? null},
        hasLapsed: endedOn !== null && endedOn <= today,
        entry,
      })
      if (!entry && dueOn > today) break
    }
  }
  return occurrences
}

/**
 * If a referral ended while the agency's answer was already overdue, returns that missed deadline for the compliance
 * rule to check. Ending the referral thus does not erase the breach. For any other referral the list is empty, and the
 * rule checks the referral's current dates.
 */
export function listMissedAnswerDeadlines(
  link: ReferralToEvaluate,
  silences: readonly WaitingPeriod[],
  clock: ReferralDeadlines,
  today: Day,
): Occurrence[] {
  const {countsFrom, reportedOn} = link
  const endedOn = silences.at(-1)?.endedOn
  if (!endedOn || !countsFrom || reportedOn || endedOn <= clock.dueAfter(countsFrom)) return []
  return [{key: '', name: '', facts: {agencyReceivedOn: countsFrom}, hasLapsed: endedOn <= today}]
}
