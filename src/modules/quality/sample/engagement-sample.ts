// Draws the engagements that assessors review, as a stratified sample of the completed engagements. The draw is seeded,
// so anyone can reproduce it.

import {z} from 'zod'
import {createImmutableJsonReader} from '#lib'
import {type CompletedEngagement, drawSample, hashPopulationLines} from '#modules/audit'
import {assessmentPath} from '../assessment/assessment.ts'

export const samplePath = (assessmentId: string): string => `${assessmentPath(assessmentId)}/sample`

/** The attributes by which the population can be stratified. Each stratum gets its share of the sample. */
export const stratificationKinds = ['kind', 'year'] as const
export type StratificationKind = (typeof stratificationKinds)[number]

const memberSchema = z.object({id: z.string(), stratum: z.string()})
export type SamplePopulationMember = z.infer<typeof memberSchema>
export const readSamplePopulation = createImmutableJsonReader('sample population', z.array(memberSchema))

/**
 * Builds the list of completed engagements from which a sample is drawn, sorted by ID. Each is assigned to a sampling
 * group (stratum) by its type or its fiscal year.
 */
export const buildEngagementPopulation = (
  completed: readonly CompletedEngagement[],
  strata: StratificationKind,
): SamplePopulationMember[] =>
  completed
    .map(({id, kind, fiscalYear}) => ({id, stratum: strata === 'kind' ? kind : String(fiscalYear)}))
    .sort((a, b) => (a.id < b.id ? -1 : 1))

export const populationHash = (population: readonly SamplePopulationMember[]): string =>
  hashPopulationLines(population.map(({id, stratum}) => `${stratum} ${id}`))

/**
 * How many engagements to draw from each stratum: in proportion to its size, with the rest going to the largest
 * remainders, and at least one from each if the sample is large enough for that.
 */
export function allocateSampleToStrata(counts: ReadonlyMap<string, number>, size: number): Map<string, number> {
  const strata = [...counts].sort(([a], [b]) => (a < b ? -1 : 1))
  const total = strata.reduce((sum, [, count]) => sum + count, 0)
  const wanted = Math.min(size, total)
  const least = wanted >= strata.length ? 1 : 0
  const exact = ([, count]: readonly [string, number]) => (count * wanted) / total
  const shares = new Map(strata.map((each) => [each[0], Math.max(least, Math.floor(exact(each)))]))
  const sum = () => [...shares.values()].reduce((all, each) => all + each, 0)
  const short = (each: readonly [string, number]) => exact(each) - (shares.get(each[0]) ?? 0)
  const give = (more: 1 | -1) => {
    const open = strata.filter(([name, count]) => {
      const share = shares.get(name) ?? 0
      return more === 1 ? share < count : share > least
    })
    const [first] = open.sort((a, b) => (short(b) - short(a)) * more || (a[0] < b[0] ? -1 : 1))
    if (first) shares.set(first[0], (shares.get(first[0]) ?? 0) + more)
  }
  while (sum() < wanted) give(1)
  while (sum() > wanted) give(-1)
  return shares
}

/** The engagements drawn, by stratum. */
export function drawEngagementSample(
  population: readonly SamplePopulationMember[],
  size: number,
  seed: string,
): SamplePopulationMember[] {
  const strata = Map.groupBy(population, ({stratum}) => stratum)
  const shares = allocateSampleToStrata(new Map([...strata].map(([name, members]) => [name, members.length])), size)
  return [...shares].flatMap(([stratum, share]) => drawFromStratum(strata.get(stratum) ?? [], stratum, share, seed))
}

const drawFromStratum = (
  members: readonly SamplePopulationMember[],
  stratum: string,
  size: number,
  seed: string,
): SamplePopulationMember[] =>
  size === 0
    ? []
    : drawSample({count: members.length, size, method: 'random', seed: `${seed}:${stratum}`}).flatMap(
        (number) => members[number - 1] ?? [],
      )

/**
 * The next engagement that the same seed draws from a stratum, leaving out those in `taken`; null when there is none
 * left.
 */
export function drawNextEngagement(
  population: readonly SamplePopulationMember[],
  stratum: string,
  taken: ReadonlySet<string>,
  seed: string,
): SamplePopulationMember | null {
  const members = population.filter((each) => each.stratum === stratum)
  for (let size = 1; size <= members.length; size++) {
    const next = drawFromStratum(members, stratum, size, seed).find(({id}) => !taken.has(id))
    if (next) return next
  }
  return null
}
