// A matter's timeline records its status, topic and type over time. Each change is dated by when it really happened,
// and not by when it was entered.
import {hasChangedFields} from '#core'
import type {Day} from '#thai'
import type {MatterNature} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {isPendingReportStatus, type MatterReportStatus, reportStatusByMatterState} from './report.ts'

/** A period in which a matter's status, topic and type are constant. It lasts until the next span begins. */
export type MatterTimelineSpan = {
  fromDay: Day
  topic: string | null
  nature: MatterNature
  progress: MatterReportStatus
  closedOn: Day | null
}

/**
 * The start date of every matter's status timeline. It is far in the past, so that the timeline still covers a receipt
 * date that is corrected to an earlier day.
 */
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

/**
 * Returns the date on which one of a matter's values, such as its topic, last changed. `read` extracts that value from
 * each period of the matter's timeline.
 */
export function findLastTimelineChangeDate(
  spans: MatterTimelineSpan[],
  read: (span: MatterTimelineSpan) => unknown,
): Day {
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
  // A status change between 'working' and 'reported' can be backdated, but not to before the matter's latest status
  // period began. An earlier date could overwrite a period in which the matter was closed or joined to another.
  const fromDay =
    isPendingReportStatus(last.progress) && isPendingReportStatus(status.progress) && day < last.fromDay
      ? last.fromDay
      : day
  return isUnchanged ? sorted : changeSpansFrom(sorted, fromDay, status)
}

/** Says whether a matter counted as answered on a given date. `days` lists the only dates on which that can change. */
export type MatterAnswerHistory = {days: Day[]; isAnsweredOn(day: Day): boolean}

/**
 * Updates a petition's timeline to show when it had been answered. A period in which the petition was still open gets
 * the status 'reported' if it had an answer then, and 'working' if not.
 */
export const applyAnswerHistoryToTimeline = (
  spans: MatterTimelineSpan[],
  {days, isAnsweredOn}: MatterAnswerHistory,
): MatterTimelineSpan[] =>
  days
    .reduce(splitSpan, spans)
    .map((span) =>
      isPendingReportStatus(span.progress)
        ? {...span, progress: isAnsweredOn(span.fromDay) ? 'reported' : 'working'}
        : span,
    )
