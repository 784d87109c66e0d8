import {setTimeout as pause} from 'node:timers/promises'
import type {Kysely} from 'kysely'
import {newId} from '#lib'
import type {Database} from './database.ts'
import {isDatabaseServer, isLockConflictError} from './dialect.ts'

const recheckMs = 5000
const probeTimeoutMs = 3000
/**
 * How many rows the health check writes to the embedded database. They total about 120 KB, which is more than a sign-in
 * writes. A tiny test write could still fit into the write-ahead log when there is no room left for real writes.
 */
const embeddedRows = 150
const location = 'ก'.repeat(255)

/**
 * Creates a health check for whether the database accepts writes. It makes at most one test write per `recheckMs` and
 * leaves no rows behind.
 */
export function createWriteProbe(db: Kysely<Database>): (now: string) => Promise<boolean> {
  let answer = Promise.resolve(true)
  let triedAt = 0
  let isUnderWay = false
  return (at) => {
    if (isUnderWay || Math.abs(Date.parse(at) - triedAt) < recheckMs) return answer
    triedAt = Date.parse(at)
    isUnderWay = true
    const ids = Array.from({length: isDatabaseServer(db) ? 1 : embeddedRows}, () => newId())
    const rows = ids.map((id) => ({id, accountId: null, at, location}))
    const attempt = db
      .transaction()
      .execute(async (tx) => {
        await tx.insertInto('submission').values(rows).execute()
        await tx.deleteFrom('submission').where('id', 'in', ids).execute()
      })
      .then(() => true, isLockConflictError)
      .finally(() => {
        isUnderWay = false
      })
    // On a database server, a test write that times out counts as failed, because a server blocks when its disk is
    // full. On the embedded database it counts as successful, because that blocks only during a long transaction such
    // as an import.
    answer = Promise.race([attempt, pause(probeTimeoutMs, !isDatabaseServer(db), {ref: false})])
    return answer
  }
}
