// Selects the approval requests of the user's office: those whose record the user may currently submit, regardless of
// who submitted it.
import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  compileSqlCondition,
  listEnabledModulesFromAbility,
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
     * Returns an SQL condition on the `decision` table that selects the approval requests for records that the user may
     * submit, or null if there are none. Use it instead of granting `approvalSubmitterPermissions` when the document
     * type and unit alone do not determine who may submit.
     */
    ownRequests?(db: Reader, ability: Ability): Expression<SqlBool> | null
  }
}

export const authoredRequestsCondition = (ability: Ability) => visible(ability, 'author', 'Decision', 'decision')

const cached = createObjectCache<Ability, SqlCondition>(3)

/**
 * Builds the SQL condition on the `decision` table that selects the approval requests of the user's office. `subjects`
 * optionally limits it to certain record types, which keeps the SQL short.
 */
export function ownRequestsCondition(db: Reader, ability: Ability, subjects?: readonly string[]): SqlCondition {
  const kinds = [...recordKinds({modules: listEnabledModulesFromAbility(ability)})].filter(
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
export const buildRequestRecordIdFilter = (ids: Expression<unknown>) =>
  subqueryHasId(ids, sql.ref('decision.subjectId'))
