import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Cell} from '#lib/sheets'
import {importOfficials} from '#modules/personnel'
import {personnelColumnHeading} from '#modules/personnel/workbook/columns.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {parseSheet} from '../../../support/formats/sheet.ts'
import {
  allWorkbookFields,
  buildPersonnelWorkbook,
  fakeNationalId,
  type PersonnelWorkbookRow,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

type Office = {
  deps: Deps
  client: Client
  cookie: string
  unitId: string
  register(people: PersonnelWorkbookRow[]): Promise<void>
}

/** An HR officer of one office, signed in, with a function to fill the register. */
async function hrOffice(t: ExecutionContext): Promise<Office> {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const unitId = id(treasuryOfficeName)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId, name: 'สุดา ผู้ส่งไฟล์'})
  const client = (await serve(t, deps)).as(cookie)
  const register = async (people: PersonnelWorkbookRow[]) => {
    await importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(people))
  }
  return {deps, client, cookie, unitId, register}
}

const sendBytes = async (client: Client, bytes: Uint8Array, name = 'บุคลากร.xlsx') =>
  client.upload('/personnel/imports', {}, {field: 'file', name, bytes})

/** Uploads a workbook and runs its preview job. Returns the path of the import's page. */
async function previewed(
  {deps, client}: Office,
  people: PersonnelWorkbookRow[],
  fields = allWorkbookFields,
): Promise<string> {
  const sent = await sendBytes(client, await buildPersonnelWorkbook(people, fields))
  await runJobs(deps)
  return sent.location ?? ''
}

const download = async ({client, cookie}: Office, path: string) =>
  new Uint8Array(await (await fetch(client.url + path, {headers: {cookie}})).arrayBuffer())

const page = async ({client}: Office, path: string) => (await client.getJson(path)).json()

const press = async (at: Office, path: string, noun: string) => {
  const {version} = await page(at, path)
  const answer = await at.client.post(`${path}/${noun}`, {version: String(version)})
  await runJobs(at.deps)
  return answer
}

const officials = ({deps}: Office) => deps.db.selectFrom('official').selectAll().orderBy('id').execute()

test('a workbook is uploaded, previewed, applied and undone', async (t) => {
  const at = await hrOffice(t)
  await at.register([personnelWorkbookRow(1), personnelWorkbookRow(2)])
  const sent = await sendBytes(
    at.client,
    await buildPersonnelWorkbook([
      personnelWorkbookRow(1, {salary: 27_000}),
      personnelWorkbookRow(2, {salary: 30_000}),
      personnelWorkbookRow(3),
      personnelWorkbookRow(4, {salary: 'ตามวุฒิ'}),
    ]),
  )
  t.is(sent.status, 303)
  const path = sent.location ?? ''
  const waiting = await page(at, path)
  t.like(waiting, {state: {word: 'reading'}, underWay: true, items: []})
  t.regex((await at.client.get(path)).text, /hx-trigger="every 1s"/)
  await runJobs(at.deps)
  const before = await page(at, path)
  t.like(before, {
    state: {word: 'previewed'},
    counts: {read: 4, created: 1, changed: 1, unchanged: 1, refused: 1, warned: 1},
    can: {apply: true, preview: true, reverse: false, remove: true, refusedBook: true},
  })
  t.is((await officials(at)).length, 2, 'a preview changes nothing')
  t.is((await press(at, path, 'application')).status, 303)
  t.like(await page(at, path), {state: {word: 'applied'}, can: {apply: false, reverse: true}})
  const applied = await officials(at)
  t.deepEqual(applied.map(({salary}) => salary).sort(), [2547000, 2547000, 2700000])
  await press(at, path, 'reversal')
  t.like(await page(at, path), {state: {word: 'reversed'}, can: {apply: false, reverse: false, remove: true}})
  const reversed = await officials(at)
  t.deepEqual(
    reversed.map(({salary}) => salary),
    [2547000, 2547000],
  )
  t.is((await at.client.get(path)).status, 200)
})

