import {cached} from '#core'
import type {Day} from '#thai'

/** Lists the unanswered letters that have a due date, without checking permissions. */
export const listUnansweredCommissionLetters = cached((db) =>
  db
    .selectFrom('commissionLetter')
    .select(['id', 'unitId', 'number', 'title', 'dueOn'])
    .where('dueOn', 'is not', null)
    .where('answeredOn', 'is', null)
    .orderBy('id')
    .$narrowType<{dueOn: Day}>()
    .execute(),
)
