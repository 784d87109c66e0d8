// Tests of balances, and of debits against credits.
import {arabicDigits} from '#thai'
import {countWhere, type LedgerTest, remarkOn, rowsWhere, runs} from './book.ts'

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
export function sideOf(account: string, name: string): number {
  const kind = arabicDigits(account).charAt(0)
  return kind === '1' && contra.test(name) ? -1 : (sides[kind] ?? Number.NaN)
}

export const abnormalBalances: LedgerTest = {
  kinds: ['trialBalance'],
  reads: ['side', 'amount'],
  find(book) {
    const rows = countWhere(book, (line) => Number.isNaN(book.side[line]))
    return {
      hits: rowsWhere(
        book,
        (line) => book.side[line]! * book.amount[line]! < 0,
        (line) => ({side: book.side[line]! > 0 ? 'debit' : 'credit'}),
      ),
      said: remarkOn('noClass', rows),
    }
  },
}

export const unfooted: LedgerTest = {
  kinds: ['trialBalance'],
  reads: ['difference'],
  find: (book) => ({
    hits: rowsWhere(
      book,
      (line) => Math.abs(book.difference[line]!) > 0,
      (line) => ({difference: book.difference[line]!}),
    ),
  }),
}

export const unbalanced: LedgerTest = {
  kinds: ['vouchers'],
  reads: ['number', 'net'],
  find: async (book) => ({
    hits: runs(await book.sorted([book.number]), (a, b) => book.number[a] === book.number[b], 1)
      .map((lines) => ({lines, note: {difference: lines.reduce((sum, line) => sum + (book.net[line] || 0), 0)}}))
      .filter(({note}) => note.difference !== 0),
  }),
}
