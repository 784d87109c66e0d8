// Who may know of a docket: the one condition behind every page, list, file, event and result.
import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, canSome} from '../../platform/access/ability.ts'
import {always} from '../../platform/access/conditions.ts'
import {visible} from '../../platform/access/visible.ts'
import type {Reader} from '../../platform/db/database.ts'
import {docketSubject} from './docket.ts'

export type Action = 'read' | 'inquire' | 'keep' | 'assign'

/** Whether he may do this in any docket at all: for navigation, never for data. */
export const maySome = (ability: Ability, action: Action = 'read'): boolean =>
  canSome(ability, action, docketSubject) || canSome(ability, action, 'DocketDuty')

const idOf = (table: string) => sql.ref(`${table}.id`)

/** The rows of `docket` that are not closed to him by a bar. */
export const notBarred = (ability: Ability, table = 'docket'): Expression<SqlBool> =>
  ability.can('manage', 'all')
    ? always
    : sql`${idOf(table)} not in (select docket_id from docket_bar where ${visible(ability, 'heed', 'DocketBar', 'docketBar')})`

function byItself(ability: Ability, action: Action, table: string): Expression<SqlBool> {
  const byRole = visible(ability, action, docketSubject, table)
  if (!canSome(ability, action, 'DocketDuty')) return sql`(${byRole} and ${notBarred(ability, table)})`
  const duties = visible(ability, action, 'DocketDuty', 'docketDuty')
  const byDuty = sql`${idOf(table)} in (select docket_id from docket_duty where ${duties})`
  return sql`(${canSome(ability, action, docketSubject) ? sql`(${byRole} or ${byDuty})` : byDuty} and ${notBarred(ability, table)})`
}

/** The rows of `docket` in which he may do this. One that was joined to another tells that there is another. */
export function may(ability: Ability, action: Action = 'read'): Expression<SqlBool> {
  const earlier = sql`select 1 from docket as earlier where earlier.id = docket.joined_to_id`
  const knowsEarlier = sql`exists (${earlier} and ${byItself(ability, 'read', 'earlier')})`
  return sql`(${byItself(ability, action, 'docket')} and (docket.joined_to_id is null or ${knowsEarlier}))`
}

export const docketsFor = (db: Reader, ability: Ability, action: Action = 'read') =>
  db.selectFrom('docket').where(may(ability, action))

export type Allowed = Record<Exclude<Action, 'read'>, boolean>

/** A docket with what else he may do in it; undefined when he may not know of it. */
export async function knownDocket(db: Reader, ability: Ability, id: string) {
  const flag = (action: Action) => sql<number>`case when ${may(ability, action)} then 1 else 0 end`.as(action)
  const row = await docketsFor(db, ability)
    .selectAll()
    .select([flag('inquire'), flag('keep'), flag('assign')])
    .where('docket.id', '=', id)
    .executeTakeFirst()
  if (!row) return undefined
  const {inquire, keep, assign, ...docket} = row as typeof row & Record<keyof Allowed, number>
  return {docket, allowed: {inquire: inquire === 1, keep: keep === 1, assign: assign === 1} satisfies Allowed}
}
