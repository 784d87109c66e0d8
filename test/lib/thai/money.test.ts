import test from 'ava'
import * as fc from 'fast-check'
import {formatBaht, readBaht, thaiDigits} from '#thai'
import {getParseError, translateToBothLanguages} from './parse-errors.ts'

test('a baht amount in any common format is parsed into satang', (t) => {
  const written = {
    '25,470': 2547000,
    '25470': 2547000,
    '25470.00': 2547000,
    '25,470.50': 2547050,
    '25470.5': 2547050,
    '๒๕,๔๗๐.๒๕': 2547025,
    '25,470 บาท': 2547000,
    '25,470บาท': 2547000,
    '25,470.-': 2547000,
    '25,470.- บาท': 2547000,
    '฿25,470': 2547000,
    '฿ 25,470': 2547000,
    '25,470 ฿': 2547000,
    ' 1,234,567 ': 123456700,
    '0.25': 25,
  }
  for (const [text, satang] of Object.entries(written)) t.deepEqual(readBaht(text), {ok: true, satang}, text)
})

test('blank text and a lone dash are parsed as no amount', (t) => {
  for (const text of ['', '  ', '-', '–', '—', ' - ']) t.deepEqual(readBaht(text), {ok: true, satang: null}, text)
})

test('an invalid or ambiguous amount is rejected with a specific reason', (t) => {
  const refused = {
    unreadable: [
      'สองหมื่น',
      '25470 USD',
      '1.5e4',
      '25 470',
      '25.470,00.1',
      'บาท',
      '.50',
      '=1+1',
      '25,470 /เดือน',
      '1.2.3',
    ],
    commas: ['2,54,70', '25470,00', '25,47', '254,7000', ',254', '2547,000'],
    decimals: ['25,470.123', '1.000'],
    zero: ['0', '0.00', '๐'],
    negative: ['-25,470', '−5', '(25,470)', '- 5'],
    tooLarge: ['1234567890123'],
  }
  for (const [reason, texts] of Object.entries(refused)) {
    for (const text of texts) t.is(getParseError(readBaht(text))?.key, `money.${reason}`, text)
    const labels = translateToBothLanguages({key: `money.${reason}`})
    t.not(labels.th, labels.en)
  }
})

test('an amount is formatted with thousands separators, and with decimals only if it has satang', (t) => {
  t.is(formatBaht(2547000), '25,470')
  t.is(formatBaht(2547050), '25,470.50')
  t.is(formatBaht(2547005), '25,470.05')
  t.is(formatBaht(100), '1')
  t.is(formatBaht(0), '0')
  t.is(formatBaht(5), '0.05')
  t.is(formatBaht(-123456789), '-1,234,567.89')
})

test('a formatted amount parses back to the same amount', async (t) => {
  await fc.assert(
    fc.property(fc.integer({min: 1, max: 99_999_999_999_999}), fc.boolean(), (satang, isThai) => {
      const shown = formatBaht(satang)
      t.deepEqual(readBaht(isThai ? `${thaiDigits(shown)} บาท` : shown), {ok: true, satang})
    }),
  )
})
