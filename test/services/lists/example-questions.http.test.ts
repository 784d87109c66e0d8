// The questions that every list of the example province answers.
import test, {type ExecutionContext} from 'ava'
import {hasOfficeRole, translator} from '#core'
import {loadDemoCallerByUsername} from '#example/acting.ts'
import {demoPeople} from '#example/people.ts'
import {procedureLibraryPath} from '#modules/audit/fieldwork/programme/procedure-template.ts'
import {rankedPositionLevels, salaryCeiling} from '#modules/personnel/position/position-level.ts'
import {buildListRequest, isListReported, type List, openListView} from '#services/lists'
import {withQuery} from '#web'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'
import {createListOpener, modulesWithLists} from '../../support/pages/every-list.ts'
import {readAllRows} from '../../support/pages/list-rows.ts'
import {signedInClient} from '../../support/people.ts'

type Link = {label: string; href: string}
type Field = {name: string; blank: string | null; options: {value: string}[]}

const readPage = async (client: Client, href: string) => (await client.getJson(href)).json()

async function* openEveryList(t: ExecutionContext, isWanted = (list: List): unknown => list.area) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const open = createListOpener(deps, await serve(t, deps))
  for (const module of modulesWithLists)
    for (const list of (await module.lists?.()) ?? []) {
      const opened = isWanted(list) ? await open(list) : null
      if (opened?.hasRows) yield {...opened, deps}
    }
}

async function readFilterFields(client: Client, path: string): Promise<Field[]> {
  const {filters} = await readPage(client, path)
  return filters ? (await readPage(client, filters.href)).filters.form.groups.flat() : []
}

test('every date column of every list takes a range', async (t) => {
  for await (const {client, path} of openEveryList(t)) {
    const dates = (await readFilterFields(client, path)).find(({name}) => name === 'date.column')
    for (const {value: column} of dates?.options ?? []) {
      const count = async (range: Record<string, string>) =>
        (await readPage(client, withQuery(path, {'date.column': column, 'date.period': 'dates', ...range}))).total
      const parts = (await count({'date.to': '30/9/2569'})) + (await count({'date.from': '2026-10-01'}))
      t.is(parts, await count({'date.from': '1900-01-01'}), `${path} ${column}`)
    }
  }
})

test('no default of a list answers a question about a date with a false zero, or with only one year', async (t) => {
  const faults: string[] = []
  for await (const {client, path} of openEveryList(t, ({isGrouped}) => isGrouped)) {
    const fields = await readFilterFields(client, path)
    const hasAll = ({options}: Field) => options?.some(({value}) => value === 'all')
    const years: Link[] = (await readPage(client, path)).years ?? []
    const parameters = new Set(fields.filter(hasAll).map(({name}) => name))
    if (years.some(({href}) => href.includes('year=all'))) parameters.add('year')
    const count = async (query: Record<string, string>) => (await readPage(client, withQuery(path, query))).total
    for (const {value: column} of fields.find(({name}) => name === 'date.column')?.options ?? [])
      for (const parameter of parameters) {
        const range = {[`from.${column}`]: '1900-01-01'}
        const [usual, all] = [await count(range), await count({...range, [parameter]: 'all'})]
        if (['year', 'round'].includes(parameter) ? usual !== all : usual === 0 && all > 0)
          faults.push(`${path} ${column}: ${usual} of ${all} without ${parameter}=all`)
      }
  }
  t.deepEqual(faults, [])
})

test('a table by the date of closing counts the records that a list of open ones leaves out', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const [account, href, all] of [
    ['chief-auditor', '/audit/requests?countBy=deliveredOn', 'show=all'],
    ['hr-head', '/personnel/certificates?countBy=issuedOn:month', 'state=all'],
    ['hr-head', '/integrity/complaints?countBy=closedOn', 'state=all'],
    ['centre-head', '/damrongtham/links?countBy=agency&measure=avg:daysToAnswer', 'show=all'],
  ] as const) {
    const client = await signedInClient(deps, nobody, account)
    t.is((await readPage(client, href)).total, (await readPage(client, `${href}&${all}`)).total, href)
  }
})

