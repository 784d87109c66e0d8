// The requests of the reader's office: those whose record he may propose today, whoever did propose it.
import {type Expression, type SqlBool, sql} from 'kysely'
import {
  type Ability,
  compiledCondition,
  hasId,
  modulesOf,
  type Reader,
  recordKinds,
  type SqlCondition,
  visible,
} from '#core'
import {cacheFor} from '#lib'

declare module '#core' {
  interface RecordKind {
    /**
     * In place of `proposerActions`, where a request's matter and unit do not tell who may propose its record: a
     * condition on the table `decision`, or null if he may propose none.
     */
    ownRequests?(db: Reader, ability: Ability): Expression<SqlBool> | null
  }
}

export const isAuthor = (ability: Ability) => visible(ability, 'author', 'Decision', 'decision')

const cached = cacheFor<Ability, SqlCondition>(3)

/** A condition on `decision`. It is shorter when the caller knows which `subjects` occur. */
export function ownRequests(db: Reader, ability: Ability, subjects?: readonly string[]): SqlCondition {
  const kinds = [...recordKinds({modules: modulesOf(ability)})].filter(
    ([subject, kind]) => kind.ownRequests && (subjects?.includes(subject) ?? true),
  )
  return cached(ability, kinds.map(([subject]) => subject).join(), () => {
    const byRecord = kinds.flatMap(([subject, kind]) => {
      const own = kind.ownRequests?.(db, ability)
      return own ? [sql`(decision.subject = ${subject} and ${own})`] : []
    })
    const all = [visible(ability, 'recall', 'Decision', 'decision'), ...byRecord]
    return compiledCondition(db, sql`(${sql.join(all, sql` or `)})`)
  })
}

/** For `RecordKind.ownRequests`: the request is about one of these records. */
export const isRequestFor = (ids: Expression<unknown>) => hasId(ids, sql.ref('decision.subjectId'))
