import test from 'ava'
import * as fc from 'fast-check'
import {parseSearchQuery} from '#services/search/query.ts'
import {buildNormalisedSearchText, thaiDigits} from '#thai'

const readingsOf = (query: string) => parseSearchQuery(query).readings.map(({words}) => words.join(' '))

const cases: [typed: string, ...readings: string[]][] = [
  ['เรื่องที่ 44/2570', '44/2570'],
  ['คำสั่งที่1312/2570', '1312/2570'],
  ['คำสั่งจังหวัดมุกดาหาร ที่ ๑๓๑๒ / ๒๕๗๐', '1312/2570'],
  ['Order No. 12/2570', '12/2570'],
  ['ตำแหน่งเลขที่ 123', '123'],
  ['ที่ มห ๐๐๑๗/ว ๑๐', '0017/ว10 มห', '0017/ว10 ม.ห'],
  ['75/70', '75/70', '75/2570'],
  ['0017.6/41', '0017.6/41'],
  ['อกพ', 'อกพ', 'อ.ก.พ'],
  ['อกพ.จังหวัด', 'อกพ.จังหวัด', 'อ.ก.พ.จังหวัด'],
  ['ส.ต.ง.', 'ส.ต.ง.', 'สตง.'],
  ['กธจ ครั้งที่ 1/69', '1/69 กธจ', 'ก.ธ.จ 1/69', '1/2569 กธจ', '1/2569 ก.ธ.จ'],
  ['“ค่า ปรับ” งาน', 'ค่าปรับ งาน'],
  ["'late fee' governor's", "governor's latefee"],
  ['"ที่ 75/70"', 'ที่75/70'],
  ['"ค่า ปรับ', 'ปรับ ค่า'],
  ['ที่ดิน 12/2570', '12/2570 ที่ดิน'],
  ['หมู่ที่ 12', 'หมู่ที่ 12'],
  ['เรื่อง ที่จอด', 'เรื่อง ที่จอด'],
  ['""', ''],
]
for (const [typed, ...readings] of cases)
  test(`the query ${typed} is read as ${readings.join(' or ')}`, (t) => {
    t.deepEqual(readingsOf(typed), readings)
  })

test('a document number is parsed identically with any label, spacing, digit script and year length', async (t) => {
  const label = fc.constantFrom('เรื่องที่', 'เรื่อง', 'เรื่อง เลขที่', 'Matter no.')
  const space = fc.constantFrom('', ' ', '  ')
  const number = fc.integer({min: 1, max: 99_999})
  const year = fc.integer({min: 2500, max: 2599})
  const property = fc.property(label, space, number, year, fc.boolean(), fc.boolean(), (...values) => {
    const [label, space, number, year, isShort, isThai] = values
    const typed = [label, number, '/', String(year).slice(isShort ? 2 : 0)].join(space)
    const query = isThai ? thaiDigits(typed) : typed
    t.is(readingsOf(query).at(-1), `${number}/${year}`)
    t.deepEqual(parseSearchQuery(query).named, {kind: 'matters', number: `${number}/${year}`})
  })
  await fc.assert(property)
})

test('any query yields at most eight normalised interpretations, and the first contains only characters that were typed', async (t) => {
  const piece = fc.constantFrom(...'ที่ เรื่อง อกพ กธจ ก.พ. มห ว 1 70 2/69 / . " “ ” \' \0 A'.split(' '), ' ', ' ', ' ')
  const text = fc.oneof(
    fc.array(piece, {maxLength: 40, size: 'max'}).map((all) => all.join('')),
    fc.string({unit: 'binary'}),
  )
  const property = fc.property(text, (query) => {
    const {readings} = parseSearchQuery(query)
    t.true(readings.length <= 8)
    for (const {words, spaced} of readings) {
      t.deepEqual(
        words,
        spaced.map((each) => buildNormalisedSearchText(each)),
      )
      t.true(words.every((word, at) => word !== '' && word.length <= (words[at - 1] ?? word).length))
    }
    const typed = buildNormalisedSearchText(query.replace(/\p{Cc}/gu, ' '))
    for (const word of readings[0].words) t.true([...word].every((letter) => typed.includes(letter)))
  })
  await fc.assert(property, {numRuns: 300})
})
