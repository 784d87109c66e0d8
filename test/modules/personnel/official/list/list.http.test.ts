import test, {type ExecutionContext} from 'ava'
import {loadRecordEvents, type Role} from '#core'
import {newId} from '#lib'
import {runJobs} from '#services/jobs'
import {formatNationalId} from '#thai'
import {serve, testDeps} from '../../../../support/app.ts'
import {parseSheet} from '../../../../support/formats/sheet.ts'
import {downloadWorkbookAsCsv} from '../../../../support/modules/integrity/traces.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {fakeNationalId} from '../../../../support/modules/personnel/personnel-file.ts'
import {seedTestUnits} from '../../../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../../../support/people.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const province = 'จังหวัดมุกดาหาร'

async function register(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const ids = [
    await insertTestOfficial(deps, named(treasury).id, {firstName: 'กมล'}),
    await insertTestOfficial(deps, named(treasury).id, {firstName: 'ขวัญ', status: 'ลาศึกษาต่อ'}),
    await insertTestOfficial(deps, named(health).id, {
      firstName: 'คม',
      personnelType: 'พนักงานราชการ',
      positionType: null,
      positionLevel: null,
    }),
  ]
  const client = await serve(t, deps)
  const sign = async (roles: Role[], unit?: string, officialId?: string) =>
    client.as(
      (await createTestPerson(deps, {roles, unitId: unit ? named(unit).id : null, officialId: officialId ?? null}))
        .cookie,
    )
  return {deps, named, sign, client, ids}
}

test('the list summarises its results, and shows the URL’s filters as removable chips', async (t) => {
  const {named, sign} = await register(t)
  const head = await sign(['hr-head'], province)
  const all = await head.get('/personnel/officials')
  t.is(all.status, 200)
  t.true(all.text.includes('บุคลากรที่ยังรับราชการ 3 คน ในหน่วยงานของท่าน'))
  const query = new URLSearchParams({unit: named(treasury).id, status: 'ลาศึกษาต่อ'})
  const some = (await head.getJson(`/personnel/officials?${query}`)).json()
  t.deepEqual(
    some.items.map(({name}: {name: string}) => name),
    ['นายขวัญ ใจดี'],
  )
  t.like(some, {total: 1, pager: {next: null, previous: null}})
  t.is(some.lead, 'พบ 1 รายการตามตัวกรอง')
  t.deepEqual(
    some.chips.map(({label}: {label: string}) => label),
    ['สถานะ · ลาศึกษาต่อ', `หน่วยงาน · ${treasury}`],
  )
  const without = new URLSearchParams({unit: named(treasury).id})
  t.is(some.chips[0].href, `/personnel/officials?${without}`)
})

test('an empty list explains why it is empty and suggests a next step', async (t) => {
  const {sign} = await register(t)
  const head = await sign(['hr-head'], province)
  const page = (await head.getJson(`/personnel/officials?q=${encodeURIComponent('ไม่มีชื่อนี้')}`)).json()
  t.deepEqual(page.items, [])
  t.is(page.total, 0)
  t.is(page.clear, '/personnel/officials')
  const clerk = await sign(['agency-hr-clerk'], 'สำนักงานสถิติจังหวัดมุกดาหาร')
  const none = (await clerk.getJson('/personnel/officials')).json()
  t.is(none.empty.action.href, '/personnel/imports')
})

test('the JSON list contains only the officials’ basic fields', async (t) => {
  const {sign} = await register(t)
  for (const role of ['hr-head', 'governor', 'unit-head', 'auditor'] as const) {
    const {items} = (await (await sign([role], province)).getJson('/personnel/officials')).json()
    for (const item of items)
      t.is(
        Object.keys(item).sort().join(' '),
        'actions cells href id kind level name positionNumber positionTitle unit',
      )
  }
})

test('without a session, a browser is redirected to sign in and an API client gets 401', async (t) => {
  const {client} = await register(t)
  t.is((await client.getJson('/personnel/officials')).status, 401)
  t.is((await client.get('/personnel/officials')).status, 303)
})

test('the filters keep the search, and offer the dates of the register and only the reader’s units', async (t) => {
  const {named, sign} = await register(t)
  const clerk = await sign(['agency-hr-clerk'], treasury)
  const {text} = await clerk.get(`/personnel/officials?panel=filters&unit=${named(treasury).id}&q=x`)
  const panel = text.slice(text.indexOf('id="filters" open'))
  for (const part of ['<input type="hidden" name="q" value="x">', 'name="asOf"', 'name="knownOn"', treasury])
    t.true(panel.includes(part), part)
  t.false(text.includes(health))
  t.true(text.includes('formaction="/personnel/officials/search"'))
})

test('the pages of the list lead forwards and back', async (t) => {
  const {deps, named, sign} = await register(t)
  for (let count = 0; count < 50; count++) await insertTestOfficial(deps, named(treasury).id)
  const head = await sign(['hr-head'], province)
  const read = async (address: string) => (await head.getJson(address)).json()
  const first = await read('/personnel/officials')
  const second = await read(first.pager.next)
  t.like(second, {total: 53, items: {length: 3}, pager: {next: null}})
  t.deepEqual((await read(second.pager.previous)).items, first.items)
  t.regex(first.printedRows, /50 จาก 53/)
  t.is((await read(first.print)).items.length, 53)
})

