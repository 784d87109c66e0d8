// Ledger tests that flag rows with empty or unreadable cells, which other tests cannot evaluate.
import {type LedgerField, ledgerKinds} from '../ledger/ledger.ts'
import {flagRowsWhere, type LedgerKindAndFields, type LedgerTest} from './book.ts'

/**
 * Lists the fields that should be filled in on every row of this ledger. Balances are not required, and neither is the
 * counterparty in vouchers and trial balances.
 */
export function listExpectedLedgerFields({kind, fields}: LedgerKindAndFields): LedgerField[] {
  const filled: LedgerField[] =
    kind === 'trialBalance' ? ['account'] : ['number', 'day', kind === 'vouchers' ? 'account' : 'party', 'amount']
  return filled.filter((field) => fields.includes(field) && !(kind === 'advances' && field === 'amount'))
}

const createCellFlagTest = (column: 'empty' | 'unread'): LedgerTest => ({
  kinds: ledgerKinds,
  reads: [column],
  find: (book) => ({hits: flagRowsWhere(book, (line) => book[column][line] === 1)}),
})

export const emptyCellsTest = createCellFlagTest('empty')
export const unreadableCellsTest = createCellFlagTest('unread')