test('the preview shows each row’s outcome and masks national IDs', async (t) => {
  const at = await hrOffice(t)
  await at.register([personnelWorkbookRow(1), personnelWorkbookRow(2)])
  const path = await previewed(at, [
    personnelWorkbookRow(1, {salary: 27_000, positionSince: '1 ต.ค. 2569', positionLevel: 'ชำนาญการพิเศษ'}),
    personnelWorkbookRow(2),
    personnelWorkbookRow(3),
    personnelWorkbookRow(4, {birthDate: '31/4/2530', salary: 'ตามวุฒิ'}),
  ])
  const {items} = await page(at, `${path}?view=all`)
  t.like(items, [
    {
      row: 2,
      outcome: {word: 'changed'},
      changes: [
        {column: 'ระดับ', before: 'ชำนาญการ', after: 'ชำนาญการพิเศษ'},
        {column: 'เงินเดือน', before: '25,470', after: '27,000'},
        {column: 'วันที่ดำรงตำแหน่งปัจจุบัน', before: '1 เม.ย. 2565', after: '1 ต.ค. 2569'},
      ],
    },
    {row: 3, outcome: {word: 'unchanged'}, changes: []},
    {row: 4, outcome: {word: 'created'}, facts: ['นักวิชาการเงินและบัญชี', 'ชำนาญการ', treasuryOfficeName]},
    {row: 5, outcome: {word: 'refused'}, problems: [{column: 'วันเกิด', value: '31/4/2530'}, {column: 'เงินเดือน'}]},
  ])
  const html = (await at.client.get(`${path}?view=all`)).text
  for (const text of [JSON.stringify(items), html])
    for (const number of [1, 2, 3, 4]) {
      t.false(text.includes(fakeNationalId(number)))
      t.true(text.includes(fakeNationalId(number).slice(-3, -1).concat('-', fakeNationalId(number).slice(-1))))
    }
})

test('preview rows can be filtered by outcome, column and row number, and are paginated', async (t) => {
  const at = await hrOffice(t)
  await at.register([personnelWorkbookRow(1), personnelWorkbookRow(2)])
  const many = Array.from({length: 120}, (_, each) => personnelWorkbookRow(100 + each))
  const path = await previewed(at, [
    personnelWorkbookRow(1, {salary: 27_000}),
    personnelWorkbookRow(2, {phone: '042-999-999', salary: 30_000}),
    ...many,
    personnelWorkbookRow(3, {salary: 'x'}),
    personnelWorkbookRow(4, {birthDate: 'x', positionNumber: '1100'}),
  ])
  const rows = async (query: string) => (await page(at, `${path}?${query}`)).items.map(({row}: {row: number}) => row)
  t.deepEqual(await rows('view=changed'), [2, 3])
  t.deepEqual(await rows('view=changed&column=salary'), [2])
  t.deepEqual(await rows('view=refused'), [124, 125])
  t.deepEqual(await rows('view=refused&column=birthDate'), [125])
  t.deepEqual((await rows('q=60')).slice(0, 2), [60, 61])
  t.deepEqual(await rows('view=warned'), [3])
  const seen: number[] = []
  let next: string | null = `${path}?view=created`
  while (next) {
    const read = await page(at, next)
    t.true(read.items.length <= 50)
    seen.push(...read.items.map(({row}: {row: number}) => row))
    next = read.next
  }
  t.deepEqual(
    seen,
    Array.from({length: 120}, (_, each) => each + 4),
  )
  t.deepEqual(
    (await page(at, path)).tabs.tabs.map(({label}: {label: string}) => label),
    ['ใหม่และเปลี่ยนแปลง 122', 'ใหม่ 120', 'เปลี่ยนแปลง 2', 'ไม่รับ 2', 'มีข้อสังเกต 1', 'ทั้งหมด 124'],
  )
})

