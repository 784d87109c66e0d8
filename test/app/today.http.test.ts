import test, {type ExecutionContext} from 'ava'
import {home} from '#app/home.ts'
import type {Module} from '#core'
import {roles} from '#core'
import {demoPeople} from '#example/people.ts'
import {getRoleScopeKind} from '#services/accounts'
import {audienceWithPermission, defineTaskSource, type Task} from '#services/tasks'
import {type NavEntry, redirectAfterChange, show} from '#web'
import {serve, testDeps} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {seedTestUnits} from '../support/modules/personnel/units.ts'
import {createTestPerson, signedInClient} from '../support/people.ts'
import {disablePermissionReplay} from '../support/permissions/replay.ts'
import {listTodayRows, taskSourceForAllUsers} from '../support/services/tasks.ts'

const label = {key: 'layout.today'}
const count = (href: string, more: Partial<Task> = {}): Task => ({label, count: 1, href, ...more})
const task = (href: string, dueOn: string | null): Task => ({label, about: label, href, dueOn})
const entry = (href: string, group: NavEntry['group'], more: Partial<NavEntry> = {}): NavEntry => ({
  label: label.key,
  href,
  group,
  shows: () => true,
  ...more,
})

/** Builds a test module that serves a page at every path under `/a`. A POST to such a path calls `change`. */
const moduleWith = (own: Partial<Module>, change = () => {}): Module => ({
  name: 'one',
  pages: {
    under: ['a'],
    read: async () => (router, deps) => {
      router.get('/a/:name', (ctx) => {
        show(ctx, deps, 'reports/index', {title: '-', crumbs: [], saved: [], areas: []})
      })
      router.post('/a/:name', (ctx) => {
        change()
        return redirectAfterChange(ctx, '/a/saved', label)
      })
    },
  },
  ...own,
})

async function opened(t: ExecutionContext, ...modules: Module[]) {
  const deps = await testDeps(t, {modules: [home, ...modules]})
  const nobody = await serve(t, deps, {countsTasks: true})
  const somebody = async () => nobody.as((await createTestPerson(deps)).cookie)
  return {client: await somebody(), somebody}
}

const hrefs = ({rows}: {rows: {href: string}[]}) => rows.map(({href}) => href)
function railOf(html: string): string[] {
  const hrefs = [...html.matchAll(/class="rail-link" href="([^"]+)"/g)].map(([, href = '']) => href)
  if (hrefs.length === 0) throw new Error('the page has no navigation')
  return hrefs
}

const countAt = (html: string, href: string) =>
  new RegExp(`class="rail-count" href="/\\?counted(?:=|&#x3D;)${href}"[^>]*>(\\d+)`).exec(html)?.[1]

test('Today sorts the tasks of all modules by date, and says how late each one is', async (t) => {
  const counts = [count('/queue'), count('/late-61', {dueOn: '2026-11-15'})]
  const tasks = [task('/today', '2027-01-15'), task('/late-2', '2027-01-13')]
  const {client} = await opened(
    t,
    {name: 'one', tasks: taskSourceForAllUsers(async () => tasks)},
    {name: 'two', tasks: taskSourceForAllUsers(async () => counts)},
  )
  t.deepEqual(
    (await listTodayRows(client)).map(({href, when}) => [href, when]),
    [
      ['/late-61', 'เกินกำหนด 61 วัน'],
      ['/late-2', 'เกินกำหนด 2 วัน'],
      ['/today', 'ครบกำหนดวันนี้'],
      ['/queue', null],
    ],
  )
})

type Row = {href: string; note: string; when: string | null; items: Row[]}

async function queueOf(t: ExecutionContext, tasks: Task[]) {
  const {client} = await opened(t, {name: 'one', tasks: taskSourceForAllUsers(async () => tasks)})
  const {headings, footLinks} = (await client.getJson('/?lang=en')).json()
  const rows: Row[] = headings.flatMap((heading: Heading) => heading.rows)
  return {rows, footLinks, html: (await client.get('/')).text}
}

const named = (href: string, more: Partial<Task> = {}): Task => ({
  label: {key: 'monday.text', values: {text: href}},
  href,
  ...more,
})

type Heading = {id: string; isFolded: boolean; rows: Row[]}

