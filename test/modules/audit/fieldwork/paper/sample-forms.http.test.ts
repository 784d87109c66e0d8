import test, {type ExecutionContext} from 'ava'
import {readTable} from '#lib/tables'
import {buildPopulationImportForm, populationFromTable} from '#modules/audit/fieldwork/paper/sample-params.ts'
import {onceOf} from '../../../../support/database.ts'
import {answerImportQuestions, layoutCombinations} from '../../../../support/formats/table-answers.ts'
import {
  applyTableLayouts,
  type Layout,
  type TableHeadingsAndRows,
  tableLayouts,
  writeThirdPartyWorkbook,
} from '../../../../support/formats/table-forms.ts'
import {setUpWorkingPaperOffice} from '../../../../support/modules/audit/working-papers.ts'
import {confirmImportPreview, importTable} from '../../../../support/services/import-table.ts'

const once = onceOf(test)
const items = Array.from({length: 12}, (_, at) => `ฎ.${at + 1}/2570`)
const register: TableHeadingsAndRows = {
  headings: ['เลขที่ฎีกา', 'รายการ', 'จำนวนเงิน'],
  rows: items.map((item, at) => [item, 'ค่าวัสดุ', 500 + at]),
}

async function desk(t: ExecutionContext) {
  const {auditor, paper, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const {client} = auditor
  async function send(table: TableHeadingsAndRows, forms: Layout[], more = {}) {
    const version = String((await read(auditor, path)).version)
    const fields = {population: 'workbook', method: 'random', size: '4', seed: '7', version, ...more}
    return importTable(client, `${path}/sample`, fields, {
      field: 'file',
      name: 'ก.xlsx',
      bytes: writeThirdPartyWorkbook(applyTableLayouts(table, forms)),
    })
  }
  return {client, address: path, send, sample: async () => (await read(auditor, path)).sample}
}

const linesOf = (table: TableHeadingsAndRows, forms: Layout[], heading: string) =>
  populationFromTable(
    readTable(applyTableLayouts(table, forms), buildPopulationImportForm(heading), {today: '2026-12-01'}),
    '',
  ).lines

once(
  'an uploaded workbook in any layout gives the same audit sample as pasting its items as text, after the user confirms which rows are skipped',
  async (t) => {
    const {address, send, sample} = await desk(t)
    await send(register, [], {population: 'list', lines: items.join('\n')})
    const {drawn} = await sample()
    t.is((await send(register, [])).location, address)
    t.like(await sample(), {drawn, source: 'ก.xlsx · เลขที่ฎีกา'})
    for (const layout of tableLayouts) {
      t.is((await send(register, [layout], {column: 'เลขที่ฎีกา'})).location, address, layout)
      t.deepEqual((await sample()).drawn, drawn, layout)
    }
  },
)

test('title, total, signature and repeated header rows are excluded from the population in any combination', (t) => {
  const second = {headings: ['ผู้เบิก', ...register.headings], rows: register.rows.map((cells) => ['คลัง', ...cells])}
  for (const forms of layoutCombinations) {
    for (const table of [register, second]) t.deepEqual(linesOf(table, forms, 'เลขที่ฎีกา'), items, forms.join())
    if (!forms.includes('counted')) t.deepEqual(linesOf(register, forms, ''), items, forms.join())
  }
})

test('items that only look like notes or totals stay in the population', (t) => {
  const odd = [
    '1',
    '#12',
    '(3) ค่าน้ำ',
    '* ด่วน',
    'วันที่ 5 ค่าไฟ',
    'ผู้ตรวจการ',
    'นายสมชาย',
    'รวมมิตร',
    'Total Access',
    'SUM001',
    '-',
    'หมายเหตุประกอบงบ',
  ]
  for (const beside of [[], [null], [2], ['ร้าน', 20]]) {
    const table = {headings: ['ชื่อ', 'ก', 'ข'].slice(0, beside.length + 1), rows: odd.map((item) => [item, ...beside])}
    for (const heading of ['', 'ชื่อ'])
      for (const forms of [[], ['total', 'repeated']] as Layout[][]) t.deepEqual(linesOf(table, forms, heading), odd)
  }
  t.deepEqual(linesOf({headings: ['ชื่อ'], rows: odd.map((item) => [item])}, ['title', 'repeated'], 'ชื่อ'), odd)
  t.is(linesOf({...register, rows: [['#1'], ['(2) ค่าน้ำ'], ...register.rows]}, [], '')?.length, 14)
})

test('a single-column first sheet is used even if a wider sheet follows, and a warning names the other sheet', (t) => {
  const list = applyTableLayouts({headings: ['ฎีกา'], rows: items.map((item) => [item])}, [])
  const table = readTable([...list, ...applyTableLayouts(register, [])], buildPopulationImportForm(''), {
    today: '2026-12-01',
  })
  t.is(populationFromTable(table, 'ก').source, 'ก · ฎีกา')
  t.like(table.reading.remarks, [{problem: {key: 'table.remark.otherSheet'}}])
})

test('if the workbook has no column with the requested name, the user is asked to choose one, and the choice is remembered for that name only', async (t) => {
  const {client, address, send, sample} = await desk(t)
  const {location} = await send(register, [], {column: 'เรื่อง'})
  const answered = await answerImportQuestions(client, location, {รายการ: 'item'})
  t.is((await confirmImportPreview(client, answered)).location, address)
  t.is((await client.get(location ?? '')).status, 404)
  t.is((await send(register, [], {column: 'เรื่อง'})).location, address)
  t.is((await sample()).source, 'ก.xlsx · รายการ')
  await send(register, [])
  t.is((await sample()).source, 'ก.xlsx · เลขที่ฎีกา')
})

once('no sample is drawn if the population has an error cell or is smaller than the sample size', async (t) => {
  const {send, sample} = await desk(t)
  const broken = {...register, rows: [...register.rows, ['#N/A']]}
  for (const {text} of [await send(broken, []), await send(broken, ['total'])]) t.regex(text, /อ่านรายการในแถว 14 ไม่ได้/)
  t.regex((await send(register, ['total'], {size: '13'})).text, /ซึ่งมี 12 รายการ/)
  t.is(await sample(), null)
})