test('the preview opens on the tab of changed or rejected rows, and on all rows only if nothing changes', async (t) => {
  const at = await hrOffice(t)
  await at.register([personnelWorkbookRow(1), personnelWorkbookRow(2), personnelWorkbookRow(3)])
  const shown = async (people: Parameters<typeof previewed>[1]) => {
    const {items, tabs} = await page(at, await previewed(at, people))
    return [items.map(({row}: {row: number}) => row), tabs.tabs.find(({current}: {current: boolean}) => current).label]
  }
  const unchanged = [personnelWorkbookRow(1), personnelWorkbookRow(2)]
  const changed = personnelWorkbookRow(3, {salary: 27_000})
  t.deepEqual(await shown([...unchanged, changed]), [[4], 'เปลี่ยนแปลง 1'])
  t.deepEqual(await shown([...unchanged, changed, personnelWorkbookRow(4)]), [[4, 5], 'ใหม่และเปลี่ยนแปลง 2'])
  t.deepEqual(await shown([...unchanged, personnelWorkbookRow(4, {salary: 'x'})]), [[4], 'ไม่รับ 1'])
  t.deepEqual(await shown(unchanged), [[2, 3], 'ทั้งหมด 2'])
})

test('if an official was changed after the preview, nothing is applied and the page names who made the change', async (t) => {
  const at = await hrOffice(t)
  await at.register([personnelWorkbookRow(1), personnelWorkbookRow(2)])
  const address = await previewed(at, [
    personnelWorkbookRow(1, {salary: 27_000}),
    personnelWorkbookRow(2, {salary: 27_500}),
    personnelWorkbookRow(3),
  ])
  await at.register([personnelWorkbookRow(1, {salary: 28_000})])
  await press(at, address, 'application')
  const held = await page(at, address)
  t.like(held, {state: {word: 'previewed'}, can: {apply: true, preview: true}})
  t.is(held.touched.items.length, 1)
  t.regex(held.touched.items[0].text, /แถวที่ 2 .* เปลี่ยนโดย console:test/)
  const [first] = await officials(at)
  t.is(held.touched.items[0].href, `/personnel/officials/${first?.id}`)
  t.deepEqual(
    (await officials(at)).map(({salary}) => salary),
    [2800000, 2547000],
    'not one row',
  )
  await press(at, address, 'preview')
  t.like(await page(at, address), {state: {word: 'previewed'}, touched: null, counts: {created: 1, changed: 2}})
  await press(at, address, 'application')
  t.deepEqual(
    (await officials(at)).map(({salary}) => salary),
    [2700000, 2750000, 2547000],
  )
})

test('when two users import the same rows, the second sees a conflict and no official is duplicated', async (t) => {
  const at = await hrOffice(t)
  const people = [personnelWorkbookRow(1), personnelWorkbookRow(2)]
  const mine = await previewed(at, people)
  const other = await createTestPerson(at.deps, {roles: ['hr-officer'], unitId: at.unitId})
  const theirs = {...at, client: at.client.as(other.cookie)}
  const path = await previewed(theirs, people)
  await press(at, mine, 'application')
  await press(theirs, path, 'application')
  t.like(await page(at, mine), {state: {word: 'applied'}})
  const held = await page(theirs, path)
  t.like(held, {state: {word: 'previewed'}})
  t.is(held.touched.items.length, 2)
  t.is((await officials(at)).length, 2)
  t.is((await at.client.get(path)).status, 404, 'an import is its sender’s own')
})

test('an import cannot be undone after a later change, and the page names the affected row', async (t) => {
  const at = await hrOffice(t)
  const address = await previewed(at, [personnelWorkbookRow(1), personnelWorkbookRow(2)])
  await press(at, address, 'application')
  await at.register([personnelWorkbookRow(2, {salary: 40_000})])
  await press(at, address, 'reversal')
  const held = await page(at, address)
  t.like(held, {state: {word: 'applied'}, can: {reverse: true}})
  t.deepEqual(held.touched.items.length, 1)
  t.regex(held.touched.items[0].text, /แถวที่ 3 /)
  t.is((await officials(at)).length, 2)
})

test('an import cannot be undone once an official that it created has an account', async (t) => {
  const at = await hrOffice(t)
  const address = await previewed(at, [personnelWorkbookRow(1)])
  await press(at, address, 'application')
  const [official] = await officials(at)
  await createTestPerson(at.deps, {officialId: official?.id ?? null})
  await press(at, address, 'reversal')
  t.regex((await page(at, address)).failed, /มีบัญชีผู้ใช้แล้ว/)
  t.is((await officials(at)).length, 1)
})

