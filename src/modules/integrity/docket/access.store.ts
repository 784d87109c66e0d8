// The SQL access condition for dockets, which every page, list, file, event and rule result uses.
import {sql} from 'kysely'
import {type Ability, canSome, type Reader, SqlCondition, sqlTrue, visible} from '#core'
import {docketSubject} from './docket.ts'

export type DocketAction = 'read' | 'inquire' | 'edit' | 'assign'

/**
 * Whether the user could have this permission in any docket. Use it only for navigation, never to authorise access to
 * data.
 */
export const canAccessSomeDocket = (ability: Ability, action: DocketAction = 'read'): boolean =>
  canSome(ability, action, docketSubject) || canSome(ability, action, 'DocketDuty')

/**
 * Options for the SQL condition that checks a user's access to dockets. Set `few` if the query covers only a few
 * dockets. The user's assignments and exclusions are then looked up for each docket, which is faster than loading all
 * of them.
 */
type Scope = {table: 'docket' | 'earlier'; few: boolean}

/**
 * A template tag that combines conditions and identifiers into one `SqlCondition`, which `cachedQuery` accepts as a
 * parameter.
 */
function condition(texts: TemplateStringsArray, ...parts: (SqlCondition | string)[]): SqlCondition {
  const text = String.raw(texts, ...parts.map((part) => (typeof part === 'string' ? part : part.text)))
  return new SqlCondition(
    text,
    parts.flatMap((part) => (typeof part === 'string' ? [] : part.values)),
  )
}

function hasMatchingRow({table, few}: Scope, rows: 'docket_bar' | 'docket_duty', userCondition: SqlCondition) {
  // Wrapping `userCondition` in `case` stops the query planner from choosing an index for it. `preventIndexUse` uses the
  // same technique.
  return few
    ? condition`exists (select 1 from ${rows} where docket_id = ${table}.id and case when ${userCondition} then 1 else 0 end = 1)`
    : condition`${table}.id in (select docket_id from ${rows} where ${userCondition})`
}

/** An SQL condition for the dockets from which the user is not barred. */
export const notBarredFromDocketCondition = (
  ability: Ability,
  scope: Scope = {table: 'docket', few: false},
): SqlCondition =>
  ability.can('manage', 'all')
    ? sqlTrue
    : condition`not (${hasMatchingRow(scope, 'docket_bar', visible(ability, 'heed', 'DocketBar', 'docketBar'))})`

/**
 * An SQL condition for the dockets that the user's roles give access to. A reviewer can also read dockets with an
 * alert, even before they are submitted.
 */
function roleCondition(ability: Ability, action: DocketAction, {table}: Scope): SqlCondition {
  const usual = visible(ability, action, docketSubject, table)
  if (action !== 'read' || !canSome(ability, 'review', docketSubject)) return usual
  const reviewed = visible(ability, 'review', docketSubject, table)
  return condition`(${usual} or (${reviewed} and ${table}.id in (select subject_id from alert)))`
}

function directAccessCondition(ability: Ability, action: DocketAction, scope: Scope): SqlCondition {
  const byRole = roleCondition(ability, action, scope)
  if (!canSome(ability, action, 'DocketDuty'))
    return condition`(${byRole} and ${notBarredFromDocketCondition(ability, scope)})`
  const duties = visible(ability, action, 'DocketDuty', 'docketDuty')
  const byDuty = hasMatchingRow(scope, 'docket_duty', duties)
  return condition`(${canSome(ability, action, docketSubject) ? condition`(${byRole} or ${byDuty})` : byDuty} and ${notBarredFromDocketCondition(ability, scope)})`
}

/**
 * Builds the access condition with one extra requirement: if a docket was joined to a main docket, the user must also
 * be allowed to read the main docket. The joined docket would otherwise reveal that the main docket exists.
 */
function joinedAccessCondition(ability: Ability, action: DocketAction, few: boolean): SqlCondition {
  const earlier = condition`select 1 from docket as earlier where earlier.id = docket.joined_to_id`
  const knowsEarlier = condition`exists (${earlier} and ${directAccessCondition(ability, 'read', {table: 'earlier', few: true})})`
  return condition`(${directAccessCondition(ability, action, {table: 'docket', few})} and (docket.joined_to_id is null or ${knowsEarlier}))`
}

/** An SQL condition for the dockets in which the user may perform `action`. It never matches a destroyed docket. */
export const docketAccessCondition = (
  ability: Ability,
  action: DocketAction = 'read',
  {few = false} = {},
): SqlCondition => condition`(docket.destroyed_on is null and ${joinedAccessCondition(ability, action, few)})`

/** Selects the dockets that the user may read, including those whose content has been destroyed. */
export const selectDocketsIncludingDestroyed = (db: Reader, ability: Ability) =>
  db.selectFrom('docket').where(joinedAccessCondition(ability, 'read', false))

export const selectAccessibleDockets = (db: Reader, ability: Ability, action: DocketAction = 'read') =>
  db.selectFrom('docket').where(docketAccessCondition(ability, action))

export type DocketPermissions = Record<Exclude<DocketAction, 'read'>, boolean>

/** Finds a docket with the user's further permissions on it. Returns undefined if the user may not read it. */
export async function findReadableDocket(db: Reader, ability: Ability, id: string) {
  const flag = (action: DocketAction) =>
    sql<number>`case when ${docketAccessCondition(ability, action, {few: true})} then 1 else 0 end`.as(action)
  const row = await db
    .selectFrom('docket')
    .where(docketAccessCondition(ability, 'read', {few: true}))
    .selectAll()
    .select([flag('inquire'), flag('edit'), flag('assign')])
    .where('docket.id', '=', id)
    .executeTakeFirst()
  if (!row) return undefined
  const {inquire, edit, assign, ...docket} = row as typeof row & Record<keyof DocketPermissions, number>
  return {docket, allowed: {inquire: inquire === 1, edit: edit === 1, assign: assign === 1} satisfies DocketPermissions}
}
