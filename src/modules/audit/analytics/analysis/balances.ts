// Tests of balances, and of debits against credits.
import {arabicDigits} from '#thai'
import {
  buildSkippedRowsRemark,
  countLedgerRowsWhere,
  flagRowsWhere,
  groupAdjacentLines,
  type LedgerTest,
} from './book.ts'

/**
 * The normal balance side by account class: 1 (debit) for assets and expenses, and -1 (credit) for liabilities, equity
 * and revenue.
 */
const sides: Record<string, number> = {1: 1, 2: -1, 3: -1, 4: -1, 5: 1}

/** Matches the names of contra-asset accounts, such as allowances and accumulated depreciation. */
const contra = /ค่าเผื่อ|(ค่าเสื่อม|ค่าตัดจำหน่าย|ด้อยค่า).*สะสม|คสส|คตส|คส\.?สะสม/

/**
 * Returns an account's normal balance side (1 for debit, -1 for credit) from the first digit of its code, or NaN if the
 * digit is not an account class.
 */
export function getNormalBalanceSide(account: string, name: string): number {
  const kind = arabicDigits(account).charAt(0)
  return kind === '1' && contra.test(name) ? -1 : (sides[kind] ?? Number.NaN)
}

export const abnormalBalancesTest: LedgerTest = {
  kinds: ['trialBalance'],
  reads: ['side', 'amount'],
  find(book) {
    const rows = countLedgerRowsWhere(book, (line) => Number.isNaN(book.side[line]))
    return {
      hits: flagRowsWhere(
        book,
        (line) => book.side[line]! * book.amount[line]! < 0,
        (line) => ({side: book.side[line]! > 0 ? 'debit' : 'credit'}),
      ),
      said: buildSkippedRowsRemark('noClass', rows),
    }
  },
}

export const balanceFootingTest: LedgerTest = {
  kinds: ['trialBalance'],
  reads: ['difference'],
  find: (book) => ({
    hits: flagRowsWhere(
      book,
      (line) => Math.abs(book.difference[line]!) > 0,
      (line) => ({difference: book.difference[line]!}),
    ),
  }),
}

export const unbalancedVouchersTest: LedgerTest = {
  kinds: ['vouchers'],
  reads: ['number', 'net'],
  find: async (book) => ({
    hits: groupAdjacentLines(await book.sorted([book.number]), (a, b) => book.number[a] === book.number[b], 1)
      .map((lines) => ({lines, note: {difference: lines.reduce((sum, line) => sum + (book.net[line] || 0), 0)}}))
      .filter(({note}) => note.difference !== 0),
  }),
}
