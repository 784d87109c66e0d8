// Counts the officials of a roster by age, sex, education, level, kind and agency.
import type {Translate} from '#core'
import {type Choice, facetLabel, facets, unrecorded} from './choice.ts'
import {cellOf, hidden, type Value} from './columns.ts'
import type {Roster} from './roster.read.ts'

export const dimensions = ['sex', 'kind', 'educationLevel', 'age', 'level', 'agency'] as const
type Dimension = (typeof dimensions)[number]

/** `filter` lists those who are counted; null where the reader may not know the value. */
type Group = {label: string; count: number; filter: Partial<Record<keyof Choice, string | number | null>> | null}

type Counts = ReadonlyMap<Value, number>

export async function statisticsOf(roster: Roster, chosen: readonly Dimension[], t: Translate) {
  const tallies = chosen.map((name) => ({name, counts: new Map<Value, number>()}))
  let total = 0
  for await (const rows of roster.batches()) {
    const facts = await roster.factsOf(rows, chosen)
    total += rows.length
    for (const {name, counts} of tallies)
      for (const row of rows) {
        const value = cellOf(name, row, facts) ?? unrecorded
        counts.set(value, (counts.get(value) ?? 0) + 1)
      }
  }
  return {
    total,
    dimensions: tallies.map(({name, counts}) => {
      const groups = name === 'age' ? ageGroups(counts, t) : groupsOf(name, counts, roster, t)
      const unseen = counts.get(hidden)
      if (unseen) groups.push({label: t('roster.hidden'), count: unseen, filter: null})
      return {name, title: t(`staffStatistics.by.${name}`), groups}
    }),
  }
}

/** The first age of each band. */
const bands = [0, 25, 30, 35, 40, 45, 50, 55, 60]

const ageGroups = (counts: Counts, t: Translate): Group[] =>
  bands.map((from, at) => {
    const next = bands[at + 1]
    const to = next === undefined ? null : next - 1
    const within = [...counts].filter(([age]) => typeof age === 'number' && age >= from && age <= (to ?? age))
    return {
      label: t(`staffStatistics.band.${to === null ? 'last' : from === 0 ? 'first' : 'between'}`, {from, to: to ?? 0}),
      count: within.reduce((sum, [, count]) => sum + count, 0),
      filter: {ageFrom: from || null, ageTo: to},
    }
  })

/** The groups in which somebody is; agencies with the largest first. */
function groupsOf(name: Exclude<Dimension, 'age'>, counts: Counts, {directory}: Roster, t: Translate): Group[] {
  const countOf = (value: string) => counts.get(value) ?? 0
  const values: readonly string[] =
    name === 'agency' ? [...[...directory.keys()].sort((a, b) => countOf(b) - countOf(a)), unrecorded] : facets[name]
  return values.filter(countOf).map((value) => ({
    label: facetLabel(name, value, directory, t),
    count: countOf(value),
    filter: {[name]: value},
  }))
}
