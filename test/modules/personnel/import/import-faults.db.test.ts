import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Deps, isDatabaseServer, isDiskFullError, transact} from '#core'
import {importOfficials} from '#modules/personnel'
import {runJobs} from '#services/jobs'
import {changeSetting} from '#services/settings'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {consoleCaller} from '../../../support/console.ts'
import {buildTestZip} from '../../../support/formats/zip.ts'
import {
  buildPersonnelWorkbook,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

async function clerk(t: ExecutionContext): Promise<{deps: Deps; client: Client}> {
  const deps = await testDeps(t)
  const {id} = await insertExampleUnits(deps)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId: id(treasuryOfficeName)})
  return {deps, client: (await serve(t, deps)).as(cookie)}
}

const send = (client: Client, bytes: Uint8Array) =>
  client.upload('/personnel/imports', {}, {field: 'file', name: 'บุคลากร.xlsx', bytes})

const officials = async ({db}: Deps) => (await db.selectFrom('official').select('id').execute()).length

/**
 * Limits the embedded database to growing by `pages` pages, to simulate a full disk. A very large number lifts the
 * limit.
 */
async function roomFor({db}: Deps, pages: number): Promise<void> {
  // A reused database has free pages, which would add to the room.
  await sql`vacuum`.execute(db)
  const {rows} = await sql<{pageCount: number}>`pragma page_count`.execute(db)
  await sql.raw(`pragma max_page_count = ${(rows[0]?.pageCount ?? 0) + pages}`).execute(db)
}

test('an import on a full disk fails without writing anything, and succeeds once there is space', async (t) => {
  const {deps} = await clerk(t)
  if (isDatabaseServer(deps.db)) return t.pass('the room of a server is its own affair')
  const caller = await consoleCaller(deps)
  const bytes = await buildPersonnelWorkbook(Array.from({length: 1200}, (_, at) => personnelWorkbookRow(at)))
  await roomFor(deps, 100)
  const error = await t.throwsAsync(importOfficials(deps, caller, bytes))
  t.true(isDiskFullError(error))
  t.is(await officials(deps), 0)
  t.is((await deps.db.selectFrom('import').select('id').execute()).length, 0)
  await roomFor(deps, 1_000_000)
  t.is((await importOfficials(deps, caller, bytes)).created, 1200)
})

test('a disk that fills up while an import is applied leaves the register as it was, and the page says so', async (t) => {
  const {deps, client} = await clerk(t)
  if (isDatabaseServer(deps.db)) return t.pass('the room of a server is its own affair')
  const {location} = await send(
    client,
    await buildPersonnelWorkbook(Array.from({length: 1200}, (_, at) => personnelWorkbookRow(at))),
  )
  await runJobs(deps)
  const page = async () => (await client.getJson(location ?? '')).json()
  const press = async () => {
    await client.post(`${location}/application`, {version: String((await page()).version)})
    await runJobs(deps)
  }
  await roomFor(deps, 100)
  await press()
  const failed = await page()
  t.like(failed, {state: {word: 'previewed'}, can: {apply: true}})
  t.regex(failed.failed, /พื้นที่จัดเก็บข้อมูลเต็ม/)
  t.is(await officials(deps), 0)
  await roomFor(deps, 1_000_000)
  await press()
  t.like(await page(), {state: {word: 'applied'}, failed: null})
  t.is(await officials(deps), 1200)
})

test('an import file above the size limit is rejected before it is read', async (t) => {
  const {deps, client} = await clerk(t)
  const answer = await send(client, Buffer.alloc(100 * 1024 * 1024, 'PK'))
  t.is(answer.status, 413)
  t.regex(answer.text, /64 MB/)
  t.is((await deps.db.selectFrom('import').select('id').execute()).length, 0)
})

test('a zip bomb is shown as unreadable on the import page', async (t) => {
  const {deps, client} = await clerk(t)
  const relation = (type: string, target: string) =>
    `<Relationships><Relationship Id="r1" Type="x/${type}" Target="${target}"/></Relationships>`
  const bomb = await buildTestZip({
    '_rels/.rels': relation('officeDocument', 'xl/workbook.xml'),
    'xl/workbook.xml': '<workbook><sheets><sheet name="a" sheetId="1" r:id="r1"/></sheets></workbook>',
    'xl/_rels/workbook.xml.rels': relation('worksheet', 'worksheets/sheet1.xml'),
    'xl/worksheets/sheet1.xml': Buffer.alloc(128 * 1024 * 1024, ' '),
  })
  t.true(bomb.length < 1024 * 1024)
  const {location} = await send(client, bomb)
  await runJobs(deps)
  t.like((await client.getJson(location ?? '')).json(), {
    state: {word: 'unreadable'},
    can: {apply: false, remove: true},
  })
  t.is(await officials(deps), 0)
})

test('formulas and scripts in imported cells are displayed as plain text on every page', async (t) => {
  const {deps, client} = await clerk(t)
  const script = '<script>alert(1)</script>'
  const formula = '=HYPERLINK("http://example.org";"x")'
  const people = [
    personnelWorkbookRow(1, {education: script, phone: formula}),
    personnelWorkbookRow(2, {firstName: script}),
    personnelWorkbookRow(3, {salary: formula}),
  ]
  const {location} = await send(client, await buildPersonnelWorkbook(people))
  await runJobs(deps)
  const {text} = await client.get(`${location}?view=all`)
  t.false(text.includes(script))
  t.true(text.includes('&lt;script&gt;'))
  t.like((await client.getJson(location ?? '')).json(), {counts: {created: 1, refused: 2}})
})

test('two concurrent imports of the same new officials create each official once', async (t) => {
  const {deps} = await clerk(t)
  const caller = await consoleCaller(deps)
  const bytes = await buildPersonnelWorkbook(Array.from({length: 300}, (_, at) => personnelWorkbookRow(at)))
  const reports = await Promise.all([importOfficials(deps, caller, bytes), importOfficials(deps, caller, bytes)])
  t.deepEqual(reports.map(({created}) => created).sort(), [0, 300])
  t.deepEqual(reports.map(({unchanged}) => unchanged).sort(), [0, 300])
  t.is(await officials(deps), 300)
})

test('two concurrent imports that change the same officials are applied one after the other', async (t) => {
  const {deps} = await clerk(t)
  const caller = await consoleCaller(deps)
  await transact(deps, caller, (tx) =>
    changeSetting(tx, 'imports.movedRows', {value: 300, from: null, to: null, reason: 'ปรับฐานข้อมูล', version: 0}),
  )
  const everybody = (salary: number) =>
    buildPersonnelWorkbook(Array.from({length: 300}, (_, at) => personnelWorkbookRow(at, {salary})))
  await importOfficials(deps, caller, await everybody(20_000))
  const one = await everybody(21_000)
  const two = await everybody(22_000)
  const reports = await Promise.all([importOfficials(deps, caller, one), importOfficials(deps, caller, two)])
  t.deepEqual(
    reports.map(({changed}) => changed),
    [300, 300],
  )
  const rows = await deps.db.selectFrom('official').select(['salary', 'version']).execute()
  t.is(new Set(rows.map(({salary}) => salary)).size, 1)
  t.true(rows.every(({version}) => version === 3))
  const open = await deps.db
    .selectFrom('officialSalary')
    .select('id')
    .where('supersededAt', 'is', null)
    .where('validFrom', 'is not', null)
    .execute()
  t.is(open.length, 300)
})
