import {read as readBook, utils, write} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {sampleTestSheetInput, setUpWorkingPaperWithSampleTests} from '../../../../support/modules/audit/tick-sheets.ts'
import {importTable} from '../../../../support/services/import-table.ts'

type Row = Record<string, string | number>
const first = 'ข้อ 1 อนุมัติโดยผู้มีอำนาจ'
const second = 'ข้อ 2 มีใบเสร็จรับเงิน'

async function exported(t: ExecutionContext, source: 'paper' | 'ledger', more = {}) {
  const office = await setUpWorkingPaperWithSampleTests(t, source, more)
  const {client, cookie} = office.auditor
  const response = await fetch(`${client.url}${office.path}/sheet.xlsx`, {headers: {cookie}})
  const [sheet = {}] = Object.values(readBook(Buffer.from(await response.arrayBuffer())).Sheets)
  const upload = (rows: Row[]) => {
    const bytes = write(utils.book_new(utils.json_to_sheet(rows)), {type: 'buffer'})
    return importTable(client, `${office.path}/import`, {}, {field: 'file', name: 'ตรวจ.xlsx', bytes})
  }
  return {...office, rows: utils.sheet_to_json<Row>(sheet, {defval: ''}), upload}
}

test('the exported test sheet identifies each sampled document, and can be imported after it is filled in and re-sorted', async (t) => {
  const {rows, upload, sheet, path} = await exported(t, 'ledger', {measure: 'monetary'})
  for (const text of ['ฎ.1/2569', 'หจก. มุกดาการค้า']) t.true(Object.values(rows[0]!).includes(text))
  const filled = rows.map((row, at) => ({
    ...row,
    [first]: '/',
    [second]: at ? '✓' : 'x',
    ยอดที่ถูกต้อง: at ? row.ยอดตามบัญชี! : 0,
  }))
  t.is((await upload(filled.toReversed())).location, path)
  t.like(await sheet(), {evaluation: {found: 900_000_00}, items: [{marks: [{mark: 'pass'}, {mark: 'fail'}]}]})
})

test('importing a test sheet ignores empty cells, and an outdated file cannot overwrite newer results', async (t) => {
  const {rows, upload, sheet, tick, path} = await exported(t, 'paper')
  await tick({check2: 'fail'})
  t.is((await upload(rows.map((row, at) => (at < 2 ? {...row, [first]: 'ผ่าน'} : row)))).location, path)
  t.regex((await sheet()).lead, /ตรวจแล้ว 1 จาก 5/)
  t.regex((await upload(rows.map((row) => ({...row, [second]: 'ผ่าน'})))).text, /บันทึกผลที่ต่างออกไปในระบบหลังจากส่งออก/)
})

test('a test sheet import saves nothing if it has an unknown mark, a duplicate row or different attributes', async (t) => {
  const {rows, upload, sheet, send, path} = await exported(t, 'paper')
  const filled = rows.map((row, at) => ({...row, [first]: at ? 'ผ่าน' : 'อาจจะ', [second]: 'ผ่าน'}))
  const {text} = await upload([...filled, filled[1]!])
  for (const part of [/โปรดพิมพ์ ผ่าน/, /แถวนี้ซ้ำ/]) t.regex(text, part)
  await send(`${path}/setup`, {...sampleTestSheetInput, checks: `${sampleTestSheetInput.checks}\nจ่ายทันเวลา`})
  t.regex((await upload(filled.slice(1))).text, /ไฟล์นี้ไม่ได้ส่งออกจากตารางนี้/)
  t.regex((await sheet()).lead, /ตรวจแล้ว 0 จาก 5/)
})
