// Arranges the bars and labels of a timeline row in as few lanes as possible without overlap. Horizontal positions are
// percentages.
import {daysBetween} from '#thai'
import {countSpanDays, type DateSpan, intersectSpans} from '../working-time.ts'
import {countNonCombiningCharacters} from './short-name.ts'

type Extent = {x: number; width: number}
type Bar = Extent & {what: string; name: string; kind: string}

/**
 * The maximum width of a letter, in percent of the timeline. The stylesheet scales the text with the timeline to stay
 * within it.
 */
const letterWidth = 0.92
const gap = 0.6

/**
 * Bars for the same piece of work share one label if the gap between them is less than this percentage of the
 * timeline's width.
 */
const sharedLabelDistance = 4

export const roundPercent = (percent: number): number => Math.round(percent * 100) / 100

export function calculateTimelineBarPosition(span: DateSpan, axis: DateSpan): Extent {
  const shown = intersectSpans(span, axis) ?? span
  const percent = (days: number) => roundPercent((days * 100) / countSpanDays(axis))
  return {x: percent(daysBetween(axis.fromDay, shown.fromDay)), width: percent(countSpanDays(shown))}
}

const endOf = (bars: readonly Extent[]) => Math.max(...bars.map(({x, width}) => x + width))

function groupNearbyBars<B extends Bar>(bars: readonly B[]) {
  const groups: [B, ...B[]][] = []
  for (const bar of bars.toSorted((a, b) => a.x - b.x)) {
    const group = groups.find((each) => each[0].what === bar.what && bar.x - endOf(each) < sharedLabelDistance)
    if (group) group.push(bar)
    else groups.push([bar])
  }
  return groups
}

/**
 * Lists the possible positions for the label of a group of timeline bars, best first. Each position has the horizontal
 * range that the bars and the label would occupy together.
 */
function listLabelPositions(group: [Bar, ...Bar[]]) {
  const from = group[0].x
  const to = endOf(group)
  const room = countNonCombiningCharacters(group[0].name) * letterWidth + 2 * gap
  const host = group.find(({width, kind}) => width >= room && kind !== 'vacated')
  if (host) return [{from, to, x: host.x + gap, anchor: 'start', on: host.kind}]
  // If there is no room beside the bars, the label is drawn over them. It borrows the label style of `proposed`
  // (hatched) bars, whose outline is legible on any background.
  const inside = {from, to: Math.max(to, from + room), x: from + gap, anchor: 'start', on: 'proposed'}
  const beside = [
    {from, to: to + room, x: to + gap, anchor: 'start', on: null},
    {from: from - room, to, x: from - gap, anchor: 'end', on: null},
  ].filter((place) => place.from >= 0 && place.to <= 100)
  return beside.length > 0 ? beside : [inside]
}

export function arrangeBarsInLanes<B extends Bar>(bars: readonly B[], laneHeight: number) {
  const ends: number[] = []
  const groups = groupNearbyBars(bars).map((group) => {
    const {lane, to, x, anchor, on} = listLabelPositions(group)
      // The tolerance prevents rounding errors from putting adjacent bars in different lanes.
      .map((place) => ({...place, lane: [...ends, 0].findIndex((end) => end <= place.from + 0.02)}))
      .reduce((best, place) => (place.lane < best.lane ? place : best))
    ends[lane] = to
    return {
      y: lane * laneHeight + 4,
      name: {text: group[0].name, x: roundPercent(x), anchor, on, kind: group[0].kind},
      bars: group,
    }
  })
  return {groups, height: Math.max(1, ends.length) * laneHeight + 5}
}
