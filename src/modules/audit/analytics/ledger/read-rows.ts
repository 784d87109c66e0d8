// Converts the rows of an uploaded table to ledger rows. No row is dropped: a cell that cannot be parsed is left empty,
// and its text is kept separately.

import {readJson, truncateWithEllipsis} from '#lib'
import {formatCellAsText, packRows, rowsPerPackedBlock, type Sheet, tooManyRowsRefusal} from '#lib/sheets'
import {
  cleanCell,
  hasKnownLayout,
  type ImportAnswers,
  type ImportTarget,
  isBlankOrDash,
  normaliseForMatching,
  readLargeTable,
  type TableReadReport,
  type TableRow,
} from '#lib/tables'
import {type Day, readLedgerAmount} from '#thai'
import {parseContractAwardCell, parseContractCell} from './joint-cells.ts'
import {type LedgerField, type LedgerKind, ledgerFields, maxLedgerRows} from './ledger.ts'
import {buildLedgerImportDefinition, type LedgerImportField} from './ledger-form.ts'
import {pickProcurementMethodText} from './procurement.ts'
import {createSideMarkReader, type LedgerSide, type SideMarks} from './side-marks.ts'
import type {NewLedgerRow} from './tables.ts'

export type ParsedLedgerRow = Omit<NewLedgerRow, 'ledgerId' | 'line'> & {side?: LedgerSide}

export type LedgerParseOptions = {kind: LedgerKind; target?: ImportTarget; answers: ImportAnswers; today: Day}

/**
 * A parsed ledger file. `pieces` holds its rows (`ParsedLedgerRow`), packed into binary chunks. `turned` lists the
 * columns in which the file writes all amounts as negative numbers. The caller must still reverse those signs, and
 * apply the `marks` if the file has a column of debit and credit marks.
 */
export type ParsedLedger = {
  kind: LedgerKind
  reading: TableReadReport
  fields: LedgerField[]
  turned: ('credit' | 'amount')[]
  marks: SideMarks | null
  pieces: Uint8Array[]
}

/**
 * Parses a workbook's sheets into ledger rows.
 * @throws Refusal too-large
 */
export function parseLedgerRows(
  sheets: readonly Sheet[],
  {kind: chosen, target = {}, answers, today}: LedgerParseOptions,
): ParsedLedger {
  // `payments` is the upload form's default, so the user may not have chosen it deliberately. If the file has a known
  // procurement layout, import it as `contracts` instead.
  const kind =
    chosen === 'payments' && hasKnownLayout(sheets, buildLedgerImportDefinition('contracts')) ? 'contracts' : chosen
  const form = {...buildLedgerImportDefinition(kind), target}
  const rowOf = rowMaker(kind, new Map(form.columns.map(({heading, field}) => [heading, field])))
  const pieces: Uint8Array[] = []
  const stow = sharedBuffer()
  const signs = {credit: new Set<number>(), amount: new Set<number>()}
  let rows: ParsedLedgerRow[] = []
  let above: ParsedLedgerRow | undefined
  let carried = 0
  let parted = 0
  let otherDays = 0
  const partyNo = partyNumbers()
  const markReader = createSideMarkReader(kind)
  function add(row: ParsedLedgerRow): void {
    if (pieces.length * rowsPerPackedBlock + rows.length >= maxLedgerRows) throw tooManyRowsRefusal(maxLedgerRows)
    if (row.party !== null) row.partyNo = partyNo(row.party)
    if (kind === 'vouchers' && above && isContinuationRow(row)) {
      Object.assign(row, {number: above.number, day: above.day})
      carried += 1
    }
    above = row
    if (row.credit) signs.credit.add(Math.sign(row.credit))
    if (row.amount && !row.side) signs.amount.add(Math.sign(row.amount))
    if (rows.push(row) < rowsPerPackedBlock) return
    pieces.push(stow(packRows(rows)))
    rows = []
  }
  const reading = readLargeTable(sheets, form, {answers, today}, (read) => {
    if (dayField(read) !== 'day') otherDays += 1
    const row = rowOf(read)
    markReader.read(row, read)
    if (!read.values.award && !read.values.contract) return add(row)
    const awarded = splitRowByWinner(row, read)
    if (awarded.length > 1) parted += 1
    awarded.forEach(add)
  })
  if (rows.length > 0) pieces.push(stow(packRows(rows)))
  const input = new Set(reading.questions.flatMap(({samples, answer}) => (samples && answer ? fieldsOf(answer) : [])))
  const {marks, remarks: aboutMarks} = markReader.finish(reading.sheets)
  if (marks?.fillsSides) input.add('debit').add('credit')
  const mayTurn = kind === 'trialBalance' ? (['credit'] as const) : (['credit', 'amount'] as const)
  const remark = (name: string, applies: boolean, rows = 0) =>
    applies ? [{problem: {key: `ledger.remark.${name}`, values: {rows}}}] : []
  const remarks = [
    ...remark('asContracts', kind !== chosen),
    ...remark('noDays', kind !== 'trialBalance' && pieces.length > 0 && !input.has('day')),
    ...remark('carried', carried > 0, carried),
    ...remark('otherDays', otherDays > 0, otherDays),
    ...remark('parted', parted > 0, parted),
    ...aboutMarks,
  ]
  return {
    kind,
    reading: {...reading, remarks: [...reading.remarks, ...remarks]},
    fields: ledgerFields.filter((field) => input.has(field)),
    turned: mayTurn.filter((field) => signs[field].has(-1) && !signs[field].has(1)),
    marks,
    pieces,
  }
}