test('rejected rows can be downloaded with their original cells and the reasons', async (t) => {
  const at = await hrOffice(t)
  const bad = [
    personnelWorkbookRow(1, {salary: 'ตามวุฒิ'}),
    personnelWorkbookRow(2),
    personnelWorkbookRow(3, {surname: null, education: '=1+1'}),
  ]
  const path = await previewed(at, bad)
  const {rows} = await parseSheet(await download(at, `${path}/refused.xlsx`))
  const [headings, first, second] = rows.map(({cells}) => cells)
  t.is(rows.length, 3)
  const cell = (row: readonly Cell[] | undefined, heading: string) => row?.[headings?.indexOf(heading) ?? -1] ?? null
  t.is(cell(first, 'เงินเดือน'), 'ตามวุฒิ')
  t.regex(String(cell(first, 'เหตุผล – เงินเดือน')), /รูปแบบจำนวนเงินไม่ถูกต้อง/)
  t.is(cell(second, 'เหตุผล – เงินเดือน'), null)
  t.regex(String(cell(second, 'เหตุผล – นามสกุล')), /ไม่ได้กรอกนามสกุล/)
  t.is(cell(second, 'วุฒิการศึกษา'), '=1+1', 'a formula is text, here and everywhere')
  t.deepEqual(
    [first, second].map((row) => cell(row, 'แถวในไฟล์เดิม')),
    [2, 4],
  )
})

test('submitting the upload or apply form twice has only one effect', async (t) => {
  const at = await hrOffice(t)
  const bytes = await buildPersonnelWorkbook([personnelWorkbookRow(1)])
  const submission = '01ARZ3NDEKTSV4RRFFQ69G5FAV'
  const send = () => at.client.upload('/personnel/imports', {submission}, {field: 'file', name: 'ก.xlsx', bytes})
  const first = await send()
  const second = await send()
  t.is(first.location, second.location)
  await runJobs(at.deps)
  const path = first.location ?? ''
  const {version, apply} = await page(at, path)
  const fields = {version: String(version), submission: apply.form.submission}
  const presses = [
    await at.client.post(`${path}/application`, fields),
    await at.client.post(`${path}/application`, fields),
  ]
  t.deepEqual(
    presses.map(({status, location}) => [status, location]),
    [
      [303, path],
      [303, path],
    ],
  )
  await runJobs(at.deps)
  t.is((await officials(at)).length, 1)
  const again = await at.client.post(`${path}/application`, {version: String(version)})
  t.is(again.status, 409)
})

test('a file that is not a workbook is rejected on the form and is not stored', async (t) => {
  const at = await hrOffice(t)
  const program = Buffer.concat([Buffer.from('MZ'), Buffer.alloc(200)])
  for (const [bytes, name, payload] of [
    [program, 'บุคลากร.xlsx', /ไม่ใช่สมุดงาน/],
    [Buffer.alloc(0), 'ว่าง.xlsx', /ไฟล์นี้ไม่มีข้อมูล/],
    [Buffer.from('<html><table></table>'), 'บุคลากร.xls', /หน้าเว็บ/],
  ] as const) {
    const answer = await sendBytes(at.client, bytes, name)
    t.is(answer.status, 422, name)
    t.regex(answer.text, payload)
  }
  const missing = await at.client.post('/personnel/imports', {})
  t.is(missing.status, 422)
  t.is((await at.deps.db.selectFrom('file').select('id').execute()).length, 0)
})

test('a workbook without a required heading is shown as unreadable, with the missing heading named', async (t) => {
  const at = await hrOffice(t)
  const path = await previewed(
    at,
    [personnelWorkbookRow(1)],
    allWorkbookFields.filter((field) => field !== 'unit'),
  )
  t.like(await page(at, path), {state: {word: 'unreadable'}, tabs: null, can: {apply: false, remove: true}})
  const html = (await at.client.get(path)).text
  t.regex(html, /ไม่พบหัวคอลัมน์ “หน่วยงาน”/)
})

