// Classifies the rows of a table as records, totals, notes, group headings and so on.

import {type Cell, formatCellAsText, isUnreadableCell, type Row} from '#lib/sheets'
import {arabicDigits, splitTitle} from '#thai'
import {cleanCell, containsIdLikeNumber, isBlankOrDash, isEmptyCell} from './texts.ts'

/**
 * The type of a table row. `between` is a group heading: a few words alone in a row, which may apply to the rows
 * beneath.
 */
export type TableRowKind = 'record' | 'blank' | 'numbering' | 'total' | 'note' | 'vacant' | 'between'

/** What is known about a table for classifying its rows. Columns are given by their indexes in the sheet. */
export type TableRowLayout = {
  head: Row | undefined
  keys: readonly number[]
  needed: readonly number[]
  /** The key columns that hold digits, such as a national ID or code. */
  numbers: readonly number[]
  /**
   * The indexes of the columns that hold a record's details. A heading row between the records is not expected to start
   * in one of these columns.
   */
  details: readonly number[]
  people: boolean
  /** The money columns, if the rows are ledger entries. */
  money: readonly number[]
  /**
   * The indexes of the money columns whose cells contain only an amount. A column that mixes an amount with other
   * values in one cell is excluded.
   */
  sums: readonly number[]
  /**
   * How many filled cells a typical row of the sheet has. It is set only for imports that read a single column, and is
   * null for all others.
   */
  listWidth: number | null
  /**
   * True if a required value, such as the office, has no column and must be taken from the title or from heading rows
   * between the records. Overlooking such a heading row would give records the wrong value.
   */
  needsLines: boolean
  /**
   * Whether the row starts like a heading for the rows below it. That is the case if one of its first cells is exactly
   * an office's name, or another required value that such a heading can supply.
   */
  namesOffice(row: Row): boolean
  /** Free-text columns, whose text may continue in the next row. */
  flowing: readonly number[]
  /** All columns that are imported. */
  read: readonly number[]
  /**
   * Whether a row that holds only this text is clearly not a data row. That is so if its cell is merged across the
   * table, or if the text is the name of an office.
   */
  standsApart(row: Row, text: string): boolean
}

export const listNonEmptyCells = ({cells}: Row): Cell[] => cells.filter((cell) => !isEmptyCell(cell))

/** Returns the typical number of filled cells in these rows, taken at the upper quartile. */
export const typicalRowWidth = (rows: readonly Row[]): number =>
  rows.map((row) => listNonEmptyCells(row).length).sort((one, other) => other - one)[Math.floor(rows.length / 4)] ?? 0

export const joinRowText = (row: Row): string => listNonEmptyCells(row).map(cleanCell).join(' ')

const isFigure = (cell: Cell | undefined): boolean => /[\d๐-๙]/.test(formatCellAsText(cell))

export const hasNumericCell = ({cells}: Row): boolean => cells.some(isFigure)

/** Whether a row only numbers the columns, like `(1) (2) (3)` beneath the headings. Spreadsheets turn `(1)` into -1. */
export function isColumnNumberRow(row: Row, head: Row | undefined): boolean {
  const cells = listNonEmptyCells(row)
  const isPlace = (cell: Cell, at: number) =>
    /^[([-]? ?(\d+) ?[)\].]?(?: ?=.*)?$/.exec(arabicDigits(cleanCell(cell)))?.[1] === String(at + 1)
  if (cells.length < 2 || !cells.every(isPlace)) return false
  // A row reading 1, 2, 3 counts as column numbering only if the numbers lie under at least two headings. Under a
  // single heading they are subheadings, such as the scores 1 to 5.
  return !head || row.cells.filter((cell, at) => !isEmptyCell(cell) && !isEmptyCell(head.cells[at])).length > 1
}

const total =
  /^(?:(?:ยอด|น้ำหนัก|จำนวน|ผล)?รวม(?:ทั้งสิ้น|ทั้งหมด|ยอด|จำนวน|เป็นเงิน|เงิน|น้ำหนัก|คะแนน)*|ยอดยก(?:ไป|มา)|(?:grand |sub ?)?total|sum)(?![\p{L}\p{M}])/iu
