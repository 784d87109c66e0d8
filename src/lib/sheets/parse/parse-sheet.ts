// Reads a workbook or CSV file in the thread in which it is called.
import {Refusal} from '#lib'
import {
  binaryWorkbookTooLargeRefusal,
  checkFileSize,
  detectSheetFormat,
  parseSheetsInWorker,
  type Sheet,
  type SheetFormat,
  type SheetLimits,
  sheetLimits,
  unreadableBinaryRefusal,
} from '#lib/sheets'
import {parseCsvSheets} from './csv.ts'
import {parseWorkbook} from './parse-workbook.ts'

/**
 * The parser for each format. Parsers of rare formats are imported on demand, because every thread loads its modules
 * anew.
 */
const readers: Record<SheetFormat, (bytes: Uint8Array, most: SheetLimits) => Sheet[] | Promise<Sheet[]>> = {
  xlsx: parseWorkbook,
  csv: parseCsvSheets,
  ods: async (bytes, most) => (await import('./ods.ts')).parseOdsSheets(bytes, most),
  xml: async (bytes, most) => (await import('./xml-spreadsheet.ts')).parseXmlSheets(bytes, most),
  web: async (bytes, most) => (await import('./web-table.ts')).parseHtmlSheets(bytes, most),
  xls: readBinary,
  xlsb: readBinary,
}

/**
 * Parses an .xls or .xlsb file in a dedicated thread. If the file needs too much memory, it is reported as an
 * unreadable binary file, since it may still be readable as .xlsx.
 */
async function readBinary(bytes: Uint8Array, most: SheetLimits): Promise<Sheet[]> {
  if (bytes.length > most.binaryBytes) throw binaryWorkbookTooLargeRefusal(most.binaryBytes)
  try {
    return await parseSheetsInWorker(
      new URL('./binary-workbook.worker.ts', import.meta.url),
      {bytes, most},
      most.binaryMs,
    )
  } catch (error) {
    throw error instanceof Refusal && ['sheet.memory', 'sheet.inflatesTooFar'].includes(error.reason.key)
      ? unreadableBinaryRefusal()
      : error
  }
}

/**
 * Parses all worksheets in order, at least one of which must be visible. For large files use `readSheets`, which runs
 * in a worker.
 * @throws Refusal too-large, invalid
 */
export async function parseSheets(bytes: Uint8Array, most: SheetLimits = sheetLimits): Promise<Sheet[]> {
  checkFileSize(bytes, most.fileBytes)
  const sheets = await readers[await detectSheetFormat(bytes)](bytes, most)
  if (sheets.every(({hidden}) => hidden)) throw new Refusal('invalid', {key: 'sheet.noVisibleSheet'})
  return sheets
}
