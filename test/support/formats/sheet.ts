import type {Sheet} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'

/** Parses the first sheet of a workbook that Mukda exported. */
export const parseSheet = async (bytes: Uint8Array): Promise<Sheet> => (await parseSheets(bytes))[0]!
