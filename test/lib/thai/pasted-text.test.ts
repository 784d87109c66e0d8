import test from 'ava'
import * as fc from 'fast-check'
import {compareFactsWithText} from '#services/approvals/facts-in-text.ts'
import type {DocumentBlock} from '#services/documents'
import {
  buildNormalisedSearchText,
  cleanLines,
  cleanText,
  cleanTextKeepingTabs,
  findFirstMisalignedTableRow,
  listSpellingVariants,
  parseTextIntoBlocks,
  replaceUnprintableCharacters,
} from '#thai'

const seeded = {numRuns: 300, seed: 11}
const range = (first: number, last: number) =>
  Array.from({length: last - first + 1}, (_, at) => String.fromCharCode(first + at))
const aligned = 'รายการ\t\t\tงบประมาณ\tเบิกจ่าย\nค่าวิทยากร\t80,000\t\t45,000'

const rowsOf = (text: string) =>
  parseTextIntoBlocks(cleanTextKeepingTabs(text)).flatMap((block) =>
    block.kind === 'table' ? [block.head, ...block.rows].map((row) => row.map(({text}) => text)) : [],
  )

test('every text cleaner replaces the private-use glyphs of legacy Thai fonts with standard characters', async (t) => {
  for (const clean of [cleanText, cleanLines, cleanTextKeepingTabs, buildNormalisedSearchText])
    t.is(clean('ผู\uf70bว\uf70aา'), 'ผู้ว่า')
  const glyphs = range(0xf700, 0xf71a)
  const tones = range(0xe48, 0xe4c)
  const standard = [
    'ฐ',
    range(0xe34, 0xe37),
    tones,
    tones,
    [...'ญ\u0e31\u0e4d\u0e47'],
    tones,
    range(0xe38, 0xe3a),
  ].flat()
  t.deepEqual(glyphs.map(cleanText), standard)
  const property = fc.property(fc.array(fc.constantFrom(...glyphs, ...'ปา \t\n')), (pasted) => {
    const typed = pasted.map((each) => standard[glyphs.indexOf(each)] ?? each)
    t.is(cleanTextKeepingTabs(pasted.join('')), cleanTextKeepingTabs(typed.join('')))
  })
  await fc.assert(property, seeded)
})

test('a search also tries the private-use spelling of text that was pasted from an old PDF', (t) => {
  for (const stored of ['ผู\uf70bว\uf70aา', 'เป\uf712นที่', 'ฝ\uf710\uf713งน้ำ', 'ฝ\uf705าย'])
    t.true(listSpellingVariants(cleanText(stored)).includes(stored), stored)
})

test('pasted lines that begin with ticked and empty checkbox symbols become one list with ☑ and ☐ markers', (t) => {
  const items = [
    {marker: '☑', text: 'ครบ', depth: 0},
    {marker: '☐', text: 'ไม่ครบ', depth: 0},
  ]
  t.deepEqual(parseTextIntoBlocks(cleanTextKeepingTabs('\uf052\tครบ\n\uf0a3\tไม่ครบ')), [{kind: 'list', items}])
})

test('different pasted symbol-font characters are printed as different symbols, except for variants of the same tick, cross or box', (t) => {
  const byPrint = Map.groupBy(range(0xf021, 0xf0ff), (symbol) =>
    replaceUnprintableCharacters(cleanTextKeepingTabs(`${symbol} ก`)).slice(0, -2),
  )
  const shared = [...byPrint].filter(([, symbols]) => symbols.length > 1)
  t.deepEqual(Object.fromEntries(shared.map(([printed, symbols]) => [printed, symbols.join('')])), {
    '✗': '\uf04f\uf0fb',
    '✓': '\uf050\uf0fc',
    '☒': '\uf051\uf053\uf054\uf0fd',
    '☑': '\uf052\uf0fe',
    '☐': '\uf06f\uf0a3\uf0a8',
  })
  t.notRegex([...byPrint.keys()].join(''), /\p{Co}/u)
})

