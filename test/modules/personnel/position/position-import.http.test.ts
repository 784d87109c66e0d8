import test, {type ExecutionContext} from 'ava'
import {writeWorkbook} from '#lib/sheets'
import {
  type PositionImportField,
  positionImportFields,
  positionImportHeadings,
} from '#modules/personnel/position/position-import.ts'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../../support/app.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

type Post = Partial<Record<PositionImportField, string>>
const post = (more: Post = {}): Post => ({
  kind: 'ข้าราชการ',
  number: '1',
  title: 'นักวิชาการคลัง',
  positionType: 'วิชาการ',
  levelLow: 'ปฏิบัติการ',
  levelHigh: 'ชำนาญการ',
  unitId: treasury,
  ministry: 'กระทรวงการคลัง',
  department: 'กรมบัญชีกลาง',
  administration: 'ส่วนภูมิภาค',
  since: '1 ต.ค. 2566',
  ...more,
})

const workbook = (posts: Post[], fields: readonly PositionImportField[] = positionImportFields) =>
  writeWorkbook({
    sheet: 'ตำแหน่ง',
    headings: fields.map((field) => positionImportHeadings[field]),
    rows: posts.map((each) => fields.map((field) => each[field] ?? null)),
  })

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const server = await serve(t, deps)
  const sign = async (role: 'hr-officer' | 'agency-hr-clerk' | 'unit-head', unit: string) =>
    server.as((await createTestPerson(deps, {roles: [role], unitId: named(unit).id})).cookie)
  const client = await sign('hr-officer', 'จังหวัดมุกดาหาร')
  const send = async (bytes: Uint8Array, by = client) =>
    by.upload('/personnel/positions/imports', {}, {field: 'file', name: 'ตำแหน่ง.xlsx', bytes})
  const numbers = async () =>
    (await deps.db.selectFrom('position').select('number').orderBy('numberKey').execute()).map(({number}) => number)
  return {deps, named, client, sign, send, numbers}
}

type Preview = {
  total: number
  apply: unknown
  failed: string | null
  items: {row: number; problems: {column: string; problem: string; todo: string}[]}[]
}

test('positions in a workbook are previewed, imported without duplicates, and linked to the officials who occupy them', async (t) => {
  const {deps, named, client, send, numbers} = await office(t)
  const official = await insertTestOfficial(deps, named(treasury).id, {
    positionNumber: '2',
    positionTitle: 'นักวิชาการคลัง',
  })
  const sent = await send(await workbook([post(), post({number: '2'}), post({number: '3', unitId: health})]))
  t.is(sent.status, 303)
  const path = sent.location ?? ''
  t.true((await client.get(path)).text.includes('นำเข้าได้ 3 ตำแหน่ง'))
  t.deepEqual(await numbers(), [])
  t.is((await client.post(`${path}/application`, {})).status, 303)
  t.true((await client.get(path)).text.includes('กำลังบันทึกตำแหน่ง'))
  await runJobs(deps)
  t.deepEqual(await numbers(), ['1', '2', '3'])
  const again = await client.post(`${path}/application`, {})
  t.is(again.status, 409)
  await runJobs(deps)
  t.is((await numbers()).length, 3)
  const {positionId} = await deps.db
    .selectFrom('official')
    .select('positionId')
    .where('id', '=', official)
    .executeTakeFirstOrThrow()
  t.true((await client.get(`/personnel/positions/${positionId}`)).text.includes('1 ต.ค. 2566'))
  t.true((await client.get(path)).text.includes('นำเข้าแล้ว 3 ตำแหน่ง'))
})

