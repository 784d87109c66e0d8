import test, {type ExecutionContext} from 'ava'
import {buildPositionImportFormat} from '#modules/personnel/position/position-import.actions.ts'
import {runJobs} from '#services/jobs'
import {onceOf} from '../../../support/database.ts'
import {readCleanTable, readSampleSpreadsheet, tableLayouts} from '../../../support/formats/table-forms.ts'
import {
  assertSameAcrossLayouts,
  listImportQuestions,
  replaceTableTexts,
  setUpTableImportOffice,
  workbookWithLayouts,
} from '../../../support/services/sent-tables.ts'

const once = onceOf(test)
const imports = '/personnel/positions/imports'
const office = 'สำนักงานจังหวัดมุกดาหาร'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const control = () => readCleanTable(readSampleSpreadsheet('80-posts-control.xlsx'))

type Item = {title: string; rank: string; unit: string; problems: {column: string; problem: string}[]}

async function desk(t: ExecutionContext) {
  const hr = await setUpTableImportOffice(t, 'hr-officer')
  async function apply({at}: {at: string}) {
    await hr.client.post(`${at}/application`, {})
    await runJobs(hr.deps)
    return hr.page(at)
  }
  return {...hr, apply, send: (bytes: Uint8Array) => hr.send(imports, bytes)}
}

test('every variant of the positions workbook gives the expected result, and position numbers match in any notation', async (t) => {
  const {send, apply} = await desk(t)
  const good = {wrong: false, total: 5, reading: {questions: {length: 0}}}
  t.like(await send(readSampleSpreadsheet('82-posts-title-rows.xlsx')), good)
  const ranges = await send(readSampleSpreadsheet('84-posts-level-range.xlsx'))
  t.like(ranges, good)
  t.is(ranges.items[0].rank, 'วิชาการ ปฏิบัติการ/ชำนาญการ')
  const {items} = await send(readSampleSpreadsheet('81-posts-with-errors.xlsx'))
  t.deepEqual(
    items.map(({problems}: Item) => problems.map(({column}) => column).join()),
    ['ชื่อตำแหน่ง', 'เลขที่ตำแหน่ง', 'กรม', 'เลขที่ตำแหน่ง', 'ชื่อตำแหน่ง'],
  )
  const {headings, rows} = replaceTableTexts(await control(), {9001: '009001'})
  const zeros = workbookWithLayouts({headings, rows: rows.slice(0, 1)})
  const early = await send(zeros)
  t.like(await apply(await send(readSampleSpreadsheet('80-posts-control.xlsx'))), {...good, state: {tone: 'good'}})
  t.like(await send(readSampleSpreadsheet('83-posts-thai-digits.xlsx')), {
    total: 0,
    reading: {notes: [{kind: 'known', count: 5}]},
  })
  t.like((await send(zeros)).reading.notes, [{kind: 'known', count: 1}])
  t.regex((await apply(early)).failed, /ส่งไฟล์เพื่อตรวจสอบอีกครั้ง/)
})

once(
  'units are read from the sheet title or from section rows, and levels from the end of position titles',
  async (t) => {
    const {send} = await desk(t)
    const post = (number: number, title: string) => `${number},${title},ข้าราชการ,กระทรวงการคลัง,กรมบัญชีกลาง`
    const lines = [
      `กรอบอัตรากำลัง${treasury}`,
      'ตำแหน่งเลขที่,ตำแหน่ง,ประเภท,สังกัดกระทรวง,สังกัดกรม',
      post(1, 'นักวิชาการคลังปฏิบัติการหรือชำนาญการ'),
      office,
      post(2, 'เจ้าพนักงานธุรการ (ปง./ชง.)'),
      'กลุ่มงานอำนวยการ',
      post(3, 'นิติกรชำนาญการพิเศษ'),
    ]
    const {items} = await send(Buffer.from(lines.join('\n')))
    t.like(items, [
      {title: 'นักวิชาการคลัง', rank: 'วิชาการ ปฏิบัติการ/ชำนาญการ', unit: treasury},
      {title: 'เจ้าพนักงานธุรการ', rank: 'ทั่วไป ปฏิบัติงาน/ชำนาญงาน', unit: office},
      {title: 'นิติกร', rank: 'วิชาการ ชำนาญการพิเศษ'},
    ])
    t.regex(items[2].unit, /กลุ่มงานอำนวยการ/)
  },
)