test('Today has four headings, each sorted by date, and folds the last', async (t) => {
  const tasks = [
    named('/undated'),
    named('/request', {kind: 'request', cameOn: '2027-01-10'}),
    named('/sign', {kind: 'signature', cameOn: '2027-01-12'}),
    named('/reply', {kind: 'meeting', notice: 'meeting', dueOn: '2027-02-10'}),
    named('/yesterday', {dueOn: '2027-01-14'}),
    named('/late-request', {kind: 'request', dueOn: '2027-01-02'}),
    named('/day-7', {dueOn: '2027-01-22'}),
    named('/today', {dueOn: '2027-01-15'}),
    named('/day-8', {dueOn: '2027-01-23'}),
  ]
  const {client} = await opened(t, {name: 'one', tasks: taskSourceForAllUsers(async () => tasks)})
  const {headings} = (await client.getJson('/')).json()
  t.deepEqual(
    headings.map((heading: Heading) => [heading.id, heading.isFolded, hrefs(heading)]),
    [
      ['waiting', false, ['/request', '/sign', '/reply']],
      ['overdue', false, ['/late-request', '/yesterday']],
      ['soon', false, ['/today', '/day-7', '/undated']],
      ['later', true, ['/day-8']],
    ],
  )
  const {text} = await client.get('/')
  t.regex(text, /id="waiting".*\/reply.*id="overdue".*id="soon".*<details[^>]* id="later".*\/day-8/s)
  t.is(headings[2].label, 'ภายใน 7 วัน หรือไม่มีวันครบกำหนด')
  tasks.splice(0, tasks.length - 1)
  t.like((await client.getJson('/')).json().headings, [{id: 'later', isFolded: false}])
})

test('a row of more than twenty like tasks opens exactly those tasks', async (t) => {
  const alike = Array.from({length: 21}, (_, at) => task(`/late/${at}`, '2027-01-01'))
  const tasks = [...alike, task('/soon', '2027-01-18'), named('/other', {dueOn: '2027-01-02'})]
  const {client} = await opened(t, {name: 'one', tasks: taskSourceForAllUsers(async () => tasks)})
  const [group] = (await client.getJson('/')).json().headings[0].rows
  t.deepEqual(group.items, [])
  t.deepEqual((await client.getJson(group.href)).json().headings.map(hrefs), [hrefs({rows: alike})])
})

test('a count in the menu leaves out later work, good practice and a second task for the same duty', async (t) => {
  const tasks = [
    named('/a/list/1', {dueOn: '2027-01-22', duty: 'one'}),
    named('/a/list/2', {dueOn: '2027-01-22', duty: 'one', label}),
    named('/a/list/3', {dueOn: '2027-01-23'}),
    named('/a/list/4', {isGoodPractice: true}),
  ]
  const own = {nav: [entry('/a/list', 'audit')], tasks: taskSourceForAllUsers(async () => tasks)}
  const {client} = await opened(t, moduleWith(own))
  t.is(countAt((await client.get('/')).text, '/a/list'), '1')
})

test('Today has no link that repeats a menu entry', async (t) => {
  const notes = taskSourceForAllUsers(async () => [named('/a/list', {kind: 'note'}), named('/a/own', {kind: 'note'})])
  const {client} = await opened(t, moduleWith({nav: [entry('/a/list', 'audit')], tasks: notes}))
  const main = /<main.*/s.exec((await client.get('/')).text)?.[0] ?? ''
  t.deepEqual([main.includes('"/a/own"'), main.includes('"/a/list"')], [true, false])
})

test('a row of Today opens the task’s form, and shows a due date that lies ahead', async (t) => {
  const {rows} = await queueOf(t, [named('/soon', {dueOn: '2027-02-14', form: '/soon/form'})])
  t.deepEqual(hrefs({rows}), ['/soon/form'])
  t.regex(rows[0]?.when ?? '', /^due 14 Feb.* (2027|2570)/)
})

test('Today omits counts that ask for nothing and permanent tasks, and shows a note as a link', async (t) => {
  const {rows, footLinks, html} = await queueOf(t, [
    named('/work'),
    named('/figure', {count: 9, tone: 'info'}),
    named('/standing', {kind: 'standing'}),
    named('/note', {tone: 'neutral'}),
  ])
  t.deepEqual([hrefs({rows}), hrefs({rows: footLinks})], [['/work'], ['/note']])
  t.notRegex(html, /\/figure|\/standing/)
})

