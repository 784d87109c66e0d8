// A matter's timeline records its status, topic and type over time. Each change is dated by when it really happened,
// and not by when it was entered.
import {hasChangedFields} from '#core'
import type {Day} from '#thai'
import type {MatterNature} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {isPendingReportStatus, type MatterProgress, reportStatusByMatterState} from './report.ts'

/** A period in which a matter's status, topic and type are constant. It lasts until the next span begins. */
export type MatterTimelineSpan = {
  fromDay: Day
  topic: string | null
  nature: MatterNature
  progress: MatterProgress
  closedOn: Day | null
}

/** The start of every timeline. It is far in the past because a matter's receipt date may be corrected. */
const firstDay: Day = '1900-01-01'

const findSpan = (spans: MatterTimelineSpan[], day: Day) => spans.findLast(({fromDay}) => fromDay <= day)

/** Splits the span that contains `day`, so that a new span begins on that date. */
function splitSpan(spans: MatterTimelineSpan[], day: Day): MatterTimelineSpan[] {
  const span = findSpan(spans, day)
  return !span || span.fromDay === day ? spans : spans.toSpliced(spans.indexOf(span) + 1, 0, {...span, fromDay: day})
}

const changeSpansFrom = (
  spans: MatterTimelineSpan[],
  day: Day,
  changes: Partial<MatterTimelineSpan>,
): MatterTimelineSpan[] => splitSpan(spans, day).map((span) => (span.fromDay < day ? span : {...span, ...changes}))

export const mergeEqualSpans = (spans: MatterTimelineSpan[]): MatterTimelineSpan[] =>
  spans.filter(({fromDay: _, ...values}, index) => hasChangedFields(spans[index - 1] ?? {}, values))

/** Returns the date on which the value selected by `read` last changed in the timeline. */
export function findLastSpanChange(spans: MatterTimelineSpan[], read: (span: MatterTimelineSpan) => unknown): Day {
  const values = spans.map(read)
  return spans.findLast((_, index) => values[index] !== values[index - 1])?.fromDay ?? firstDay
}

/**
 * Handles a matter that was closed, reopened and closed again. If the second closing is dated before the reopening, it
 * is treated as a correction of the first closing, which is removed from the timeline.
 */
function dropCorrectedClosing(spans: MatterTimelineSpan[], closedOn: Day): MatterTimelineSpan[] {
  const formerDay = findSpan(spans, closedOn)?.closedOn
  if (!formerDay) return spans
  return spans.map((span) => (span.closedOn === formerDay ? {...span, progress: 'working', closedOn: null} : span))
}

type MatterColumns = Pick<MatterTable, 'topic' | 'nature' | 'state' | 'closedOn'>

/**
 * Writes a matter's current status, topic and type into its timeline from `day` onwards. If the matter is closed, the
 * closed status starts on `closedOn` instead.
 */
export function applyMatterToTimeline(
  spans: MatterTimelineSpan[],
  matter: MatterColumns,
  day: Day,
): MatterTimelineSpan[] {
  const kind = {topic: matter.topic, nature: matter.nature}
  const closedOn = matter.state === 'closed' ? matter.closedOn : null
  const status = {progress: reportStatusByMatterState[matter.state], closedOn}
  const last = spans.at(-1)
  if (!last) return [{fromDay: firstDay, ...kind, ...status}]
  // Erase the topic from the whole timeline, so that past reports do not reveal what a handed-over matter was about.
  if (matter.state === 'handed-over') return changeSpansFrom(spans, firstDay, {...kind, topic: null})
  const sorted = hasChangedFields(last, kind) ? changeSpansFrom(spans, day, kind) : spans
  if (closedOn && closedOn !== last.closedOn)
    return changeSpansFrom(dropCorrectedClosing(sorted, closedOn), closedOn, {...kind, ...status})
  const isUnchanged = last.progress === status.progress
  // A backdated change between the two pending statuses, 'working' and 'reported', starts no earlier than the
  // timeline's last span. Otherwise it could overwrite a period in which the matter was closed or joined.
  const fromDay =
    isPendingReportStatus(last.progress) && isPendingReportStatus(status.progress) && day < last.fromDay
      ? last.fromDay
      : day
  return isUnchanged ? sorted : changeSpansFrom(sorted, fromDay, status)
}

/** Says whether a matter counted as answered on a given date. `days` lists the only dates on which that can change. */
export type AnswerHistory = {days: Day[]; isAnsweredOn(day: Day): boolean}

/**
 * Sets the status for each period in which a matter was pending: 'reported' while the matter had an answer, and
 * 'working' otherwise.
 */
export const markTimelineReportedOrWorking = (
  spans: MatterTimelineSpan[],
  {days, isAnsweredOn}: AnswerHistory,
): MatterTimelineSpan[] =>
  days
    .reduce(splitSpan, spans)
    .map((span) =>
      isPendingReportStatus(span.progress)
        ? {...span, progress: isAnsweredOn(span.fromDay) ? 'reported' : 'working'}
        : span,
    )