test('values aligned with any number of tabs end up under the correct column headings', async (t) => {
  const rows = [
    ['รายการ', 'งบประมาณ', 'เบิกจ่าย'],
    ['ค่าวิทยากร', '80,000', '45,000'],
    ['ค่าอาหาร', '900', '700'],
  ]
  t.deepEqual(rowsOf(aligned), rows.slice(0, 2))
  const property = fc.property(fc.iterator(fc.integer({min: 1, max: 3})), (counts) => {
    const text = rows.map((row) => row.join('\t')).join('\n')
    t.deepEqual(rowsOf(text.replace(/\t/g, () => '\t'.repeat(counts.next().value ?? 1))), rows)
  })
  await fc.assert(property, seeded)
})

test('the empty cells of a copied table keep their columns', async (t) => {
  const cell = fc.constantFrom('', '50', 'มี')
  const property = fc.property(fc.array(fc.tuple(fc.constant('ก'), cell, cell), {minLength: 1}), (body) => {
    const rows = [['รายการ', 'รับ', 'จ่าย'], ...body]
    t.deepEqual(rowsOf(rows.map((row) => row.join('\t')).join('\n')), rows)
  })
  await fc.assert(property, seeded)
})

test('a row whose columns are ambiguous stays plain text', (t) => {
  t.deepEqual(rowsOf('รายการ\t\tรับ\tจ่าย\nค่าอาหาร\t\t700'), [])
  t.like(parseTextIntoBlocks('รายการ\tรับ\tจ่าย\nก\t1\t2\nรวม\t2'), [{kind: 'table'}, {kind: 'text', text: 'รวม 2'}])
})

test('an approval request stored with a misaligned table is not reported as changed merely because the table’s columns are now parsed correctly', (t) => {
  const body = (blocks: DocumentBlock[]) => ({opening: '', blocks, closing: ''})
  const cells = (row: string) => row.split('|').map((text) => ({text, number: false}))
  const stored = body([
    {kind: 'table', head: cells('รายการ||งบประมาณ|เบิกจ่าย'), rows: [cells('ค่าวิทยากร|80,000|45,000|')]},
  ])
  const compare = (text: string) => compareFactsWithText(stored, body(parseTextIntoBlocks(text)), {ขอบเขต: text})
  t.deepEqual(compare(aligned), [])
  t.is(compare(aligned.replace('45', '46')).length, 1)
})

test('in a pasted table whose rows lack trailing tabs, each amount stays in the column of its heading', (t) => {
  for (const tabs of ['\t', '\t\t', '\t\t\t']) {
    const rows = rowsOf('รายการ|รับ|จ่าย\nก|100\nข||50\n|7'.replaceAll('|', tabs))
    t.deepEqual(
      rows.map((row) => row.join('|')),
      ['รายการ|รับ|จ่าย', 'ก|100|', 'ข||50', '|7|'],
    )
  }
})

test('rows with ambiguous columns stay plain text, and the first such row is reported', (t) => {
  for (const typed of [
    'รายการ\t\t\tรับ\tจ่าย\nค่ายา\t80,000\t\t45,000\nค่าเวชภัณฑ์\t\t\t12,000',
    'รายการ\tรับ\tจ่าย\nยืม\t\t1,000\nซื้อ\t\t\t400',
  ]) {
    const lines = typed.split('\n').map((line) => ({kind: 'text', text: line.replace(/\t+/g, ' ')}))
    t.deepEqual(parseTextIntoBlocks(typed), lines)
    t.is(findFirstMisalignedTableRow(typed), 'รายการ รับ จ่าย')
  }
  t.is(findFirstMisalignedTableRow('รายการ\tรับ\tจ่าย\nมกราคม\nข\t\t50'), 'ข 50')
  t.is(findFirstMisalignedTableRow('รายการ\tรับ\tจ่าย\nก\t1\t2\nรวม\t2'), 'รวม 2')
  for (const typed of ['', '\tย่อหน้า\n\tย่อหน้า', '1.\tก\n2.\t500', 'ยอด\t500'])
    t.is(findFirstMisalignedTableRow(typed), null)
})

test('pasted text is recognised as a table when single tabs separate its cells and every empty cell contains a dash', (t) => {
  const typed = 'รายการ\tรับ\tจ่าย\nมกราคม\t-\t-\nยืม\t1,000\t-\nซื้อ\t-\t400\n-\t-\t7'
  t.deepEqual(
    rowsOf(typed),
    typed.split('\n').map((line) => line.split('\t')),
  )
  t.is(findFirstMisalignedTableRow(typed), null)
})