test('imports are closed to non-registrars, and the head of HR can view but not apply another user’s import', async (t) => {
  const at = await hrOffice(t)
  const path = await previewed(at, [personnelWorkbookRow(1)])
  const head = await createTestPerson(at.deps, {roles: ['unit-head'], unitId: at.unitId})
  const client = at.client.as(head.cookie)
  t.is((await client.get('/personnel/imports')).status, 403)
  t.is((await client.get(path)).status, 404)
  t.is((await sendBytes(client, await buildPersonnelWorkbook([personnelWorkbookRow(1)]))).status, 403)
  t.is((await client.post(`${path}/application`, {version: '2'})).status, 404)
  const chief = await createTestPerson(at.deps, {roles: ['hr-head'], unitId: at.unitId})
  t.is((await client.as(chief.cookie).get(path)).status, 200, 'the head of HR sees those of his units')
  t.is((await client.as(chief.cookie).post(`${path}/application`, {version: '2'})).status, 403)
})

test('an import and its file are deleted immediately on request, or otherwise when they expire', async (t) => {
  const at = await hrOffice(t)
  const rows = async () => (await at.deps.db.selectFrom('importRow').select('sheetRow').execute()).length
  const files = async () => (await at.deps.db.selectFrom('file').select('id').execute()).length
  const first = await previewed(at, [personnelWorkbookRow(1), personnelWorkbookRow(2)])
  t.deepEqual([await rows(), await files()], [2, 1])
  t.is((await press(at, first, 'removal')).location, '/personnel/imports')
  t.deepEqual([await rows(), await files()], [0, 0])
  t.is((await at.client.get(first)).status, 404)
  const second = await previewed(at, [personnelWorkbookRow(3)])
  await scheduleJob(at.deps.db, {kind: 'personnel.forget-imports'})
  await runJobs(at.deps)
  t.is((await at.client.get(second)).status, 200)
  await at.deps.db.updateTable('import').set({expiresAt: '2026-01-01T00:00:00.000Z'}).execute()
  await scheduleJob(at.deps.db, {kind: 'personnel.forget-imports'})
  await runJobs(at.deps)
  t.deepEqual([await rows(), await files()], [0, 0])
  t.is((await at.client.get(second)).status, 404)
})

test('a preview’s rows and file name are not stored in plain text', async (t) => {
  const at = await hrOffice(t)
  await previewed(at, [personnelWorkbookRow(1), personnelWorkbookRow(2, {salary: 'ตามวุฒิ'})])
  const rows = await at.deps.db.selectFrom('importRow').selectAll().execute()
  const imports = await at.deps.db.selectFrom('import').selectAll().execute()
  t.true(rows.length > 0 && imports.length > 0)
  for (const {content} of rows) {
    const text = Buffer.from(content).toString('utf8')
    t.false(text.includes(fakeNationalId(1)) || text.includes(fakeNationalId(2)) || text.includes('ใจดี'))
  }
  t.false(JSON.stringify(imports).includes('บุคลากร'))
})

test('a queued import is still applied after the user signs out', async (t) => {
  const at = await hrOffice(t)
  const path = await previewed(at, [personnelWorkbookRow(1)])
  const {version} = await page(at, path)
  await at.client.post(`${path}/application`, {version: String(version)})
  await at.client.post('/sign-out')
  t.is((await at.client.get(path)).status, 303)
  await runJobs(at.deps)
  t.is((await officials(at)).length, 1)
})

test('the example file can be downloaded, and has every heading', async (t) => {
  const at = await hrOffice(t)
  const {rows} = await parseSheet(await download(at, '/personnel/imports/example.xlsx'))
  t.deepEqual(rows[0]?.cells, allWorkbookFields.map(personnelColumnHeading))
  const html = (await at.client.get('/personnel/imports')).text
  for (const heading of ['เลขประจำตัวประชาชน', 'วันที่ดำรงตำแหน่งปัจจุบัน', 'สถานะ']) t.true(html.includes(heading))
})
