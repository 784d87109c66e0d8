import test from 'ava'
import * as fc from 'fast-check'
import {cleanLines, cleanText} from '#thai'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'

test('outer whitespace is trimmed, and inner whitespace is collapsed to one space', (t) => {
  t.is(cleanText('  สมชาย \u00a0\t ใจดี '), 'สมชาย ใจดี')
  t.is(cleanText(' \t\u00a0 '), '')
})

test('zero-width characters are removed', (t) => {
  t.is(cleanText('\ufeffสม\u200bชาย\u200c\u200d\u2060'), 'สมชาย')
  t.is(cleanText('ใจ \u200b ดี'), 'ใจ ดี')
})

test('a letter and its accent are composed, even with a zero-width character between them', (t) => {
  t.is(cleanText('Rene\u0301'), 'René')
  t.is(cleanText('Rene\u200d\u0301'), 'René')
})

test('the Thai vowel sara am, typed as two code points, is normalised to one code point, with or without a tone mark', (t) => {
  t.is(cleanText('ก\u0e4d\u0e32'), 'ก\u0e33')
  t.is(cleanText('น\u0e4d\u0e49\u0e32'), 'น\u0e49\u0e33')
  t.is(cleanText('น\u0e49\u0e4d\u0e32'), 'น\u0e49\u0e33')
  t.is(cleanText('ก\u0e4d\u200b\u0e32'), 'ก\u0e33')
})

test('the vowel sara am is not decomposed, and Unicode compatibility characters are unchanged', (t) => {
  t.is(cleanText('น้ำ'), 'น\u0e49\u0e33')
  t.is(cleanText('①ﬁＡ'), '①ﬁＡ')
})

test('Thai vowel and tone marks are normalised to one order', (t) => {
  t.is(cleanText('ก\u0e48\u0e38'), cleanText('ก\u0e38\u0e48'))
})

test('cleaning twice changes nothing more', async (t) => {
  const pieces = fc.constantFrom(
    ...'กนa e\u0301\u0e4d\u0e32\u0e33\u0e48\u0e49\u0e38\u200b\u200d\ufeff\u00a0\t \n\u2003',
  )
  await fc.assert(
    fc.property(fc.oneof(fc.string({unit: pieces}), fc.string({unit: 'binary'})), (text) => {
      t.is(cleanText(cleanText(text)), cleanText(text))
    }),
    {numRuns: getPropertyTestRunCount(5000), examples: [['\u0301\u0e4d\u0e48\u0e32']]},
  )
})

test('the fast path for already clean text gives the same result as full cleaning', async (t) => {
  const long = (text: string) => cleanText(`\u200b${text}`)
  const thai = fc.integer({min: 0x0e00, max: 0x0e7f}).map((code) => String.fromCharCode(code))
  const piece = fc.oneof(
    thai,
    thai,
    fc.constantFrom(' ', '  ', 'a', '~', '\u007f', '\n', '\u0301', '\u00a0'),
    fc.string({unit: 'binary'}),
  )
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => t.is(cleanText(pieces.join('')), long(pieces.join('')))),
    {numRuns: 2000},
  )
})

test('direction marks and soft hyphens are dropped, and line breaks are spaces', (t) => {
  t.is(cleanText('\u202aสม\u00adชาย\u200e\u202c\r\n\u2066ใจ\u202fดี\u2069'), 'สมชาย ใจ ดี')
})

test('visually identical Thai character sequences are normalised to one spelling', (t) => {
  const typed = [
    '\u0e40\u0e40ก้ว',
    'ท\u0e48\u0e35',
    'น\u0e33\u0e49',
    'น\u0e4d\u0e32\u0e49',
    'ท\u0e35\u0e48\u0e35\u0e48',
    'ศักด\u0e4c\u0e34',
    'ม\u0e49\u0e49า',
  ]
  t.deepEqual(typed.map(cleanText), ['แก้ว', 'ที่', 'น้ำ', 'น้ำ', 'ที่', 'ศักดิ์', 'ม้า'])
})

test('cleaning multi-line text keeps its line breaks', (t) => {
  t.is(cleanLines('\n\u200eข้อ ๑ \r\n\r\n\u0e40\u0e40ละ\u2028ข้อ ๒\n'), 'ข้อ ๑\n\nและ\nข้อ ๒')
})
