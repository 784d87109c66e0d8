import {type Reader, withEvents} from '#core'
import {agencyColumns, withAgency} from '../../agency.store.ts'
import type {LongTermItemTable} from '../../tables.ts'
import {eventOptions} from './long-term-audit-plan.store.ts'

export const items = withEvents('longTermItem', {
  ...eventOptions,
  of: 'planId',
  own: ['version'],
  as: {agencyId: 'unitId', kind: 'auditKind'},
  known: ['what'],
  lists: ['years'],
  unlogged: ['position'],
})

export type LongTermItem = LongTermItemTable & {agencyName: string; agencyClosedOn: string | null}

/** The items of a plan, in order. */
export async function itemsOf(db: Reader, planId: string): Promise<LongTermItem[]> {
  const rows = await db
    .selectFrom('longTermItem')
    .innerJoin('unit as agency', 'agency.id', 'longTermItem.agencyId')
    .leftJoin('unit as above', 'above.id', 'agency.parentId')
    .selectAll('longTermItem')
    .select(agencyColumns)
    .where('longTermItem.planId', '=', planId)
    .orderBy('longTermItem.position')
    .orderBy('longTermItem.id')
    .execute()
  return rows.map(withAgency)
}
