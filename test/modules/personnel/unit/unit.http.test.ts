import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {parseUnitsCsv} from '#modules/personnel/unit/unit-table.ts'
import {serve, testDeps} from '../../../support/app.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {seedTestUnits} from '../../../support/modules/personnel/units.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'
import {createTestPerson} from '../../../support/people.ts'
import {importTable} from '../../../support/services/import-table.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const auditUnit = 'หน่วยงานตรวจสอบภายใน'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {named} = await seedTestUnits(deps)
  const client = await serve(t, deps)
  const sign = async (roles: Role[], unit?: string) => {
    const {cookie} = await createTestPerson(deps, {roles, unitId: unit ? named(unit).id : null})
    return client.as(cookie)
  }
  return {deps, named, sign}
}

type Shown = {id: string; name: string; people: number | null; parentId: string | null}

test('the unit tree shows every unit, with staff counts only for units in the reader’s scope', async (t) => {
  const {deps, named, sign} = await office(t)
  await insertTestOfficial(deps, named(treasury).id)
  await insertTestOfficial(deps, named(treasury).id, {status: 'พ้นจากราชการ'})
  await insertTestOfficial(deps, named(health).id)
  const clerk = await sign(['agency-hr-clerk'], treasury)
  const {items, total, next} = (await clerk.getJson('/personnel/units')).json() as {
    items: Shown[]
    total: number
    next: null
  }
  t.is(total, 51)
  t.is(next, null)
  const people = (name: string) => items.find((item) => item.name === name)?.people
  t.is(people(treasury), 1)
  t.is(people(health), null)
  const page = await clerk.get('/personnel/units')
  t.is(page.status, 200)
  t.true(page.text.includes('หน่วยงาน 51 หน่วย'))
})

test('searching by part of a name or abbreviation returns the matching units with their ancestors', async (t) => {
  const {sign} = await office(t)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const {items} = (await head.getJson(`/personnel/units?q=${encodeURIComponent('สสจ')}`)).json() as {items: Shown[]}
  t.true(items.some(({name}) => name === health))
  t.true(items.some(({name}) => name === 'จังหวัดมุกดาหาร'))
  t.false(items.some(({name}) => name === treasury))
})

test('in the reports-to tree, the audit unit is directly under the province', async (t) => {
  const {named, sign} = await office(t)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const {roots} = (await head.getJson('/personnel/units?tree=reports-to')).json() as {
    roots: {name: string; children: {name: string; elsewhere: string | null}[]}[]
  }
  const shown = roots[0]?.children.find(({name}) => name === auditUnit)
  t.is(shown?.elsewhere, 'สังกัดสำนักงานจังหวัดมุกดาหาร')
  t.truthy(named(auditUnit))
})

test('the unit tree can be shown as of a past date, and an invalid date shows an error', async (t) => {
  const {named, sign} = await office(t)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const naming = {name: 'คลังจังหวัด', ministry: 'กระทรวงการคลัง', manner: 'change', since: '1/1/2570', version: '1'}
  const answer = await head.post(`/personnel/units/${named(treasury).id}/naming`, naming)
  t.is(answer.status, 303)
  const shownOn = async (on: string) =>
    ((await head.getJson(`/personnel/units?on=${on}`)).json() as {items: Shown[]}).items.find(
      ({id}) => id === named(treasury).id,
    )
  t.is((await shownOn('31/12/2569'))?.name, treasury)
  t.is((await shownOn('1/1/2570'))?.name, 'คลังจังหวัด')
  t.is((await shownOn('31/12/2569'))?.people, null)
  const wrong = await head.get('/personnel/units?on=31/2/2569')
  t.is(wrong.status, 422)
  t.true(wrong.text.includes('on-error'))
})

test('a unit’s page shows its details, staff, subunits and history', async (t) => {
  const {deps, named, sign} = await office(t)
  await insertTestOfficial(deps, named(health).id)
  await insertTestOfficial(deps, named('กลุ่มงานควบคุมโรคติดต่อ').id)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const page = (await head.getJson(`/personnel/units/${named(health).id}`)).json()
  t.is(page.title, health)
  t.like(page.cards, [
    {id: 'staff', figure: '2'},
    {id: 'vacancies', figure: '–'},
  ])
  t.is(page.parts.rows.length, 4)
  t.is(page.states.length, 1)
  t.is(page.history[0].what, 'ตั้งหน่วยงาน')
  t.is(page.menu.length, 4)
  const html = await head.get(`/personnel/units/${named(health).id}`)
  t.true(html.text.includes('สสจ.มห'))
})

test('an invalid unit form is redisplayed with its input and all errors', async (t) => {
  const {named, sign} = await office(t)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const typed = {name: 'กลุ่มใหม่', ministry: '', kind: 'province', parentId: named(health).id, since: '31/2/2569'}
  const answer = await head.post('/personnel/units', typed)
  t.is(answer.status, 422)
  for (const id of ['f-ministry', 'f-kind-0', 'f-since']) t.true(answer.text.includes(`href="#${id}"`), id)
  t.true(answer.text.includes('value="กลุ่มใหม่"'))
  const json = await head.postJson('/personnel/units', typed)
  t.is(json.status, 422)
  t.deepEqual(Object.keys(json.json().error.fields).sort(), ['kind', 'ministry', 'since'])
})

