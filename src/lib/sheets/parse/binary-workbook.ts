// Reads .xls and .xlsb. The library only takes the records apart: what a number means is decided as for .xlsx.
import {createRequire} from 'node:module'
import {buffer} from 'node:stream/consumers'
import type {CellObject, WorkBook, WorkSheet} from '@e965/xlsx'
import {ZipFile} from 'yazl'
import {Refusal} from '#lib'
import {type Cell, encrypted, type Limits, type Sheet, unreadBinary} from '#lib/sheets'
import {numberCell} from './cell-value.ts'
import {builtInCodes, type NumberFormat, readFormat} from './number-format.ts'
import {SheetBuilder} from './sheet-builder.ts'
import {openParts} from './zip-parts.ts'

// this build of the library brings the code pages along, in which files older than Excel 97 hold their texts
const {read, SSF}: typeof import('@e965/xlsx') = createRequire(import.meta.url)('@e965/xlsx')

const errors: Record<number, string> = {
  0: '#NULL!',
  7: '#DIV/0!',
  15: '#VALUE!',
  23: '#REF!',
  29: '#NAME?',
  36: '#NUM!',
  42: '#N/A',
}
/** Hidden rows and columns come only with `cellStyles`. */
const options = {dense: true, cellNF: true, cellStyles: true, cellText: false, cellHTML: false, cellFormula: false}
const inflation = 4

/** Only for a thread of its own: the library holds all in memory, and keeps one file's formats for the next. */
export async function binarySheets(bytes: Uint8Array, most: Limits): Promise<Sheet[]> {
  try {
    for (const [id, code] of builtInCodes) SSF.load(code, id)
    const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    return sheetsOf(
      read(file.toString('latin1', 0, 2) === 'PK' ? await unpacked(file, most) : file, {...options}),
      most,
    )
  } catch (error) {
    if (error instanceof Refusal) throw error
    throw /password|encrypt/i.test(String(error)) ? encrypted() : unreadBinary()
  }
}

/** The library would inflate without counting, so it gets a zip file in which nothing is compressed. */
async function unpacked(bytes: Uint8Array, most: Limits): Promise<Buffer> {
  const parts = await openParts(bytes, Math.min(most.inflatedBytes, most.binaryBytes * inflation))
  const zip = new ZipFile()
  for (const name of parts.names.filter((each) => /^(\[|_rels\/|docprops\/|xl\/).*\.(bin|xml|rels|vml)$/.test(each))) {
    const before = name === 'xl/styles.bin' ? builtInCodes.map(formatRecord) : []
    zip.addBuffer(Buffer.concat([...before, ...(await Array.fromAsync(parts.read(name)))]), name, {compress: false})
  }
  zip.end()
  return buffer(zip.outputStream)
}

/** The record BrtFmt. The library does not know the formats built into Thai Excel, and here learns only from the file. */
const formatRecord = ([id, code]: readonly [number, string]) =>
  Buffer.concat([Buffer.from([0x2c, 6 + code.length * 2, id, 0, code.length, 0, 0, 0]), Buffer.from(code, 'utf16le')])

function sheetsOf({SheetNames, Sheets, Workbook}: WorkBook, most: Limits): Sheet[] {
  const built = new SheetBuilder(most)
  const from1904 = Boolean(Workbook?.WBProps?.date1904)
  if (SheetNames.length === 0) throw unreadBinary()
  for (const [at, name] of SheetNames.entries()) {
    const sheet = Sheets[name]
    // the library leaves out a sheet that it could not read to its end
    if (!sheet) throw unreadBinary()
    if ((sheet['!type'] ?? 'sheet') !== 'sheet') continue
    const hidden = Boolean(Workbook?.Sheets?.[at]?.Hidden)
    if (!hidden) addCells(sheet, built, from1904)
    built.endSheet(name, {from1904, hidden})
  }
  return built.sheets
}

function addCells(sheet: WorkSheet, built: SheetBuilder, from1904: boolean): void {
  const rows: CellObject[][] = sheet['!data'] ?? []
  for (const row of placesIn(rows)) {
    const cells = rows[row]!
    for (const column of placesIn(cells)) built.add(column, cellOf(cells[column]!, from1904))
    built.endRow(row + 1, sheet['!rows']?.[row]?.hidden)
  }
  for (const {s, e} of sheet['!merges'] ?? []) built.merge({top: s.r + 1, left: s.c, bottom: e.r + 1, right: e.c})
  for (const at of placesIn(sheet['!cols'])) if (sheet['!cols']?.[at]?.hidden) built.hideColumns(at, at)
}

/** A damaged file may name column four billion. `forEach` would walk all the way, and its thread cannot be ended meanwhile. */
const placesIn = (sparse: readonly unknown[] = []): number[] => Object.keys(sparse).map(Number)

const formats = new Map<unknown, NumberFormat>()

function cellOf({t: type, v: value, z: code}: CellObject, from1904: boolean): Cell {
  if (type === 'z' || value === undefined || value === '') return null
  if (type === 'e') return {bad: 'error', text: errors[Number(value)] ?? '#N/A'}
  if (type === 'b') return value ? 'TRUE' : 'FALSE'
  if (typeof value !== 'number') return String(value)
  if (!formats.has(code)) formats.set(code, readFormat(String(code ?? '')))
  return numberCell(value, formats.get(code), from1904, String(value))
}
