// What a Galera cluster needs beyond one server. docs/cluster.md gives the reasons.
import {hash} from 'node:crypto'
import {type Kysely, type KyselyPlugin, SelectQueryNode, type TransactionBuilder} from 'kysely'
import {type Clock, newId} from '#lib'
import {inBatches} from './batches.ts'
import type {Database, Writer} from './database.ts'
import {inCluster} from './dialect-server.ts'
import {noAnswer, outlastFailure} from './dialect-server-errors.ts'

/** A locking query must select the key of its table, so that the row has the same name on every node. */
export type Lockable = {id?: unknown; keyHash?: unknown; accountId?: unknown}

/**
 * Other nodes learn of writes, not of locks. So a stand-in for each locked row is inserted and deleted again: nothing
 * stays, but of two transactions that hold the same row on different nodes only one can commit.
 */
export function announceLocks(db: Writer): KyselyPlugin {
  let table = ''
  return {
    transformQuery({node}) {
      if (SelectQueryNode.is(node)) table = JSON.stringify(node.from?.froms[0])
      return node
    },
    async transformResult({result}) {
      const names = new Set(result.rows.map((row) => `${table} ${row.id ?? row.keyHash ?? row.accountId}`))
      const ids = [...names].map((name) => `#${hash('sha256', name, 'base64url').slice(0, 25)}`)
      await inBatches(ids, async (some) => {
        const standIns = some.map((id) => ({id, at: ''}))
        await db.insertInto('submission').values(standIns).execute()
        await db.deleteFrom('submission').where('id', 'in', some).execute()
      })
      return result
    },
  }
}

type Receipt = {id: string; at: string}

/**
 * Runs a transaction. A commit may have reached the other nodes although its own node failed to say so. Each therefore
 * carries a receipt, and an error that allows another try is thrown only when it is certain that nothing was stored.
 */
export async function withKnownOutcome<T>(
  {db, clock}: {db: Kysely<Database>; clock: Clock},
  transaction: TransactionBuilder<Database>,
  act: (db: Writer) => Promise<T>,
): Promise<T> {
  let sent: {receipt: Receipt; result: T} | undefined
  try {
    return await transaction.execute(async (writer) => {
      const result = await act(writer)
      if (!inCluster(db)) return result
      const receipt = {id: newId(), at: clock.now()}
      await writer.insertInto('submission').values(receipt).execute()
      sent = {receipt, result}
      return result
    })
  } catch (error) {
    if (sent && (await wasCommitted(db, sent.receipt))) return sent.result
    throw error
  }
}

/** Looking would not do, because the commit may still be on its way. Taking the receipt's id shuts it out for good. */
const wasCommitted = (db: Kysely<Database>, {id, at}: Receipt): Promise<boolean> =>
  outlastFailure(async () => {
    await db.insertInto('submission').values({id, at, location: 'void'}).onDuplicateKeyUpdate({id}).execute()
    const row = await db.selectFrom('submission').select('location').where('id', '=', id).executeTakeFirstOrThrow()
    return row.location === null
  }).catch((cause) => {
    throw noAnswer('the database did not say whether the change was stored', cause)
  })
