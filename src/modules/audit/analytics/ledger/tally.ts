// Finishes the rows of a ledger in the order of its file, and sums up what it is tied and known by.
import {createHash} from 'node:crypto'
import {Refusal} from '#lib'
import type {Remark} from '#lib/tables'
import {ledgerFields, moneyFields, totalField} from './ledger.ts'
import type {RowRead, RowsRead} from './read-rows.ts'
import type {NewLedgerRow} from './tables.ts'

export function tally(ledgerId: string, {fields: present, turned}: Pick<RowsRead, 'fields' | 'turned'>) {
  const hasSides = present.includes('debit') || present.includes('credit')
  const isDerived = hasSides && !present.includes('amount')
  const fields = ledgerFields.filter((field) => present.includes(field) || (isDerived && field === 'amount'))
  const hash = createHash('sha256')
  const sums = {opening: 0, debit: 0, credit: 0, amount: 0}
  let rowCount = 0
  let unreadCount = 0
  let size = 0
  let firstDay: string | null | undefined
  let lastDay: string | null | undefined
  return {
    /** @throws Refusal invalid when its sums would no longer be exact */
    add(read: RowRead): NewLedgerRow {
      const row = {ledgerId, line: ++rowCount, ...read}
      for (const field of turned) row[field] &&= -row[field]
      if (isDerived && !/"(?:opening|debit|credit)":/.test(row.unread ?? ''))
        row.amount = (row.opening ?? 0) + (row.debit ?? 0) - (row.credit ?? 0)
      for (const field of moneyFields) {
        sums[field] += row[field] ?? 0
        size += Math.abs(row[field] ?? 0)
      }
      if (!Number.isSafeInteger(size)) throw new Refusal('invalid', {key: 'ledger.problem.sumTooLarge'})
      if (row.unread) unreadCount += 1
      if (row.day && (!firstDay || row.day < firstDay)) firstDay = row.day
      if (row.day && (!lastDay || row.day > lastDay)) lastDay = row.day
      hash.update(`${fields.map((field) => row[field]).join('\t')}\n`)
      return row
    },

    figures: () => ({
      fields: JSON.stringify(fields),
      rowsHash: hash.digest('hex'),
      rowCount,
      unreadCount,
      total: sums[totalField(fields)],
      firstDay: firstDay ?? null,
      lastDay: lastDay ?? null,
    }),

    remarks(): Remark[] {
      const {debit, credit} = sums
      const isUneven = fields.includes('debit') && fields.includes('credit') && debit !== credit
      return [
        ...turned.map((field) => ({key: `ledger.remark.turned.${field}`})),
        ...(isDerived ? [{key: 'ledger.remark.derived'}] : []),
        ...(isUneven ? [{key: 'ledger.remark.uneven', values: {debit, credit, by: Math.abs(debit - credit)}}] : []),
      ].map((problem) => ({problem}))
    },
  }
}