test('a reader who has fewer rows of a list than another is told so, and is not told that there are none', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const callers = await Array.fromAsync(demoPeople, ({account}) => loadDemoCallerByUsername(deps, account))
  const lists = (await Array.fromAsync(modulesWithLists, (module) => module.lists?.() ?? [])).flat()
  const faults: string[] = []
  for (const list of lists) {
    const readers = callers.filter((caller) => hasOfficeRole(caller.actor) && isListReported(list, caller))
    const seen = await Array.fromAsync(readers, async (caller) => {
      const request = buildListRequest(deps, caller, {query: {}, lang: 'th', purpose: 'page'})
      const {source} = await openListView(list, request, list.path)
      return {source, name: caller.actor.name, count: (await source.readAll?.([]))?.length ?? 0}
    })
    const most = Math.max(...seen.map(({count}) => count))
    for (const {source, name, count} of seen.filter((it) => it.count < most)) {
      const empty = count === 0 && (await source.page?.({rows: [], total: 0, isPlain: true}))?.empty
      if (!/เฉพาะ.*ท่าน/.test(String(source.notes)) || (empty && !`${empty.why} ${empty.todo}`.includes('ท่าน')))
        faults.push(`${list.path} ${name}: ${count} of ${most}`)
    }
  }
  t.deepEqual(faults, [])
})

test('the page of reports offers nothing that would cover only the reader himself', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const [account, withheld] of [
    ['governor', /decision\.reports\.waiting/],
    ['centre-head', /mandate\.reports\.inForce/],
    ['chief-auditor', /agreement\.reports|retirements|contracts|probations/],
  ] as const) {
    const page = JSON.stringify(await readPage(await signedInClient(deps, nobody, account), '/reports'))
    t.regex(page, /\.reports\./, account)
    t.notRegex(page, withheld, account)
  }
})

test('every status filter has a choice that lists the rows of all its other choices', async (t) => {
  for await (const {client, path} of openEveryList(t)) {
    const field = (await readFilterFields(client, path)).find(({name}) => name === 'state' || name === 'status')
    if (!field) continue
    const choices: Set<string>[] = []
    for (const value of ['', ...field.options.map((option) => option.value)])
      choices.push(new Set(await readAllRows(client, withQuery(path, {[field.name]: value}))))
    t.true(
      choices.some((all) => choices.every((choice) => choice.isSubsetOf(all))),
      path,
    )
  }
})

test('the library of audit procedures lists those in use and those withdrawn together', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const count = async (state: string) => (await readPage(client, withQuery(procedureLibraryPath, {state}))).total
  const inUse = await count('')
  const [{id}] = (await readPage(client, procedureLibraryPath)).items
  await deps.db.updateTable('procedureTemplate').set({withdrawn: 1}).where('id', '=', id).execute()
  t.deepEqual([await count(''), await count('all')], [inUse - 1, inUse - 1 + (await count('withdrawn'))])
})

const th = translator('th')
const labels = (prefix: string, names: string) => names.split(' ').map((name) => th(`${prefix}.${name}`))
const levels = [
  'ปฏิบัติงาน',
  'ปฏิบัติการ',
  'ชำนาญงาน',
  'ชำนาญการ',
  'อาวุโส',
  'ชำนาญการพิเศษ',
  'อำนวยการระดับต้น',
  'อำนวยการระดับสูง',
  'บริหารระดับสูง',
]

