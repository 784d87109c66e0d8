import test from 'ava'
import * as fc from 'fast-check'
import {arabicDigits, normaliseIdentifierNumber, thaiDigits, toIdentifierComparisonKey} from '#thai'

test('converting between Thai and Arabic digits leaves other characters unchanged', (t) => {
  t.is(arabicDigits('ข้อ ๑๒๓๔๕๖๗๘๙๐ ก'), 'ข้อ 1234567890 ก')
  t.is(thaiDigits('ข้อ 1234567890 ก'), 'ข้อ ๑๒๓๔๕๖๗๘๙๐ ก')
})

test('a number written in Thai digits and back is the same number', async (t) => {
  await fc.assert(fc.property(fc.nat(), (number) => t.is(arabicDigits(thaiDigits(String(number))), String(number))))
})

test('normalising an identifier removes only keyboard and spreadsheet artefacts, such as a trailing .0', (t) => {
  t.deepEqual(['๑๑', '\u200e11.0', '011', '1.10', 'พ ๑'].map(normaliseIdentifierNumber), [
    '11',
    '11',
    '011',
    '1.10',
    'พ 1',
  ])
  t.deepEqual(['๐๑๑', '11.0', '00', 'พ 1'].map(toIdentifierComparisonKey), ['11', '11', '0', 'พ1'])
})
