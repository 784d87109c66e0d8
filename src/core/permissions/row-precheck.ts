// Skips per-user queries that would return no rows. For example, most users have no pending request. One cached query
// over all users shows who might have one, and the per-user query runs only for those users.
import type {SelectQueryBuilder} from 'kysely'
import {cached} from '../db/cache.ts'
import {cachedQuery} from '../db/cached-query.ts'
import type {Reader, Writer} from '../db/database.ts'
import type {Ability} from './ability.ts'
import {type ConditionSource, type PermissionCondition, parsePermissionCondition} from './conditions.ts'

/**
 * The maximum number of rows that `createRowPrecheck` caches. With more rows the precheck is skipped, because reloading
 * them after every change would cost more than it saves.
 */
const maxRows = 1000

/** The values that occur in each column. */
type Columns = Map<string, Set<unknown>>

/**
 * Describes which rows belong to a user. It is either the user's permission rules from `ability.rulesFor`, or a plain
 * condition such as `{accountId}`.
 */
type UserFilter = ReturnType<Ability['rulesFor']> | ConditionSource

/**
 * Creates a cached check that lets a per-user query be skipped when it would find nothing. The check returns false if
 * the user has no rows. True means only that the real query must run, and grants no permission. `selectForAllUsers`
 * must return every row that the real query could return for any user, with the columns that identify the row's owner.
 * It must pass `day` on unchanged.
 */
export function createRowPrecheck<Tables, From extends keyof Tables, Row>(
  selectForAllUsers: (db: Reader, day: string) => SelectQueryBuilder<Tables, From, Row>,
): (db: Reader, who: UserFilter, day?: string) => Promise<boolean> {
  const rowsOn = cachedQuery((db: Reader, {day}: {day: string}) => selectForAllUsers(db, day).limit(maxRows + 1))
  const columnsOn = cached(async (db, day: string) => collectColumnValues((await rowsOn(db, {day})) as object[]))
  return async (db, who, day = '') => {
    if ((db as Writer).isTransaction) return true
    const columns = await columnsOn(db, day)
    if (!columns) return false
    const sources = Array.isArray(who) ? who.flatMap((rule) => (rule.inverted ? [] : (rule.conditions ?? {}))) : [who]
    return sources.some((source) => mayMatch(parsePermissionCondition(source as ConditionSource), columns))
  }
}

function collectColumnValues(rows: object[]): Columns | null {
  if (rows.length === 0) return null
  const columns: Columns = new Map()
  if (rows.length > maxRows) return columns
  for (const [name, value] of rows.flatMap((row) => Object.entries(row)))
    columns.getOrInsertComputed(name, () => new Set()).add(value)
  return columns
}

/**
 * Whether any row could satisfy a permission condition. `columns` holds the values that occur in each column. The
 * answer is false only if the condition requires a string that no row has, such as an account ID that never occurs.
 */
function mayMatch(condition: PermissionCondition, columns: Columns): boolean {
  if (condition.kind === 'and') return condition.of.every((part) => mayMatch(part, columns))
  if (condition.kind === 'or') return condition.of.some((part) => mayMatch(part, columns))
  if (condition.kind !== 'compare' || (condition.operator !== 'eq' && condition.operator !== 'in')) return true
  const occurring = columns.get(condition.field)
  const wanted = Array.isArray(condition.value) ? condition.value : [condition.value]
  return wanted.some((value) => !occurring || typeof value !== 'string' || occurring.has(value))
}
