// The standards by which an audit unit is assessed, as dated data: `rules/standards/<edition>.json`.

import {fileURLToPath} from 'node:url'
import {sum} from '#lib'
import type {Day} from '#thai'
import {loadEditions} from './read-editions.ts'

export type Edition = ReturnType<typeof loadEditions>[number]

/**
 * One standard of an edition. `crosswalk` lists the codes of the equivalent standards in the edition `comparedWith`.
 */
export type Standard = Edition['standards'][number]
export type Practice = Standard['practices'][number]
export type Scale = Edition['scale']

export const standardsPath = '/audit/quality/standards'
export const standardPath = (code: string): string => `${standardsPath}/${code}`

const folder = fileURLToPath(new URL('../../../../rules/standards/', import.meta.url))
let read: readonly Edition[] | undefined

/**
 * All editions, by the day from which they are in force. @throws CatalogueError naming every wrong file and property
 */
export function editions(): readonly Edition[] {
  read ??= loadEditions(folder).sort((left, right) => (left.from < right.from ? -1 : 1))
  return read
}

/** The edition with this id, if there is one. */
export const findEdition = (id: string): Edition | undefined => editions().find(({edition}) => edition === id)

/** The edition that a record refers to. @throws Error when its file no longer exists */
export function edition(id: string): Edition {
  const found = findEdition(id)
  if (!found) throw new Error(`no edition of standards ${id}: its file belongs in rules/standards`)
  return found
}

/**
 * Finds the edition by which a unit is assessed on a date: the edition with the latest start date until then, as set in
 * its file or chosen by the unit. The first edition also applies to all earlier dates.
 */
export function standardsOn(day: Day, choices: readonly {edition: string; usedFrom: Day | null}[] = []): Edition {
  const assessed = editions().filter(({use}) => use === 'assessment')
  const chosen = choices.flatMap(({edition, usedFrom}) =>
    usedFrom && findEdition(edition) ? [{edition, from: usedFrom}] : [],
  )
  const found =
    [...assessed, ...chosen].sort((a, b) => a.from.localeCompare(b.from)).findLast(({from}) => from <= day) ??
    assessed[0]
  if (!found) throw new Error('no edition of standards to be assessed by')
  return edition(found.edition)
}

/** Calculates the percentage of the highest possible score. Null scores are left out; the result is null when all are. */
export function conclusionOf({levels}: Scale, scores: readonly (number | null)[]) {
  const scored = scores.filter((score) => score !== null)
  if (scored.length === 0) return null
  const highest = Math.max(...levels.map(({score}) => score))
  return {percent: (sum(scored) * 100) / (scored.length * highest)}
}
