// The holders of numbered posts on a day, for modules whose records belong to a post rather than a person.
import {sql} from 'kysely'
import {type Ability, type Action, cachedQuery, contains, inBatches, type Reader, visible} from '#core'
import {type Day, searchText} from '#thai'
import {holds} from './occupancy.ts'
import {holdingsOfPositions} from './position.store.ts'

/** `heads`: the holder directs the unit, so whoever acts for the head of the unit acts in this post. */
export type PostOnDay = {title: string; unitId: string; heads: boolean; officialId: string | null}

const directing = ['บริหาร', 'อำนวยการ']

const postRows = cachedQuery((db: Reader, {ids}: {ids: readonly string[]}) =>
  db.selectFrom('position').select(['id', 'title', 'unitId', 'positionType']).where('id', 'in', ids),
)

/** Each of these posts with its holder on a day; null if it was vacant. */
export async function postsOnDay(db: Reader, ids: readonly string[], day: Day): Promise<Map<string, PostOnDay>> {
  const found = new Map<string, PostOnDay>()
  if (ids.length === 0) return found
  const holdings = await holdingsOfPositions(db, [...ids])
  await inBatches([...ids], async (batch) => {
    const rows = await postRows(db, {ids: batch})
    for (const {id, title, unitId, positionType} of rows) {
      const holder = holdings.get(id)?.findLast((each) => holds(each, day))
      const heads = directing.includes(positionType ?? '')
      found.set(id, {title, unitId, heads, officialId: holder?.officialId ?? null})
    }
  })
  return found
}

const allowed = (db: Reader, ability: Ability, action: Action<'Position'>) =>
  db
    .selectFrom('position')
    .innerJoin('unit', 'unit.id', 'position.unitId')
    .select(['position.id', 'position.number', 'position.title', 'unit.name as unitName'])
    .where('position.abolishedOn', 'is', null)
    .where(visible(ability, action, 'Position', 'position'))

/** Posts for which an ability allows an action, found by part of the title or number. Abolished posts are left out. */
export const postsFound = (db: Reader, ability: Ability, action: Action<'Position'>, text: string, limit: number) =>
  allowed(db, ability, action)
    .where(({ref}) => contains(ref('position.searchText'), searchText(text)))
    .orderBy('position.sortKey')
    .orderBy('position.id')
    .limit(sql.lit(limit))
    .execute()

/** The same for one post, by id. */
export const postAllowed = (db: Reader, ability: Ability, action: Action<'Position'>, id: string) =>
  allowed(db, ability, action).where('position.id', '=', id).executeTakeFirst()
