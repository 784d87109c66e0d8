// The questions that every sortable list of the example province answers.
import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {procedureLibraryPath} from '#modules/audit/fieldwork/programme/procedure-template.ts'
import {rankedPositionLevels, salaryCeiling} from '#modules/personnel/position/position-level.ts'
import {withQuery} from '#web'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'
import {sortableListCases} from '../../support/pages/arranged-lists.ts'
import {countRecords, readAllRows} from '../../support/pages/list-rows.ts'
import {signedInClient} from '../../support/people.ts'

type Link = {label: string; href: string}
type Line = {label: string; cells: {count: number; href: string | null}[]}
type Field = {name: string; blank: string | null; options: {value: string}[]}

const readPage = async (client: Client, href: string) => (await client.getJson(href)).json()

async function* openEveryList(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const [account, lists] of Map.groupBy(sortableListCases, (list) => list.account)) {
    const client = await signedInClient(deps, nobody, account)
    for (const {path} of lists) {
      const page = await readPage(client, path)
      const countable = page.arrangement.menus[1].items.map(({href}: Link) => href.split('countBy=')[1]) as string[]
      yield {client, path, page, countable}
    }
  }
}

test('every list counted by two columns gives a table whose counts and totals link to their rows', async (t) => {
  for await (const {client, path, page, countable} of openEveryList(t)) {
    if (countable.length < 2 || page.items.length === 0) continue
    const href = withQuery(path, {countBy: countable.slice(-2).join()})
    t.regex((await client.get(href)).text, /list-cross/, href)
    const {cross} = (await readPage(client, href)).counts
    const grandTotal = (await readPage(client, withQuery(path, {countBy: countable.slice(-1).join()}))).counts.total
    const {lines, total, columns} = cross.tables[0] as {lines: Line[]; total: Line; columns: string[]}
    t.is(total.cells.at(-1)?.count, grandTotal.count, href)
    for (const cell of [...(lines[0]?.cells ?? []), ...total.cells.slice(0, 2)])
      t.is(cell.href ? countRecords(href, await readAllRows(client, cell.href)) : 0, cell.count, `${cell.href}`)
    t.true(
      lines.every(({cells}) => cells.length === columns.length),
      href,
    )
    if (!cross.export) continue
    const {text} = await downloadWorkbookAsCsv(client, cross.export)
    t.true(text.includes(`\nรวม,${total.cells.map(({count}) => count)}`), href)
  }
})

test('every date column of every list takes a range', async (t) => {
  for await (const {client, path, page} of openEveryList(t)) {
    const {datesPanel} = page.arrangement
    if (!datesPanel || page.items.length === 0) continue
    t.regex((await client.get(datesPanel.href)).text, /id="list-dates" open/, path)
    const {fields} = (await readPage(client, datesPanel.href)).arrangement.datesPanel.form
    const count = async (query: Record<string, string>) => (await readPage(client, withQuery(path, query))).total
    for (const {name: from} of (fields as Field[]).filter(({name}) => name.startsWith('from.'))) {
      const to = from.replace('from.', 'to.')
      const parts = (await count({[to]: '30/9/2569'})) + (await count({[from]: '2026-10-01'}))
      t.is(parts, await count({[from]: '1900-01-01'}), `${path} ${from}`)
    }
  }
})

/** Returns the addresses of a list's statuses, from the status field of its filters or else from its tabs. */
async function listStatusAddresses(client: Client, path: string): Promise<string[]> {
  const [address = ''] = path.split('?')
  const {filters, tabs} = await readPage(client, address)
  const fields: Field[] = filters?.href ? (await readPage(client, filters.href)).form.list : (filters?.fields ?? [])
  const field = fields.find(({name}) => ['state', 'status', 'outcome'].includes(name))
  if (field) return [address, ...field.options.map(({value}) => withQuery(address, {[field.name]: value}))]
  return ((tabs ?? []) as Link[])
    .map(({href}) => href)
    .filter((href) => /[?&](state|tab)=/.test(href) || href === address)
}

test('every status filter has a choice that lists the rows of all its other choices', async (t) => {
  for await (const {client, path} of openEveryList(t)) {
    const choices: Set<string>[] = []
    for (const href of await listStatusAddresses(client, path)) choices.push(new Set(await readAllRows(client, href)))
    const hasAll = choices.some((all) => choices.every((choice) => choice.isSubsetOf(all)))
    t.true(choices.length === 0 || hasAll, path)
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
      const shown: string[] = (page.summary ?? page.counts).lines.map(({label}: Link) => label)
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
  for await (const {path, page} of openEveryList(t))
    for (const [name, {isRanked}] of Object.entries<{isRanked: boolean}>(page.arrangement.headings))
      if (
        /state|status|level|severity|outcome|grade|measure|penalty|risk|^next$/i.test(name) &&
        !name.endsWith('Since')
      )
        t.true(isRanked, `${path} ${name}`)
})

test('position levels of all types are ranked in the order of their salary ceilings', (t) => {
  const ceilings = rankedPositionLevels.map(([type, level]) => salaryCeiling(type, level, '2026-10-01') ?? Number.NaN)
  t.deepEqual(
    ceilings,
    ceilings.toSorted((one, other) => one - other),
  )
  t.is(new Set(rankedPositionLevels.map(String)).size, 13)
})

test('every list says in print when it has only some of its rows, and leaves its menus to be fetched', async (t) => {
  for await (const {client, path, page} of openEveryList(t)) {
    const {text} = await client.get(path)
    t.is(text.includes('class="printed-rows"'), Boolean(page.next ?? page.pager?.next), path)
    t.false(text.includes('arrange-group'), path)
    if (page.items.length > 0) t.regex((await client.get(page.arrangement.countPanel.href)).text, /arrange-group/, path)
  }
})
