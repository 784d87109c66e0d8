import test, {type ExecutionContext} from 'ava'
import {home} from '#app/home.ts'
import type {Module} from '#core'
import {roles} from '#core'
import {demoPeople} from '#example/people.ts'
import {scopeKindOf} from '#services/accounts'
import {type Task, tasksFor, whoCan} from '#services/tasks'
import {listPage, type NavEntry, show, translatorFor} from '#web'
import {serve, testDeps} from '../support/app.ts'
import {exampleProvince, seeded} from '../support/example.ts'
import {person, signedIn} from '../support/people.ts'
import {seededUnits} from '../support/personnel/units.ts'
import {forEverybody} from '../support/tasks.ts'

const label = {key: 'home.title'}
const count = (href: string, more: Partial<Task> = {}): Task => ({label, count: 1, href, ...more})
const task = (href: string, dueOn: string | null): Task => ({label, about: label, href, dueOn})
const entry = (href: string, group: NavEntry['group'], more: Partial<NavEntry> = {}): NavEntry => ({
  label: label.key,
  href,
  group,
  shows: () => true,
  ...more,
})

/** Its pages are every path below `/a`, and a POST there calls `change`. */
const moduleWith = (own: Partial<Module>, change = () => {}): Module => ({
  name: 'one',
  pages: {
    under: ['a'],
    read: async () => (router, deps) => {
      router.get('/a/:name', (ctx) => {
        const place = {title: '-', crumbs: [], empty: {why: '-', todo: null, action: null}}
        show(ctx, deps, 'list', listPage(place, label.key, [], [], translatorFor(ctx)))
      })
      router.post('/a/:name', (ctx) => {
        change()
        ctx.body = {}
      })
    },
  },
  ...own,
})

async function opened(t: ExecutionContext, ...modules: Module[]) {
  const deps = await testDeps(t, {modules: [home, ...modules]})
  const nobody = await serve(t, deps, {countsTasks: true})
  const somebody = async () => nobody.as((await person(deps)).cookie)
  return {client: await somebody(), somebody}
}

const hrefs = ({rows}: {rows: {href: string}[]}) => rows.map(({href}) => href)
function railOf(html: string): string[] {
  const hrefs = [...html.matchAll(/class="rail-link" href="([^"]+)"/g)].map(([, href = '']) => href)
  if (hrefs.length === 0) throw new Error('the page has no navigation')
  return hrefs
}

const countAt = (html: string, href: string) =>
  new RegExp(`class="rail-link" href="${href}"(?:(?!</a>).)*?rail-count">(\\d+)`, 's').exec(html)?.[1]

test('the work of all modules is ranked together: the longest overdue first, then queues, then what is ahead', async (t) => {
  const counts = [count('/queue'), count('/late-61', {dueOn: '2026-11-15'}), count('/breach', {tone: 'breached'})]
  const tasks = [task('/ahead', '2027-01-18'), task('/today', '2027-01-15'), task('/late-2', '2027-01-13')]
  const {client} = await opened(
    t,
    {name: 'one', tasks: forEverybody(async () => tasks)},
    {name: 'two', tasks: forEverybody(async () => counts)},
  )
  const {first, queues, coming} = (await client.getJson('/')).json()
  t.deepEqual(hrefs(first), ['/late-61', '/late-2', '/today'])
  t.deepEqual(
    first.rows.map(({when}: {when: string}) => when),
    ['เกินกำหนด 61 วัน', 'เกินกำหนด 2 วัน', 'ครบกำหนดวันนี้'],
  )
  t.deepEqual(hrefs(queues), ['/breach', '/queue'])
  t.deepEqual(hrefs(coming), ['/ahead'])
})

test('a count of tasks is not a second task, and what is past five is folded but there', async (t) => {
  const tasks = Array.from({length: 7}, (_, at) => task(`/late/${at}`, `2027-01-0${at + 1}`))
  const counts = [count('/counted', {notice: 'none', count: 7})]
  const {client} = await opened(t, {name: 'one', tasks: forEverybody(async () => [...tasks, ...counts])})
  const {first, queues} = (await client.getJson('/')).json()
  t.deepEqual([first.rows.length, first.moreCount, queues.rows], [5, 2, []])
  t.regex((await client.get('/')).text, /href="\/late\/6"/)
})

