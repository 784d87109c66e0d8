import type {Sheet} from '../../src/platform/sheets/cell.ts'
import {parseSheets} from '../../src/platform/sheets/parse-sheet.ts'

/** The one sheet of a file that the program wrote. */
export const parseSheet = async (bytes: Uint8Array): Promise<Sheet> => (await parseSheets(bytes))[0]!
