// Reads a column that marks each amount as a debit or a credit, as exports of SAP and GFMIS do with S and H.

import {readJson} from '#lib'
import {
  type Column,
  cleanCell,
  formatRowPositions,
  type ImportRemark,
  isBlankOrDash,
  normaliseForMatching,
  type TableRow,
  truncateAndMaskIds,
} from '#lib/tables'
import {formatBaht} from '#thai'
import type {LedgerKind} from './ledger.ts'
import type {NewLedgerRow} from './tables.ts'

export type LedgerSide = 'debit' | 'credit'
type MarkedRow = Pick<NewLedgerRow, 'place' | 'amount' | 'debit' | 'credit' | 'unread'> & {side?: LedgerSide}

export const sideWords = {debit: '(?:เดบิต|เดบิท|debit|dr)', credit: '(?:เครดิต|เครดิท|credit|cr)'}

/** The marks as letters or words. S and H are SAP's German Soll and Haben. */
const words = {debit: `(?:${sideWords.debit}|d|db|deb|s|soll|ด)`, credit: `(?:${sideWords.credit}|c|cred|h|haben|ค)`}
/** SAP's standard posting keys for customers, vendors, the general ledger, assets and materials. */
const postingKeys = {debit: '(?:0[1-9]|2[1-9]|40|70|8[0-9])', credit: '(?:1[1-9]|3[1-9]|50|75|9[0-9])'}
/** A cell may hold a code and its meaning, such as `S - Debit`. */
const markPattern = (side: LedgerSide) =>
  new RegExp(`^(?:${postingKeys[side]}${words[side]}?|(?:ด้าน|ยอด)?${words[side]}{1,2})$`)
const markPatterns = {debit: markPattern('debit'), credit: markPattern('credit')}

function readSideMark(text: string): LedgerSide | undefined {
  const mark = normaliseForMatching(text)
  return (['debit', 'credit'] as const).find((side) => markPatterns[side].test(mark))
}

const bothSides = `(?:${words.debit}(?:หรือ|or)?${words.credit}|${words.credit}(?:หรือ|or)?${words.debit})`

export const sideMarkColumn: Column<'side'> = {
  field: 'side',
  heading: 'เครื่องหมายเดบิต/เครดิต',
  also: [
    new RegExp(`^(?:ตัวบ่งชี้|ตัวระบุ|รหัส|ประเภท|ด้าน)?${bothSides}(?:ind(?:ic(?:ator)?)?|flag|code|mark|type)?$`),
    'SHKZG',
    'DRCRK',
  ],
  fallback: [/^(?:pk|bschl|p(?:o?st(?:in)?g?)ke?y|(?:คีย์|รหัส)(?:การ)?ผ่านรายการ|ด้าน(?:บัญชี)?|side)$/],
  kind: {
    name: 'ledger-side',
    all: (['debit', 'credit'] as const).map((value) => ({value, label: {key: `ledger.column.${value}`}})),
    read: (text) => readSideMark(text) ?? {problem: {key: 'form.choiceUnknown'}, hint: null},
  },
  // Most numbers of two digits are posting keys, so only the usual ones suggest that a column holds marks.
  holds: (text) => readSideMark(text) !== undefined && /\p{L}|^(?:01|21|31|40|50)$/u.test(text),
  isSign: true,
}

/**
 * How a ledger's marks give its amounts their signs.
 * - `hasSignedCredits`: most credits are written negative, so the sign only repeats the mark. Otherwise a negative amount
 * reverses its side, as it does in a column of debits or credits.
 * - `direction` is -1 if the ledger is a list whose entries are credits, such as payments from a bank account.
 * - `fillsSides`: the amounts go into `debit` and `credit`, as if the file had those two columns.
 */
export type SideMarks = {hasSignedCredits: boolean; direction: 1 | -1; fillsSides: boolean}

