// All queries on `account_factor_reset`.
import {type Ability, cachedQuery, type Reader, type SqlCondition, visible, type Writer, whoHas} from '#core'
import {addMs, dayMs} from '#lib'
import type {Reset} from './tables.ts'

/** A reset is shown for so long even after somebody came in: it may not have been the owner. */
const shownDays = 30

const resets = (db: Reader) => db.selectFrom('accountFactorReset').selectAll('accountFactorReset')

const waiting = (db: Reader, now: string) =>
  resets(db).where('usedAt', 'is', null).where('endedAt', 'is', null).where('expiresAt', '>', now)

export const waitingResetOf = (db: Reader, accountId: string, now: string) =>
  waiting(db, now).where('accountId', '=', accountId).executeTakeFirst()

const unconfirmed = cachedQuery((db: Reader, {rows, now}: {rows: SqlCondition; now: string}) =>
  waiting(db, now)
    .innerJoin('account', 'account.id', 'accountFactorReset.accountId')
    .where('account.closedAt', 'is', null)
    .where(rows)
    .orderBy('accountFactorReset.id'),
)

const hasUnconfirmed = whoHas((db, day) =>
  db
    .selectFrom('accountFactorReset')
    .select('confirmRole')
    .where(({and}) => and({awaitsSecond: 1, confirmedAt: null}))
    .where('expiresAt', '>', day),
)

/** Resets that wait for this ability's confirmation, oldest first. */
export const resetsToConfirm = async (db: Reader, ability: Ability, now: string) =>
  (await hasUnconfirmed(db, ability.rulesFor('confirm', 'AccountLink'), now.slice(0, 10)))
    ? unconfirmed(db, {rows: visible(ability, 'confirm', 'AccountLink', 'accountFactorReset'), now})
    : []

export const visibleReset = (db: Reader, ability: Ability, id: string) =>
  resets(db)
    .where('id', '=', id)
    .where(visible(ability, 'read', 'AccountLink', 'accountFactorReset'))
    .executeTakeFirst()

/** Resets that the owner has not seen yet, or first saw within `shownDays`. */
export function resetsToShow(db: Reader, accountId: string, now: string): Promise<Reset[]> {
  const since = addMs(now, -shownDays * dayMs)
  return resets(db)
    .where('accountId', '=', accountId)
    .where('usedAt', 'is not', null)
    .where((where) => where.or([where('seenAt', 'is', null), where('seenAt', '>', since)]))
    .orderBy('id', 'desc')
    .execute()
}

export const insertReset = (db: Writer, reset: Reset) => db.insertInto('accountFactorReset').values(reset).execute()

/** Decides a pending reset; false when somebody else has decided it. */
export async function settleReset(db: Writer, id: string, changes: Partial<Reset>): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('accountFactorReset')
    .set((row) => ({...changes, version: row('version', '+', 1)}))
    .where((where) => where.and({id, usedAt: null, endedAt: null}))
    .executeTakeFirst()
  return numUpdatedRows > 0n
}

/** Notes that the owner was shown his resets; false when there was none new to him. */
export async function seeResets(db: Writer, accountId: string, now: string): Promise<boolean> {
  const unseen = (await resetsToShow(db, accountId, now)).flatMap(({id, seenAt}) => (seenAt ? [] : [id]))
  if (unseen.length === 0) return false
  await db.updateTable('accountFactorReset').set({seenAt: now}).where('id', 'in', unseen).execute()
  return true
}
