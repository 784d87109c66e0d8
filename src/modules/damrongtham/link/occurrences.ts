// Derives from a referral's entries which reminders the centre owed, and whether the referral ended with its answer
// overdue.
import type {Occurrence} from '#core/rules'
import {numberedOccurrence} from '#modules/compliance'
import type {Day} from '#thai'
import type {LinkClock} from './clock.ts'
import {asSent, type Course, type CourseEntry, replayEntry} from './course.ts'
import type {JudgedLink} from './rule-subject.store.ts'

/**
 * A period in which the centre waited without an update from the agency. `key` is the ID of the entry that began the
 * period, or `sent`.
 */
type Silence = {key: string; from: Day; endedOn: Day | null; reminders: CourseEntry[]}

/** Returns the date of the act that an entry records. */
function actDayOf({matterClosedOn}: JudgedLink, {kind, onDay, firstIssuedOn}: JudgedLink['entries'][number]): Day {
  // The agency sees a reminder when Mukda issues it, even if the registry dates the letter later.
  const otherDay = kind.startsWith('matter-') ? matterClosedOn : firstIssuedOn
  return otherDay && otherDay < onDay ? otherDay : onDay
}

/**
 * Lists the periods in which a referral had no update from the agency, oldest first. For an imported referral, the
 * first period begins at the import.
 */
export function listSilences(link: JudgedLink, clock: LinkClock): Silence[] {
  if (link.sentOn === null || link.matterOutcome === 'mistaken') return []
  const from = link.importedOn ?? link.sentOn
  const course: Course = {
    ...asSent(link.sentOn, clock),
    lastNewsOn: from,
    receivedOn: null,
    reportedOn: null,
    reminders: 0,
  }
  const silences: Silence[] = [{key: 'sent', from, endedOn: null, reminders: []}]
  for (const entry of link.entries) {
    const onDay = actDayOf(link, entry)
    const changes = replayEntry(course, entry, clock)
    Object.assign(course, changes)
    if (entry.kind === 'reminder' || entry.kind === 'reminded')
      silences.findLast((silence) => silence.from <= onDay)?.reminders.push({...entry, onDay})
    if (!changes.state && !changes.lastNewsOn) continue
    for (const silence of silences) silence.endedOn ??= onDay
    if (course.state === 'sent') silences.push({key: entry.id, from: onDay, endedOn: null, reminders: []})
  }
  return silences
}

/** Returns one reminder for each round, in order. A round begins after the deadline of the round before it. */
function selectAnsweringReminders(reminders: readonly CourseEntry[], from: Day, clock: LinkClock): CourseEntry[] {
  const answering: CourseEntry[] = []
  for (const entry of reminders.toSorted((one, other) => one.onDay.localeCompare(other.onDay))) {
    const previousDueOn = answering.length > 0 ? clock.nextReminder(from, answering.length - 1) : null
    if (previousDueOn === null || entry.onDay > previousDueOn) answering.push(entry)
  }
  return answering
}

/** A required reminder, with the entry that fulfils it, if any. */
type ReminderOccurrence = Occurrence & {entry: CourseEntry | undefined}

/**
 * Lists a referral's required reminders: those sent, those overdue and the next one. An entry fulfils only one
 * reminder, within its own waiting period.
 */
export function reminderOccurrences(silences: readonly Silence[], clock: LinkClock, today: Day): ReminderOccurrence[] {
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
        name: numberedOccurrence(occurrences.length + 1).name,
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
 * Returns a rule occurrence for an answer that was already overdue when the referral ended, so that it remains a
 * breach. Other referrals get no occurrence and are checked against their own facts.
 */
export function lapsedAnswer(
  link: JudgedLink,
  silences: readonly Silence[],
  clock: LinkClock,
  today: Day,
): Occurrence[] {
  const {countsFrom, reportedOn} = link
  const endedOn = silences.at(-1)?.endedOn
  if (!endedOn || !countsFrom || reportedOn || endedOn <= clock.dueAfter(countsFrom)) return []
  return [{key: '', name: '', facts: {agencyReceivedOn: countsFrom}, hasLapsed: endedOn <= today}]
}
