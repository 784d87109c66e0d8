// Permission conditions on a row, parsed once and evaluated in two ways: by `ability.can` for one row, and as SQL for a
// list. Both always give true or false, never SQL's unknown.
import {snakeCase} from '../db/camel-case.ts'
import {joined, SqlCondition} from '../db/sql-condition.ts'

type Value = string | number | boolean | null
type Operator = 'eq' | 'ne' | 'lt' | 'lte' | 'gt' | 'gte' | 'in' | 'nin'

/** One comparison, or several of which all (`and`), any (`or`) or none (`not`) must hold. */
export type Condition = Comparison | {kind: 'and' | 'or' | 'not'; of: Condition[]}

type Comparison = {kind: 'compare'; field: string; operator: Operator; value: Value | Value[]}

/** Conditions as abilities write them: `{unitId: {$in: [...]}, status: 'x'}`, with `$and`, `$or`, `$not`. */
export type ConditionSource = {[key: string]: unknown}

const operators = new Set<string>(['eq', 'ne', 'lt', 'lte', 'gt', 'gte', 'in', 'nin'])

/**
 * Parses a permission condition.
 * @throws Error for an operator that would not behave identically in JavaScript and SQL
 */
export function readCondition(source: ConditionSource): Condition {
  const of = Object.entries(source).flatMap(([key, input]) => readEntry(key, input))
  return of.length === 1 && of[0] ? of[0] : {kind: 'and', of}
}

function readEntry(key: string, input: unknown): Condition[] {
  if (key === '$and' || key === '$or')
    return [{kind: key === '$and' ? 'and' : 'or', of: (input as ConditionSource[]).map(readCondition)}]
  if (key === '$not') return [{kind: 'not', of: [readCondition(input as ConditionSource)]}]
  if (typeof input !== 'object' || input === null) return [compare(key, 'eq', input as Value)]
  return Object.entries(input).map(([name, value]) => {
    const operator = name.slice(1)
    if (!name.startsWith('$') || !operators.has(operator)) throw new Error(`condition on ${key}: no operator ${name}`)
    return compare(key, operator as Operator, value as Value | Value[])
  })
}

const compare = (field: string, operator: Operator, value: Value | Value[]): Condition => ({
  kind: 'compare',
  field,
  operator,
  // Normalise the list once here, because it is compared with every row.
  value: operator === 'in' || operator === 'nin' ? list(value) : value,
})

/**
 * Whether a row fulfils the condition. An absent value counts as null, and null fulfils no positive comparison but `eq
 * null`.
 */
export function holds(condition: Condition, row: Record<string, unknown>): boolean {
  if (condition.kind === 'compare') return compares(condition, plain(row[condition.field]))
  if (condition.kind === 'and') return condition.of.every((part) => holds(part, row))
  const any = condition.of.some((part) => holds(part, row))
  return condition.kind === 'or' ? any : !any
}

function compares({operator, value}: Comparison, actual: Plain): boolean {
  if (operator === 'in') return actual !== null && (value as Value[]).includes(actual)
  if (operator === 'nin') return actual === null || !(value as Value[]).includes(actual)
  const wanted = plain(value)
  if (operator === 'eq') return actual === wanted
  if (operator === 'ne') return actual !== wanted
  if (actual === null || wanted === null) return false
  if (operator === 'lt') return actual < wanted
  if (operator === 'lte') return actual <= wanted
  if (operator === 'gt') return actual > wanted
  return actual >= wanted
}

type Plain = string | number | null

/**
 * Converts a value to its database form: booleans become 0 or 1, and anything other than a string or number becomes
 * null.
 */
const plain = (value: unknown): Plain =>
  typeof value === 'boolean' ? Number(value) : typeof value === 'string' || typeof value === 'number' ? value : null

/**
 * Converts an operand to a list of non-null database values. Most operands are lists of IDs, which are returned without
 * copying.
 */
function list(value: Value | Value[]): Plain[] {
  const all = Array.isArray(value) ? value : [value]
  return all.every((each) => typeof each === 'string') ? all : all.map(plain).filter((each) => each !== null)
}

const symbols = {eq: '=', lt: '<', lte: '<=', gt: '>', gte: '>='}

/**
 * Quotes an identifier with backticks, which both databases accept. No escaping is needed, because aliases and fields
 * come from source code and never from user input.
 */
const quoted = (name: string) => `\`${snakeCase(name)}\``

export function toSql(condition: Condition, alias: string): SqlCondition {
  if (condition.kind !== 'compare') return together(condition.kind, condition.of, alias)
  const column = `${quoted(alias)}.${quoted(condition.field)}`
  const {operator, value} = condition
  if (operator === 'in' || operator === 'nin') {
    const values = value as Value[]
    if (values.length === 0) return operator === 'in' ? never : always
    const list = `(?${', ?'.repeat(values.length - 1)})`
    if (operator === 'in') return new SqlCondition(`(${column} is not null and ${column} in ${list})`, values)
    return new SqlCondition(`(${column} is null or ${column} not in ${list})`, values)
  }
  const wanted = plain(value)
  if (wanted === null) {
    if (operator === 'eq') return new SqlCondition(`(${column} is null)`)
    return operator === 'ne' ? new SqlCondition(`(${column} is not null)`) : never
  }
  if (operator === 'ne') return new SqlCondition(`(${column} is null or ${column} <> ?)`, [wanted])
  return new SqlCondition(`(${column} is not null and ${column} ${symbols[operator]} ?)`, [wanted])
}

export const never = new SqlCondition('(1 = 0)')
export const always = new SqlCondition('(1 = 1)')

function together(kind: 'and' | 'or' | 'not', of: Condition[], alias: string): SqlCondition {
  if (of.length === 0) return kind === 'or' ? never : always
  const all = of.map((part) => toSql(part, alias))
  const some = joined(kind === 'and' ? 'and' : 'or', all)
  return kind === 'not' ? new SqlCondition(`(not ${some.text})`, some.values) : some
}
