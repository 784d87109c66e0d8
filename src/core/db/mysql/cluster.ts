// Row locking and commit checks for a Galera cluster. See docs/operating/cluster.md for the reasons.
import {hash} from 'node:crypto'
import {
  ColumnNode,
  type Kysely,
  type KyselyPlugin,
  ReferenceNode,
  SelectQueryNode,
  sql,
  TableNode,
  type TransactionBuilder,
} from 'kysely'
import {type Clock, newId} from '#lib'
import {inBatches} from '../batches.ts'
import {camelCase, snakeCase} from '../camel-case.ts'
import type {Database, Writer} from '../database.ts'
import {columnsOfTable} from '../schema-file.ts'
import {isGaleraCluster} from './dialect.ts'
import {databaseTimeoutError, retryDuringFailover} from './errors.ts'

/**
 * The result row of a query that locks rows. The query must select the table's key column, so that the row can be
 * identified on every node of the database cluster.
 */
export type LockableRow = {id?: unknown; keyHash?: unknown; accountId?: unknown}

/** Tables whose triggers reject every update. */
const appendOnlyTables = new Set([
  'follow_up',
  'holiday_change',
  'holiday_year',
  'issued_paper',
  'office_parameter',
  'rule_result_past',
  'setting',
  'sign_off',
])

const firstColumn = (table: string, names: string[]) => names.find((name) => columnsOfTable(table)?.includes(name))

/**
 * Returns a column of the table that is suitable for a dummy update, if any. Galera replicates writes but not locks, so
 * a row is locked across the cluster by changing this column and changing it back.
 */
export const findColumnForDummyUpdate = (table: string): string | undefined =>
  appendOnlyTables.has(table) ? undefined : firstColumn(table, ['version', 'recorded_at', 'stored_at', 'last_at'])

/** Returns the table that a locking query locks: the table whose `id` it selects, which may be a joined table. */
function lockedTable({selections = [], from}: SelectQueryNode): string {
  const columns = selections.map(({selection}) => selection).filter(ReferenceNode.is)
  const node = columns.find(({column}) => ColumnNode.is(column) && column.column.name === 'id')?.table ?? from?.froms[0]
  const table = node && TableNode.is(node) ? snakeCase(node.table.identifier.name) : ''
  if (!columnsOfTable(table)) throw new Error('a lock must name its table, without an alias')
  return table
}

/**
 * Returns a plugin that makes row locks effective across the cluster. Galera replicates writes but not locks, so each
 * locked row gets a write with no lasting effect. Of two transactions that lock a row on different nodes, only one can
 * then commit.
 */
export function replicateRowLocks(db: Writer): KyselyPlugin {
  let table = ''
  return {
    transformQuery({node}) {
      if (SelectQueryNode.is(node)) table = lockedTable(node)
      return node
    },
    async transformResult({result}) {
      const key = firstColumn(table, ['id', 'key_hash', 'account_id']) ?? 'id'
      const keys = new Set(result.rows.map((row) => row[camelCase(key)]))
      if (keys.has(undefined)) throw new Error(`a lock must select ${table}.${key}`)
      const column = findColumnForDummyUpdate(table)
      await inBatches([...keys], (some) =>
        column ? touchRows(db, {table, key, column}, some) : writeLockPlaceholders(db, table, some),
      )
      return result
    },
  }
}

/**
 * Makes Galera replicate a write to these rows while leaving their data unchanged. Galera skips updates that change
 * nothing, so one column is flipped and then flipped back. Both flips happen in one statement, so no other statement
 * sees the flipped value. Query plugins are bypassed, because this write needs no audit event.
 */
function touchRows(db: Writer, {table, key, column}: Record<'table' | 'key' | 'column', string>, keys: unknown[]) {
  const value = sql.id(table, column)
  const turned = column === 'version' ? sql`-1 - ${value}` : sql`reverse(${value})`
  return sql`insert into ${sql.id(table)}
    select own.* from ${sql.id(table)} as own, (select 1 union all select 2) as twice
    where ${sql.id('own', key)} in (${sql.join(keys)})
    on duplicate key update ${value} = ${turned}`.execute(db.withoutPlugins())
}

/**
 * Makes row locks visible to other cluster nodes when the locked rows cannot be updated. For each row, it inserts and
 * deletes a placeholder. Two transactions that lock the same row then conflict, but a transaction that only updates the
 * row does not.
 */
async function writeLockPlaceholders(db: Writer, table: string, keys: unknown[]): Promise<void> {
  const ids = keys.map((key) => `#${hash('sha256', `${table} ${key}`, 'base64url').slice(0, 25)}`)
  const standIns = ids.map((id) => ({id, at: ''}))
  await db.insertInto('submission').values(standIns).execute()
  await db.deleteFrom('submission').where('id', 'in', ids).execute()
}

type Receipt = {id: string; at: string}

/**
 * Runs a transaction and finds out whether it committed, even if its cluster node fails during the commit. Each
 * transaction inserts a receipt row for this purpose. A retryable error is thrown only when it is certain that nothing
 * was stored.
 */
export async function transactWithCommitCheck<T>(
  {db, clock}: {db: Kysely<Database>; clock: Clock},
  transaction: TransactionBuilder<Database>,
  act: (db: Writer) => Promise<T>,
): Promise<T> {
  let sent: {receipt: Receipt; result: T} | undefined
  try {
    return await transaction.execute(async (writer) => {
      const result = await act(writer)
      if (!isGaleraCluster(db)) return result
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

/**
 * Finds out whether a transaction committed despite an error, by looking for the marker row (`Receipt`) that it
 * inserted. A missing row proves nothing, because the commit may still be on its way from another node. So this first
 * tries to insert a row with the same ID, which stops the transaction from committing later.
 */
const wasCommitted = (db: Kysely<Database>, {id, at}: Receipt): Promise<boolean> =>
  retryDuringFailover(async () => {
    await db.insertInto('submission').values({id, at, location: 'void'}).onDuplicateKeyUpdate({id}).execute()
    const row = await db.selectFrom('submission').select('location').where('id', '=', id).executeTakeFirstOrThrow()
    return row.location === null
  }).catch((cause) => {
    throw databaseTimeoutError('the database did not say whether the change was stored', cause)
  })
