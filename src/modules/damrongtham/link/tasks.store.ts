// Lists and counts the referrals that await action, for users' tasks.
import {type Ability, cachedQuery, type Database, type Reader, type SqlCondition, visible} from '#core'
import type {Day} from '#thai'
import {linkListColumns} from './link.store.ts'
import {activeLinkStates, linkStatesAwaitingCentre, linkSubject} from './link.ts'

const earliestDueQuery = cachedQuery(
  (
    db: Reader,
    {rows, states, most}: {rows: SqlCondition; states: readonly Database['link']['state'][]; most: number},
  ) =>
    db
      .selectFrom('link')
      .where(rows)
      .select(linkListColumns)
      .where('state', 'in', states)
      .orderBy('dueOn')
      .orderBy('id')
      .limit(most),
)

export const listLinksAwaitingAction = (db: Reader, ability: Ability, action: 'answer' | 'edit', most: number) =>
  earliestDueQuery(db, {
    rows: visible(ability, action, linkSubject, 'link'),
    states: action === 'answer' ? ['sent'] : linkStatesAwaitingCentre,
    most,
  })

const activeCountsQuery = cachedQuery((db: Reader, {rows, today}: {rows: SqlCondition; today: Day}) =>
  db
    .selectFrom('link')
    .where(rows)
    .select((eb) => [
      'state',
      eb.fn.countAll<number>().as('links'),
      eb.fn.count<number>(eb.case().when('dueOn', '<', today).then(1).end()).as('overdue'),
      eb.fn.count<number>(eb.case().when('reminders', '>', 0).then(1).end()).as('reminded'),
      eb.fn.min('dueOn').as('firstDueOn'),
    ])
    .where('state', 'in', activeLinkStates)
    .groupBy('state'),
)

export const countActiveLinksByState = (db: Reader, ability: Ability, today: Day) =>
  activeCountsQuery(db, {rows: visible(ability, 'open', linkSubject, 'link'), today})

export async function hasReadableLink(db: Reader, ability: Ability): Promise<boolean> {
  const readable = db
    .selectFrom('link')
    .select('id')
    .where(visible(ability, 'open', linkSubject, 'link'))
  return (await readable.limit(1).executeTakeFirst()) !== undefined
}

/**
 * Lists the sent referrals that `countActiveReferralsByState` counts as overdue or reminded, earliest due date first.
 */
export const listLinksToChase = (
  db: Reader,
  ability: Ability,
  bucket: 'overdue' | 'reminded',
  today: Day,
  limit: number,
) =>
  db
    .selectFrom('link')
    .select(['id', 'title', 'agencyName', 'dueOn'])
    .where(visible(ability, 'open', linkSubject, 'link'))
    .where('state', '=', 'sent')
    .where((is) => (bucket === 'overdue' ? is('dueOn', '<', today) : is('reminders', '>', 0)))
    .orderBy('dueOn')
    .orderBy('id')
    .limit(limit)
    .execute()
