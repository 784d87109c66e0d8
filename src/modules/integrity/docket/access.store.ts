// The SQL access condition for dockets, which every page, list, file, event and rule result uses.
import {sql} from 'kysely'
import {type Ability, always, canSome, type Reader, SqlCondition, visible} from '#core'
import {docketSubject} from './docket.ts'

export type Action = 'read' | 'inquire' | 'edit' | 'assign'

/**
 * Whether the user could have this permission in any docket. Use it only for navigation, never to authorise access to
 * data.
 */
export const maySome = (ability: Ability, action: Action = 'read'): boolean =>
  canSome(ability, action, docketSubject) || canSome(ability, action, 'DocketDuty')

/**
 * Options for an access condition. `few` looks up assignments and bars per docket, which for a few dockets is faster
 * than collecting all of the user's rows.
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

function has({table, few}: Scope, rows: 'docket_bar' | 'docket_duty', his: SqlCondition) {
  // The `case` expression hides the user's condition from the query planner, as `withoutIndex` does.
  return few
    ? condition`exists (select 1 from ${rows} where docket_id = ${table}.id and case when ${his} then 1 else 0 end = 1)`
    : condition`${table}.id in (select docket_id from ${rows} where ${his})`
}

/** An SQL condition for the dockets from which the user is not barred. */
export const notBarred = (ability: Ability, scope: Scope = {table: 'docket', few: false}): SqlCondition =>
  ability.can('manage', 'all')
    ? always
    : condition`not (${has(scope, 'docket_bar', visible(ability, 'heed', 'DocketBar', 'docketBar'))})`

/**
 * An SQL condition for the dockets that the user's roles give access to. A reviewer can also read dockets with an
 * alert, even before they are submitted.
 */
function openByRole(ability: Ability, action: Action, {table}: Scope): SqlCondition {
  const usual = visible(ability, action, docketSubject, table)
  if (action !== 'read' || !canSome(ability, 'review', docketSubject)) return usual
  const reviewed = visible(ability, 'review', docketSubject, table)
  return condition`(${usual} or (${reviewed} and ${table}.id in (select subject_id from alert)))`
}

function byItself(ability: Ability, action: Action, scope: Scope): SqlCondition {
  const byRole = openByRole(ability, action, scope)
  if (!canSome(ability, action, 'DocketDuty')) return condition`(${byRole} and ${notBarred(ability, scope)})`
  const duties = visible(ability, action, 'DocketDuty', 'docketDuty')
  const byDuty = has(scope, 'docket_duty', duties)
  return condition`(${canSome(ability, action, docketSubject) ? condition`(${byRole} or ${byDuty})` : byDuty} and ${notBarred(ability, scope)})`
}

/**
 * Adds to the access condition that a joined docket requires read access to its leading docket, whose existence it
 * would reveal.
 */
function withEarlier(ability: Ability, action: Action, few: boolean): SqlCondition {
  const earlier = condition`select 1 from docket as earlier where earlier.id = docket.joined_to_id`
  const knowsEarlier = condition`exists (${earlier} and ${byItself(ability, 'read', {table: 'earlier', few: true})})`
  return condition`(${byItself(ability, action, {table: 'docket', few})} and (docket.joined_to_id is null or ${knowsEarlier}))`
}

/** An SQL condition for the dockets in which the user may perform `action`. It never matches a destroyed docket. */
export const may = (ability: Ability, action: Action = 'read', {few = false} = {}): SqlCondition =>
  condition`(docket.destroyed_on is null and ${withEarlier(ability, action, few)})`

/** Selects the dockets that the user may read, including the remains of destroyed dockets. */
export const countedFor = (db: Reader, ability: Ability) =>
  db.selectFrom('docket').where(withEarlier(ability, 'read', false))

export const docketsFor = (db: Reader, ability: Ability, action: Action = 'read') =>
  db.selectFrom('docket').where(may(ability, action))

export type Allowed = Record<Exclude<Action, 'read'>, boolean>

/** Finds a docket with the user's further permissions on it. Returns undefined if the user may not read it. */
export async function knownDocket(db: Reader, ability: Ability, id: string) {
  const flag = (action: Action) =>
    sql<number>`case when ${may(ability, action, {few: true})} then 1 else 0 end`.as(action)
  const row = await db
    .selectFrom('docket')
    .where(may(ability, 'read', {few: true}))
    .selectAll()
    .select([flag('inquire'), flag('edit'), flag('assign')])
    .where('docket.id', '=', id)
    .executeTakeFirst()
  if (!row) return undefined
  const {inquire, edit, assign, ...docket} = row as typeof row & Record<keyof Allowed, number>
  return {docket, allowed: {inquire: inquire === 1, edit: edit === 1, assign: assign === 1} satisfies Allowed}
}
