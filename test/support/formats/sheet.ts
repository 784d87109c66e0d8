import {type BookType, utils, type WorkSheet, write} from '@e965/xlsx'
import type {Sheet, SheetLimits} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'

/** Parses the first sheet of a workbook that Mukda exported. */
export const parseSheet = async (bytes: Uint8Array): Promise<Sheet> => (await parseSheets(bytes))[0]!

export const writeBookWithHiddenSheet = (sheet: WorkSheet, bookType: BookType): Buffer =>
  write(
    {SheetNames: ['ก', 'ข'], Sheets: {ก: sheet, ข: utils.aoa_to_sheet([[1]])}, Workbook: {Sheets: [{}, {Hidden: 1}]}},
    {type: 'buffer', bookType},
  )

export const parseFirstVisibleSheet = async (bytes: Uint8Array, most: SheetLimits) =>
  (await parseSheets(bytes, most)).find(({hidden}) => !hidden)!
