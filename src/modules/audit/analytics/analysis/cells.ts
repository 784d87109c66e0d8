// Ledger tests that flag rows with empty or unreadable cells, which other tests cannot evaluate.
import {type LedgerField, ledgerKinds} from '../ledger/ledger.ts'
import {type LedgerTest, rowsWhere, type Shape} from './book.ts'

/** The fields that every row should have. A balance may be left empty, and so may the party of an account's line. */
export function filledFields({kind, fields}: Shape): LedgerField[] {
  const filled: LedgerField[] =
    kind === 'trialBalance' ? ['account'] : ['number', 'day', kind === 'vouchers' ? 'account' : 'party', 'amount']
  return filled.filter((field) => fields.includes(field) && !(kind === 'advances' && field === 'amount'))
}

const marked = (column: 'empty' | 'unread'): LedgerTest => ({
  kinds: ledgerKinds,
  reads: [column],
  find: (book) => ({hits: rowsWhere(book, (line) => book[column][line] === 1)}),
})

export const emptyCells = marked('empty')
export const unreadCells = marked('unread')
