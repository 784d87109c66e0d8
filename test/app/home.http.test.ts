import test from 'ava'
import {home} from '#app/home.ts'
import type {Module} from '#core'
import {settings} from '#services/settings'
import type {Task, TaskLoader, TaskTone} from '#services/tasks'
import {serve, testDeps} from '../support/app.ts'
import {setUpPersonnelOrderOffice} from '../support/modules/personnel/hr-desk.ts'
import {createTestPerson} from '../support/people.ts'
import {taskSourceForAllUsers} from '../support/services/tasks.ts'

const task = (tone: TaskTone, count: number | null, href: string): Task => ({
  label: {key: 'layout.today'},
  ...(count !== null && {count}),
  href,
  tone,
})

const telling = (name: string, read: TaskLoader): Module => ({name, tasks: taskSourceForAllUsers(read)})

test('the home page groups tasks into pending work, count tiles and links', async (t) => {
  const modules = [
    home,
    telling('one', async () => [task('neutral', 7, '/n'), task('due', 3, '/d'), task('due', 0, '/nothing')]),
    telling('two', async () => [task('breached', 1234, '/b'), task('neutral', null, '/way')]),
  ]
  const deps = await testDeps(t, {modules})
  const {cookie} = await createTestPerson(deps, {name: 'นางสาวมุกดา ใจดี', roles: ['hr-head']})
  const client = (await serve(t, deps)).as(cookie)
  const page = (await client.getJson('/')).json()
  const hrefs = (list: {href: string}[]) => list.map(({href}) => href)
  t.deepEqual(hrefs(page.awaits), ['/d', '/b'])
  t.deepEqual(page.awaits[1], {label: 'วันนี้', note: '1,234 รายการ', about: null, href: '/b', tone: 'danger'})
  t.deepEqual(hrefs(page.tiles), ['/n', '/nothing'])
  t.deepEqual(hrefs(page.links), ['/way', '/jobs', '/line', '/account'])
  t.is(page.greeting, 'สวัสดี นางสาวมุกดา ใจดี')
  t.is(page.date, 'วันศุกร์ที่ 15 มกราคม พ.ศ. 2570')
  t.is((await client.get('/')).status, 200)
  t.is((await client.get('/?lang=en')).status, 200)
})

test('for backward compatibility, the home page’s JSON lists each task type under the same field as earlier releases, either `days` or `awaits`', async (t) => {
  const keys = ['course.task', 'minutes.tile', 'minutes.remarkTile', 'personnel.first.units', 'health.first.key']
  const tasks = keys.map((key) => ({label: {key}, href: key}))
  const deps = await testDeps(t, {modules: [home, telling('one', async () => tasks)]})
  const client = (await serve(t, deps)).as((await createTestPerson(deps)).cookie)
  const {awaits, days} = (await client.getJson('/')).json()
  t.like(
    awaits,
    keys.slice(1).map((href) => ({href})),
  )
  t.like(days, [{id: 'waiting'}, {id: 'undated', items: [{href: 'course.task'}]}])
})

test('the home page shows the user’s roles with their units, and the configured office name', async (t) => {
  const units: Module = {
    name: 'units',
    records: {
      Unit: {
        label: 'layout.today',
        readable: () => null,
        names: async (_, ids) => new Map(ids.map((id) => [id, 'สำนักงานคลังจังหวัดมุกดาหาร'])),
      },
    },
  }
  const deps = await testDeps(t, {modules: [home, settings, units]})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-officer'], unitId: '01ARZ3NDEKTSV4RRFFQ69G5FAV'})
  const page = (await (await serve(t, deps)).as(cookie).getJson('/')).json()
  t.deepEqual(page.roles, [{role: 'เจ้าหน้าที่บริหารทรัพยากรบุคคล', place: 'สำนักงานคลังจังหวัดมุกดาหาร'}])
  t.is(page.office, 'สำนักงานจังหวัด')
})

test('if one module fails to load its tasks, the home page still shows the other tasks and is marked incomplete', async (t) => {
  const modules = [
    home,
    telling('broken', async () => {
      throw new Error('broken')
    }),
    telling('well', async () => [task('due', 1, '/d')]),
  ]
  const deps = await testDeps(t, {modules})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head']})
  const page = (await (await serve(t, deps)).as(cookie).getJson('/')).json()
  t.true(page.incomplete)
  t.is(page.awaits.length, 1)
})

test('a user without a role is told whom to contact', async (t) => {
  const deps = await testDeps(t, {modules: [home]})
  const {cookie} = await createTestPerson(deps)
  const client = (await serve(t, deps)).as(cookie)
  t.regex((await client.getJson('/')).json().lost, /โปรดติดต่อผู้ดูแลระบบ/)
  t.regex((await client.get('/')).text, /โปรดติดต่อผู้ดูแลระบบ/)
})

test('the home page shows agency staff the name of their own agency', async (t) => {
  const {as, official, named, page} = await setUpPersonnelOrderOffice(t)
  const officeOf = async (who: Parameters<typeof as>[0]) => (await (await as(who)).getJson('/')).json().office
  t.is(await officeOf({officialId: official.id}), 'สำนักงานคลังจังหวัดมุกดาหาร')
  t.is(await officeOf({roles: ['unit-head'], unitId: named('กลุ่มงานความมั่นคง').id}), 'ที่ทำการปกครองจังหวัดมุกดาหาร')
  t.is((await page('/')).office, 'สำนักงานจังหวัด')
})
