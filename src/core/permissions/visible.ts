// Turns CASL's rules into SQL conditions, so that lists follow the same permissions as single rows.
import type {Expression, SqlBool} from 'kysely'
import {sql} from 'kysely'
import {createObjectCache} from '#lib'
import {joinSqlConditions, type SqlCondition} from '../db/sql-condition.ts'
import type {Ability, Action, Subject} from './ability.ts'
import {type ConditionSource, conditionToSql, parsePermissionCondition, sqlFalse, sqlTrue} from './conditions.ts'

/**
 * Builds an SQL condition for the rows of table `alias` on which the user may perform `action`, optionally on a single
 * `field`. As in CASL, later permission rules override earlier ones. The condition starts with no rows; each allow rule
 * adds rows, and each forbid rule removes rows.
 */
export function visible<S extends Subject>(
  ability: Ability,
  action: Action<S>,
  subject: S,
  alias: string,
  field?: string,
): SqlCondition {
  const rules = [...ability.rulesFor(action, subject, field)].reverse()
  let rows = sqlFalse
  for (const rule of rules) {
    if (rule.inverted && rule.fields && field === undefined) continue
    const condition = rule.conditions
      ? conditionToSql(parsePermissionCondition(rule.conditions as ConditionSource), alias)
      : sqlTrue
    if (rule.inverted) rows = rows === sqlFalse ? sqlFalse : joinSqlConditions('and not', [rows, condition])
    else rows = rows === sqlFalse || condition === sqlTrue ? condition : joinSqlConditions('or', [rows, condition])
  }
  return rows
}

/** Hides a condition from the query planner, so that it uses the index of another, more selective condition. */
export const preventIndexUse = (rows: Expression<SqlBool>): Expression<SqlBool> =>
  sql<SqlBool>`case when ${rows} then 1 else 0 end = 1`

/**
 * Builds an SQL condition that is true if the subquery `ids` returns `id`. It uses `exists` rather than `in`, which
 * would make the embedded database compute the whole list of IDs first.
 */
export const subqueryHasId = (ids: Expression<unknown>, id: string | Expression<unknown>): Expression<SqlBool> =>
  sql<SqlBool>`exists (select 1 from ${ids} as known where known.id = ${id})`

/**
 * Describes the rows that the user may access as a list of simple filters, each meaning '`field` is one of `values`'. A
 * list page can read each filter's rows in order from an index. Returns null unless every permission rule has the form
 * `{field: value}` or `{field: {$in: [...]}}`; the caller must then use `visible`.
 */
export const listPermissionRowFilters = <S extends Subject>(
  ability: Ability,
  action: Action<S>,
  subject: S,
  field?: string,
): PermissionBranch[] | null => splitRulesIntoBranches(ability.rulesFor(action, subject, field))

export type PermissionBranch = {field: string; values: string[]}

export function splitRulesIntoBranches(rules: ReturnType<Ability['rulesFor']>): PermissionBranch[] | null {
  const found: PermissionBranch[] = []
  for (const rule of rules) {
    if (rule.inverted || !rule.conditions) return null
    const condition = parsePermissionCondition(rule.conditions as ConditionSource)
    if (condition.kind !== 'compare' || (condition.operator !== 'eq' && condition.operator !== 'in')) return null
    const values = (Array.isArray(condition.value) ? condition.value : [condition.value]).filter(
      (value): value is string => typeof value === 'string',
    )
    const same = found.find((branch) => branch.field === condition.field)
    if (same) same.values = [...new Set([...same.values, ...values])]
    else found.push({field: condition.field, values: [...new Set(values)]})
  }
  return found
}

/** The permitted values of each column. Null if `listPermissionRowFilters` does not support the user's rules. */
type PermittedValues = ReadonlyMap<string, ReadonlySet<string>> | 'all' | null

const cachedPermittedValues = createObjectCache<Ability, PermittedValues>(100)

const findPermittedValues = (ability: Ability, action: Action, subject: Subject, field?: string) =>
  cachedPermittedValues(ability, `${action} ${subject} ${field}`, () => {
    const rules = ability.rulesFor(action, subject, field)
    if (rules.length > 0 && rules.every((rule) => !rule.inverted && !rule.conditions)) return 'all'
    const found = splitRulesIntoBranches(rules)
    return found && new Map(found.map(({field, values}) => [field, new Set(values)]))
  })

/** Whether the user's permission rules name at least one unit in which the user may perform `action` on `field`. */
export function isPermittedInNamedUnit<S extends Subject>(
  ability: Ability,
  action: Action<S>,
  subject: S,
  field: string,
): boolean {
  const permitted = findPermittedValues(ability, action, subject, field)
  return permitted !== 'all' && Boolean(permitted?.get('unitId')?.size)
}

/**
 * Whether the ability allows the action (optionally for one field) on every row that has the `known` column values. Use
 * it for a single row, or for a handwritten SQL list of one unit.
 * @throws Error if the rules use other columns or a form that `listPermissionRowFilters` does not support, because the
 * list could then show the wrong rows
 */
export function canAccessAllMatchingRows<S extends Subject>(
  ability: Ability,
  action: Action<S>,
  subject: S,
  known: Readonly<Record<string, string>>,
  field?: string,
): boolean {
  const reached = findPermittedValues(ability, action, subject, field)
  if (!reached) throw new Error(`${subject} cannot be listed by rules of another form`)
  if (reached === 'all') return true
  let any = false
  for (const [field, values] of reached) {
    const value = known[field]
    if (value === undefined) throw new Error(`${subject} cannot be listed by ${field}`)
    any ||= values.has(value)
  }
  return any
}
