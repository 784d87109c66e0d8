import {setTimeout as pause} from 'node:timers/promises'
import type {Kysely} from 'kysely'
import {newId} from '#lib'
import type {Database} from './database.ts'
import {isDatabaseServer, isLockConflictError} from './dialect.ts'

const recheckMs = 5000
const probeTimeoutMs = 3000
/**
 * The number of test rows written to the embedded database: about 120 KB, more than a sign-in writes. A single page
 * might still fit into the write-ahead log when real writes no longer do.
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
    // A timeout counts as failure on a server, which blocks when its disk is full. The embedded database blocks only
    // during a long transaction, such as an import.
    answer = Promise.race([attempt, pause(probeTimeoutMs, !isDatabaseServer(db), {ref: false})])
    return answer
  }
}
