// Where people work, and until when those who left did. For modules that must know whether somebody belongs to the
// province.
import type {Reader} from '#core'
import {addDays, type Day} from '#thai'
import {leftService} from '../official-status.ts'

/** `until`: the last day of service; null while somebody is in service, or if that day is not known. */
export type Tenure = {unitName: string; since: Day; serves: boolean; until: Day | null}

export async function tenureOf(db: Reader, officialIds: readonly string[]): Promise<Map<string, Tenure>> {
  if (officialIds.length === 0) return new Map()
  const rows = await db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'official.status', 'official.enteredOn as since', 'unit.name as unitName'])
    .select((select) =>
      select
        .selectFrom('officialStatus')
        .select(({fn}) => fn.max('validFrom').as('validFrom'))
        .whereRef('officialStatus.officialId', '=', 'official.id')
        .where('officialStatus.supersededAt', 'is', null)
        .where('officialStatus.pending', '<>', 1)
        .where('officialStatus.status', '=', leftService)
        .as('leftOn'),
    )
    .where('official.id', 'in', officialIds)
    .execute()
  return new Map(
    rows.map(({id, status, unitName, since, leftOn}) => {
      const serves = status !== leftService
      return [id, {unitName, since, serves, until: serves || leftOn === null ? null : addDays(leftOn, -1)}]
    }),
  )
}