test('the navigation holds all entries of the reader in the order of the groups, and marks where he is', async (t) => {
  const many = Array.from({length: 15}, (_, at) => entry(`/a/p${at}`, 'people', {order: 15 - at}))
  const audit = [entry('/a/audit', 'audit', {under: ['/a/other']}), entry('/a/plans', 'audit')]
  const hidden = entry('/a/hidden', 'work', {shows: () => false})
  const {client} = await opened(t, moduleWith({nav: [...many, hidden, ...audit]}))
  const {text} = await client.get('/a/other')
  t.deepEqual(railOf(text), ['/', '/a/audit', '/a/plans', ...many.map(({href}) => href).reverse()])
  t.deepEqual(text.match(/href="[^"]+" aria-current/g), ['href="/a/audit" aria-current'])
  t.deepEqual(text.match(/<details( open)?><summary>/g), ['<details open><summary>', '<details><summary>'])
})

test('the navigation counts what waits on every page, for this reader alone, and anew after his own change', async (t) => {
  let waiting = 3
  const readers: string[] = []
  const own = {
    nav: [entry('/a/list', 'audit')],
    tasks: forEverybody(async (_, {actor}) => {
      readers.push(actor.accountId)
      if (actor.accountId !== readers[0]) return []
      return [
        count('/a/list?state=open', {count: waiting}),
        count('/a/list', {count: 50, tone: 'info'}),
        task('/a/list/late', '2027-01-14'),
        task('/a/list/ahead', '2027-01-16'),
      ]
    }),
  }
  const {client, somebody} = await opened(
    t,
    moduleWith(own, () => {
      waiting -= 1
    }),
  )
  t.is(countAt((await client.get('/')).text, '/a/list'), '4')
  t.is(countAt((await client.get('/a/other')).text, '/a/list'), '4')
  t.is(countAt((await (await somebody()).get('/a/other')).text, '/a/list'), undefined)
  await client.post('/a/other')
  t.is(countAt((await client.get('/a/other')).text, '/a/list'), '3')
})

test('the first page has the counts without a visit to Today, and no other request pays for them', async (t) => {
  let reads = 0
  const tasks = forEverybody(async () => {
    reads += 1
    return [count('/a/list', {count: 3})]
  })
  const {client} = await opened(t, moduleWith({nav: [entry('/a/list', 'audit')], tasks}))
  await client.getJson('/a/one')
  await client.get('/a/one', {accept: 'image/png,*/*'})
  await client.get('/a/one', {'hx-request': 'true'})
  t.is(reads, 0)
  for (const path of ['/a/one', '/a/two']) t.is(countAt((await client.get(path)).text, '/a/list'), '3')
  t.is(reads, 1)
})

test('a source is not asked for somebody whom it cannot concern', async (t) => {
  const asked: string[] = []
  const source = (action: 'read' | 'change') =>
    tasksFor(whoCan(action, 'Holiday'), async () => {
      asked.push(action)
      return []
    })
  const tasks = [source('read'), source('change')]
  const {client} = await opened(t, {name: 'one', abilities: ({allow}) => allow('read', 'Holiday'), tasks})
  await client.get('/')
  t.deepEqual(asked, ['read'])
})

test('the governor is shown his papers by name, and a secret one without it', async (t) => {
  const deps = await seeded(t, exampleProvince)
  const nobody = await serve(t, deps)
  const {toSign, queues} = (await (await signedIn(deps, nobody, 'governor')).getJson('/')).json()
  const names = toSign.rows.map((row: {label: string}) => row.label)
  t.is(names.length, toSign.count)
  t.true(names.some((name: string) => name.startsWith('ขออนุมัติออกคำสั่ง')))
  t.true(names.some((name: string) => name.startsWith('เรื่องลับ')))
  t.false(hrefs(queues).includes('/decisions'))
  t.is((await (await signedIn(deps, nobody, 'official')).getJson('/')).json().toSign, null)
})

test('every entry of everybody’s navigation opens for him, and is then the one that is marked', async (t) => {
  const deps = await seeded(t, exampleProvince)
  const nobody = await serve(t, deps)
  const wrong: string[] = []
  for (const {account} of demoPeople) {
    const client = await signedIn(deps, nobody, account)
    for (const href of railOf((await client.get('/account')).text)) {
      const first = await client.get(href)
      const {status, text} = first.location ? await client.get(first.location) : first
      if (status !== 200 || !text.includes(`href="${href}" aria-current`)) wrong.push(`${account} ${href} ${status}`)
    }
  }
  t.deepEqual(wrong, [])
})

test('a page for which the reader has no entry marks Today, and those of his account mark none', async (t) => {
  const deps = await testDeps(t)
  const client = (await serve(t, deps)).as((await person(deps)).cookie)
  const marked = async (path: string) =>
    /rail-link" href="([^"]*)" aria-current/.exec((await client.get(path)).text)?.[1]
  t.is(await marked('/decisions/proposed'), '/')
  t.is(await marked('/trail'), '/trail')
  for (const path of ['/account', '/jobs', '/search?q=a']) t.is(await marked(path), undefined, path)
})

test('in an office without any records, every entry of everybody’s navigation opens', async (t) => {
  const deps = await testDeps(t)
  const nobody = await serve(t, deps)
  const refused = async (who: Parameters<typeof person>[1]) => {
    const client = nobody.as((await person(deps, who)).cookie)
    const found: string[] = []
    for (const href of railOf((await client.get('/')).text))
      if ((await client.get(href)).status >= 400) found.push(`${who?.roles} ${href}`)
    return found
  }
  t.deepEqual(await refused({roles: ['administrator']}), [])
  t.deepEqual(await refused({}), [])
  const unitId = (await seededUnits(deps)).units.find(({parentId}) => parentId === null)?.id ?? null
  const ofRoles: string[] = []
  for (const role of roles.filter((each) => scopeKindOf(each) === 'unit'))
    ofRoles.push(...(await refused({roles: [role], unitId})))
  t.deepEqual(ofRoles, [])
})
