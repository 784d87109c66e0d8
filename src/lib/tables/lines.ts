// Tells the records of a table from the other lines in it.

import {type Cell, isBadCell, type Row, textOf} from '#lib/sheets'
import {arabicDigits, splitTitle} from '#thai'
import {cleanCell, hasLongNumber, isEmpty, isNothing} from './texts.ts'

/** `between`: a few words alone in their row, which may hold for the rows beneath. */
export type LineKind = 'record' | 'blank' | 'numbering' | 'total' | 'note' | 'vacant' | 'between'

/** Columns by their places in the sheet. */
export type Layout = {
  head: Row | undefined
  keys: readonly number[]
  needed: readonly number[]
  /** Keys in which a record has digits. */
  numbers: readonly number[]
  /** Columns that describe a record, and in which no line between would begin. */
  details: readonly number[]
  people: boolean
  /** Where the rows are entries of a book: its columns of money. */
  money: readonly number[]
  /** Those of them that hold nothing else. */
  sums: readonly number[]
  /** For a form of one column: how many cells its rows usually have. */
  listWidth: number | null
  /** Only the title or lines between tell a needed value, so that none of these lines may be missed. */
  needsLines: boolean
  /** Whether one of a row's first cells is exactly such a value. */
  namesOffice(row: Row): boolean
  /** Columns of free text, which may go on in the row beneath. */
  flowing: readonly number[]
  /** All that have a meaning. */
  read: readonly number[]
  /** Whether a text alone in its row is plainly no record: it is merged across the table, or names an office. */
  standsApart(row: Row, text: string): boolean
}

export const filledCells = ({cells}: Row): Cell[] => cells.filter((cell) => !isEmpty(cell))

/** How many cells the fuller ones of these rows have. */
export const usualWidth = (rows: readonly Row[]): number =>
  rows.map((row) => filledCells(row).length).sort((one, other) => other - one)[Math.floor(rows.length / 4)] ?? 0

export const lineOf = (row: Row): string => filledCells(row).map(cleanCell).join(' ')

const isFigure = (cell: Cell | undefined): boolean => /[\d๐-๙]/.test(textOf(cell))

export const hasFigures = ({cells}: Row): boolean => cells.some(isFigure)

/** `(1) (2) (3)` beneath the headings. A spreadsheet makes -1 of `(1)`. */
export function isNumbering(row: Row, head: Row | undefined): boolean {
  const cells = filledCells(row)
  const isPlace = (cell: Cell, at: number) =>
    /^[([-]? ?(\d+) ?[)\].]?(?: ?=.*)?$/.exec(arabicDigits(cleanCell(cell)))?.[1] === String(at + 1)
  if (cells.length < 2 || !cells.every(isPlace)) return false
  // the scores 1 to 5 under one group stand beneath a single heading
  return !head || row.cells.filter((cell, at) => !isEmpty(cell) && !isEmpty(head.cells[at])).length > 1
}

const total =
  /^(?:(?:ยอด|น้ำหนัก|จำนวน|ผล)?รวม(?:ทั้งสิ้น|ทั้งหมด|ยอด|จำนวน|เป็นเงิน|เงิน|น้ำหนัก|คะแนน)*|ยอดยก(?:ไป|มา)|(?:grand |sub ?)?total|sum)(?![\p{L}\p{M}])/iu