/** Values in their right order, by the address that counts them. A list need not have them all. */
const expectedOrders: Record<string, Record<string, string[]>> = {
  'hr-head': {
    '/personnel/officials?countBy=level': levels,
    '/personnel/officials/retirements?countBy=level': levels,
    '/appraisal/scores?countBy=level': levels,
    '/personnel/positions?countBy=level': ['ทั่วไป ปฏิบัติงาน', 'วิชาการ ชำนาญการพิเศษ', 'อำนวยการ สูง', 'บริหาร สูง'],
    '/compliance/results?countBy=severity': labels('rules.severity', 'high medium low'),
    '/integrity/gifts?countBy=state': [
      ...labels('gift.stands', 'reported toSendUp sentUp returned handed-over'),
      ...labels('gift.outcome', 'returned handed-over kept'),
    ],
  },
  secretary: {'/meetings?countBy=state': labels('meeting.state', 'draft called open ended')},
  'chief-auditor': {
    '/audit/findings?countBy=severity': ['สูง', 'ปานกลาง', 'ต่ำ'],
    '/audit/findings?state=all&countBy=state': labels('finding.state', 'issued responded in-progress closed'),
  },
  'centre-head': {
    '/damrongtham/matters?countBy=state': [...labels('matter.state', 'new sent'), th('matter.outcome.solved')],
  },
}

test('ranked values are listed by rank', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const [account, orders] of Object.entries(expectedOrders)) {
    const client = await signedInClient(deps, nobody, account)
    for (const [href, order] of Object.entries(orders)) {
      const page = await readPage(client, href)
      const shown: string[] = page.summary.lines.map(({label}: Link) => label)
      const ranked = shown.filter((label) => order.includes(label))
      t.true(ranked.length > 1, `${href}: ${shown}`)
      t.deepEqual(
        ranked,
        order.filter((label) => shown.includes(label)),
        href,
      )
    }
  }
})

test('every column of states, levels, severities or penalties in every list has an order', async (t) => {
  for await (const {list, account, deps} of openEveryList(t)) {
    const caller = await loadDemoCallerByUsername(deps, account)
    const {columns} = await list.open(
      buildListRequest(deps, caller, {query: {}, lang: 'th', purpose: 'page'}),
      undefined,
    )
    for (const {name, kind, sortOnly, order} of columns)
      if (!kind && !sortOnly && /state|status|level|severity|outcome|grade|penalty|^next$/i.test(name))
        t.truthy(order, `${list.path} ${name}`)
  }
})

test('rule results that are counted by subject repeat no label', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'governor')
  const {summary} = await readPage(client, '/compliance/results?countBy=subject')
  const shown: string[] = summary.lines.map(({label}: Link) => label)
  t.deepEqual(shown, [...new Set(shown)])
})

test('position levels of all types are ranked in the order of their salary ceilings', (t) => {
  const ceilings = rankedPositionLevels.map(([type, level]) => salaryCeiling(type, level, '2026-10-01') ?? Number.NaN)
  t.deepEqual(
    ceilings,
    ceilings.toSorted((one, other) => one - other),
  )
  t.is(new Set(rankedPositionLevels.map(String)).size, 13)
})

test('a list says in print when it has only some of its rows, and its printout has them all', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'hr-head')
  t.regex((await client.get('/personnel/officials')).text, /ฉบับพิมพ์นี้มี 50 จาก \d{3} รายการ/)
  const {print} = await readPage(client, '/personnel/officials')
  t.notRegex((await client.get(print)).text, /class="printed-rows"/)
})

test('an export that follows from a list’s columns is in the reader’s language, and the reader finds it in the trail', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const {items, export: link} = (await client.getJson('/audit/engagements?lang=en')).json()
  const [headings = '', ...lines] = (await downloadWorkbookAsCsv(client, link.href)).text.split('\n')
  t.notRegex(headings, /[ก-๙]/)
  t.is(lines.filter((line) => /^[^*,]/.test(line) && !line.startsWith('"*')).length, items.length)
  for (const {number, kind, state} of items)
    t.true(lines.some((line) => [number, kind, state].every((cell) => line.includes(cell))))
  t.is((await client.getJson('/trail?type=audit.engagements.exported')).json().items.length, 1)
})

test('a workbook of rows says under them which rows it has', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const {text} = await downloadWorkbookAsCsv(client, '/personnel/officials/export.xlsx?asOf=2026-09-30&from.age=59')
  const notes = text.split('\n').filter((line) => line.startsWith('* '))
  for (const condition of [/สถานะ/, /30 ก\.ย\. 2569/, /อายุ.*ตั้งแต่ 59/]) t.regex(notes.join(), condition)
})
