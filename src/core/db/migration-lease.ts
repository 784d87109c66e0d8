// A lease row makes programs that migrate or restore take turns, even on a cluster. A second row, which never expires,
// marks a restore from before its first change until after its last.
import {setTimeout as pause} from 'node:timers/promises'
import {type Kysely, sql} from 'kysely'
import {newId} from '#lib'
import type {Database, Reader} from './database.ts'
import {isDuplicate, isNoTable} from './dialect.ts'
import {tryAgain} from './try-again.ts'

/** Extends the lease. @throws Error if another program has taken it over */
export type Renew = () => Promise<void>

/** Waits for the lease and holds it while `act` runs, which calls `renew` before each step so as to stop once it is lost. */
export async function withLease<T>(
  db: Kysely<Database>,
  act: (renew: Renew) => Promise<T>,
  leaseMs = 120_000,
): Promise<T> {
  const owner = newId()
  const until = () => new Date(Date.now() + leaseMs).toISOString()
  await sql`create table if not exists migration_lease (name varchar(20) primary key, owner char(26), until varchar(24))`.execute(
    db,
  )
  while (!(await tryAgain(() => take(db, owner, until())))) await pause(500)
  async function renew() {
    const {numAffectedRows} = await tryAgain(() =>
      sql`update migration_lease set until = ${until()} where owner = ${owner}`.execute(db),
    )
    if (!numAffectedRows) throw new Error('another program has taken over the migration or restore of this database')
  }
  // for long steps; a failure shows before the next one
  const timer = setInterval(() => renew().catch(() => {}), leaseMs / 12)
  try {
    return await act(renew)
  } finally {
    clearInterval(timer)
    await tryAgain(() => sql`delete from migration_lease where owner = ${owner}`.execute(db))
  }
}

async function take(db: Kysely<Database>, owner: string, until: string): Promise<boolean> {
  await sql`delete from migration_lease where until < ${new Date().toISOString()}`.execute(db)
  try {
    await sql`insert into migration_lease (name, owner, until) values ('migrate', ${owner}, ${until})`.execute(db)
    return true
  } catch (error) {
    if (isDuplicate(error)) return false
    throw error
  }
}

/** Whether a restore is under way or was broken off. Nothing else may use the database then. One read by primary key. */
export async function isRestoring(db: Reader): Promise<boolean> {
  try {
    return (await sql`select name from migration_lease where name = 'restore'`.execute(db)).rows.length > 0
  } catch (error) {
    if (isNoTable(error)) return false
    throw error
  }
}

export const markRestoring = (db: Kysely<Database>) =>
  sql`insert into migration_lease (name) values ('restore')`.execute(db)

export const unmarkRestoring = (db: Kysely<Database>) =>
  sql`delete from migration_lease where name = 'restore'`.execute(db)