const note =
  /^(?:[*.…_#]|\((?![\d๐-๙]+\))|สรุป(?: |$|จำนวน|ยอด)|หมายเหตุ|ลงชื่อ|ผู้(?:จัดทำ|รับรอง|รายงาน|ตรวจ|บันทึก|ประสาน)|(?:ขอ)?รับรอง|ตรวจ(?:แล้ว|ถูก)|(?:ข้อมูล ?)?ณ วันที่|ที่มา|พิมพ์(?:เมื่อ|วันที่)|(?:หน้า|แผ่น|มิติ|ด้าน|วัน)(?:ที่)? ?[\d๐-๙.]|- ?[\d๐-๙]+ ?-$|(?:notes?|source|page|generated)\b)/i
const signer = /^(?:ตำแหน่ง(?!ประเภท)|หัวหน้า|ผู้|นัก|เจ้า|รักษา|ปฏิบัติ|นาย|นาง)/
const vacant =
  /^[-–( ]*(?:ตำแหน่ง|อัตรา)? ?(?:ว่าง(?:[-–() ]|เดิม|(?:ไม่)?มีเงิน|$)|(?:อยู่ระหว่าง|รอ)(?:การ)?(?:สรรหา|บรรจุ|แต่งตั้ง))/
const subtotal = /^รวม(?:สำนัก|ที่ทำการ|กลุ่ม|ฝ่าย|หน่วย|งบ|มิติ|ด้าน|ข้าราชการ|พนักงาน|ลูกจ้าง|บุคลากร|อัตรา|ตำแหน่ง|โครงการ|ค่า)/
export const beginsAsNote = (row: Row): boolean => note.test(lineOf(row))
const hasLetters = (text: string) => /\p{L}/u.test(text)
const isAmount = (text: string) => !hasLetters(text.replace(/คน|บาท|อัตรา|ราย(?:การ)?|ตำแหน่ง/g, ''))

/**
 * `whole` are the row's cells with what merged cells stand for. `noted`: the last note since the last record.
 * In doubt a row is a record, so that it is refused with a reason and not lost.
 */
export function kindOfLine(row: Row, whole: readonly Cell[], layout: Layout, noted: string | null): LineKind {
  const {cells} = row
  if (cells[0] === 'ตัวอย่าง' && !layout.keys.includes(0)) return 'note'
  if (layout.people && layout.keys.some((at) => hasLongNumber(cells[at]))) return 'record'
  const texts = filledCells(row).map(cleanCell)
  if (layout.listWidth !== null) return kindInList(row, texts, layout, noted)
  if (texts.every(isNothing)) return 'blank'
  if (isNumbering(row, layout.head)) return 'numbering'
  const filled = layout.needed.filter((at) => !isEmpty(whole[at])).length
  const keys = layout.keys.map((at) => cleanCell(cells[at])).filter((text) => !isNothing(text))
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
  const inBook = isPlainEntry || layout.money.length === 0 ? null : kindInBook(row, words, layout, noted)
  if (inBook) return inBook
  if (layout.people && (keys.length > 0 ? keys : texts).some((text) => vacant.test(text))) return 'vacant'
  const isOffice = layout.people && layout.needsLines && layout.namesOffice(row)
  if (isWhole && texts.length > 2 && keys.length > 0 && !isOffice) return 'record'
  if (keys.length === 0 && !layout.people && filled > layout.needed.length / 2) return 'record'
  return kindOfSparse(row, {texts, words, hasKey: keys.length > 0, isWhole}, layout, noted)
}

const sumInBook = /^(?:ยอด)?(?:รวม|คงเหลือ|ยก(?:ไป|มา))|บาท(?:ถ้วน|.*สตางค์)\)?$/
const nothingToList = /^[- ]*ไม่มี(?:การ|รายการ|ข้อมูล|[- ]*$)/

/** A row with money is a sum if nothing but such words names it, and else an entry, however little it says. */
function kindInBook(
  {cells}: Row,
  [first = '']: readonly string[],
  {money, read, keys, needed}: Layout,
  noted: string | null,
): LineKind | null {
  const has = (at: number) => !isNothing(cleanCell(cells[at]))
  if (noted !== null && !cells.some(isFigure)) return 'note'
  if (!money.some(has)) return nothingToList.test(first) ? 'note' : null
  const others = read.filter((at) => !money.includes(at) && has(at))
  const isNamed = (at: number) => (keys.includes(at) || needed.includes(at)) && cleanCell(cells[at]) !== first
  if (sumInBook.test(first) && !others.some(isNamed)) return 'total'
  if (first === '' && others.length === 0 && read.length > money.length) return 'total'
  return others.length > 0 && !note.test(first) ? 'record' : null
}

const aside = /^\((?! ?(?:นาย|นาง|ลงชื่อ|\.))/

/** Whether a row may only go on with texts of the record right above it, which were too long for their cells. */
export function mayContinue(row: Row, above: readonly Cell[], layout: Layout): boolean {
  const isFilled = (at: number) => !isEmpty(row.cells[at])
  const goesOn = (at: number) => layout.flowing.includes(at) && typeof above[at] === 'string'
  if (layout.needed.every(isFilled) || layout.read.some((at) => isFilled(at) && !goesOn(at))) return false
  const line = lineOf(row)
  if (!aside.test(line) && (note.test(line) || isFilled(above.findIndex((cell) => !isEmpty(cell))))) return false
  return layout.read.some(isFilled) && !/^รวม|^\(?ว่าง/.test(line) && !total.test(line) && !layout.standsApart(row, line)
}

/** In a form that wraps: whether a row is a further line of the record above, such as the price beneath a name. */
export function isWrapped(row: Row, above: readonly Cell[], firstColumn: number, layout: Layout): boolean {
  if (!isEmpty(row.cells[firstColumn]) || isEmpty(above[firstColumn])) return false
  if (layout.sums.some((at) => isFigure(row.cells[at]) && isFigure(above[at]))) return false
  const line = lineOf(row)
  const isNote = note.test(line) && !/^วัน/.test(line) && !aside.test(line)
  return !isNote && !/^(?:ยอด)?รวม|^แบบ ?สขร/.test(line) && !total.test(line) && !layout.standsApart(row, line)
}

/** Any text may be an item of a list, so it takes a row shorter than the others to make a note of one. */
function kindInList(row: Row, texts: readonly string[], layout: Layout, noted: string | null): LineKind {
  if (texts.length === 0) return 'blank'
  if (texts.join() !== '1,2' && isNumbering(row, layout.head)) return 'numbering'
  const share = texts.length / (layout.listWidth || 1)
  const [first = '', ...others] = texts.filter((text) => !isAmount(text))
  const isBare = /^[ :]*$|^[ :(]+[\d๐-๙]/.test(first.replace(total, ''))
  if (others.length === 0 && (total.test(first) ? isBare || share < 1 : /^รวม/.test(first) && share <= 0.5))
    return 'total'
  if (texts.length === 1 && layout.standsApart(row, first)) return 'between'
  if (layout.keys.every((at) => isEmpty(row.cells[at]))) return 'note'
  const isNote = note.test(first) ? !/^(?:#|\( ?[\d๐-๙])/.test(first) : note.test(noted ?? '') && signer.test(first)
  return isNote && share <= 0.5 ? 'note' : 'record'
}

type Sparse = {texts: string[]; words: string[]; hasKey: boolean; isWhole: boolean}

/** Where a name alone makes a record, the post beneath a signer's name would pass for one. */
function isOfSignature({texts, words: [first = ''], isWhole}: Sparse, noted: string): boolean {
  const isUnderName = /^\( ?(?:นาย|นาง|\.)/.test(noted)
  return isWhole ? isUnderName && texts.length === 1 && !splitTitle(first) : isUnderName || signer.test(first)
}

function kindOfSparse(row: Row, sparse: Sparse, layout: Layout, noted: string | null): LineKind {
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
  if (texts.length > 3 || row.cells.some(isBadCell)) return hasKey ? 'record' : nobody
  if (note.test(first) && !(isWhole && texts.length > 1 && layout.needed.length > 1)) return 'note'
  if (noted !== null && isOfSignature(sparse, noted)) return 'note'
  const isLine = words.length === 1 || (words.length === 2 && !isWhole && !isDescribed)
  if (isLine && layout.standsApart(row, words.join(' '))) return 'between'
  const isNoName = holds(layout.numbers, /[\p{L}\p{M}]{6}/u) || (layout.needsLines && !isWhole && !splitTitle(first))
  if (words.length === 1 && !isDescribed && (!hasKey || isNoName)) return 'between'
  if (!hasKey) return nobody
  return isWhole || noted === null ? 'record' : 'note'
}
