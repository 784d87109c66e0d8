// The standards by which an audit unit is assessed, as dated data: `rules/standards/<edition>.json`.

import {fileURLToPath} from 'node:url'
import {sumCounts} from '#lib'
import type {Day} from '#thai'
import {loadStandardsEditions} from './read-editions.ts'

export type StandardsEdition = ReturnType<typeof loadStandardsEditions>[number]

/**
 * One standard of an edition. `crosswalk` lists the codes of the equivalent standards in the edition `comparedWith`.
 */
export type Standard = StandardsEdition['standards'][number]
export type Practice = Standard['practices'][number]
export type ScoringScale = StandardsEdition['scale']

export const standardsPath = '/audit/quality/standards'
export const standardPath = (code: string): string => `${standardsPath}/${code}`

const folder = fileURLToPath(new URL('../../../../rules/standards/', import.meta.url))
let cachedEditions: readonly StandardsEdition[] | undefined

/**
 * Lists all editions of the internal audit standards, in the order in which they came into force.
 * @throws CatalogueError naming every invalid file and property
 */
export function listStandardsEditions(): readonly StandardsEdition[] {
  cachedEditions ??= loadStandardsEditions(folder).sort((left, right) => (left.from < right.from ? -1 : 1))
  return cachedEditions
}

/** The edition with this id, if there is one. */
export const findStandardsEdition = (id: string): StandardsEdition | undefined =>
  listStandardsEditions().find(({edition}) => edition === id)

/**
 * Returns the edition of the audit standards with this ID.
 * @throws Error if its file is missing from `rules/standards`
 */
export function requireStandardsEdition(id: string): StandardsEdition {
  const found = findStandardsEdition(id)
  if (!found) throw new Error(`no edition of standards ${id}: its file belongs in rules/standards`)
  return found
}

/**
 * Finds the edition of the audit standards by which a unit is assessed on `day`. This is the edition that most recently
 * took effect, on the date in its definition file or a date that the unit chose. If none has taken effect yet, returns
 * the first edition.
 */
export function findStandardsInForce(
  day: Day,
  choices: readonly {edition: string; usedFrom: Day | null}[] = [],
): StandardsEdition {
  const assessed = listStandardsEditions().filter(({use}) => use === 'assessment')
  const chosen = choices.flatMap(({edition, usedFrom}) =>
    usedFrom && findStandardsEdition(edition) ? [{edition, from: usedFrom}] : [],
  )
  const found =
    [...assessed, ...chosen].sort((a, b) => a.from.localeCompare(b.from)).findLast(({from}) => from <= day) ??
    assessed[0]
  if (!found) throw new Error('no edition of standards to be assessed by')
  return requireStandardsEdition(found.edition)
}

/** Calculates the percentage of the highest possible score. Null scores are left out; the result is null when all are. */
export function calculateScorePercent({levels}: ScoringScale, scores: readonly (number | null)[]) {
  const scored = scores.filter((score) => score !== null)
  if (scored.length === 0) return null
  const highest = Math.max(...levels.map(({score}) => score))
  return {percent: (sumCounts(scored) * 100) / (scored.length * highest)}
}
