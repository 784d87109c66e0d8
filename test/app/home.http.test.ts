import test from 'ava'
import {home} from '#app/home.ts'
import type {Module} from '#core'
import type {Task, TaskLoader, TaskTone} from '#services/tasks'
import {serve, testDeps} from '../support/app.ts'
import {createTestPerson} from '../support/people.ts'
import {listTodayRows, taskSourceForAllUsers} from '../support/services/tasks.ts'

const task = (tone: TaskTone, count: number | null, href: string): Task => ({
  label: {key: 'layout.today'},
  ...(count !== null && {count}),
  href,
  tone,
})

const telling = (name: string, read: TaskLoader): Module => ({name, tasks: taskSourceForAllUsers(read)})

test('the JSON of the home page holds only what the page shows', async (t) => {
  const modules = [
    home,
    telling('one', async () => [task('neutral', 7, '/n'), task('due', 3, '/d'), task('due', 0, '/nothing')]),
    telling('two', async () => [task('breached', 1234, '/b'), task('neutral', null, '/way')]),
  ]
  const deps = await testDeps(t, {modules})
  const client = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['hr-head']})).cookie)
  t.like(await listTodayRows(client), [
    {heading: 'overdue', href: '/b', note: '1,234 รายการ', tone: 'danger'},
    {heading: 'soon', href: '/d', note: '3 รายการ'},
  ])
  const json = await client.getJson('/')
  t.like(json.json(), {date: 'วันศุกร์ที่ 15 มกราคม พ.ศ. 2570', footLinks: [{href: '/way'}]})
  const {text} = await client.get('/')
  const links = [...json.text.matchAll(/"href":"([^"]+)"/g)].map(([, href]) => href)
  t.deepEqual(
    links.filter((href) => !text.includes(`href="${href}"`)),
    [],
  )
  t.is((await client.get('/?lang=en')).status, 200)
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
  t.like(page.headings, [{rows: [{href: '/d'}]}])
})

test('a user without a role is told whom to contact', async (t) => {
  const deps = await testDeps(t, {modules: [home]})
  const {cookie} = await createTestPerson(deps)
  const client = (await serve(t, deps)).as(cookie)
  t.regex((await client.getJson('/')).json().lost, /โปรดติดต่อผู้ดูแลระบบ/)
  t.regex((await client.get('/')).text, /โปรดติดต่อผู้ดูแลระบบ/)
})
