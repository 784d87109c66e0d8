import {setTimeout as pause} from 'node:timers/promises'
import type {Kysely} from 'kysely'
import {newId} from '#lib'
import type {Database} from './database.ts'
import {isBusy, isServer} from './dialect.ts'

const recheckMs = 5000
const patienceMs = 3000
/** Some 120 KB, more than a sign-in writes, because a single page may still fit into the embedded database's log. */
const embeddedRows = 150
const location = 'ก'.repeat(255)

/** Tells whether the database takes writes. However often it is asked, it tries once in `recheckMs`, and leaves no row. */
export function writeProbe(db: Kysely<Database>): (now: string) => Promise<boolean> {
  let answer = Promise.resolve(true)
  let triedAt = 0
  let isUnderWay = false
  return (at) => {
    if (isUnderWay || Math.abs(Date.parse(at) - triedAt) < recheckMs) return answer
    triedAt = Date.parse(at)
    isUnderWay = true
    const ids = Array.from({length: isServer(db) ? 1 : embeddedRows}, () => newId())
    const rows = ids.map((id) => ({id, accountId: null, at, location}))
    const attempt = db
      .transaction()
      .execute(async (tx) => {
        await tx.insertInto('submission').values(rows).execute()
        await tx.deleteFrom('submission').where('id', 'in', ids).execute()
      })
      .then(() => true, isBusy)
      .finally(() => {
        isUnderWay = false
      })
    // a server waits for room on its disk; the embedded database waits only for a long change, such as an import
    answer = Promise.race([attempt, pause(patienceMs, !isServer(db), {ref: false})])
    return answer
  }
}
