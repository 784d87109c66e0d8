import test from 'ava'
import {sheetLimits} from '#lib/sheets'
import {parseFirstVisibleSheet} from '../../../support/formats/sheet.ts'
import {buildRawWorkbook} from './raw-workbook.ts'

test('an extremely long string is rejected before it exhausts the memory', async (t) => {
  const endless = await buildRawWorkbook({
    sheets: [{rows: `<row r="1"><c r="A1" t="inlineStr"><is><t>${'ก'.repeat(9_000_000)}</t></is></c></row>`}],
  })
  const error = await t.throwsAsync(parseFirstVisibleSheet(endless, sheetLimits))
  t.is(error?.message, 'invalid: sheet.corrupt')
})
