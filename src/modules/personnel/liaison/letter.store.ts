import {type Ability, cachedQuery, type Reader, type SqlCondition, visible} from '#core'

const unanswered = cachedQuery((db: Reader, {rows}: {rows: SqlCondition}) =>
  db
    .selectFrom('commissionLetter')
    .select(['id', 'number', 'title', 'dueOn'])
    .where(rows)
    .where('dueOn', 'is not', null)
    .where('answeredOn', 'is', null),
)

export const listUnansweredCommissionLetters = (db: Reader, ability: Ability) =>
  unanswered(db, {rows: visible(ability, 'read', 'CommissionLetter', 'commissionLetter')})