const note =
  /^(?:[*.…_#]|\((?![\d๐-๙]+\))|สรุป(?: |$|จำนวน|ยอด)|หมายเหตุ|ลงชื่อ|ผู้(?:จัดทำ|รับรอง|รายงาน|ตรวจ|บันทึก|ประสาน)|(?:ขอ)?รับรอง|ตรวจ(?:แล้ว|ถูก)|(?:ข้อมูล ?)?ณ วันที่|ที่มา|พิมพ์(?:เมื่อ|วันที่)|(?:หน้า|แผ่น|มิติ|ด้าน|วัน)(?:ที่)? ?[\d๐-๙.]|- ?[\d๐-๙]+ ?-$|(?:notes?|source|page|generated)\b)/i
const signer = /^(?:ตำแหน่ง(?!ประเภท)|หัวหน้า|ผู้|นัก|เจ้า|รักษา|ปฏิบัติ|นาย|นาง)/
const vacant =
  /^[-–( ]*(?:ตำแหน่ง|อัตรา)? ?(?:ว่าง(?:[-–() ]|เดิม|(?:ไม่)?มีเงิน|$)|(?:อยู่ระหว่าง|รอ)(?:การ)?(?:สรรหา|บรรจุ|แต่งตั้ง))/
const subtotal = /^รวม(?:สำนัก|ที่ทำการ|กลุ่ม|ฝ่าย|หน่วย|งบ|มิติ|ด้าน|ข้าราชการ|พนักงาน|ลูกจ้าง|บุคลากร|อัตรา|ตำแหน่ง|โครงการ|ค่า)/
export const startsLikeFootnote = (row: Row): boolean => note.test(joinRowText(row))
const hasLetters = (text: string) => /\p{L}/u.test(text)
const isAmount = (text: string) => !hasLetters(text.replace(/คน|บาท|อัตรา|ราย(?:การ)?|ตำแหน่ง/g, ''))

/**
 * Classifies a table row. `whole` holds its cells with merged values filled in, and `noted` is the latest note since
 * the last record. A doubtful row counts as a record, so that it is rejected with a reason instead of being lost.
 */
export function classifyTableRow(
  row: Row,
  whole: readonly Cell[],
  layout: TableRowLayout,
  noted: string | null,
): TableRowKind {
  const {cells} = row
  if (cells[0] === 'ตัวอย่าง' && !layout.keys.includes(0)) return 'note'
  if (layout.people && layout.keys.some((at) => containsIdLikeNumber(cells[at]))) return 'record'
  const texts = listNonEmptyCells(row).map(cleanCell)
  if (layout.listWidth !== null) return classifyListRow(row, texts, layout, noted)
  if (texts.every(isBlankOrDash)) return 'blank'
  if (isColumnNumberRow(row, layout.head)) return 'numbering'
  const filled = layout.needed.filter((at) => !isEmptyCell(whole[at])).length
  const keys = layout.keys.map((at) => cleanCell(cells[at])).filter((text) => !isBlankOrDash(text))
  const words = texts.filter((text) => !isAmount(text))
  const [first = ''] = words
  const isWhole = filled === layout.needed.length
  if (
    total.test(first)
      ? words.length <= 2 || !isWhole
      : (layout.people || keys.length === 0 ? /^รวม/ : subtotal).test(first) && words.length === 1 && !isWhole
  )
    return 'total'
  const isPlainEntry =
    isWhole && noted === null && words.length > 0 && !sumInBook.test(first) && !nothingToList.test(first)
  const inBook = isPlainEntry || layout.money.length === 0 ? null : classifyLedgerRow(row, words, layout, noted)
  if (inBook) return inBook
  if (layout.people && (keys.length > 0 ? keys : texts).some((text) => vacant.test(text))) return 'vacant'
  const isOffice = layout.people && layout.needsLines && layout.namesOffice(row)
  if (isWhole && texts.length > 2 && keys.length > 0 && !isOffice) return 'record'
  if (keys.length === 0 && !layout.people && filled > layout.needed.length / 2) return 'record'
  return classifySparseRow(row, {texts, words, hasKey: keys.length > 0, isWhole}, layout, noted)
}

const sumInBook = /^(?:ยอด)?(?:รวม|คงเหลือ|ยก(?:ไป|มา))|บาท(?:ถ้วน|.*สตางค์)\)?$/
const nothingToList = /^[- ]*ไม่มี(?:การ|รายการ|ข้อมูล|[- ]*$)/

/**
 * Classifies a ledger row, or returns null if undecided. A row with an amount is a total if its only text is a word
 * such as 'total' or 'balance'. Any other row with an amount is a ledger entry, even if most of its cells are empty.
 */
function classifyLedgerRow(
  {cells}: Row,
  [first = '']: readonly string[],
  {money, read, keys, needed}: TableRowLayout,
  noted: string | null,
): TableRowKind | null {
  const has = (at: number) => !isBlankOrDash(cleanCell(cells[at]))
  if (noted !== null && !cells.some(isFigure)) return 'note'
  if (!money.some(has)) return nothingToList.test(first) ? 'note' : null
  const others = read.filter((at) => !money.includes(at) && has(at))
  const isNamed = (at: number) => (keys.includes(at) || needed.includes(at)) && cleanCell(cells[at]) !== first
  if (sumInBook.test(first) && !others.some(isNamed)) return 'total'
  if (first === '' && others.length === 0 && read.length > money.length) return 'total'
  return others.length > 0 && !note.test(first) ? 'record' : null
}

const aside = /^\((?! ?(?:นาย|นาง|ลงชื่อ|\.))/

/** Whether a row may merely continue text that did not fit into the cells of the record above. */
export function isPossibleContinuationRow(row: Row, above: readonly Cell[], layout: TableRowLayout): boolean {
  const isFilled = (at: number) => !isEmptyCell(row.cells[at])
  const goesOn = (at: number) => layout.flowing.includes(at) && typeof above[at] === 'string'
  if (layout.needed.every(isFilled) || layout.read.some((at) => isFilled(at) && !goesOn(at))) return false
  const line = joinRowText(row)
  if (!aside.test(line) && (note.test(line) || isFilled(above.findIndex((cell) => !isEmptyCell(cell))))) return false
  return layout.read.some(isFilled) && !/^รวม|^\(?ว่าง/.test(line) && !total.test(line) && !layout.standsApart(row, line)
}

/**
 * For a layout with multi-row records: whether a row is a further line of the record above, such as the price beneath a
 * name.
 */
export function isWrappedRecordLine(
  row: Row,
  above: readonly Cell[],
  firstColumn: number,
  layout: TableRowLayout,
): boolean {
  if (!isEmptyCell(row.cells[firstColumn]) || isEmptyCell(above[firstColumn])) return false
  if (layout.sums.some((at) => isFigure(row.cells[at]) && isFigure(above[at]))) return false
  const line = joinRowText(row)
  const isNote = note.test(line) && !/^วัน/.test(line) && !aside.test(line)
  return !isNote && !/^(?:ยอด)?รวม|^แบบ ?สขร/.test(line) && !total.test(line) && !layout.standsApart(row, line)
}

/**
 * Classifies a row when only one column is imported. Wording alone cannot distinguish a list item from a footnote, so a
 * row counts as a note only if it also has fewer filled cells than usual.
 */
function classifyListRow(
  row: Row,
  texts: readonly string[],
  layout: TableRowLayout,
  noted: string | null,
): TableRowKind {
  if (texts.length === 0) return 'blank'
  if (texts.join() !== '1,2' && isColumnNumberRow(row, layout.head)) return 'numbering'
  const share = texts.length / (layout.listWidth || 1)
  const [first = '', ...others] = texts.filter((text) => !isAmount(text))
  const isBare = /^[ :]*$|^[ :(]+[\d๐-๙]/.test(first.replace(total, ''))
  if (others.length === 0 && (total.test(first) ? isBare || share < 1 : /^รวม/.test(first) && share <= 0.5))
    return 'total'
  if (texts.length === 1 && layout.standsApart(row, first)) return 'between'
  if (layout.keys.every((at) => isEmptyCell(row.cells[at]))) return 'note'
  const isNote = note.test(first) ? !/^(?:#|\( ?[\d๐-๙])/.test(first) : note.test(noted ?? '') && signer.test(first)
  return isNote && share <= 0.5 ? 'note' : 'record'
}

type Sparse = {texts: string[]; words: string[]; hasKey: boolean; isWhole: boolean}

/**
 * Whether a row belongs to the signature block below a table. In a table that requires only a name, the signer's job
 * title would otherwise be imported as a record.
 */
function isSignatureRow({texts, words: [first = ''], isWhole}: Sparse, noted: string): boolean {
  const isUnderName = /^\( ?(?:นาย|นาง|\.)/.test(noted)
  return isWhole ? isUnderName && texts.length === 1 && !splitTitle(first) : isUnderName || signer.test(first)
}

function classifySparseRow(row: Row, sparse: Sparse, layout: TableRowLayout, noted: string | null): TableRowKind {
  const {texts, words, hasKey, isWhole} = sparse
  const [first = ''] = words
  const holds = (places: readonly number[], what: RegExp) => places.some((at) => what.test(cleanCell(row.cells[at])))
  const isDescribed = holds(layout.details, /\p{L}/u)
  const nobody = layout.people && isDescribed && texts.length > 1 ? 'vacant' : 'note'
  const isSigned = /^(?:ลงชื่อ|\( ?(?:ลงชื่อ|นาย|นาง|\.))/.test(noted ?? '')
  if (layout.needsLines && !isSigned && !note.test(first.replace(/^[*( ]+/, '')) && layout.namesOffice(row))
    return 'between'
  if (words.length !== 1 && texts.every((text) => note.test(text))) return 'note'
  const isOfFoot = layout.people && !isWhole && texts.length <= 5
  if (isOfFoot && texts.length > 3 && (note.test(first) || (noted !== null && !words.some(splitTitle)))) return 'note'
  if (isOfFoot && !layout.needsLines && texts.includes('คน')) return 'total'
  if (texts.length > 3 || row.cells.some(isUnreadableCell)) return hasKey ? 'record' : nobody
  if (note.test(first) && !(isWhole && texts.length > 1 && layout.needed.length > 1)) return 'note'
  if (noted !== null && isSignatureRow(sparse, noted)) return 'note'
  const isLine = words.length === 1 || (words.length === 2 && !isWhole && !isDescribed)
  if (isLine && layout.standsApart(row, words.join(' '))) return 'between'
  const isNoName = holds(layout.numbers, /[\p{L}\p{M}]{6}/u) || (layout.needsLines && !isWhole && !splitTitle(first))
  if (words.length === 1 && !isDescribed && (!hasKey || isNoName)) return 'between'
  if (!hasKey) return nobody
  return isWhole || noted === null ? 'record' : 'note'
}
