// Reads .xls and .xlsb files. SheetJS only parses the records, and numbers are interpreted by the same code as for
// .xlsx.
import {createRequire} from 'node:module'
import {buffer} from 'node:stream/consumers'
import type {CellObject, WorkBook, WorkSheet} from '@e965/xlsx'
import {ZipFile} from 'yazl'
import {Refusal} from '#lib'
import {type Cell, encryptedSheetRefusal, type Sheet, type SheetLimits, unreadableBinaryRefusal} from '#lib/sheets'
import {parseNumericCell} from './cell-value.ts'
import {excelBuiltInFormatCodes, type NumberFormat, parseNumberFormat} from './number-format.ts'
import {SheetBuilder} from './sheet-builder.ts'
import {openZipParts} from './zip-parts.ts'

// This build of SheetJS includes the code pages that files older than Excel 97 use for text.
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
/** The SheetJS read options. It reports hidden rows and columns only with `cellStyles`. */
const options = {dense: true, cellNF: true, cellStyles: true, cellText: false, cellHTML: false, cellFormula: false}
const inflation = 4

/**
 * Parses an .xls or .xlsb file. Call it only in a dedicated thread, because SheetJS loads everything into memory and
 * carries number formats over to the next file.
 */
export async function parseBinarySheets(bytes: Uint8Array, limits: SheetLimits): Promise<Sheet[]> {
  try {
    for (const [id, code] of excelBuiltInFormatCodes) SSF.load(code, id)
    const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    return convertSheets(
      read(file.toString('latin1', 0, 2) === 'PK' ? await repackUncompressed(file, limits) : file, {...options}),
      limits,
    )
  } catch (error) {
    if (error instanceof Refusal) throw error
    throw /password|encrypt/i.test(String(error)) ? encryptedSheetRefusal() : unreadableBinaryRefusal()
  }
}

/**
 * Rebuilds an .xlsb as an uncompressed zip file, within the size limit. SheetJS would decompress it without any limit.
 */
async function repackUncompressed(bytes: Uint8Array, limits: SheetLimits): Promise<Buffer> {
  const parts = await openZipParts(bytes, Math.min(limits.inflatedBytes, limits.binaryBytes * inflation))
  const zip = new ZipFile()
  for (const name of parts.names.filter((each) => /^(\[|_rels\/|docprops\/|xl\/).*\.(bin|xml|rels|vml)$/.test(each))) {
    const before = name === 'xl/styles.bin' ? excelBuiltInFormatCodes.map(formatRecord) : []
    zip.addBuffer(Buffer.concat([...before, ...(await Array.fromAsync(parts.read(name)))]), name, {compress: false})
  }
  zip.end()
  return buffer(zip.outputStream)
}

/**
 * Builds a BrtFmt (number format) record. SheetJS lacks the built-in formats of Thai Excel, and for .xlsb reads formats
 * only from the file.
 */
const formatRecord = ([id, code]: readonly [number, string]) =>
  Buffer.concat([Buffer.from([0x2c, 6 + code.length * 2, id, 0, code.length, 0, 0, 0]), Buffer.from(code, 'utf16le')])

function convertSheets({SheetNames, Sheets, Workbook}: WorkBook, limits: SheetLimits): Sheet[] {
  const built = new SheetBuilder(limits)
  const from1904 = Boolean(Workbook?.WBProps?.date1904)
  if (SheetNames.length === 0) throw unreadableBinaryRefusal()
  for (const [at, name] of SheetNames.entries()) {
    const sheet = Sheets[name]
    // SheetJS omits a sheet that it could not read completely.
    if (!sheet) throw unreadableBinaryRefusal()
    if ((sheet['!type'] ?? 'sheet') !== 'sheet') continue
    const hidden = Boolean(Workbook?.Sheets?.[at]?.Hidden)
    if (!hidden) addCells(sheet, built, from1904)
    built.endSheet(name, {from1904, hidden})
  }
  return built.sheets
}

function addCells(sheet: WorkSheet, built: SheetBuilder, from1904: boolean): void {
  const rows: CellObject[][] = sheet['!data'] ?? []
  for (const row of occupiedIndexes(rows)) {
    const cells = rows[row]!
    for (const column of occupiedIndexes(cells)) built.add(column, convertCell(cells[column]!, from1904))
    built.endRow(row + 1, sheet['!rows']?.[row]?.hidden)
  }
  for (const {s, e} of sheet['!merges'] ?? []) built.merge({top: s.r + 1, left: s.c, bottom: e.r + 1, right: e.c})
  for (const at of occupiedIndexes(sheet['!cols'])) if (sheet['!cols']?.[at]?.hidden) built.hideColumns(at, at)
}

/**
 * Lists the indexes that are set in a sparse array. `forEach` is avoided because it visits every index up to the
 * highest. A damaged file may put a cell in column four billion, and the worker thread could not be stopped during that
 * loop.
 */
const occupiedIndexes = (sparse: readonly unknown[] = []): number[] => Object.keys(sparse).map(Number)

const formats = new Map<unknown, NumberFormat>()

function convertCell({t: type, v: value, z: code}: CellObject, from1904: boolean): Cell {
  if (type === 'z' || value === undefined || value === '') return null
  if (type === 'e') return {bad: 'error', text: errors[Number(value)] ?? '#N/A'}
  if (type === 'b') return value ? 'TRUE' : 'FALSE'
  if (typeof value !== 'number') return String(value)
  if (!formats.has(code)) formats.set(code, parseNumberFormat(String(code ?? '')))
  return parseNumericCell(value, formats.get(code), from1904, String(value))
}
