import type {Reader} from '#core'
import type {Day} from '#thai'

export type Successor = {id: string; name: string; since: Day | null}

/** The unit into which another was merged, and since when; null if it was not merged. */
export async function successorOf(db: Reader, unitId: string): Promise<Successor | null> {
  const row = await db
    .selectFrom('unitState')
    .innerJoin('unit', 'unit.id', 'unitState.mergedIntoId')
    .select(['unit.id', 'unit.name', 'unitState.validFrom as since'])
    .where('unitState.unitId', '=', unitId)
    .where('unitState.supersededAt', 'is', null)
    .orderBy('unitState.validFrom', 'desc')
    .executeTakeFirst()
  return row ?? null
}
