// A lease row ensures that only one process migrates or restores at a time, even on a cluster. A second row, which
// never expires, marks a restore as in progress until it has finished.
import {constants} from 'node:os'
import {setTimeout as pause} from 'node:timers/promises'
import {type Kysely, sql} from 'kysely'
import {newId, once} from '#lib'
import {acquireProcessLock} from './atomic-migration.ts'
import type {Database, Reader} from './database.ts'
import {isDuplicateKeyError, isMissingTableError} from './dialect.ts'
import {retryOnLockConflict} from './try-again.ts'

/** Extends the lease. @throws Error if another program has taken it over */
export type RenewLease = () => Promise<void>

/**
 * Acquires the migration lease and holds it while `act` runs. `act` must call `renew` before each step, so that it
 * stops if the lease is lost.
 */
export async function withMigrationLease<T>(
  db: Kysely<Database>,
  act: (renew: RenewLease) => Promise<T>,
  {leaseMs = 120_000, onWait = () => {}} = {},
): Promise<T> {
  const announce = once(async () => onWait())
  const wait = () => announce().then(() => pause(500))
  for (;;) {
    const lock = await acquireProcessLock(db)
    if (lock !== 'busy')
      return withLeaseRow(db, act, {leaseMs, wait, isAlone: lock !== null}).finally(() => lock?.close())
    await wait()
  }
}

/**
 * Options for acquiring the lease. `isAlone` means that this process holds the file lock, so any existing lease row
 * belongs to a dead process.
 */
type LeaseOptions = {leaseMs: number; wait(): Promise<void>; isAlone: boolean}

async function withLeaseRow<T>(
  db: Kysely<Database>,
  act: (renew: RenewLease) => Promise<T>,
  terms: LeaseOptions,
): Promise<T> {
  const {leaseMs, isAlone} = terms
  const owner = newId()
  const until = () => new Date(Date.now() + leaseMs).toISOString()
  await sql`create table if not exists migration_lease (name varchar(20) primary key, owner char(26), until varchar(24))`.execute(
    db,
  )
  while (!(await retryOnLockConflict(() => tryAcquireLease(db, owner, until())))) await waitForOtherLease(db, terms)
  async function renew() {
    const {numAffectedRows} = await retryOnLockConflict(() =>
      sql`update migration_lease set until = ${until()} where owner = ${owner}`.execute(db),
    )
    if (!numAffectedRows) throw new Error('another program has taken over the migration or restore of this database')
  }
  // Renew the lease during long steps. A lost lease is reported by the `renew` call before the next step.
  const timer = setInterval(() => renew().catch(() => {}), leaseMs / 12)
  // Ignore a failed release: the lease expires anyway, and an error from `act` must not be hidden.
  const release = () =>
    retryOnLockConflict(() => sql`delete from migration_lease where owner = ${owner}`.execute(db)).catch(() => {})
  const quit = (signal: NodeJS.Signals) =>
    Promise.race([release(), pause(3000)]).then(() => process.exit(128 + constants.signals[signal]))
  const signals = isAlone ? [] : (['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  for (const signal of signals) process.on(signal, quit)
  try {
    return await act(renew)
  } finally {
    clearInterval(timer)
    await release()
    for (const signal of signals) process.off(signal, quit)
  }
}

/**
 * Waits until another process renews or releases its lease. A lease that is not renewed within `leaseMs` is deleted,
 * regardless of its stored expiry time.
 */
async function waitForOtherLease(db: Kysely<Database>, {leaseMs, wait, isAlone}: LeaseOptions): Promise<void> {
  const query = sql<{until: string}>`select until from migration_lease where name = 'migrate'`
  const read = async () => (await query.execute(db)).rows[0]?.until ?? ''
  const until = await read()
  const deadline = performance.now() + leaseMs
  while (!isAlone && performance.now() < deadline && until >= new Date().toISOString()) {
    await wait()
    if ((await read()) !== until) return
  }
  await retryOnLockConflict(() =>
    sql`delete from migration_lease where name = 'migrate' and coalesce(until, '') = ${until}`.execute(db),
  )
}

async function tryAcquireLease(db: Kysely<Database>, owner: string, until: string): Promise<boolean> {
  try {
    await sql`insert into migration_lease (name, owner, until) values ('migrate', ${owner}, ${until})`.execute(db)
    return true
  } catch (error) {
    if (isDuplicateKeyError(error)) return false
    throw error
  }
}

/**
 * Whether a restore is running or was interrupted, in which case nothing else may use the database. Costs one read by
 * primary key.
 */
export async function isRestoring(db: Reader): Promise<boolean> {
  try {
    return (await sql`select name from migration_lease where name = 'restore'`.execute(db)).rows.length > 0
  } catch (error) {
    if (isMissingTableError(error)) return false
    throw error
  }
}

export const setRestoreInProgressFlag = (db: Kysely<Database>) =>
  sql`insert into migration_lease (name) values ('restore')`.execute(db)

export const clearRestoreInProgressFlag = (db: Kysely<Database>) =>
  sql`delete from migration_lease where name = 'restore'`.execute(db)
