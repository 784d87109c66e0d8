// Lays the bars of a row and their names out in as few lanes as keep them apart. Across, all is in percent.
import {daysBetween} from '#thai'
import {lengthOf, overlap, type Span} from '../working-time.ts'
import {lettersIn} from './short-name.ts'

type Extent = {x: number; width: number}
type Bar = Extent & {what: string; name: string; kind: string}

/** The stylesheet shrinks the letters with the track, so that they are never wider than this. */
const letterWidth = 0.92
const gap = 0.6

/** Parts of one work that are nearer than this share a name. */
const near = 4

export const rounded = (percent: number): number => Math.round(percent * 100) / 100

export function extentOf(span: Span, axis: Span): Extent {
  const shown = overlap(span, axis) ?? span
  const percent = (days: number) => rounded((days * 100) / lengthOf(axis))
  return {x: percent(daysBetween(axis.fromDay, shown.fromDay)), width: percent(lengthOf(shown))}
}

const endOf = (bars: readonly Extent[]) => Math.max(...bars.map(({x, width}) => x + width))

function groupsOf<B extends Bar>(bars: readonly B[]) {
  const groups: [B, ...B[]][] = []
  for (const bar of bars.toSorted((a, b) => a.x - b.x)) {
    const group = groups.find((each) => each[0].what === bar.what && bar.x - endOf(each) < near)
    if (group) group.push(bar)
    else groups.push([bar])
  }
  return groups
}

/** Where the name can stand, the best first, and from where to where the lane is then taken. */
function placesOf(group: [Bar, ...Bar[]]) {
  const from = group[0].x
  const to = endOf(group)
  const room = lettersIn(group[0].name) * letterWidth + 2 * gap
  const host = group.find(({width, kind}) => width >= room && kind !== 'vacated')
  if (host) return [{from, to, x: host.x + gap, anchor: 'start', on: host.kind}]
  // On a hatched bar a name gets a rim, which makes it legible over anything.
  const inside = {from, to: Math.max(to, from + room), x: from + gap, anchor: 'start', on: 'proposed'}
  const beside = [
    {from, to: to + room, x: to + gap, anchor: 'start', on: null},
    {from: from - room, to, x: from - gap, anchor: 'end', on: null},
  ].filter((place) => place.from >= 0 && place.to <= 100)
  return beside.length > 0 ? beside : [inside]
}

export function inLanes<B extends Bar>(bars: readonly B[], laneHeight: number) {
  const ends: number[] = []
  const groups = groupsOf(bars).map((group) => {
    const {lane, to, x, anchor, on} = placesOf(group)
      // rounding must not part bars that only touch
      .map((place) => ({...place, lane: [...ends, 0].findIndex((end) => end <= place.from + 0.02)}))
      .reduce((best, place) => (place.lane < best.lane ? place : best))
    ends[lane] = to
    return {
      y: lane * laneHeight + 4,
      name: {text: group[0].name, x: rounded(x), anchor, on, kind: group[0].kind},
      bars: group,
    }
  })
  return {groups, height: Math.max(1, ends.length) * laneHeight + 5}
}
