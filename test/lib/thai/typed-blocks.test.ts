import test from 'ava'
import * as fc from 'fast-check'
import {cleanTextKeepingTabs, parseTextIntoBlocks} from '#thai'

/**
 * Parses typed text into a compact outline: a paragraph becomes its text, a list its items indented by depth, and a
 * table its rows with the header first.
 */
const outline = (typed: string) =>
  parseTextIntoBlocks(cleanTextKeepingTabs(typed)).map((block) => {
    if (block.kind === 'text') return block.text
    if (block.kind === 'list')
      return block.items.map(({marker, text, depth}) => `${' '.repeat(depth)}${marker} ${text}`)
    return [block.head, ...block.rows].map((row) => row.map(({text}) => text).join('|'))
  })

const cases: [string, string, ReturnType<typeof outline>][] = [
  ['each line is a paragraph, also one indented by a tab', '\tก\r\n\tข\r\n\r\nค', ['ก', 'ข', 'ค']],
  ['a list keeps its own numbers', '๓.ก\n๓.๑ ข\n(ก) ค\n๔. ง', [['๓. ก', ' ๓.๑ ข', '  (ก) ค', '๔. ง']]],
  ['a list from Word is no table', '1.\tก\n\uf0b7\tข\no\tค\n2.\tง', [['1. ก', ' • ข', '  - ค', '2. ง']]],
  ['amounts and abbreviations begin no list', '1.5 ล้าน\n-500\nก.พ. แจ้ง\n-', ['1.5 ล้าน', '-500', 'ก.พ. แจ้ง', '-']],
  ['empty cells keep their places', '\t2568\t2569\r\nก\t\t5\r\n\t\t\r\nรวม\t\t\r\n', [['|2568|2569', 'ก||5', 'รวม||']]],
  ['numbered rows stay in their table', 'ที่\tชื่อ\n1.\tก\n•\tข', [['ที่|ชื่อ', '1.|ก'], ['• ข']]],
  ['rows copied without headings get none', 'ก\t1,200.00\nข\t๕๐', [['', 'ก|1,200.00', 'ข|๕๐']]],
  ['a cell of several lines is one cell', 'ก\tข\n"ค\n""ง"""\t"จ"', [['ก|ข', 'ค\n"ง"|"จ"']]],
  ['a merged title stands above its table', 'ชื่อ\t\t\nก\t\tข\nค\t\tง', ['ชื่อ', ['ก|ข', 'ค|ง']]],
  ['one row is no table', 'ก\tข', ['ก ข']],
  ['an indented item keeps no tabs', '\t1.\tก\n\t2.\t500', [['1. ก', '2. 500']]],
]
for (const [name, typed, expected] of cases) test(name, (t) => t.deepEqual(outline(typed), expected))

test('rows with more than twenty cells stay plain text instead of becoming a table', (t) => {
  const kinds = (cells: number) => parseTextIntoBlocks(`${'ก\t'.repeat(cells - 1)}ก\n`.repeat(2)).map(({kind}) => kind)
  t.deepEqual([kinds(20), kinds(21)], [['table'], ['text', 'text']])
})

test('parsing text into blocks never loses, adds or reorders a character', async (t) => {
  const unit = fc.constantFrom('\t', '\t', '\n', '\r\n', ' ', '-', '•', '1', '๒', '.', '(', ')', 'ก', '"', 'ข\tค\n')
  const signs = (text: string) => text.replace(/[\s|"]/g, '')
  const holds = fc.property(fc.string({unit, maxLength: 60, size: 'max'}), (typed) => {
    t.is(signs(outline(typed).flat().join('')), signs(typed))
    t.is(cleanTextKeepingTabs(cleanTextKeepingTabs(typed)), cleanTextKeepingTabs(typed))
  })
  await fc.assert(holds, {numRuns: 500, seed: 7})
})
