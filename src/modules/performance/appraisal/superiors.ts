// Who assesses whom. Officials are assessed by the head of their unit. Heads, and people in units without one, are
// assessed by the head of the next unit above, up to the governor.
import type {Office} from '#core'
import {addDays, type Day} from '#thai'

/** A superior: either an official in the personnel register, or a position whose holder need not be in the register. */
export type AppraisalSuperior = {officialId: string; office: null} | {officialId: null; office: Office}

/** A period in which an official heads a unit. Both dates are inclusive. */
export type UnitHeadTenure = {from: Day; to: Day; officialId: string}

type Period = {startsOn: Day; endsOn: Day}
type Hierarchy = {
  units: ReadonlyMap<string, {reportsToId: string | null; kind: string}>
  /** Who heads each unit on each day of the round. */
  heads: ReadonlyMap<string, readonly UnitHeadTenure[]>
  /** For each unit, the heads during the round who have since left, and the current head, if any. */
  successions?: ReadonlyMap<string, {departed: readonly string[]; headId: string | null}>
}

export type {Hierarchy as AppraisalHierarchy}

/**
 * A period in which an official could head a unit. Of several candidates, the one with the highest `rank` is the head.
 */
export type UnitHeadCandidate = UnitHeadTenure & {rank: number}

/**
 * Splits an appraisal period by who headed the unit. Days without a head are assigned to the next head, who must sign
 * for that time too. If there is no next head, they are assigned to the previous one.
 */
export function calculateHeadTenures(
  claims: readonly UnitHeadCandidate[],
  {startsOn, endsOn}: Period,
): UnitHeadTenure[] {
  const begins = [startsOn, ...claims.flatMap(({from, to}) => [from, addDays(to, 1)])]
  const days = [...new Set(begins.filter((day) => day >= startsOn && day <= endsOn))].sort()
  const terms = days.map((day, at) => {
    const next = days[at + 1]
    return {from: day, to: next === undefined ? endsOn : addDays(next, -1), officialId: chooseHeadOnDate(claims, day)}
  })
  const spans: UnitHeadTenure[] = []
  for (const [at, {from, to, officialId}] of terms.entries()) {
    const filled =
      officialId ?? terms.slice(at).find((each) => each.officialId !== null)?.officialId ?? spans.at(-1)?.officialId
    if (!filled) continue
    const last = spans.at(-1)
    if (last?.officialId === filled) last.to = to
    else spans.push({from, to, officialId: filled})
  }
  return spans
}

function chooseHeadOnDate(claims: readonly UnitHeadCandidate[], day: Day): string | null {
  const holding = claims.filter(({from, to}) => from <= day && day <= to)
  const first = holding.sort(
    (a, b) => b.rank - a.rank || a.from.localeCompare(b.from) || a.officialId.localeCompare(b.officialId),
  )[0]
  return first?.officialId ?? null
}

const findUnitHead = ({heads}: Hierarchy, unitId: string, day: Day): string | null =>
  heads.get(unitId)?.find(({from, to}) => from <= day && day <= to)?.officialId ?? null

/** Lists the IDs of a unit and of all the units above it in the reporting hierarchy, up to the province. */
export function listReportingLineUnits({units}: Hierarchy, unitId: string): string[] {
  const above: string[] = []
  for (let at: string | null = unitId; at !== null && !above.includes(at); at = units.get(at)?.reportsToId ?? null)
    above.push(at)
  return above
}

/** Lists the superiors of an official in a unit on a given date, nearest first. */
export function listSuperiorsOnDate(
  hierarchy: Hierarchy,
  officialId: string,
  unitId: string,
  day: Day,
): AppraisalSuperior[] {
  const found: AppraisalSuperior[] = []
  for (const at of listReportingLineUnits(hierarchy, unitId)) {
    if (hierarchy.units.get(at)?.kind === 'province') return [...found, {officialId: null, office: 'governor'}]
    const head = findUnitHead(hierarchy, at, day)
    if (head && head !== officialId && !found.some((each) => each.officialId === head))
      found.push({officialId: head, office: null})
  }
  return found
}

/**
 * Lists an official's superiors as of `day`. A superior who has since left is replaced by their successor. Only
 * superiors above those in `after` are returned, so pass the official's existing appraisers and reviewers there.
 */
export function listSuperiorsOrSuccessors(
  hierarchy: Hierarchy,
  {officialId, unitId}: {officialId: string; unitId: string},
  day: Day,
  after: readonly (string | null)[] = [],
): AppraisalSuperior[] {
  const above = (all: AppraisalSuperior[]) =>
    all.slice(all.findLastIndex((each) => after.includes(each.officialId ?? each.office)) + 1)
  const successions = listReportingLineUnits(hierarchy, unitId).flatMap((id) => hierarchy.successions?.get(id) ?? [])
  const present = above(listSuperiorsOnDate(hierarchy, officialId, unitId, day)).flatMap(
    (each): AppraisalSuperior[] => {
      const succession = successions.find(({departed}) => departed.includes(each.officialId ?? ''))
      if (!succession) return [each]
      const {headId} = succession
      return headId === null || headId === officialId ? [] : [{officialId: headId, office: null}]
    },
  )
  return above([...new Map(present.map((each) => [each.officialId, each])).values()])
}

/** Returns the IDs of the officials whose chain of appraisers leads back to themselves. */
export function findAssessorCycles(assessors: ReadonlyMap<string, string | null>): Set<string> {
  const circling = new Set<string>()
  const done = new Set<string>()
  for (const start of assessors.keys()) {
    const chain: string[] = []
    let at: string | null = start
    while (at !== null && !done.has(at) && !chain.includes(at)) {
      chain.push(at)
      at = assessors.get(at) ?? null
    }
    if (at !== null && chain.includes(at)) for (const each of chain.slice(chain.indexOf(at))) circling.add(each)
    for (const each of chain) done.add(each)
  }
  return circling
}