/**
 * Creates a function that copies chunks into one growing buffer. The memory of thousands of small buffers would never
 * be returned to the system.
 */
function sharedBuffer() {
  const buffer = new ArrayBuffer(0, {maxByteLength: 2 ** 31})
  return (piece: Uint8Array): Uint8Array => {
    const at = buffer.byteLength
    buffer.resize(at + piece.length)
    const copy = new Uint8Array(buffer, at, piece.length)
    copy.set(piece)
    return copy
  }
}

/** Returns whether a row continues the voucher above it. Only a voucher's first line has the number and date. */
const isContinuationRow = ({number, day, unread}: ParsedLedgerRow): boolean =>
  number === null && day === null && !/"(?:number|day)":/.test(unread ?? '')

const contributions: Record<string, LedgerField[]> = {
  // A mark is not stored. `side-marks.ts` gives the amount its sign, or makes it unreadable.
  side: [],
  book: ['number'],
  subOffice: ['office'],
  methodGroup: ['method'],
  enteredOn: ['day'],
  announcedOn: ['day'],
  award: ['party', 'amount'],
  contract: ['number', 'day'],
  openingDebit: ['opening'],
  openingCredit: ['opening'],
  closingDebit: ['amount'],
  closingCredit: ['amount'],
} satisfies Record<Exclude<LedgerImportField, LedgerField>, LedgerField[]>

/** Returns the fields of a ledger row that are filled from a given column of the uploaded file. */
const fieldsOf = (field: string): string[] => contributions[field] ?? [field]

/**
 * The date columns in order of preference. In e-GP, many rows have no signing date, and a direct purchase has no
 * announcement date.
 */
const dayFields: readonly LedgerImportField[] = ['day', 'enteredOn', 'announcedOn']

/** Returns the first of `dayFields` that is filled in this row, even if its value cannot be parsed. */
const dayField = ({values, written}: Pick<TableRow<LedgerImportField>, 'values' | 'written'>): LedgerImportField =>
  (!values.contract && dayFields.find((field) => values[field] || !isBlankOrDash(cleanCell(written[field])))) || 'day'

/** The longest name or code. A longer cell is unreadable, and is quoted up to this length. */
const maxTextLength = 255
const truncate = (text: string): string => truncateWithEllipsis(text, maxTextLength)

/** Matches a long number in scientific notation, of which the spreadsheet kept only the first digits. */
const scientificNotation = /^\d(?:[.,]\d+)?E\+\d+$/i

