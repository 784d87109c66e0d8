import {type Expression, type Kysely, RawNode, type SqlBool, sql, ValueNode} from 'kysely'
import {createObjectCache} from '#lib'
import type {Database, Reader} from './database.ts'

/**
 * A condition as SQL text, with a `?` for each value. It can be used in Kysely like any other expression. It can also
 * be passed as an argument to a `cachedQuery`, where conditions with the same text share one compiled query.
 */
export class SqlCondition implements Expression<SqlBool> {
  readonly text: string
  readonly values: readonly unknown[]

  constructor(text: string, values: readonly unknown[] = []) {
    this.text = text
    this.values = values
  }

  get expressionType(): SqlBool | undefined {
    return undefined
  }

  toOperationNode(): RawNode {
    return RawNode.create(this.text.split('?'), this.values.map(ValueNode.create))
  }
}

export const joinSqlConditions = (operator: 'and' | 'or' | 'and not', all: readonly SqlCondition[]): SqlCondition =>
  new SqlCondition(
    `(${all.map(({text}) => text).join(` ${operator} `)})`,
    ([] as unknown[]).concat(...all.map(({values}) => values)),
  )

/**
 * Interns the SQL of conditions to save memory. Users with similar roles produce identical SQL with different values.
 */
const sharedText = createObjectCache<object, string>(2000)

/**
 * Compiles a large condition or subquery to SQL once, so that the queries that use it need not each traverse its syntax
 * tree.
 */
export function compileSqlCondition(db: Reader, condition: Expression<unknown>): SqlCondition {
  const compiled = sql`${condition}`.compile(db as Kysely<Database>)
  return new SqlCondition(
    sharedText(SqlCondition, compiled.sql, () => compiled.sql),
    compiled.parameters,
  )
}
