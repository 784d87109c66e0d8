import type {Sheet} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'

/** The one sheet of a file that the program wrote. */
export const parseSheet = async (bytes: Uint8Array): Promise<Sheet> => (await parseSheets(bytes))[0]!