test('each invalid row is reported with advice, and the valid rows can still be added', async (t) => {
  const {deps, client, send, numbers} = await office(t)
  await send(await workbook([post({number: '9'})])).then(({location}) => client.post(`${location}/application`, {}))
  await runJobs(deps)
  const sent = await send(
    await workbook([
      post(),
      post({number: '9', title: 'นิติกร'}),
      post(),
      post({number: '4', unitId: 'สำนักงานคลังจังหวัดมุกดาหา'}),
      post({number: '5', levelLow: 'อาวุโส'}),
      post({number: '6', levelLow: 'ชำนาญการ', levelHigh: 'ปฏิบัติการ'}),
      post({number: '7', since: '31 เม.ย. 2566'}),
      post({number: '', title: ''}),
      post({number: '8', kind: 'ลูกจ้าง'}),
      post({number: '10', since: '1 ต.ค. 2590'}),
      post({number: '9'}),
    ]),
  )
  const preview = (await client.getJson(sent.location ?? '')).json() as Preview
  t.like(preview, {reading: {notes: [{kind: 'known', rows: [{row: '12'}]}]}})
  const told = Object.fromEntries(preview.items.map(({row, problems}) => [row, problems.map(({column}) => column)]))
  t.deepEqual(told, {
    3: ['เลขที่ตำแหน่ง'],
    4: ['เลขที่ตำแหน่ง'],
    5: ['หน่วยงาน'],
    6: ['ระดับต่ำสุด'],
    7: ['ระดับสูงสุด'],
    8: ['มีผลตั้งแต่'],
    9: ['เลขที่ตำแหน่ง', 'ชื่อตำแหน่ง'],
    10: ['ประเภทบุคลากร'],
    11: ['มีผลตั้งแต่'],
  })
  for (const {problems} of preview.items)
    for (const {problem, todo} of problems) t.regex(`${problem} ${todo}`, /^[^a-z{}]*$/, `${problem} ${todo}`)
  t.true(preview.items[2]?.problems[0]?.todo.includes(treasury))
  t.is((await client.get(sent.location ?? '')).status, 200)
  await client.post(`${sent.location}/application`, {})
  await runJobs(deps)
  t.deepEqual(await numbers(), ['1', '9'])
})

test('a file that lacks required headings or is not a workbook is rejected at the upload field', async (t) => {
  const {client, send} = await office(t)
  const answer = await send(await workbook([post()], ['kind', 'number', 'title']))
  t.is(answer.status, 422)
  t.true(answer.text.includes('หน่วยงาน, กระทรวง, กรม'))
  t.is((await send(Buffer.from('%PDF-1.7 no workbook'))).status, 422)
  t.is((await send(await workbook([]))).status, 422)
  t.is((await client.get('/personnel/positions/imports/example.xlsx')).status, 200)
  t.is((await client.get('/personnel/positions/imports')).status, 200)
})

test('if a position number is taken after the preview, nothing is added and the page reports the failure', async (t) => {
  const {deps, client, send, numbers} = await office(t)
  const first = (await send(await workbook([post({number: '1'}), post({number: '2'})]))).location ?? ''
  const second = (await send(await workbook([post({number: '2'})]))).location ?? ''
  for (const path of [second, first]) {
    await client.post(`${path}/application`, {})
    await runJobs(deps)
  }
  t.deepEqual(await numbers(), ['2'])
  const {failed} = (await client.getJson(first)).json() as Preview
  t.true(failed?.includes('ส่งไฟล์เพื่อตรวจสอบอีกครั้ง'))
})

test('a clerk imports positions only into their own units, a read-only user cannot import, and an upload is private to its uploader', async (t) => {
  const {sign, send, client} = await office(t)
  const clerk = await sign('agency-hr-clerk', health)
  const sent = await send(await workbook([post(), post({number: '2', unitId: health})]), clerk)
  const preview = (await clerk.getJson(sent.location ?? '')).json() as Preview
  t.deepEqual(
    preview.items.map(({row}) => row),
    [2],
  )
  t.is((await client.get(sent.location ?? '')).status, 404)
  const head = await sign('unit-head', treasury)
  t.is((await head.get('/personnel/positions/imports')).status, 403)
  t.is((await send(await workbook([post()]), head)).status, 403)
})

test('positions are created from the numbers in personnel files once the user names their department', async (t) => {
  const {deps, named, client, sign, numbers} = await office(t)
  const held = {positionTitle: 'นักวิชาการคลัง', positionType: 'วิชาการ', positionLevel: 'ชำนาญการ'} as const
  await insertTestOfficial(deps, named(treasury).id, {...held, positionNumber: '2'})
  await insertTestOfficial(deps, named(health).id, {...held, positionNumber: '7'})
  const path = '/personnel/positions/from-officials'
  t.is((await (await sign('unit-head', treasury)).get(path)).status, 403)
  t.is((await client.post(path, {})).status, 422)
  const {location} = await client.post(path, {[`department-${named(treasury).id}`]: 'กรมบัญชีกลาง'})
  t.is((await client.get(location ?? '')).status, 200)
  await client.post(`${location}/application`, {})
  await runJobs(deps)
  t.deepEqual(await numbers(), ['2'])
  t.is((await client.getJson(path)).json().form.list.length, 2, 'its holder now holds the post')
})
