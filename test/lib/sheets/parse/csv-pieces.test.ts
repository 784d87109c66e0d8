import test from 'ava'
import * as fc from 'fast-check'
import {sheetLimits} from '#lib/sheets'
import {parseCsvSheets} from '#lib/sheets/parse'

test('a large CSV file is parsed correctly even when a chunk ends inside a character, a line break or quotes', async (t) => {
  const cell = fc.string({unit: fc.constantFrom('ก', 'a', '"', ',', '\n'), maxLength: 30}).map((text) => `ข\n${text}ค`)
  const encoding = fc.constantFrom<BufferEncoding>('utf8', 'utf16le')
  const property = fc.property(cell, encoding, fc.constantFrom('\n', '\r\n'), (text, encoding, lineEnd) => {
    const rows = Array.from({length: 4000}, (_, at) => [`r${at}`, text.repeat(12)])
    const lines = rows.map(([name, value = '']) => `${name},"${value.replaceAll('"', '""')}"`)
    const [sheet] = parseCsvSheets(Buffer.from(`\ufeff${lines.join(lineEnd)}`, encoding), sheetLimits)
    return JSON.stringify(sheet?.rows.map(({cells}) => cells)) === JSON.stringify(rows)
  })
  await t.notThrowsAsync(fc.assert(property, {numRuns: 8}))
})
