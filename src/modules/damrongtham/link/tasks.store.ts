// Lists and counts the referrals that await action, for users' tasks.
import {type Ability, cachedQuery, type Database, type Reader, type SqlCondition, visible} from '#core'
import type {Day} from '#thai'
import {referralListColumns} from './link.store.ts'
import {activeReferralStates, referralStatesAwaitingCentre, referralSubject} from './link.ts'

const earliestDueQuery = cachedQuery(
  (
    db: Reader,
    {rows, states, most}: {rows: SqlCondition; states: readonly Database['link']['state'][]; most: number},
  ) =>
    db
      .selectFrom('link')
      .where(rows)
      .select(referralListColumns)
      .where('state', 'in', states)
      .orderBy('dueOn')
      .orderBy('id')
      .limit(most),
)

export const listReferralsAwaitingAction = (db: Reader, ability: Ability, action: 'answer' | 'edit', most: number) =>
  earliestDueQuery(db, {
    rows: visible(ability, action, referralSubject, 'link'),
    states: action === 'answer' ? ['sent'] : referralStatesAwaitingCentre,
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
    .where('state', 'in', activeReferralStates)
    .groupBy('state'),
)

export const countActiveReferralsByState = (db: Reader, ability: Ability, today: Day) =>
  activeCountsQuery(db, {rows: visible(ability, 'open', referralSubject, 'link'), today})

export async function hasReadableReferral(db: Reader, ability: Ability): Promise<boolean> {
  const readable = db
    .selectFrom('link')
    .select('id')
    .where(visible(ability, 'open', referralSubject, 'link'))
  return (await readable.limit(1).executeTakeFirst()) !== undefined
}

/**
 * Lists the sent referrals that `countActiveReferralsByState` counts as overdue or reminded, earliest due date first.
 */
export const listReferralsNeedingFollowUp = (
  db: Reader,
  ability: Ability,
  bucket: 'overdue' | 'reminded',
  today: Day,
  limit: number,
) =>
  db
    .selectFrom('link')
    .select(['id', 'title', 'agencyName', 'dueOn'])
    .where(visible(ability, 'open', referralSubject, 'link'))
    .where('state', '=', 'sent')
    .where((is) => (bucket === 'overdue' ? is('dueOn', '<', today) : is('reminders', '>', 0)))
    .orderBy('dueOn')
    .orderBy('id')
    .limit(limit)
    .execute()
