// Makes the rows of a ledger of those of its table. None is dropped: what cannot be read stays empty, and is kept as text.
import {pack, packedAtOnce, type Sheet, textOf} from '#lib/sheets'
import {type Answers, cleanCell, type Reading, readLargeTable, type TableRow, wordKey} from '#lib/tables'
import {type Day, readBookAmount} from '#thai'
import {type LedgerField, type LedgerKind, ledgerFields} from './ledger.ts'
import {type FormField, ledgerForm} from './ledger-form.ts'
import type {LedgerRowTable} from './tables.ts'

export type RowRead = Omit<LedgerRowTable, 'ledgerId' | 'line'>

export type RowsParams = {kind: LedgerKind; answers: Answers; today: Day}

/** `pieces` are packed `RowRead`. `turned`: columns that are written as negative throughout, which no row mends. */
export type RowsRead = {reading: Reading; fields: LedgerField[]; turned: ('credit' | 'amount')[]; pieces: Uint8Array[]}

/** @throws Refusal too-large */
export function readRows(sheets: readonly Sheet[], {kind, answers, today}: RowsParams): RowsRead {
  const form = ledgerForm(kind)
  const rowOf = rowMaker(new Map(form.columns.map(({heading, field}) => [heading, field])))
  const pieces: Uint8Array[] = []
  const signs = {credit: new Set<number>(), amount: new Set<number>()}
  let rows: RowRead[] = []
  let above: RowRead | undefined
  let carried = 0
  const reading = readLargeTable(sheets, form, {answers, today}, (read) => {
    const row = rowOf(read)
    if (kind === 'vouchers' && above && goesOn(row)) {
      Object.assign(row, {number: above.number, day: above.day})
      carried += 1
    }
    above = row
    if (row.credit) signs.credit.add(Math.sign(row.credit))
    if (row.amount) signs.amount.add(Math.sign(row.amount))
    if (rows.push(row) < packedAtOnce) return
    pieces.push(pack(rows))
    rows = []
  })
  if (rows.length > 0) pieces.push(pack(rows))
  const input = new Set(reading.questions.flatMap(({samples, answer}) => (samples && answer ? wholeOf(answer) : [])))
  const mayTurn = kind === 'trialBalance' ? (['credit'] as const) : (['credit', 'amount'] as const)
  const remarks = carried > 0 ? [{problem: {key: 'ledger.remark.carried', values: {rows: carried}}}] : []
  return {
    reading: {...reading, remarks: [...reading.remarks, ...remarks]},
    fields: ledgerFields.filter((field) => input.has(field)),
    turned: mayTurn.filter((field) => signs[field].has(-1) && !signs[field].has(1)),
    pieces,
  }
}

/** A voucher has its number and its day in its first line only. */
const goesOn = ({number, day, unread}: RowRead): boolean =>
  number === null && day === null && !/"(?:number|day)":/.test(unread ?? '')

/** The field of a row to which a column contributes. */
const wholeOf = (field: string): string =>
  field === 'book' ? 'number' : field.startsWith('closing') ? 'amount' : field.startsWith('opening') ? 'opening' : field

const longest = 255
const cut = (text: string): string => (text.length > longest ? `${text.slice(0, longest - 1).toWellFormed()}…` : text)

/** A spreadsheet has kept only the first digits of such a number. */
const rounded = /^\d(?:[.,]\d+)?E\+\d+$/i

function rowMaker(fieldOf: ReadonlyMap<string, FormField>): (row: TableRow<FormField>) => RowRead {
  const partyNo = partyNumbers()
  return ({place, values, written, problems}) => {
    let unread: Record<string, string> | null = null
    const leave = (field: FormField) => {
      unread = {...unread, [wholeOf(field)]: cut(cleanCell(written[field]))}
      return null
    }
    for (const {column} of problems) leave(fieldOf.get(column)!)
    const text = (field: FormField) => cut(values[field] ?? '') || null
    const code = (field: FormField) => (rounded.test(values[field] ?? '') ? leave(field) : text(field))
    const money = (field: FormField) => {
      const cell = written[field]
      return values[field] ? (readBookAmount(typeof cell === 'number' ? cell : textOf(cell)) ?? leave(field)) : null
    }
    const balance = (field: 'opening' | 'amount', side: 'opening' | 'closing') => {
      if (field in values || !(`${side}Debit` in values || `${side}Credit` in values)) return money(field)
      const net = (money(`${side}Debit`) ?? 0) - Math.abs(money(`${side}Credit`) ?? 0)
      return unread && field in unread ? null : net
    }
    const party = text('party')
    const number = code('number')
    return {
      place,
      number: number && values.book ? cut(`${values.book}/${number}`) : number,
      day: text('day'),
      dueOn: text('dueOn'),
      party,
      partyNo: party === null ? null : partyNo(party),
      reference: code('reference'),
      account: code('account'),
      description: text('description'),
      office: text('office'),
      amount: balance('amount', 'closing'),
      opening: balance('opening', 'opening'),
      debit: money('debit'),
      credit: money('credit'),
      unread: unread && JSON.stringify(unread),
    }
  }
}

const legalForm =
  /^(?:บริษัท|บจก|บมจ|ห้างหุ้นส่วน(?:จำกัด|สามัญ)?|หจก|หสม|ร้าน|นางสาว|นาง|นาย|นส)|(?:จำกัด)?(?:มหาชน)?(?:สำนักงานใหญ่)?$|co(?:mpany)?(?:ltd|limited)$/g

/** `หจก. ก ข` and `ห้างหุ้นส่วนจำกัด กข` get one number. */
function partyNumbers(): (name: string) => number {
  const byName = new Map<string, number>()
  const byKey = new Map<string, number>()
  return (name) =>
    byName.getOrInsertComputed(name, () => {
      const key = wordKey(name)
      return byKey.getOrInsert(key.replace(legalForm, '') || key, byKey.size + 1)
    })
}
