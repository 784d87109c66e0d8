import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {positionImportsPath} from '#modules/personnel/position/position-import.ts'
import {serve, testDeps} from '../../../support/app.ts'
import {downloadBytes} from '../../../support/formats/pdf.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {positionInput} from '../../../support/modules/personnel/positions.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {cellOf, type ListCell} from '../../../support/pages/list-rows.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {createTestPerson} from '../../../support/people.ts'
import {followToImportPreview} from '../../../support/services/sent-tables.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const client = await serve(t, deps)
  const sign = async (roles: Role[], unit: string) => {
    const {cookie} = await createTestPerson(deps, {roles, unitId: named(unit).id})
    return client.as(cookie)
  }
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const add = async (more: Partial<ReturnType<typeof positionInput>> = {}) => {
    const input = Object.entries(positionInput(named(treasury).id, more)).filter(([, value]) => value !== null)
    return head.post('/personnel/positions', Object.fromEntries(input) as Record<string, string>)
  }
  return {deps, named, sign, head, add}
}

type Listed = {
  items: {number: string; cells: ListCell[]}[]
  total: number
  pager: {next: string | null}
}

test('positions are listed in numeric order, searched by number and title, and filtered by occupancy', async (t) => {
  const {deps, named, head, add} = await office(t)
  const holder = await insertTestOfficial(deps, named(treasury).id, {positionNumber: '10'})
  for (const number of ['10', '2', '100']) t.is((await add({number})).status, 303)
  await deps.db
    .updateTable('official')
    .set({unitId: named(health).id})
    .where('id', '=', holder)
    .execute()
  const list = async (query = '') => (await head.getJson(`/personnel/positions${query}`)).json() as Listed
  t.deepEqual(
    (await list()).items.map(({number}) => number),
    ['2', '10', '100'],
  )
  t.deepEqual(
    (await list('?q=100')).items.map(({number}) => number),
    ['100'],
  )
  t.deepEqual(
    (await list('?state=occupied')).items.map(({number}) => number),
    ['10'],
  )
  t.deepEqual(
    (await list('?state=vacant')).items.map(({number}) => number),
    ['2', '100'],
  )
  t.is((await list(`?unit=${named(health).id}`)).total, 0)
  t.like(
    (await list('?state=occupied')).items.flatMap((item) => cellOf(item, 'holder').lines),
    [{text: `ปฏิบัติงานที่${health}`}],
  )
  t.is((await head.get('/personnel/positions')).status, 200)
  t.is((await head.get('/personnel/positions?panel=filters')).status, 200)
  const file = await head.get('/personnel/positions/export.xlsx')
  t.is(file.status, 200)
})

test('the import reads the list’s workbook in both languages without a question', async (t) => {
  const {head, add} = await office(t)
  await add({number: '10'})
  for (const lang of ['th', 'en']) {
    const bytes = await downloadBytes(head, `/personnel/positions/export.xlsx?lang=${lang}`)
    const sent = await head.upload(positionImportsPath, {}, {field: 'file', name: 'ก.xlsx', bytes})
    t.like(await followToImportPreview(head, sent), {questions: {length: 0}, rows: {known: [2]}}, lang)
  }
})

test('paging through the position list returns every position in order', async (t) => {
  const {head, add} = await office(t)
  for (let at = 1; at <= 53; at++) await add({number: String(at)})
  const seen: string[] = []
  for (let href: string | null = '/personnel/positions'; href;) {
    const {items, pager} = (await head.getJson(href)).json() as Listed
    seen.push(...items.map(({number}) => number))
    href = pager.next
  }
  t.deepEqual(
    seen,
    Array.from({length: 53}, (_, at) => String(at + 1)),
  )
})

test('the position form reports all errors at once, each at its field', async (t) => {
  const {head} = await office(t)
  const answer = await head.post('/personnel/positions', {
    kind: 'ข้าราชการ',
    positionType: 'ทั่วไป',
    levelLow: 'ชำนาญการ',
    since: '31/4/2569',
  })
  t.is(answer.status, 422)
  for (const field of ['number', 'title', 'levelLow', 'unitId', 'ministry', 'department', 'since'])
    t.true(answer.text.includes(`#f-${field}`), field)
})

test('HR can freeze, release and abolish a position, which a unit head can only read and another agency’s clerk cannot see', async (t) => {
  const {head, add, sign, named} = await office(t)
  const location = (await add()).location ?? ''
  const clerk = await sign(['agency-hr-clerk'], health)
  t.is((await clerk.get(location)).status, 404)
  const unitHead = await sign(['unit-head'], treasury)
  t.is((await unitHead.get(location)).status, 200)
  t.is((await unitHead.get(`${location}/change`)).status, 403)
  const day = {since: '1/1/2570', reason: 'หนังสือ มท 1'}
  for (const [at, verb] of ['freeze', 'release', 'abolition'].entries()) {
    t.is((await head.get(`${location}/${verb}`)).status, 200)
    t.is((await head.post(`${location}/${verb}`, {...day, version: String(at + 1)})).status, 303, verb)
    t.true((await head.get(location)).text.includes('หนังสือ มท 1'))
  }
  t.is((await head.get(`${location}/change`)).status, 409, named(treasury).id)
})

test('a position’s page shows the governor’s authority over it, or says that data is missing if it is not known to be provincial or central', async (t) => {
  const {head, add} = await office(t)
  const known = (await add()).location ?? ''
  const unknown = (await add({number: '2', administration: null})).location ?? ''
  t.true((await head.get(known)).text.includes('ผู้ว่าราชการจังหวัดเป็นผู้สั่ง'))
  t.true((await head.get(unknown)).text.includes('ข้อมูลไม่พอวินิจฉัย'))
})

test('correcting a position’s number updates the list of positions', async (t) => {
  const {head, add} = await office(t)
  const {location} = await add()
  t.is(await submitWithReason(head, `${location}/change`, {number: '77', manner: 'correction'}), 303)
  t.like((await head.getJson('/personnel/positions')).json().items, [{number: '77'}])
})

test('correcting an official’s position title needs confirmation if it would leave their position vacant', async (t) => {
  const {deps, named, head, add} = await office(t)
  const {title, number} = positionInput('')
  const {id} = await insertOfficialFromForm(deps, 1, named(treasury).id, {positionNumber: number, positionTitle: title})
  await add()
  const unconfirmed = {postingManner: 'correction', confirmed: 'none'}
  t.is((await postOfficialCorrection(head, id, {...unconfirmed, phone: '042 611 330'})).status, 303)
  const asked = await postOfficialCorrection(head, id, {...unconfirmed, positionTitle: 'นิติกร'})
  t.is(asked.status, 409)
  t.regex(
    asked.text.replaceAll('\u200b', ''),
    /ตำแหน่งเลขที่ 1001 .* จะเปลี่ยนจาก มีผู้ครอง เป็น ว่าง[\s\S]*name="confirmed" value="\w{16}"/,
  )
  t.is((await postOfficialCorrection(head, id, {postingManner: 'correction', positionTitle: 'นิติกร'})).status, 303)
})
