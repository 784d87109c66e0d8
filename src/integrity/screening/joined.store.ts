import {sql} from 'kysely'
import type {Ability} from '../../platform/access/ability.ts'
import type {Reader} from '../../platform/db/database.ts'
import {docketsFor} from '../docket/access.store.ts'
import type {Dossier} from '../docket/dossier.ts'
import type {DocketTable} from '../docket/tables.ts'
import {areAlike, comparedLength, runsOf} from './likeness.ts'

/** Those to which he may join this one. Only a later one joins an earlier, so there are no circles. */
export const earlierThan = (db: Reader, ability: Ability, {id, unitId, receivedOn}: DocketTable) =>
  docketsFor(db, ability, 'keep')
    .where('docket.unitId', '=', unitId)
    .where('docket.kind', '=', 'complaint')
    .where('docket.joinedToId', 'is', null)
    .where('docket.receivedOn', '<=', receivedOn)
    .where((where) => where.or([where('docket.receivedOn', '<', receivedOn), where('docket.id', '<', id)]))

const shown = ['docket.id', 'docket.reference', 'docket.title', 'docket.receivedOn', 'docket.state'] as const
const [latest, offered] = [200, 6]

/** Earlier dockets against one of its accused, and those among the latest whose words are like its own. */
export async function similarTo(db: Reader, ability: Ability, {docket, accused}: Dossier) {
  const earlier = earlierThan(db, ability, docket)
    .select([...shown, sql<string>`substr(docket.what, 1, ${comparedLength})`.as('what')])
    .orderBy('docket.receivedOn', 'desc')
    .orderBy('docket.id', 'desc')
    .limit(latest)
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
  const own = runsOf(docket.title, docket.what)
  const ids = new Set(same.map(({id}) => id))
  return [...same, ...recent.filter(({id}) => !ids.has(id))]
    .map(({what, ...row}) => ({...row, sameAccused: ids.has(row.id), alike: areAlike(own, runsOf(row.title, what))}))
    .filter(({sameAccused, alike}) => sameAccused || alike)
    .sort((one, other) => Number(other.alike) - Number(one.alike))
    .slice(0, offered)
}

/** The docket that this one was joined to, and those that were joined to it, as far as he may know of them. */
export const joinedWith = (db: Reader, ability: Ability, {id, joinedToId}: DocketTable) =>
  docketsFor(db, ability)
    .select(shown)
    .where(joinedToId ? 'docket.id' : 'docket.joinedToId', '=', joinedToId ?? id)
    .orderBy('docket.receivedOn')
    .orderBy('docket.id')
    .execute()

/** All that were joined to it, whoever may know of them. */
export const idsJoinedTo = async (db: Reader, id: string): Promise<string[]> =>
  (await db.selectFrom('docket').select('id').where('joinedToId', '=', id).execute()).map((row) => row.id)
