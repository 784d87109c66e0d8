// Permission conditions on a row, parsed once and evaluated in two ways: by `ability.can` for one row, and as SQL for a
// list. Both always give true or false, never SQL's unknown.
import {snakeCase} from '../db/camel-case.ts'
import {joinSqlConditions, SqlCondition} from '../db/sql-condition.ts'

type Value = string | number | boolean | null
type Operator = 'eq' | 'ne' | 'lt' | 'lte' | 'gt' | 'gte' | 'in' | 'nin'

/** One comparison, or several of which all (`and`), any (`or`) or none (`not`) must hold. */
export type PermissionCondition = Comparison | {kind: 'and' | 'or' | 'not'; of: PermissionCondition[]}

type Comparison = {kind: 'compare'; field: string; operator: Operator; value: Value | Value[]}

/**
 * A permission rule's condition before parsing, such as `{unitId: {$in: [...]}, status: 'x'}`. Conditions can be
 * combined with `$and`, `$or` and `$not`.
 */
export type ConditionSource = {[key: string]: unknown}

const operators = new Set<string>(['eq', 'ne', 'lt', 'lte', 'gt', 'gte', 'in', 'nin'])

/**
 * Parses a permission condition.
 * @throws Error for an operator that would not behave identically in JavaScript and SQL
 */
export function parsePermissionCondition(source: ConditionSource): PermissionCondition {
  const of = Object.entries(source).flatMap(([key, input]) => readEntry(key, input))
  return of.length === 1 && of[0] ? of[0] : {kind: 'and', of}
}

function readEntry(key: string, input: unknown): PermissionCondition[] {
  if (key === '$and' || key === '$or')
    return [{kind: key === '$and' ? 'and' : 'or', of: (input as ConditionSource[]).map(parsePermissionCondition)}]
  if (key === '$not') return [{kind: 'not', of: [parsePermissionCondition(input as ConditionSource)]}]
  if (typeof input !== 'object' || input === null) return [compare(key, 'eq', input as Value)]
  return Object.entries(input).map(([name, value]) => {
    const operator = name.slice(1)
    if (!name.startsWith('$') || !operators.has(operator)) throw new Error(`condition on ${key}: no operator ${name}`)
    return compare(key, operator as Operator, value as Value | Value[])
  })
}

const compare = (field: string, operator: Operator, value: Value | Value[]): PermissionCondition => ({
  kind: 'compare',
  field,
  operator,
  // Normalise the list once here, because it is compared with every row.
  value: operator === 'in' || operator === 'nin' ? toValueList(value) : value,
})

/**
 * Whether a row satisfies a permission condition. A missing value is treated as null. Null matches `eq null` and can
 * match a negated comparison such as `nin`, but fails every other comparison.
 */
export function rowMatchesCondition(condition: PermissionCondition, row: Record<string, unknown>): boolean {
  if (condition.kind === 'compare') return evaluateComparison(condition, toDatabaseValue(row[condition.field]))
  if (condition.kind === 'and') return condition.of.every((part) => rowMatchesCondition(part, row))
  const any = condition.of.some((part) => rowMatchesCondition(part, row))
  return condition.kind === 'or' ? any : !any
}

function evaluateComparison({operator, value}: Comparison, actual: DatabaseValue): boolean {
  if (operator === 'in') return actual !== null && (value as Value[]).includes(actual)
  if (operator === 'nin') return actual === null || !(value as Value[]).includes(actual)
  const wanted = toDatabaseValue(value)
  if (operator === 'eq') return actual === wanted
  if (operator === 'ne') return actual !== wanted
  if (actual === null || wanted === null) return false
  if (operator === 'lt') return actual < wanted
  if (operator === 'lte') return actual <= wanted
  if (operator === 'gt') return actual > wanted
  return actual >= wanted
}

type DatabaseValue = string | number | null

/**
 * Converts a value to its database form: booleans become 0 or 1, and anything other than a string or number becomes
 * null.
 */
const toDatabaseValue = (value: unknown): DatabaseValue =>
  typeof value === 'boolean' ? Number(value) : typeof value === 'string' || typeof value === 'number' ? value : null

/**
 * Converts an operand to a list of non-null database values. Most operands are lists of IDs, which are returned without
 * copying.
 */
function toValueList(value: Value | Value[]): DatabaseValue[] {
  const all = Array.isArray(value) ? value : [value]
  return all.every((each) => typeof each === 'string') ? all : all.map(toDatabaseValue).filter((each) => each !== null)
}

const symbols = {eq: '=', lt: '<', lte: '<=', gt: '>', gte: '>='}

/**
 * Quotes an identifier with backticks, which both databases accept. No escaping is needed, because aliases and fields
 * come from source code and never from user input.
 */
const quoteIdentifier = (name: string) => `\`${snakeCase(name)}\``

export function conditionToSql(condition: PermissionCondition, alias: string): SqlCondition {
  if (condition.kind !== 'compare') return groupToSql(condition.kind, condition.of, alias)
  const column = `${quoteIdentifier(alias)}.${quoteIdentifier(condition.field)}`
  const {operator, value} = condition
  if (operator === 'in' || operator === 'nin') {
    const values = value as Value[]
    if (values.length === 0) return operator === 'in' ? sqlFalse : sqlTrue
    const list = `(?${', ?'.repeat(values.length - 1)})`
    if (operator === 'in') return new SqlCondition(`(${column} is not null and ${column} in ${list})`, values)
    return new SqlCondition(`(${column} is null or ${column} not in ${list})`, values)
  }
  const wanted = toDatabaseValue(value)
  if (wanted === null) {
    if (operator === 'eq') return new SqlCondition(`(${column} is null)`)
    return operator === 'ne' ? new SqlCondition(`(${column} is not null)`) : sqlFalse
  }
  if (operator === 'ne') return new SqlCondition(`(${column} is null or ${column} <> ?)`, [wanted])
  return new SqlCondition(`(${column} is not null and ${column} ${symbols[operator]} ?)`, [wanted])
}

export const sqlFalse = new SqlCondition('(1 = 0)')
export const sqlTrue = new SqlCondition('(1 = 1)')

function groupToSql(kind: 'and' | 'or' | 'not', of: PermissionCondition[], alias: string): SqlCondition {
  if (of.length === 0) return kind === 'or' ? sqlFalse : sqlTrue
  const all = of.map((part) => conditionToSql(part, alias))
  const some = joinSqlConditions(kind === 'and' ? 'and' : 'or', all)
  return kind === 'not' ? new SqlCondition(`(not ${some.text})`, some.values) : some
}
