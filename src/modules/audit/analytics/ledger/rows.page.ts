// The rows of a ledger as people read them, on a page, on paper and in a sheet.

import type {Translate} from '#core'
import {rowsNamed} from '#lib/tables'
import {formatBaht, formatDay, type Lang} from '#thai'
import {fieldsIn, type LedgerField, moneyFields, priceFields} from './ledger.ts'
import type {LedgerRowTable, LedgerTable} from './tables.ts'

type Shown = Pick<LedgerTable, 'kind' | 'fields' | 'sheets'>

export type RowColumn = {
  field: LedgerField | 'place'
  label: string
  isNumber: boolean
  of(row: LedgerRowTable): string
}

/** What this kind of book calls a field. */
export const fieldLabel = ({kind}: Pick<Shown, 'kind'>, field: LedgerField, t: Translate): string =>
  t(ownLabels[kind].includes(field) ? `ledger.columnOf.${kind}.${field}` : `ledger.column.${field}`)

const ownLabels: Record<Shown['kind'], readonly LedgerField[]> = {
  payments: [],
  contracts: ['number', 'party', 'dueOn'],
  vouchers: [],
  fuel: ['party'],
  advances: ['number', 'party'],
  trialBalance: ['description', 'amount'],
}

export const withSatang = (amount: number): string => formatBaht(amount) + (amount % 100 === 0 ? '.00' : '')

/** The row's number in the file, then each field that the file has. A cell that was not read shows what stood in it. */
export function rowColumns(ledger: Shown, lang: Lang, t: Translate): RowColumn[] {
  const sheets: string[] = JSON.parse(ledger.sheets ?? '[]')
  const cellOf = (field: LedgerField, row: LedgerRowTable) => {
    const value = row[field]
    if (value === null) {
      const text = row.unread && JSON.parse(row.unread)[field]
      return typeof text === 'string' ? t('ledger.unreadCell', {text}) : ''
    }
    if (typeof value === 'number') return withSatang(value)
    return field === 'day' || field === 'dueOn' ? formatDay(value, lang, 'short') : value
  }
  return [
    {field: 'place', label: t('ledger.column.place'), isNumber: true, of: ({place}) => rowsNamed([place], sheets)},
    ...fieldsIn(ledger).map((field) => ({
      field,
      label: fieldLabel(ledger, field, t),
      isNumber: [...moneyFields, ...priceFields].some((each) => each === field),
      of: (row: LedgerRowTable) => cellOf(field, row),
    })),
  ]
}
