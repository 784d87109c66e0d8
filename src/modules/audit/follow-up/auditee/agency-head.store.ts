import type {Reader} from '#core'
import {holders} from '#services/accounts'
import type {Day} from '#thai'
import {agencyHeads} from '../../fieldwork/engagement/abilities.ts'

/**
 * Whether anybody with an open account may confirm in the name of the agency: the head of it, of a unit it reports to,
 * or of one it was merged into.
 */
export async function isHeaded(db: Reader, agencyId: string, today: Day): Promise<boolean> {
  const head = await db
    .withRecursive('above(unitId)', (query) =>
      query
        .selectFrom('unit')
        .select('unit.id as unitId')
        .where('unit.id', '=', agencyId)
        .union(
          query
            .selectFrom('unit')
            .innerJoin('above', 'above.unitId', 'unit.id')
            .innerJoin('unit as upper', 'upper.id', 'unit.reportsToId')
            .select('upper.id as unitId'),
        )
        .union(
          query
            .selectFrom('unitState')
            .innerJoin('above', 'above.unitId', 'unitState.unitId')
            .innerJoin('unit as into', 'into.id', 'unitState.mergedIntoId')
            .where('unitState.supersededAt', 'is', null)
            .select('into.id as unitId'),
        ),
    )
    .selectFrom('account')
    .select('account.id')
    .where('account.closedAt', 'is', null)
    .where('account.id', 'in', (query) =>
      holders(db, agencyHeads, today).where(
        'roleGrant.scopeId',
        'in',
        query.selectFrom('above').select('above.unitId'),
      ),
    )
    .executeTakeFirst()
  return head !== undefined
}