once('the example workbook gives the same positions in every layout and combination of layouts', async (t) => {
  const {send, download, units} = await desk(t)
  const clean = replaceTableTexts(await download(`${imports}/example.xlsx`), {ชื่อหน่วยงานของท่าน: treasury})
  const posts = async (file: Buffer) => (await send(file)).items.map((each: Item) => ({...each, row: 0, sheet: ''}))
  const expected = await posts(workbookWithLayouts(clean))
  t.like(expected, [{unit: treasury}, {unit: treasury}])
  for (const layout of tableLayouts) t.deepEqual(await posts(workbookWithLayouts(clean, layout)), expected, layout)
  for (const table of [clean, await control()])
    await assertSameAcrossLayouts(t, table, buildPositionImportFormat(units, '2027-01-15'))
})

once('a preview’s pagination continues across the workbook’s sheets', async (t) => {
  const {send, page} = await desk(t)
  const {headings, rows} = await control()
  const first = await send(
    workbookWithLayouts({headings, rows: Array.from({length: 60}, (_, at) => rows[0]!.with(1, at + 1))}, 'sheets'),
  )
  t.like((await page(first.next)).items, {length: 10, 0: {number: '51', row: 22, sheet: 'ชุด 2'}})
})

test('the import asks once about an unknown column heading and once about an unknown office, and remembers the answers', async (t) => {
  const {send, answered, id} = await desk(t)
  const file = workbookWithLayouts(replaceTableTexts(await control(), {กรม: 'เจ้าของอัตรา', [office]: 'ตึกสอง'}))
  const first = await send(file)
  t.deepEqual(listImportQuestions(first), ['เจ้าของอัตรา'])
  const second = await answered(first, 'department')
  t.deepEqual(listImportQuestions(second), ['ตึกสอง'])
  t.like(await answered(second, id(office)), {at: second.at, wrong: false, total: 5})
  t.like(await send(file), {wrong: false, total: 5})
})

test('a stale tab cannot apply a position import, and an applied import accepts no more answers', async (t) => {
  const {deps, client, send, answer, answered, id} = await desk(t)
  const {headings, rows} = await control()
  const old = await send(
    workbookWithLayouts({headings, rows: rows.map((cells, at) => (at < 2 ? cells.with(6, `ตึก ${at}`) : cells))}),
  )
  const now = await answered(old, id(office))
  const press = async ({apply}: typeof old) =>
    (await client.post(apply.action, {version: `${apply.form.version}`})).status
  t.deepEqual([await press(old), await press(now)], [409, 303])
  t.is((await answer(now, id(office))).status, 409)
  await runJobs(deps)
  t.is((await answer(now, id(office))).status, 409)
  t.is((await deps.db.selectFrom('position').select('id').execute()).length, 4)
})

test('a preview from an older release that did not store the file can still be opened and applied', async (t) => {
  const {deps, send, apply, client} = await desk(t)
  const sent = await send(readSampleSpreadsheet('80-posts-control.xlsx'))
  const {content} = await deps.db.selectFrom('positionImport').select('content').executeTakeFirstOrThrow()
  const problem = {key: 'listed.unit.unknown', values: {unit: 'ก'}}
  const refused = [
    {row: 7, number: '1', title: 'ข', problems: [{column: '', problem, todo: {key: 'listed.unitTodo.unknown'}}]},
  ]
  await deps.db
    .updateTable('positionImport')
    .set({content: JSON.stringify({accepted: JSON.parse(content).accepted, refused})})
    .execute()
  await deps.db.deleteFrom('sentTable').execute()
  t.regex((await client.get(sent.at)).text, /ไม่พบหน่วยงาน ก/)
  t.like(await apply(sent), {reading: null, state: {tone: 'good'}})
})
