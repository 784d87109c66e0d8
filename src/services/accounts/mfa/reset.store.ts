// All queries on `account_factor_reset`.
import {type Ability, cachedQuery, createRowPrecheck, type Reader, type SqlCondition, visible, type Writer} from '#core'
import {addMs, type Clock, dayMs} from '#lib'
import {filterAccountRecoveriesInScope, requireAccountRecoveryInScope} from '../second-person/peer-scope.store.ts'
import type {FactorReset} from './tables.ts'

/**
 * For how many days the notice of a two-factor reset stays visible after the next sign-in. Showing it only once would
 * not be enough: an intruder might sign in first, and the owner would never see it.
 */
const shownDays = 30

const resets = (db: Reader) => db.selectFrom('accountFactorReset').selectAll('accountFactorReset')

const selectPendingResets = (db: Reader, now: string) =>
  resets(db).where('usedAt', 'is', null).where('endedAt', 'is', null).where('expiresAt', '>', now)

export const findPendingFactorReset = (db: Reader, accountId: string, now: string) =>
  selectPendingResets(db, now).where('accountId', '=', accountId).executeTakeFirst()

const unconfirmed = cachedQuery((db: Reader, {rows, now}: {rows: SqlCondition; now: string}) =>
  selectPendingResets(db, now)
    .innerJoin('account', 'account.id', 'accountFactorReset.accountId')
    .where('account.closedAt', 'is', null)
    .where(rows)
    .orderBy('accountFactorReset.id'),
)

const hasUnconfirmed = createRowPrecheck((db, day) =>
  db
    .selectFrom('accountFactorReset')
    .select('confirmRole')
    .where(({and}) => and({awaitsSecond: 1, confirmedAt: null}))
    .where('expiresAt', '>', day),
)

/** Lists the pending second-factor resets that the user may confirm, oldest first. */
export async function listFactorResetsToConfirm(db: Reader, ability: Ability, clock: Clock) {
  const now = clock.now()
  if (!(await hasUnconfirmed(db, ability.rulesFor('confirm', 'AccountLink'), now.slice(0, 10)))) return []
  const rows = await unconfirmed(db, {rows: visible(ability, 'confirm', 'AccountLink', 'accountFactorReset'), now})
  return filterAccountRecoveriesInScope(db, ability, rows, clock.today())
}

/**
 * Loads a second-factor reset for the user who is to confirm it.
 * @throws Refusal as `requireAccountRecoveryInScope` does
 */
export async function loadFactorReset(db: Reader, ability: Ability, id: string, today: string) {
  const reset = await resets(db)
    .where('id', '=', id)
    .where(visible(ability, 'read', 'AccountLink', 'accountFactorReset'))
    .executeTakeFirst()
  return requireAccountRecoveryInScope(db, ability, reset, today)
}

/**
 * Lists an account's completed two-factor resets that should be shown to its owner. A reset stays listed until
 * `shownDays` after the owner first saw it.
 */
export function listRecentFactorResets(db: Reader, accountId: string, now: string): Promise<FactorReset[]> {
  const since = addMs(now, -shownDays * dayMs)
  return resets(db)
    .where('accountId', '=', accountId)
    .where('usedAt', 'is not', null)
    .where((where) => where.or([where('seenAt', 'is', null), where('seenAt', '>', since)]))
    .orderBy('id', 'desc')
    .execute()
}

export const insertFactorReset = (db: Writer, reset: FactorReset) =>
  db.insertInto('accountFactorReset').values(reset).execute()

/**
 * Stores the approval or rejection of a pending two-factor reset. Returns false if another user has already decided it.
 */
export async function updatePendingFactorReset(
  db: Writer,
  id: string,
  changes: Partial<FactorReset>,
): Promise<boolean> {
  const {numUpdatedRows} = await db
    .updateTable('accountFactorReset')
    .set((row) => ({...changes, version: row('version', '+', 1)}))
    .where((where) => where.and({id, usedAt: null, endedAt: null}))
    .executeTakeFirst()
  return numUpdatedRows > 0n
}

/** Marks the account's second-factor resets as seen by its owner. Returns false if there were no unseen resets. */
export async function markFactorResetsSeen(db: Writer, accountId: string, now: string): Promise<boolean> {
  const unseen = (await listRecentFactorResets(db, accountId, now)).flatMap(({id, seenAt}) => (seenAt ? [] : [id]))
  if (unseen.length === 0) return false
  await db.updateTable('accountFactorReset').set({seenAt: now}).where('id', 'in', unseen).execute()
  return true
}
