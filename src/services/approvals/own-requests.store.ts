// Selects the approval requests of the user's office: those whose record the user may currently submit, regardless of
// who submitted it.
import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  compileSqlCondition,
  listAbilityModules,
  type Reader,
  recordKinds,
  type SqlCondition,
  subqueryHasId,
  visible,
} from '#core'
import {createObjectCache} from '#lib'

declare module '#core' {
  interface RecordKind {
    /**
     * Returns a condition on the `decision` table for the requests whose record the user may submit, or null if there
     * are none. Use it instead of `proposerActions` when a request's matter and unit do not determine who may submit
     * it.
     */
    ownRequests?(db: Reader, ability: Ability): Expression<SqlBool> | null
  }
}

export const authoredRequestsCondition = (ability: Ability) => visible(ability, 'author', 'Decision', 'decision')

const cached = createObjectCache<Ability, SqlCondition>(3)

/**
 * Builds the SQL condition on `decision` for the requests of the user's office. Passing the `subjects` that occur makes
 * the condition shorter.
 */
export function ownRequestsCondition(db: Reader, ability: Ability, subjects?: readonly string[]): SqlCondition {
  const kinds = [...recordKinds({modules: listAbilityModules(ability)})].filter(
    ([subject, kind]) => kind.ownRequests && (subjects?.includes(subject) ?? true),
  )
  return cached(ability, kinds.map(([subject]) => subject).join(), () => {
    const byRecord = kinds.flatMap(([subject, kind]) => {
      const own = kind.ownRequests?.(db, ability)
      return own ? [sql`(decision.subject = ${subject} and ${own})`] : []
    })
    const all = [visible(ability, 'recall', 'Decision', 'decision'), ...byRecord]
    return compileSqlCondition(db, sql`(${sql.join(all, sql` or `)})`)
  })
}

/** Builds the SQL condition that a request's record is among `ids`, for use in `RecordKind.ownRequests`. */
export const isRequestFor = (ids: Expression<unknown>) => subqueryHasId(ids, sql.ref('decision.subjectId'))
