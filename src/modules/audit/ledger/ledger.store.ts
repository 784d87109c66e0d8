import {sql} from 'kysely'
import {entity, insertMany, type Reader, type Writer} from '#core'
import type {LedgerRowTable} from './tables.ts'

/** Whoever may read a ledger may read its history and download its file. Each download is recorded. */
export const ledgers = entity('ledger', {
  subject: 'Ledger',
  event: 'audit.ledger',
  name: 'title',
  page: {
    label: 'ledger.one',
    messages: 'ledger',
    table: 'ledger',
    href: (id) => `/audit/ledgers/${id}`,
    confidential: true,
  },
  as: {total: 'totalAmount', controlTotal: 'controlAmount'},
  // where it stands; how it was read; the event's type, actor and day
  unlogged: ['engagementId', 'state', 'jobId', 'fields', 'sheets', 'confirmedOn', 'confirmedByName'],
})

/** At most some hundred at a time, in the order of the file. */
export const rowsAt = async (db: Reader, ledgerId: string, lines: readonly number[]): Promise<LedgerRowTable[]> =>
  lines.length === 0
    ? []
    : db
        .selectFrom('ledgerRow')
        .selectAll()
        .where('ledgerId', '=', ledgerId)
        .where('line', 'in', lines)
        .orderBy('line')
        .execute()

export function rowsAfter(db: Reader, ledgerId: string, query: {after: number; unread: boolean}, most: number) {
  const rows = db.selectFrom('ledgerRow').selectAll().where('ledgerId', '=', ledgerId).where('line', '>', query.after)
  return (query.unread ? rows.where('unread', 'is not', null) : rows).orderBy('line').limit(sql.lit(most)).execute()
}

export const insertRows = (db: Writer, rows: readonly LedgerRowTable[]) => insertMany(db, 'ledgerRow', rows)

const deletedAtOnce = 5000

/** @returns whether there were any */
export async function deleteSomeRows(db: Writer, ledgerId: string): Promise<boolean> {
  const [first] = await rowsAfter(db, ledgerId, {after: 0, unread: false}, 1)
  if (!first) return false
  await db
    .deleteFrom('ledgerRow')
    .where('ledgerId', '=', ledgerId)
    .where('line', '<', first.line + deletedAtOnce)
    .execute()
  return true
}