test('the Today page shows a task with two records as two rows, and a task with three records as one expandable row', async (t) => {
  const items = (...forms: string[]) => ({count: forms.length, items: forms.map((form) => ({about: label, form}))})
  const {rows} = await queueOf(t, [named('/two', items('/a', '/b')), named('/three', items('/c', '/d', '/e'))])
  t.deepEqual(
    rows.map((row) => (row.items.length > 0 ? hrefs({rows: row.items}) : row.href)),
    ['/a', '/b', ['/c', '/d', '/e']],
  )
})

test('a count in the menu links to exactly the tasks that it counts, and an empty inbox is hidden', async (t) => {
  const inbox = (href: string) => entry(href, 'audit', {hidden: 'when-empty'})
  const tasks = [
    named('/a/list/1'),
    named('/a/list?x', {count: 3}),
    named('/a/list/2', {dueOn: '2027-09-01'}),
    named('/b'),
  ]
  const {client} = await opened(
    t,
    moduleWith({nav: [inbox('/a/list'), inbox('/a/empty')], tasks: taskSourceForAllUsers(async () => tasks)}),
  )
  const {text} = await client.get('/')
  t.deepEqual([railOf(text), countAt(text, '/a/list')], [['/', '/a/list'], '4'])
  t.deepEqual(hrefs({rows: await listTodayRows(client, '/?counted=/a/list')}), ['/a/list/1', '/a/list?x'])
  t.is((await listTodayRows(client, '/?counted=/unknown')).length, 4)
  t.true(railOf((await client.get('/a/empty')).text).includes('/a/empty'))
})

test('after a save, a page offers the next step of its own record and no other work', async (t) => {
  const tasks = taskSourceForAllUsers(async () => [
    {label: {key: 'home.today'}, href: '/urgent', dueOn: '2027-01-01'},
    {...task('/a/saved', null), form: '/a/step', isNextStep: true},
  ])
  const {client} = await opened(t, moduleWith({tasks}))
  const offerAt = async (path: string, cookie = '; mukda_saved=yes') => {
    await client.post('/a/step')
    const {status, text} = await client.as(client.cookie + cookie).get(path)
    t.is(status, 200)
    return /class="offered-step" href="([^"]+)"/.exec(text)?.[1]
  }
  await client.get('/')
  t.is(await offerAt('/a/saved'), '/a/step')
  t.is(await offerAt('/a/other'), undefined)
  t.is(await offerAt('/a/saved', ''), undefined)
})

