import test from 'ava'
import * as fc from 'fast-check'
import {formatAnnex, serializeAnnex} from '#services/agenda-offers'
import {parseTextIntoBlocks} from '#thai'

test('a stored table is laid out with each value under its heading, whatever the cells contain', async (t) => {
  const cell = fc.string({unit: fc.constantFrom('ก', '1', '.', '-', '"', '•', ' ', '\t', '\n', '\u0003'), maxLength: 4})
  const name = cell.map((text) => `นาย${text}`)
  const head = ['ชื่อ', 'เดิม', 'ใหม่']
  await fc.assert(
    fc.asyncProperty(fc.array(fc.tuple(name, cell, cell), {minLength: 1, maxLength: 4}), async (rows) => {
      const [table, ...others] = parseTextIntoBlocks(formatAnnex(serializeAnnex({head, rows})))
      const squeeze = (text = '') => text.replace(/[\s\p{Cc}]/gu, '')
      const shown = (table?.kind === 'table' ? table.rows : []).map((cells) =>
        head.map((heading) => squeeze(cells.find(({column}) => column === heading)?.text)),
      )
      t.deepEqual([shown, others], [rows.map((cells) => cells.map(squeeze)), []])
    }),
    {seed: 223, numRuns: 300},
  )
})

test('an old and a new column are shown as one unless many of their rows differ', (t) => {
  const head = ['ชื่อ', 'เลขที่เดิม', 'ระดับเดิม', 'เลขที่ใหม่', 'ระดับใหม่', 'รายละเอียด']
  const show = (...numbers: [string, string][]) =>
    formatAnnex(serializeAnnex({head, rows: numbers.map(([old, next]) => ['ก', old, 'ต้น', next, 'สูง', '-'])}))
      ?.replaceAll('\t', '|')
      .split('\n')
  const same: [string, string] = ['7', '7']
  t.deepEqual(show(same), ['ที่|ชื่อ|เลขที่|ระดับเดิม|ระดับใหม่|รายละเอียด', '1|ก|7|ต้น|สูง|-'])
  t.deepEqual(show(['7', '8'], ['-', '8'], ['7', '-'], ...Array(6).fill(same))?.slice(1, 5), [
    '1|ก|จาก 7 เป็น 8|ต้น|สูง|-',
    '2|ก|8 (ใหม่)|ต้น|สูง|-',
    '3|ก|7 (เดิม)|ต้น|สูง|-',
    '4|ก|7|ต้น|สูง|-',
  ])
  t.deepEqual(show(['7', '8'], same)?.slice(0, 2), [
    'ที่|ชื่อ|เลขที่เดิม|เลขที่ใหม่|ระดับเดิม|ระดับใหม่|รายละเอียด',
    '1|ก|7|8|ต้น|สูง|-',
  ])
})
