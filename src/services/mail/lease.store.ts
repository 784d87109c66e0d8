// A lease that lets only one process send email at a time, because the mail server's connection and rate limits apply
// to all processes together.
import {type Deps, isDuplicateKeyError, retryOnLockConflict} from '#core'
import {addMs, newId} from '#lib'

const leaseMs = 30_000

/**
 * Acquires the lease for sending email, which renews itself until released. Returns null while another process holds
 * the lease or sending is paused.
 */
export async function acquireMailLease({db, clock}: Deps) {
  const heldBy = newId()
  const ending = (ms: number) => ({endsAt: addMs(clock.now(), ms)})
  await retryOnLockConflict(() => db.deleteFrom('mailLease').where('endsAt', '<=', clock.now()).execute())
  try {
    const take = db.insertInto('mailLease').values({name: 'smtp', heldBy, ...ending(leaseMs)})
    await retryOnLockConflict(() => take.execute())
  } catch (error) {
    if (isDuplicateKeyError(error)) return null
    throw error
  }
  const extend = (ms: number) =>
    retryOnLockConflict(() =>
      db.updateTable('mailLease').set(ending(ms)).where('heldBy', '=', heldBy).executeTakeFirst(),
    )
  const lost = new AbortController()
  const renewing = setInterval(async () => {
    const renewed = await extend(leaseMs).catch(() => null)
    if (!renewed?.numUpdatedRows) lost.abort()
  }, leaseMs / 3)
  return {
    lost: lost.signal,
    /** Releases the lease. No process can send for the next `restMs` milliseconds. */
    async release(restMs: number): Promise<void> {
      clearInterval(renewing)
      if (restMs > 0) await extend(restMs)
      else await retryOnLockConflict(() => db.deleteFrom('mailLease').where('heldBy', '=', heldBy).execute())
    },
  }
}
