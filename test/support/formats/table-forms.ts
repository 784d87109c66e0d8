// Rewrites a plain table in the spreadsheet layouts that offices use, singly or in any combination.
import {readFileSync} from 'node:fs'
import {type CellObject, utils, write} from '@e965/xlsx'
import {type Cell, formatCellAsText, isDateCell, type MergedRange, type Row, type Sheet} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {daysBetween, thaiDigits} from '#thai'

/** Reads one of the sample spreadsheets in `test/sample-tables`. */
export const readSampleSpreadsheet = (name: string): Buffer =>
  readFileSync(new URL(`../../sample-tables/${name}`, import.meta.url))

export type TableHeadingsAndRows = {headings: string[]; rows: Cell[][]}

/** Reads the headings and rows of a workbook whose headings are in row 1. */
export async function readCleanTable(bytes: Uint8Array): Promise<TableHeadingsAndRows> {
  const [head, ...rows] = (await parseSheets(bytes))[0]!.rows
  const headings = head!.cells.map((cell) => formatCellAsText(cell))
  return {headings, rows: rows.map(({cells}) => headings.map((_, at) => cells[at] ?? null))}
}

export const tableLayouts = [
  'title',
  'twoRows',
  'numberedHeadings',
  'columnNumbers',
  'cover',
  'atB2',
  'repeated',
  'sheets',
  'total',
  'signature',
  'hidden',
  'merged',
  'ditto',
  'marks',
  'thaiDigits',
  'counted',
] as const
export type Layout = (typeof tableLayouts)[number]

export function applyTableLayouts({headings, rows}: TableHeadingsAndRows, forms: readonly Layout[]): Sheet[] {
  const has = (form: Layout) => forms.includes(form)
  const written = (cell: Cell): Cell => {
    const digits = has('thaiDigits') && cell !== null && (typeof cell !== 'string' || /^\d+$/.test(cell))
    const text = digits ? thaiDigits(formatCellAsText(cell)) : cell
    return has('marks') && typeof text === 'string' ? `\u202a${text.replaceAll('แ', 'เเ')}\u202c\u00a0` : text
  }
  const named = headings.map((each, at) => (has('numberedHeadings') ? `${at + 1}. ${each} *` : each))
  const head = has('counted') ? ['ลำดับที่', ...named] : named
  const body = rows.map((cells, at) => [...(has('counted') ? [at + 1] : []), ...cells.map(written)])
  const half = Math.ceil(body.length / 2)
  const parts = has('sheets') && body.length > 1 ? [body.slice(0, half), body.slice(half)] : [body]
  const cover: Sheet[] = [
    {name: 'ปก', from1904: false, rows: [{row: 5, cells: [null, null, 'ประจำปีงบประมาณ พ.ศ. 2570']}]},
    {name: 'Sheet2', from1904: false, rows: []},
  ]
  return [...(has('cover') ? cover : []), ...parts.map((some, at) => sheetOf(`ชุด ${at + 1}`, head, some, has))]
}

function sheetOf(name: string, head: string[], body: Cell[][], has: (form: Layout) => boolean): Sheet {
  const left = has('atB2') ? 1 : 0
  const rows: Row[] = []
  const merges: MergedRange[] = []
  let row = left
  const add = (cells: Cell[], more = {}) =>
    rows.push({row: ++row, cells: [...Array(left).fill(null), ...cells], ...more})
  const merge = (at: number, across: number, down: number) => {
    merges.push({top: row, bottom: row + down, left: left + at, right: left + at + across})
    return merges.at(-1)!
  }
  function addHead() {
    if (has('title')) {
      add(['บัญชีประจำปีงบประมาณ พ.ศ. 2570'])
      merge(0, head.length - 1, 0)
      add(['ข้อมูล ณ วันที่ 1 ธันวาคม 2569'])
    }
    if (has('twoRows')) {
      add(head.map((each, at) => (at === 0 ? 'ข้อมูลทั่วไป' : at === 1 ? null : each)))
      for (const at of head.keys()) if (at !== 1) merge(at, at === 0 ? 1 : 0, at === 0 ? 0 : 1)
    }
    add(has('twoRows') ? head.slice(0, 2) : head)
    if (has('columnNumbers')) add(head.map((_, at) => `(${at + 1})`))
  }
  const down = new Map<number, MergedRange>()
  for (const [at, cells] of body.entries()) {
    const isFirst = at === 0 || (has('repeated') && at === Math.ceil(body.length / 2))
    if (isFirst) addHead()
    const shown = cells.map((cell, column) => {
      const isSame = !isFirst && typeof cell === 'string' && cell === body[at - 1]?.[column]
      if (!isSame) down.delete(column)
      if (!isSame || !has('merged')) return isSame && has('ditto') ? '"' : cell
      if (!down.has(column)) down.set(column, merge(column, 0, 0))
      down.get(column)!.bottom += 1
      return null
    })
    add(shown, has('hidden') && at === 1 ? {hidden: true} : {})
  }
  if (has('total')) add([`รวมทั้งสิ้น ${body.length} รายการ`, 100])
  if (has('signature'))
    for (const line of [
      'หมายเหตุ ตรวจทานแล้ว',
      'ลงชื่อ ....................',
      '(นางวันเพ็ญ ทองดี)',
      'นักทรัพยากรบุคคลชำนาญการพิเศษ',
    ])
      add([null, line])
  return {name, rows, merges, from1904: false}
}

/** Writes sheets as an `.xlsx` file with a third-party library instead of Mukda's own writer. */
export function writeThirdPartyWorkbook(sheets: readonly Sheet[]): Buffer {
  const book = utils.book_new()
  const cellOf = (cell: Cell): CellObject | Cell =>
    isDateCell(cell) ? {t: 'n', v: daysBetween('1899-12-30', cell.date), z: 'd/m/yyyy'} : cell
  for (const {name, rows, merges = []} of sheets) {
    const sheet = utils.aoa_to_sheet([[]])
    sheet['!rows'] = []
    for (const {row, cells, hidden} of rows) {
      utils.sheet_add_aoa(sheet, [cells.map(cellOf)], {origin: {r: row - 1, c: 0}})
      if (hidden) sheet['!rows'][row - 1] = {hidden}
    }
    sheet['!merges'] = merges.map(({top, left, bottom, right}) => ({
      s: {r: top - 1, c: left},
      e: {r: bottom - 1, c: right},
    }))
    utils.book_append_sheet(book, sheet, name)
  }
  return write(book, {type: 'buffer'})
}
