// The score that a thing had when auditors last gave it one.
import type {Reader} from '#core'
import {basesOf} from '../plan/planning-basis.store.ts'
import {basisFor} from '../plan/planning-basis.ts'
import {lineageOf, sameness} from '../universe/auditable.ts'
import type {Known} from '../universe/track-record.ts'

/** `id`: the thing's row in that year. */
export type LastScore = {id: string; fiscalYear: number; risk: number}

/** For the things of a year. A score on another scale says nothing on this one, so it counts as none. */
export async function lastScores(
  db: Reader,
  unitId: string,
  year: number,
): Promise<(thing: Known) => LastScore | null> {
  const bases = await basesOf(db, unitId)
  const scaleOf = (of: number) => basisFor(bases, unitId, of).scale
  const rows = await db
    .selectFrom('auditable')
    .select(['id', 'originId', 'agencyId', 'kind', 'name', 'fiscalYear', 'risk'])
    .where('unitId', '=', unitId)
    .where('fiscalYear', '<', year)
    .where('assessors', '>', 0)
    .orderBy('fiscalYear')
    .execute()
  const copied = new Map(rows.map((row) => [lineageOf(row), row]))
  const named = new Map(rows.map((row) => [sameness(row), row]))
  return (thing) => {
    const one = copied.get(lineageOf(thing))
    const other = named.get(sameness(thing))
    const last = (other?.fiscalYear ?? 0) > (one?.fiscalYear ?? 0) ? other : one
    if (!last || last.risk === null || scaleOf(last.fiscalYear) !== scaleOf(year)) return null
    return {id: last.id, fiscalYear: last.fiscalYear, risk: last.risk}
  }
}