function rowMaker(
  kind: LedgerKind,
  fieldOf: ReadonlyMap<string, LedgerImportField>,
): (row: TableRow<LedgerImportField>) => ParsedLedgerRow {
  return ({place, values, written, problems}) => {
    let unread: Record<string, string> | null = null
    const leave = (field: LedgerImportField) => {
      for (const each of fieldsOf(field)) unread = {...unread, [each]: truncate(cleanCell(written[field]))}
      return null
    }
    const dated = dayField({values, written})
    for (const field of problems.map(({column}) => fieldOf.get(column)!))
      if (field === dated || !dayFields.includes(field)) leave(field)
    const text = (field: LedgerImportField, value = values[field] ?? '') => {
      if (value.length <= maxTextLength) return value || null
      unread = {...unread, [field]: truncate(value)}
      return null
    }
    const code = (field: LedgerImportField) =>
      scientificNotation.test(values[field] ?? '') ? leave(field) : text(field)
    const money = (field: LedgerImportField) => {
      const cell = written[field]
      return values[field]
        ? (readLedgerAmount(typeof cell === 'number' ? cell : formatCellAsText(cell)) ?? leave(field))
        : null
    }
    const balance = (field: 'opening' | 'amount', side: 'opening' | 'closing') => {
      if (field in values || !(`${side}Debit` in values || `${side}Credit` in values)) return money(field)
      const net = (money(`${side}Debit`) ?? 0) - Math.abs(money(`${side}Credit`) ?? 0)
      return unread && field in unread ? null : net
    }
    const number = code('number')
    return {
      place,
      number: number && values.book ? text('number', `${values.book}/${number}`) : number,
      day: text(dated),
      dueOn: text('dueOn'),
      party: text('party'),
      partyNo: null,
      reference: code('reference'),
      account: code('account'),
      description: values.description || null,
      office: text('office', values.subOffice ? formatBuyerName(values.subOffice, values.office) : values.office),
      amount: balance('amount', 'closing'),
      opening: balance('opening', 'opening'),
      debit: money('debit'),
      credit: money('credit'),
      ...(kind === 'contracts' && {
        method:
          values.method || values.methodGroup
            ? text('method', pickProcurementMethodText(values.method, values.methodGroup, values.description))
            : null,
        status: text('status'),
        budget: money('budget'),
        referencePrice: money('referencePrice'),
        projectPrice: money('projectPrice'),
      }),
      unread: unread && JSON.stringify(unread),
    }
  }
}

/**
 * Combines a sub-office and its office into the buyer's name. Each sub-office buys separately, but names such as
 * `กองคลัง` (finance division) occur in many municipalities.
 */
const formatBuyerName = (subOffice: string, office = ''): string =>
  subOffice.includes(office) ? subOffice : `${subOffice} ${office}`

/**
 * Splits an imported purchase into one ledger row per winning bidder, for files that list the winners and their prices
 * together in one cell. If a value such as the amount also has a column of its own, that column is used instead.
 */
function splitRowByWinner(row: ParsedLedgerRow, {values, written}: TableRow<LedgerImportField>): ParsedLedgerRow[] {
  const awards = values.award
    ? parseContractAwardCell(formatCellAsText(written.award), row.referencePrice || row.budget || null)
    : [undefined]
  const contracts = values.contract ? parseContractCell(formatCellAsText(written.contract)) : []
  return (row.amount === null ? awards : awards.slice(0, 1)).map((award, at) => {
    const contract = contracts[contracts.length > 1 ? at : 0]
    const amount = row.amount ?? award?.amount ?? null
    const day = row.day ?? contract?.day
    const texts = {number: row.number ?? contract?.number ?? '', party: row.party ?? award?.party ?? ''}
    const tooLong = Object.entries(texts).filter(([, text]) => text.length > maxTextLength)
    const unread = JSON.stringify({
      ...Object.fromEntries(tooLong.map(([field, text]) => [field, truncate(text)])),
      ...readJson(row.unread ?? '{}'),
      ...(award && amount === null && {amount: truncate(cleanCell(written.award))}),
      ...(day === null && {day: truncate(cleanCell(written.contract))}),
    })
    return {
      ...row,
      number: (texts.number.length <= maxTextLength && texts.number) || null,
      day: day ?? null,
      party: (texts.party.length <= maxTextLength && texts.party) || null,
      amount,
      unread: unread === '{}' ? null : unread,
    }
  })
}

const legalForm =
  /^(?:บริษัท|บจก|บมจ|ห้างหุ้นส่วน(?:จำกัด|สามัญ)?|หจก|หสม|ร้าน|นางสาว|นาง|นาย|นส)|(?:จำกัด)?(?:มหาชน)?(?:สำนักงานใหญ่)?$|co(?:mpany)?(?:ltd|limited)$/g

/**
 * Creates a function that assigns a numeric id to each counterparty name. Spacing and the legal form are ignored, so
 * `หจก. ก ข` and `ห้างหุ้นส่วนจำกัด กข` (the short and full forms of 'limited partnership') get the same id.
 */
function partyNumbers(): (name: string) => number {
  const byName = new Map<string, number>()
  const byKey = new Map<string, number>()
  return (name) =>
    byName.getOrInsertComputed(name, () => {
      const key = normaliseForMatching(name)
      return byKey.getOrInsert(key.replace(legalForm, '') || key, byKey.size + 1)
    })
}
