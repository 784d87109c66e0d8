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
