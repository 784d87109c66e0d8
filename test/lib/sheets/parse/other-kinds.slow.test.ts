import {utils} from '@e965/xlsx'
import test from 'ava'
import {sheetLimits} from '#lib/sheets'
import {parseSheets} from '#lib/sheets/parse'
import {writeBookWithHiddenSheet} from '../../../support/formats/sheet.ts'

test('an .xls or .xlsb file is rejected if it exceeds the size limit, exceeds the parsing time limit or is truncated', async (t) => {
  const sheet = utils.aoa_to_sheet(Array.from({length: 500}, (_, at) => [at]))
  const file = writeBookWithHiddenSheet(sheet, 'xls')
  await t.throwsAsync(parseSheets(file, {...sheetLimits, binaryBytes: 100}), {message: /binaryTooLarge/})
  await t.throwsAsync(parseSheets(file, {...sheetLimits, binaryMs: 1}), {message: /binaryUnread/})
  await t.throwsAsync(parseSheets(file.subarray(0, -3000)), {message: /binaryUnread/})
  await t.throwsAsync(parseSheets(writeBookWithHiddenSheet(sheet, 'xlsb'), {...sheetLimits, inflatedBytes: 100}), {
    message: /binaryUnread/,
  })
})
