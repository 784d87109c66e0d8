// Queries through which other modules look up the committees that deal with their matters.
import {sql} from 'kysely'
import {type Ability, type Reader, visible} from '#core'

/** Lists the open committees of a type that the user may read, sorted by name. */
export const committeesOfKind = (db: Reader, ability: Ability, kind: string) =>
  db
    .selectFrom('committee')
    .select(['id', 'unitId', 'name'])
    .where('kind', '=', kind)
    .where('closedOn', 'is', null)
    .where(visible(ability, 'read', 'Committee', 'committee'))
    .orderBy('name')
    .orderBy('id')
    .execute()

const maxMeetings = 50

/** The number and day of the committee's latest meetings, the latest first. */
export const listRecentHeldMeetings = (db: Reader, committeeId: string) =>
  db
    .selectFrom('meeting')
    .select(['id', 'number', 'year', 'heldOn'])
    .where('committeeId', '=', committeeId)
    .where('state', 'in', ['open', 'ended'])
    .orderBy('heldOn', 'desc')
    .orderBy('id', 'desc')
    .limit(sql.lit(maxMeetings))
    .execute()

export async function findCommitteeName(db: Reader, id: string): Promise<string | null> {
  const row = await db.selectFrom('committee').select('name').where('id', '=', id).executeTakeFirst()
  return row?.name ?? null
}
