import type {Reader} from '../../platform/db/database.ts'
import {noun} from '../../platform/noun.ts'
import type {LedgerRowTable} from './tables.ts'

/** Whoever may read a ledger may read its history and download its file. Each download is recorded. */
export const ledgers = noun('ledger', {
  subject: 'Ledger',
  event: 'audit.ledger',
  name: 'title',
  page: {
    label: 'ledger.one',
    words: 'ledger',
    table: 'ledger',
    href: (id) => `/audit/ledgers/${id}`,
    confidential: true,
  },
  // where it stands; how it was read; the event's type, actor and day
  untold: ['engagementId', 'state', 'jobId', 'fields', 'sheets', 'confirmedOn', 'confirmedByName'],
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
