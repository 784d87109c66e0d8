// Reads a workbook or CSV file in the thread in which it is called.
import {Refusal} from '#lib'
import {
  binaryTooLarge,
  checkFileSize,
  type Limits,
  limits,
  type Sheet,
  type SheetFormat,
  sheetFormat,
  sheetsFromThread,
  unreadBinary,
} from '#lib/sheets'
import {csvSheets} from './csv.ts'
import {parseWorkbook} from './parse-workbook.ts'

/** Every thread loads its readers anew, so those of the rarer kinds wait until they are needed. */
const readers: Record<SheetFormat, (bytes: Uint8Array, most: Limits) => Sheet[] | Promise<Sheet[]>> = {
  xlsx: parseWorkbook,
  csv: csvSheets,
  ods: async (bytes, most) => (await import('./ods.ts')).odsSheets(bytes, most),
  xml: async (bytes, most) => (await import('./xml-spreadsheet.ts')).xmlSheets(bytes, most),
  web: async (bytes, most) => (await import('./web-table.ts')).webSheets(bytes, most),
  xls: readBinary,
  xlsb: readBinary,
}

/** In a thread of its own, wherever it is called. What is too much for that thread may well be read as .xlsx. */
async function readBinary(bytes: Uint8Array, most: Limits): Promise<Sheet[]> {
  if (bytes.length > most.binaryBytes) throw binaryTooLarge(most.binaryBytes)
  try {
    return await sheetsFromThread(new URL('./binary-workbook.worker.ts', import.meta.url), {bytes, most}, most.binaryMs)
  } catch (error) {
    throw error instanceof Refusal && ['sheet.memory', 'sheet.inflatesTooFar'].includes(error.reason.key)
      ? unreadBinary()
      : error
  }
}

/**
 * All worksheets in their order, at least one of them visible. Large files belong in a worker: see `readSheets`.
 * @throws Refusal too-large, invalid
 */
export async function parseSheets(bytes: Uint8Array, most: Limits = limits): Promise<Sheet[]> {
  checkFileSize(bytes, most.fileBytes)
  const sheets = await readers[await sheetFormat(bytes)](bytes, most)
  if (sheets.every(({hidden}) => hidden)) throw new Refusal('invalid', {key: 'sheet.noVisibleSheet'})
  return sheets
}