/** Creates a reader that notes whether each row is a debit or a credit, and infers from all rows what the marks mean. */
export function createSideMarkReader(kind: LedgerKind) {
  const fillsSides = kind === 'vouchers'
  const sums = {debit: 0, credit: 0}
  const places = {blank: [] as number[], unknown: [] as number[]}
  const signed = {negativeDebits: [] as number[], negativeCredits: [] as number[], positiveCredits: [] as number[]}
  const unknownMarks = new Set<string>()
  let isUsed = false

  /** Makes the amount unreadable if its side is unknown, and passes that on to the sides that it would have filled. */
  function leaveAmount(row: MarkedRow, text: string, sides: LedgerSide[]) {
    const cells = ['amount', ...(fillsSides ? sides : [])].map((field) => [field, text])
    Object.assign(row, {
      amount: null,
      unread: JSON.stringify({...readJson(row.unread ?? '{}'), ...Object.fromEntries(cells)}),
    })
  }

  return {
    read(row: MarkedRow, {values, written}: Pick<TableRow, 'values' | 'written'>): void {
      const hasOwnSides = fillsSides && ('debit' in values || 'credit' in values)
      if (!('side' in values && 'amount' in values) || hasOwnSides) return
      isUsed = true
      const side = (values.side || null) as LedgerSide | null
      const {amount, place} = row
      if (amount === null) {
        const text = row.unread && readJson(row.unread).amount
        if (text) leaveAmount(row, text, side ? [side] : ['debit', 'credit'])
      } else if (side) {
        row.side = side
        sums[side] += amount
        if (amount < 0) signed[side === 'debit' ? 'negativeDebits' : 'negativeCredits'].push(place)
        else if (amount > 0 && side === 'credit') signed.positiveCredits.push(place)
      } else if (amount !== 0) {
        const mark = truncateAndMaskIds(cleanCell(written.side), 20)
        places[isBlankOrDash(mark) ? 'blank' : 'unknown'].push(place)
        if (!isBlankOrDash(mark) && unknownMarks.size < 5) unknownMarks.add(mark)
        leaveAmount(row, `${formatBaht(amount)} (${isBlankOrDash(mark) ? '?' : mark})`, ['debit', 'credit'])
      }
    },
    /** Returns null as `marks` if no row was read with a column of marks. */
    finish(sheets: readonly string[]): {marks: SideMarks | null; remarks: ImportRemark[]} {
      if (!isUsed) return {marks: null, remarks: []}
      const hasSignedCredits = signed.negativeCredits.length > signed.positiveCredits.length
      const {debit} = sums
      const credit = hasSignedCredits ? -sums.credit : sums.credit
      const direction = credit > debit && kind === 'payments' ? -1 : 1
      const reversed = [...signed.negativeDebits, ...signed[hasSignedCredits ? 'positiveCredits' : 'negativeCredits']]
      const aboutRows = (name: string, some: number[], more = {}) =>
        some.length > 0
          ? [
              {
                key: `ledger.remark.marks.${name}`,
                values: {count: some.length, rows: formatRowPositions(some, sheets), ...more},
              },
            ]
          : []
      const net = direction * (debit - credit)
      const messages = [
        {key: `ledger.remark.marks.${direction > 0 ? 'net' : 'netCredit'}`, values: {debit, credit, net}},
        ...(hasSignedCredits ? [{key: 'ledger.remark.marks.signed'}] : []),
        ...aboutRows(
          'reversed',
          reversed.sort((a, b) => a - b),
        ),
        ...aboutRows('blank', places.blank),
        ...aboutRows('unknown', places.unknown, {marks: [...unknownMarks].join(', ')}),
      ]
      return {marks: {hasSignedCredits, direction, fillsSides}, remarks: messages.map((problem) => ({problem}))}
    },
  }
}

/** Gives a row's amount the sign of its mark, and removes the mark, which is not stored. */
export function applySideMark<Row extends MarkedRow>({side, ...row}: Row, marks: SideMarks) {
  if (!side || row.amount === null) return row
  const posted = side === 'credit' && marks.hasSignedCredits ? 0 - row.amount : row.amount
  const amount = marks.direction * (side === 'debit' ? posted : -posted) || 0
  return {...row, amount, ...(marks.fillsSides && {[side]: posted})}
}
