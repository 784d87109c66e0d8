import {read as readBook, utils} from '@e965/xlsx'
import test from 'ava'
import {setUpWorkingPaperOffice} from '../../../../support/modules/audit/working-papers.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'
import {importTable} from '../../../../support/services/import-table.ts'
import {followToImportPreview} from '../../../../support/services/sent-tables.ts'

const asked = {population: 'numbers', count: '500', lines: '', column: '', method: 'random', size: '10', seed: ''}
type Drawn = {number: number; text: string | null}

test('a sample’s seed is stored, and the same seed draws the same sample again', async (t) => {
  const {auditor, paper, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const draw = async (more: Record<string, string> = {}) => {
    const {version} = await read(auditor, path)
    return auditor.client.post(`${path}/sample`, {...asked, ...more, version: String(version)})
  }
  t.is((await draw()).status, 303)
  const {sample} = await read(auditor, path)
  t.is(sample.drawn.length, 10)
  t.regex(sample.seed, /^\d{10}$/)
  t.is((await draw({seed: 'อื่น'})).status, 303)
  t.notDeepEqual((await read(auditor, path)).sample.drawn, sample.drawn)
  t.is((await draw({seed: sample.seed})).status, 303)
  t.deepEqual((await read(auditor, path)).sample.drawn, sample.drawn)
  t.is((await auditor.client.get(`${path}/sample/print`)).status, 200)
  const sheet = await fetch(`${auditor.client.url}${path}/sample.xlsx`, {headers: {cookie: auditor.cookie}})
  const book = readBook(Buffer.from(await sheet.arrayBuffer()))
  const rows = utils.sheet_to_json<(string | number)[]>(book.Sheets[book.SheetNames[0] ?? ''] ?? {}, {header: 1})
  t.deepEqual(
    rows.slice(1).map((row) => row[1]),
    sample.drawn.map(({number}: Drawn) => number),
  )
})

test('a sample can be drawn from a pasted list or a workbook column, and shows each item’s text', async (t) => {
  const {auditor, paper, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const lines = ['ฎีกา 1', '', ' ฎีกา 2 ', 'ฎีกา 3'].join('\r\n')
  const sent = await auditor.client.post(`${path}/sample`, {
    ...asked,
    population: 'list',
    lines,
    size: '3',
    version: '1',
  })
  t.is(sent.status, 303, sent.text)
  const {sample} = await read(auditor, path)
  t.deepEqual(
    sample.drawn.map(({text}: Drawn) => text),
    ['ฎีกา 1', 'ฎีกา 2', 'ฎีกา 3'],
  )
  const book = {field: 'file', name: 'ทะเบียน.xlsx', bytes: sampleFileBytes.xlsx}
  const fields = {...asked, population: 'workbook', size: '1', version: '2'}
  const unknown = await auditor.client.upload(`${path}/sample`, {...fields, column: 'ไม่มี'}, book)
  t.like(await followToImportPreview(auditor.client, unknown), {questions: [{column: 'ชื่อ'}], confirms: false})
  t.is((await importTable(auditor.client, `${path}/sample`, {...fields, column: 'ชื่อ'}, book)).status, 303)
  const again = (await read(auditor, path)).sample
  t.deepEqual(again.drawn, [{number: 1, text: 'มุกดา'}])
  t.is(again.source, 'ทะเบียน.xlsx · ชื่อ')
})

test('invalid sampling parameters are reported at their fields', async (t) => {
  const {auditor, paper} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const send = (more: Record<string, string>) =>
    auditor.client.post(`${path}/sample`, {...asked, ...more, version: '1'})
  const wrong = await send({count: '', size: 'มาก', method: ''})
  t.is(wrong.status, 422)
  for (const field of ['count', 'size', 'method(-0)?']) t.regex(wrong.text, new RegExp(`href="#f-${field}"`))
  t.regex((await send({size: '501'})).text, /ต้องไม่เกินจำนวนประชากร ซึ่งมี 500 รายการ/)
  t.is((await send({population: 'list', lines: ' \n '})).status, 422)
  t.is((await send({population: 'workbook'})).status, 422)
  t.is((await auditor.client.post(`${path}/sample`, {...asked, version: '9'})).status, 409)
})
