// Who may know of a docket: the one condition behind every page, list, file, event and result.
import {sql} from 'kysely'
import {type Ability, always, canSome, type Reader, SqlCondition, visible} from '#core'
import {docketSubject} from './docket.ts'

export type Action = 'read' | 'inquire' | 'edit' | 'assign'

/** Whether he may do this in any docket at all: for navigation, never for data. */
export const maySome = (ability: Ability, action: Action = 'read'): boolean =>
  canSome(ability, action, docketSubject) || canSome(ability, action, 'DocketDuty')

/** `few`: duties and bars are looked up for each docket, which is quicker than gathering the thousands of his. */
type Scope = {table: 'docket' | 'earlier'; few: boolean}

/** Writes conditions and names into a text, so that the whole is a condition that `cachedQuery` takes as a value. */
function condition(texts: TemplateStringsArray, ...parts: (SqlCondition | string)[]): SqlCondition {
  const text = String.raw(texts, ...parts.map((part) => (typeof part === 'string' ? part : part.text)))
  return new SqlCondition(
    text,
    parts.flatMap((part) => (typeof part === 'string' ? [] : part.values)),
  )
}

function has({table, few}: Scope, rows: 'docket_bar' | 'docket_duty', his: SqlCondition) {
  // `case` hides his condition from the query planner, as `withoutIndex` does
  return few
    ? condition`exists (select 1 from ${rows} where docket_id = ${table}.id and case when ${his} then 1 else 0 end = 1)`
    : condition`${table}.id in (select docket_id from ${rows} where ${his})`
}

/** The rows of `docket` that are not closed to him by a bar. */
export const notBarred = (ability: Ability, scope: Scope = {table: 'docket', few: false}): SqlCondition =>
  ability.can('manage', 'all')
    ? always
    : condition`not (${has(scope, 'docket_bar', visible(ability, 'heed', 'DocketBar', 'docketBar'))})`

/** The dockets that a role opens. A reviewer also reads those with an alert, even if they are not submitted yet. */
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

/** One that was joined to another tells that there is another. */
function withEarlier(ability: Ability, action: Action, few: boolean): SqlCondition {
  const earlier = condition`select 1 from docket as earlier where earlier.id = docket.joined_to_id`
  const knowsEarlier = condition`exists (${earlier} and ${byItself(ability, 'read', {table: 'earlier', few: true})})`
  return condition`(${byItself(ability, action, {table: 'docket', few})} and (docket.joined_to_id is null or ${knowsEarlier}))`
}

/** The rows of `docket` in which he may do this. In one that was destroyed nobody may do anything. */
export const may = (ability: Ability, action: Action = 'read', {few = false} = {}): SqlCondition =>
  condition`(docket.destroyed_on is null and ${withEarlier(ability, action, few)})`

/** Those that he may read, and what is left of those that were destroyed. */
export const countedFor = (db: Reader, ability: Ability) =>
  db.selectFrom('docket').where(withEarlier(ability, 'read', false))

export const docketsFor = (db: Reader, ability: Ability, action: Action = 'read') =>
  db.selectFrom('docket').where(may(ability, action))

export type Allowed = Record<Exclude<Action, 'read'>, boolean>

/** A docket with what else he may do in it; undefined when he may not know of it. */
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