test('the personnel workbook contains exactly the filtered list, and the trail records its row count and filters', async (t) => {
  const {deps, named, sign} = await register(t)
  const head = await sign(['hr-head'], province)
  const url = new URL('/personnel/officials/workbook/export.xlsx', 'http://x')
  url.searchParams.set('unit', named(treasury).id)
  url.searchParams.set('status', 'ปฏิบัติราชการ')
  const answer = await fetch(`${head.url}${url.pathname}${url.search}`, {
    headers: {cookie: await cookieOf(deps, named)},
  })
  t.is(answer.status, 200)
  t.true(answer.headers.get('content-disposition')?.startsWith('attachment'))
  const {rows} = await parseSheet(new Uint8Array(await answer.arrayBuffer()))
  t.deepEqual(
    rows.map(({cells}) => cells[2]),
    ['ชื่อ', 'กมล'],
  )
  const [event] = await loadRecordEvents(deps.db, 'Unit', named(treasury).id)
  t.like(event, {type: 'personnel.official.exported', payload: {after: {rows: 1, status: 'ปฏิบัติราชการ'}}})
  const csv = await head.get(`/personnel/officials/workbook/export.csv?q=${encodeURIComponent('คม')}`)
  t.is(csv.text.trim().split('\r\n').length, 2)
  t.true(csv.text.includes('คม'))
})

async function cookieOf(deps: Parameters<typeof createTestPerson>[0], named: (name: string) => {id: string}) {
  return (await createTestPerson(deps, {roles: ['hr-officer'], unitId: named(province).id})).cookie
}

test('a background export contains the officials in the requester’s scope when the job runs, and is recorded in the trail', async (t) => {
  const {deps, named, sign} = await register(t)
  const clerk = await sign(['agency-hr-clerk'], treasury)
  const list = `status=${encodeURIComponent('ปฏิบัติราชการ')}`
  const {location} = await clerk.post('/personnel/officials/workbook/export', {form: 'csv', list, submission: newId()})
  await insertTestOfficial(deps, named(treasury).id, {firstName: 'งาม'})
  await runJobs(deps)
  const made = (await clerk.getJson(location ?? '')).json()
  const names = (await clerk.get(made.location)).text.trim().split('\r\n').slice(1)
  t.deepEqual(
    names.map((line) => line.split(',')[2]),
    ['กมล', 'งาม'],
  )
  const [event] = await loadRecordEvents(deps.db, 'Unit', named(treasury).id)
  t.like(event, {type: 'personnel.official.exported', payload: {after: {rows: 2, status: 'ปฏิบัติราชการ'}}})
  const governor = await sign(['governor'], province)
  t.is((await governor.post('/personnel/officials/workbook/export', {form: 'csv', submission: newId()})).status, 403)
})

test('the workbook has only the officials that the user may export, and is hidden from users who may not export', async (t) => {
  const {sign, ids} = await register(t)
  const clerk = await sign(['agency-hr-clerk'], health, ids[0])
  const page = (await clerk.getJson('/personnel/officials')).json()
  t.is(page.total, 2)
  for (const {href} of [page.export, page.menu.at(-2)])
    t.deepEqual((await downloadWorkbookAsCsv(clerk, href)).text.match(/กมล|คม[ ,]/g)?.length, 1, href)
  const governor = await sign(['governor'], province)
  t.is((await governor.getJson('/personnel/officials')).json().export, null)
  t.is((await governor.get('/personnel/officials/export.xlsx')).status, 403)
  t.is((await governor.get('/personnel/officials/workbook/export.csv')).status, 403)
})

test('the menu has no link to the officials list for a user who can see only their own record', async (t) => {
  const {sign, ids} = await register(t)
  const official = await sign([], undefined, ids[0])
  t.false((await official.get('/account')).text.includes('href="/personnel/officials"'))
  t.is((await official.getJson('/personnel/officials')).json().items.length, 1)
})

test('a posted search opens the file of a national ID without putting the ID into an address', async (t) => {
  const {deps, named, sign} = await register(t)
  const nationalId = fakeNationalId(7007)
  const id = await insertTestOfficial(deps, named(treasury).id, {nationalId})
  const [head, clerk] = [await sign(['hr-head'], province), await sign(['agency-hr-clerk'], health)]
  const search = async (who: typeof head, q: string) =>
    decodeURI((await who.post('/personnel/officials/search', {q, status: 'all'})).location ?? '')
  t.is(await search(head, formatNationalId(nationalId)), `/personnel/officials/${id}`)
  t.is(await search(head, nationalId.slice(0, 12)), '/personnel/officials')
  t.is(await search(clerk, nationalId), '/personnel/officials')
  t.is(await search(head, 'กมล'), '/personnel/officials?q=กมล&status=all')
})