test('submitting the new-unit form twice creates only one unit', async (t) => {
  const {deps, named, sign} = await office(t)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const submission = '01KGABCDEFGHJKMNPQRSTVWXYZ'
  const typed = {
    name: 'กลุ่มใหม่',
    ministry: 'กระทรวงสาธารณสุข',
    kind: 'group',
    parentId: named(health).id,
    since: '1/10/2569',
    submission,
  }
  const first = await head.post('/personnel/units', typed)
  const second = await head.post('/personnel/units', typed)
  t.is(first.status, 303)
  t.is(second.location, first.location)
  t.is((await deps.db.selectFrom('unit').select('id').execute()).length, 52)
  const again = await head.post('/personnel/units', {...typed, submission: ''})
  t.is(again.status, 422)
  const made = await head.postJson('/personnel/units', {...typed, name: 'กลุ่มอื่น', submission: ''})
  t.is(made.status, 201)
  t.is(made.json().title, 'กลุ่มอื่น')
})

test('the closure page of a non-empty unit offers a merger instead', async (t) => {
  const {deps, named, sign} = await office(t)
  await insertTestOfficial(deps, named(health).id)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const page = await head.getJson(`/personnel/units/${named(health).id}/closure`)
  t.is(page.json().blocked.merge.href, `/personnel/units/${named(health).id}/merger`)
  const sent = await head.post(`/personnel/units/${named(health).id}/closure`, {since: '15/1/2570', version: '1'})
  t.is(sent.status, 409)
  const merged = await head.post(`/personnel/units/${named(health).id}/merger`, {
    intoId: named(treasury).id,
    since: '15/1/2570',
    version: '1',
  })
  t.is(merged.status, 303)
  const closed = (await head.getJson(`/personnel/units/${named(health).id}`)).json()
  t.is(closed.state.label, `รวมเข้ากับ${treasury}แล้ว`)
  t.deepEqual(closed.menu, [])
})

test('a user who is not a registrar cannot create, rename, move, merge or close units', async (t) => {
  const {named, sign} = await office(t)
  const official = await sign([])
  const unit = named(treasury).id
  t.is((await official.get('/personnel/units/new')).status, 403)
  for (const resource of ['naming', 'placing', 'merger', 'closure']) {
    t.is((await official.get(`/personnel/units/${unit}/${resource}`)).status, 403, resource)
    const sent = {
      name: 'ก',
      ministry: 'ข',
      manner: 'correction',
      parentId: unit,
      intoId: named(health).id,
      since: '1/1/2570',
      version: '1',
    }
    t.is((await official.post(`/personnel/units/${unit}/${resource}`, sent)).status, 403, resource)
  }
  t.is((await official.get('/personnel/units/01KGABCDEFGHJKMNPQRSTVWXYZ')).status, 404)
  t.is((await official.get('/personnel/units/x')).status, 404)
})

test('the administrator can import a table of units repeatedly, and an invalid table is rejected with its row errors', async (t) => {
  const deps = await testDeps(t)
  const client = await serve(t, deps)
  const admin = client.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const table = (rows: string) => ({
    field: 'file',
    name: 'units.csv',
    bytes: Buffer.from(`name,abbreviation,parent,reports_to,ministry,kind\n${rows}`),
  })
  const good =
    'จังหวัดนครพนม,จ.นพ,,,กระทรวงมหาดไทย,province\nสำนักงานจังหวัดนครพนม,สนจ.นพ,จังหวัดนครพนม,,กระทรวงมหาดไทย,provincial-office\n'
  t.is((await admin.get('/personnel/units/import')).status, 200)
  t.is((await importTable(admin, '/personnel/units/import', {}, table(good))).status, 303)
  t.is((await importTable(admin, '/personnel/units/import', {}, table(good))).status, 303)
  t.is((await deps.db.selectFrom('unit').select('id').execute()).length, 2)
  const example = await admin.get('/personnel/units/import/example.csv')
  t.true(parseUnitsCsv(Buffer.from(example.text)).length > 50, 'what one downloads as an example can be sent')
  const wrong = await importTable(admin, '/personnel/units/import', {}, table('สำนักงาน,,ไม่มี,,กระทรวงมหาดไทย,agency\n'))
  t.is(wrong.status, 422)
  t.true(wrong.text.includes('ไม่มี'))
  const audit = await importTable(
    admin,
    '/personnel/units/import',
    {},
    table(`${good}หน่วยตรวจสอบภายใน,,สำนักงานจังหวัดนครพนม,,กระทรวงมหาดไทย,audit-unit\n`),
  )
  t.is(audit.status, 422)
  const official = client.as((await createTestPerson(deps, {roles: ['hr-officer']})).cookie)
  t.is((await official.get('/personnel/units/import')).status, 403)
})

test('the head of HR can move a unit under a different parent unit', async (t) => {
  const {named, sign} = await office(t)
  const head = await sign(['hr-head'], 'จังหวัดมุกดาหาร')
  const [{id}, parent] = [named(treasury), named(health)]
  t.is(await submitWithReason(head, `/personnel/units/${id}/placing`, {parentId: parent.id, since: '15/1/2570'}), 303)
  const items: Shown[] = (await head.getJson('/personnel/units')).json().items
  t.is(items.find((item) => item.id === id)?.parentId, parent.id)
})