test('the menu lists all of the user’s entries in group order, and marks the current entry', async (t) => {
  const many = Array.from({length: 15}, (_, at) => entry(`/a/p${at}`, 'people', {order: 15 - at}))
  const audit = [entry('/a/audit', 'audit', {under: ['/a/other']}), entry('/a/plans', 'audit')]
  const hidden = entry('/a/hidden', 'work', {shows: () => false})
  const {client} = await opened(t, moduleWith({nav: [...many, hidden, ...audit]}))
  const {text} = await client.get('/a/other')
  t.deepEqual(railOf(text), ['/', '/a/audit', '/a/plans', ...many.map(({href}) => href).reverse()])
  t.deepEqual(text.match(/href="[^"]+" aria-current/g), ['href="/a/audit" aria-current'])
  t.deepEqual(text.match(/<details( open)?>(?=\s*<summary>)/g), ['<details open>', '<details>'])
})

test('every page shows the user’s own pending counts in the menu, and the counts refresh after the user makes a change', async (t) => {
  let waiting = 3
  const readers: string[] = []
  const own = {
    nav: [entry('/a/list', 'audit')],
    tasks: taskSourceForAllUsers(async (_, {actor}) => {
      readers.push(actor.accountId)
      if (actor.accountId !== readers[0]) return []
      return [
        count('/a/list?state=open', {count: waiting}),
        count('/a/list', {count: 50, tone: 'info'}),
        task('/a/list/late', '2027-01-14'),
        task('/a/list/later', '2027-03-01'),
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

test('menu counts are loaded once, by the first full page, and never for JSON, image or htmx requests', async (t) => {
  let reads = 0
  const tasks = taskSourceForAllUsers(async () => {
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

test('a task source is not called for a user who lacks its permission', async (t) => {
  const asked: string[] = []
  const source = (action: 'read' | 'change') =>
    defineTaskSource(audienceWithPermission(action, 'Holiday'), async () => {
      asked.push(action)
      return []
    })
  const tasks = [source('read'), source('change')]
  const {client} = await opened(t, {name: 'one', abilities: ({allow}) => allow('read', 'Holiday'), tasks})
  await client.get('/')
  t.deepEqual(asked, ['read'])
})

test('Today lists the documents awaiting the governor’s signature by title, but hides a secret document’s title', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const toSign = async (account: string) =>
    (await listTodayRows(await signedInClient(deps, nobody, account))).filter(({href}) => href.startsWith('/decisions'))
  const notes = (await toSign('governor')).map(({note}) => note)
  t.true(notes.some((note) => note.startsWith('ขออนุมัติออกคำสั่ง')))
  t.true(notes.some((note) => note.startsWith('เรื่องลับ')))
  t.deepEqual(await toSign('official'), [])
})

test('every shortcut, queue row and record-from-paper link opens for the user to whom it is shown', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const wrong: string[] = []
  const papers = new Map<string, string[]>()
  for (const {account} of demoPeople) {
    const client = await signedInClient(deps, nobody, account)
    const {shortcuts} = (await client.getJson('/')).json()
    const {items, otherPapers} = (await client.getJson('/decisions/paper')).json()
    const {forms} = otherPapers
    const waiting = [...otherPapers.waiting, ...items.map(({form}: {form: string}) => ({href: form}))]
    papers.set(account, hrefs({rows: [...waiting, ...forms]}))
    const rows = [shortcuts, await listTodayRows(client), waiting, forms].flat()
    for (const href of new Set(hrefs({rows}))) {
      const first = await client.get(href)
      // The start page of quality assessment redirects an external assessor, and a result redirects to its form.
      const {status} =
        /^\/audit\/quality$|open=form/.test(href) && first.location ? await client.get(first.location) : first
      if (status !== 200) wrong.push(`${account} ${href} ${status}`)
    }
  }
  t.deepEqual(wrong, [])
  t.is(papers.get('hr-head')?.filter((href) => /^\/personnel\/leave\/\w+\/decision$/.test(href)).length, 4)
  t.true(papers.get('secretary')?.includes('/meetings/from-paper'))
  t.deepEqual(papers.get('official'), [])
})

test('every menu entry of every demo user opens and is then marked as current', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const wrong: string[] = []
  for (const {account} of demoPeople) {
    const client = await signedInClient(deps, nobody, account)
    for (const href of railOf((await client.get('/account')).text)) {
      const first = await client.get(href)
      const {status, text} = first.location ? await client.get(first.location) : first
      if (status !== 200 || !text.includes(`href="${href}" aria-current`)) wrong.push(`${account} ${href} ${status}`)
    }
  }
  t.deepEqual(wrong, [])
})

test('a page without a menu entry marks Today as current, and the account, jobs and search pages mark no entry', async (t) => {
  const deps = await testDeps(t)
  const client = (await serve(t, deps)).as((await createTestPerson(deps)).cookie)
  const marked = async (path: string) =>
    /rail-link" href="([^"]*)" aria-current/.exec((await client.get(path)).text)?.[1]
  t.is(await marked('/decisions/proposed'), '/')
  t.is(await marked('/trail'), '/trail')
  for (const path of ['/account', '/jobs', '/search?q=a']) t.is(await marked(path), undefined, path)
})

test('in an office without any records, every menu entry of every role opens', async (t) => {
  const deps = await testDeps(t)
  const nobody = await serve(t, deps)
  const refused = async (who: Parameters<typeof createTestPerson>[1]) => {
    const client = nobody.as((await createTestPerson(deps, who)).cookie)
    const found: string[] = []
    for (const href of railOf((await client.get('/')).text))
      if ((await client.get(href)).status >= 400) found.push(`${who?.roles} ${href}`)
    return found
  }
  t.deepEqual(await refused({roles: ['administrator']}), [])
  t.deepEqual(await refused({}), [])
  const unitId = (await seedTestUnits(deps)).units.find(({parentId}) => parentId === null)?.id ?? null
  const ofRoles: string[] = []
  for (const role of roles.filter((each) => getRoleScopeKind(each) === 'unit'))
    ofRoles.push(...(await refused({roles: [role], unitId})))
  t.deepEqual(ofRoles, [])
})

test('a committee member’s first shortcut links to the next meeting, and an agency’s audit page says so when no audit has been announced', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await serve(t, deps)
  const read = async (account: string, path: string) =>
    (await (await signedInClient(deps, client, account)).getJson(path)).json()
  t.regex((await read('member', '/')).shortcuts[0].href, /^\/meetings\/\w{26}$/)
  t.is((await read('unit-contact', '/audits')).upcoming, 'ยังไม่มีหนังสือแจ้งการตรวจสอบครั้งต่อไป')
})
