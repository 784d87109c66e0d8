import {mock} from 'node:test'
import test from 'ava'
import {readSheets, runInWorker} from '#lib/sheets'
import {buildRawWorkbook} from './raw-workbook.ts'

test('a sheet parsed in the worker thread is returned complete and in order', async (t) => {
  const rows = Array.from({length: 2500}, (_, at) => `<row r="${at + 1}"><c r="B${at + 1}"><v>${at}</v></c></row>`)
  const [sheet] = await readSheets(await buildRawWorkbook({sheets: [{rows: rows.join(''), name: 'ก'}]}))
  t.is(sheet?.name, 'ก')
  t.is(sheet?.rows.length, 2500)
  t.deepEqual(sheet?.rows[2499], {row: 2500, cells: [null, 2499]})
})

test('a custom row limit applies to the total of all visible sheets', async (t) => {
  const rows = '<row><c><v>1</v></c></row>'.repeat(2)
  const bytes = await buildRawWorkbook({sheets: [{rows}, {rows, hidden: true}, {rows}]})
  t.deepEqual(
    (await readSheets(bytes, {rows: 4})).map((sheet) => sheet.rows.length),
    [2, 0, 2],
  )
  t.like(await t.throwsAsync(readSheets(bytes, {rows: 3})), {reason: {key: 'sheet.tooManyRows', values: {rows: 3}}})
})

test('a rejection in the worker thread reaches the caller with the same reason', async (t) => {
  const error = await t.throwsAsync(readSheets(Buffer.from('%PDF-1.7\n')))
  t.like(error, {kind: 'invalid', reason: {key: 'sheet.otherKind', values: {kind: 'pdf'}}})
})

test('a spreadsheet over 64 MB is rejected before it is copied to the worker thread', async (t) => {
  const error = await t.throwsAsync(readSheets(new Uint8Array(100 * 1024 * 1024)))
  t.like(error, {kind: 'too-large', reason: {key: 'sheet.fileTooLarge', values: {mb: 64}}})
})

const toModule = (source: string) => new URL(`data:text/javascript,${encodeURIComponent(source)}`)

test('a worker task that never answers is ended without a limit of its own, and the next task still runs', async (t) => {
  t.timeout(60_000, 'the task was not ended')
  mock.timers.enable({apis: ['setTimeout']})
  const endless = runInWorker(toModule('setInterval(() => {}, 1000)'), null)
  await new Promise(setImmediate)
  mock.timers.runAll()
  mock.timers.reset()
  t.like(await t.throwsAsync(endless), {kind: 'too-large'})
  t.is((await readSheets(Buffer.from('a,b\n'))).length, 1)
})

test('an error in the receiver of a worker’s messages fails that task, and not the process', async (t) => {
  const sender = toModule("import {parentPort} from 'node:worker_threads'; parentPort.postMessage({piece: 1})")
  const receive = () => {
    throw new Error('not expected')
  }
  await t.throwsAsync(runInWorker(sender, null, receive), {message: 'not expected'})
})
