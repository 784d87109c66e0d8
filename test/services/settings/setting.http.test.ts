import test from 'ava'
import {settings} from '#services/settings'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

test('the administrator changes a setting with a reason, and the page says since when, by whom and why', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {cookie} = await createTestPerson(deps, {roles: ['administrator'], name: 'นางสาวมุกดา ดูแลระบบ'})
  const client = (await serve(t, deps)).as(cookie)
  const sent = await client.post('/settings/files.megabytes', {value: '๑๐', reason: 'เครือข่ายช้า'})
  t.is(sent.status, 303)
  t.is(sent.location, '/settings/files.megabytes')
  const page = (await client.getJson('/settings/files.megabytes')).json()
  t.like(page.setting, {
    value: '10 MB',
    since: '2027-01-15',
    by: 'นางสาวมุกดา ดูแลระบบ',
    reason: 'เครือข่ายช้า',
    shipped: false,
  })
  t.is(page.items.length, 1)
  const list = (await client.getJson('/settings')).json()
  t.is(list.items.find((item: {key: string}) => item.key === 'files.megabytes').value, '10 MB')
  for (const path of ['/settings', '/settings/files.megabytes', '/settings/office.name?lang=en'])
    t.is((await client.get(path)).status, 200, path)
})

test('settings are grouped, and can be searched by name in either language, by key and by value', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const nobody = await serve(t, deps)
  const client = nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  const keysOf = (items: {key: string}[]) => items.map(({key}) => key)
  const all = (await client.getJson('/settings')).json()
  t.deepEqual(all.groups.flatMap(({items}: {items: []}) => keysOf(items)).sort(), keysOf(all.items).sort())
  const cases = [
    ['Attachment maximum', ['files.megabytes']],
    ['FILES.mega', ['files.megabytes']],
    ['๑๖:๓๐', ['office.closesAt']],
    ['tort rulingYears', ['audit.tort.rulingYears']],
    ['<b>zz', []],
  ] as const
  for (const [q, keys] of cases) {
    const path = `/settings?${new URLSearchParams({q})}`
    t.deepEqual(keysOf((await client.getJson(path)).json().items), [...keys], q)
    const {text} = await client.get(path)
    t.is(/<details class="card setting-group" id="\w+" open>/.test(text), keys.length > 0, q)
    t.false(text.includes('<b>'))
  }
  const official = nobody.as((await createTestPerson(deps, {roles: []})).cookie)
  t.is((await official.get('/settings?q=files')).status, 403)
})

test('an invalid setting form keeps the entered values and reports all errors together', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {cookie} = await createTestPerson(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(cookie)
  const page = await client.post('/settings/files.megabytes', {value: '6000', from: '1/2/69', reason: ''})
  t.is(page.status, 422)
  t.regex(page.text, /value="6000"/)
  const {fields} = (await client.postJson('/settings/files.megabytes', {value: 6000, from: '1/2/69'})).json().error
  t.deepEqual(Object.keys(fields).sort(), ['from', 'reason', 'value'])
})

test('saving a setting that someone else has changed returns a conflict and keeps the entered value', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {cookie} = await createTestPerson(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(cookie)
  await client.post('/settings/files.megabytes', {value: '10', reason: 'ก'})
  const second = await client.post('/settings/files.megabytes', {value: '33', reason: 'ข'})
  t.is(second.status, 409)
  t.regex(second.text, /value="33"/)
  t.regex(second.text, /name="version" value="1"/)
})

test('only the administrator can open or change settings, and an unknown setting returns 404', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const head = await createTestPerson(deps, {roles: ['hr-head']})
  const administrator = await createTestPerson(deps, {roles: ['administrator']})
  const client = await serve(t, deps)
  t.is((await client.as(head.cookie).get('/settings')).status, 403)
  t.is((await client.as(head.cookie).post('/settings/files.megabytes', {value: '1', reason: 'x'})).status, 403)
  t.is((await client.as(administrator.cookie).get('/settings/constructor')).status, 404)
})
