import {sql} from 'kysely'
import {type Ability, preventIndexUse, type Reader} from '#core'
import {createSimilarTextMatcher, maxSimilarityTextLength} from '#thai'
import {docketAccessCondition} from '../docket/access.store.ts'
import type {Dossier} from '../docket/dossier.ts'
import type {DocketTable} from '../docket/tables.ts'

/**
 * Builds the query for the dockets into which the user may merge this docket. Only a later docket is merged into an
 * earlier one, which prevents cycles.
 */
export const selectMergeTargetDockets = (db: Reader, ability: Ability, {id, unitId, receivedOn}: DocketTable) =>
  db
    .selectFrom('docket')
    .where((where) =>
      preventIndexUse(
        where.and([
          where('docket.unitId', '=', unitId),
          where('docket.kind', '=', 'complaint'),
          where('docket.state', '<>', 'withdrawn'),
          where('docket.joinedToId', 'is', null),
          where('docket.receivedOn', '<=', receivedOn),
          where.or([where('docket.receivedOn', '<', receivedOn), where('docket.id', '<', id)]),
          docketAccessCondition(ability, 'edit', {few: true}),
        ]),
      ),
    )

const summaryColumns = ['docket.id', 'docket.reference', 'docket.title', 'docket.receivedOn', 'docket.state'] as const
const maxComparedDockets = 200
const maxSuggestions = 6

type Received = Pick<DocketTable, 'id' | 'receivedOn'>
const olderFirst = (one: Received, other: Received) => (one.receivedOn + one.id < other.receivedOn + other.id ? -1 : 1)

/** Finds earlier dockets that share an accused with this docket, and recent dockets with similar text. */
export async function findSimilarDockets(db: Reader, ability: Ability, {docket, accused}: Dossier) {
  const earlier = selectMergeTargetDockets(db, ability, docket)
    .select([...summaryColumns, sql<string>`substr(docket.what, 1, ${maxSimilarityTextLength})`.as('what')])
    .orderBy('docket.id', 'desc')
    .limit(maxComparedDockets)
  const against = db
    .selectFrom('accused')
    .select('docketId')
    .where('removedReason', 'is', null)
    .where((where) =>
      where.or(
        accused.map(({officialId, name}) =>
          officialId ? where('officialId', '=', officialId) : where('name', '=', name),
        ),
      ),
    )
  const [same, recent] = await Promise.all([
    accused.length > 0 ? earlier.where('docket.id', 'in', against).execute() : [],
    earlier.execute(),
  ])
  const isAlike = createSimilarTextMatcher(docket.title, docket.what)
  const ids = new Set(same.map(({id}) => id))
  return [...same, ...recent.filter(({id}) => !ids.has(id))]
    .map(({what, ...row}) => ({...row, sameAccused: ids.has(row.id), alike: isAlike(row.title, what)}))
    .filter(({sameAccused, alike}) => sameAccused || alike)
    .sort((one, other) => Number(other.alike) - Number(one.alike) || (one.alike ? olderFirst(one, other) : 0))
    .slice(0, maxSuggestions)
}

/**
 * Lists the docket into which this docket was merged, or else the dockets merged into it, limited to those that the
 * user may read.
 */
export const listMergedDockets = (db: Reader, ability: Ability, {id, joinedToId}: DocketTable) =>
  db
    .selectFrom('docket')
    .where(preventIndexUse(docketAccessCondition(ability, 'read', {few: true})))
    .select(summaryColumns)
    .where(joinedToId ? 'docket.id' : 'docket.joinedToId', '=', joinedToId ?? id)
    .orderBy('docket.receivedOn')
    .orderBy('docket.id')
    .execute()

/** Returns the IDs of all dockets merged into this docket, without a permission check. */
export const listMergedDocketIds = async (db: Reader, id: string): Promise<string[]> =>
  (await db.selectFrom('docket').select('id').where('joinedToId', '=', id).execute()).map((row) => row.id)
