// Reads a workbook or CSV file in the thread in which it is called.
import {Refusal} from '../refusal.ts'
import type {Sheet} from './cell.ts'
import {csvSheets} from './csv.ts'
import {sheetKind} from './file-kind.ts'
import {checkFileSize, type Limits, limits} from './limits.ts'
import {parseWorkbook} from './parse-workbook.ts'

/**
 * All worksheets in their order, at least one of them visible. Large files belong in a worker: see `readSheets`.
 * @throws Refusal too-large, invalid
 */
export async function parseSheets(bytes: Uint8Array, most: Limits = limits): Promise<Sheet[]> {
  checkFileSize(bytes, most.fileBytes)
  const sheets = (await sheetKind(bytes)) === 'xlsx' ? await parseWorkbook(bytes, most) : csvSheets(bytes, most)
  if (sheets.every(({hidden}) => hidden)) throw new Refusal('invalid', {key: 'sheet.noVisibleSheet'})
  return sheets
}

/** The first visible sheet. */
export const parseSheet = async (bytes: Uint8Array, _isHeading?: (text: string) => boolean): Promise<Sheet> =>
  (await parseSheets(bytes)).find(({hidden}) => !hidden)!
