// Gives each audit in a timeline row a lane of its own. Horizontal positions are percentages.
import {daysBetween} from '#thai'
import {countSpanDays, type DateSpan, intersectSpans} from '../working-time.ts'

type Extent = {x: number; width: number}
type Bar = Extent & {what: string; name: string; kind: string}

/** The height in pixels of a lane whose name fits on one line. */
const laneHeight = 24

export const roundPercent = (percent: number): number => Math.round(percent * 100) / 100

export function calculateTimelineBarPosition(span: DateSpan, axis: DateSpan): Extent {
  const shown = intersectSpans(span, axis) ?? span
  const percent = (days: number) => roundPercent((days * 100) / countSpanDays(axis))
  return {x: percent(daysBetween(axis.fromDay, shown.fromDay)), width: percent(countSpanDays(shown))}
}

/**
 * Groups bars into one lane per audit or kind of absence, ordered by their first day. A lane begins with its whole
 * name, which the browser wraps.
 */
export function arrangeBarsInLanes<B extends Bar>(bars: readonly B[]) {
  const lanes = Map.groupBy(
    bars.toSorted((a, b) => a.x - b.x),
    ({what}) => what,
  )
  const groups = [...lanes.values()].map((lane) => ({
    name: lane[0]!.name,
    isAbsence: lane[0]!.kind === 'away',
    // The dates that a proposal gives up are drawn first, so that they do not cover the new dates.
    bars: lane.toSorted((a, b) => Number(b.kind === 'vacated') - Number(a.kind === 'vacated')),
  }))
  // The row's heading has a lane too.
  return {groups, height: (groups.length + 1) * laneHeight}
}
