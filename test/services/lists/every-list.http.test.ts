// What holds for every declared list, on the example province. Each module has its own tests, so that
// `npx ava <this file> -m 'audit:*'` runs one.
import {read, utils} from '@e965/xlsx'
import test, {type ExecutionContext} from 'ava'
import {type Module, translator} from '#core'
import {describeEventType} from '#services/history'
import {accessEventTypes} from '#services/history/text.ts'
import {addDays} from '#thai'
import {withQuery} from '#web'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {createListOpener, modulesWithLists, type OpenList} from '../../support/pages/every-list.ts'
import type {ListCell} from '../../support/pages/list-rows.ts'

type Item = {id: string | null; href: string | null; cells: ListCell[]} & Record<string, unknown>
type Link = {label: string; href: string}
type SummaryCell = {href: string | null; value: number | null}
type Line = {label: string; href: string | null; count: number; cells: SummaryCell[]}

const th = translator('th')

async function* openLists(t: ExecutionContext, module: Module) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const open = createListOpener(deps, await serve(t, deps))
  for (const list of (await module.lists?.()) ?? []) {
    const opened = await open(list)
    t.truthy(opened, `no account of the example opens ${list.path}`)
    if (opened) yield {...opened, deps}
  }
}

const readPage = async (client: Client, href: string) => (await client.getJson(href)).json()

/** A printout has at most this many rows, and the comparisons stop there. */
const maxRows = 2000

async function readItems(client: Client, address: string): Promise<Item[]> {
  const items: Item[] = []
  for (let next: string | null = address; next && items.length < maxRows;) {
    const page = await readPage(client, next)
    items.push(...page.items)
    next = page.pager.next
  }
  return items.slice(0, maxRows)
}

async function readSheet({url, cookie}: Client, href: string): Promise<unknown[][]> {
  const answer = await fetch(url + href, {headers: {cookie: cookie ?? ''}})
  if (!answer.ok) throw new Error(`${href} answers ${answer.status}`)
  const [sheet = {}] = Object.values(read(await answer.bytes()).Sheets)
  const rows = utils.sheet_to_json<unknown[]>(sheet, {header: 1, defval: null, blankrows: false})
  return rows.filter(([first]) => !String(first).startsWith('* '))
}

/** Whether a workbook's cell holds a page's value: a real date for a day, baht for satang, and no 0 for an unknown. */
function isSameValue(value: unknown, exported: unknown, {text}: ListCell): boolean {
  if (value === null) return exported === null || exported === text
  if (typeof value === 'number') return exported === value || exported === value / 100
  return (
    value ===
    (/^\d{4}-\d\d-\d\d$/.test(String(value)) && typeof exported === 'number'
      ? addDays('1899-12-30', exported)
      : exported)
  )
}

async function checkWorkbook(t: ExecutionContext, {client}: OpenList, address: string, items: Item[]) {
  const page = await readPage(client, address)
  const [headings = [], ...rows] = await readSheet(client, page.export.href)
  t.is(Math.min(rows.length, maxRows), items.length, address)
  for (const [index, {name, label}] of page.columns.entries()) {
    const place = headings.indexOf(label)
    const wrong = items.findIndex(
      (item, row) => !isSameValue(item[name], rows[row]?.[place], item.cells[index] as ListCell),
    )
    t.is(wrong, -1, `${address} ${name}: ${items[wrong]?.[name]} is exported as ${rows[wrong]?.[place]}`)
  }
}

async function checkTable(t: ExecutionContext, {client}: OpenList, href: string) {
  t.is((await client.get(href)).status, 200, href)
  const page = await readPage(client, href)
  if (!page.summary) return
  const {lines, total, isCross}: {lines: Line[]; total: Line; isCross: boolean} = page.summary
  for (const {href: rowsHref, count} of [...lines.slice(0, 1), ...lines.slice(-1), total]) {
    // The count of a table is one of records, and a record can have several rows.
    const {summary} = rowsHref
      ? await readPage(client, withQuery(rowsHref, {countBy: new URL(href, 'http://x').searchParams.get('countBy')}))
      : page
    t.is(rowsHref ? summary.total.count : 0, count, `${rowsHref}`)
    if (rowsHref)
      t.true(
        ((await readPage(client, rowsHref)).total ?? (await readItems(client, rowsHref)).length) >= count,
        rowsHref,
      )
  }
  if (!page.export) return
  const [, ...rows] = await readSheet(client, page.export.href)
  t.deepEqual(
    rows.map(([label]) => label),
    [...lines, total].map(({label}) => label),
    href,
  )
  for (const [index, {cells}] of [...lines, total].entries())
    for (const [place, {value}] of cells.entries()) {
      const exported = rows[index]?.[place + 1]
      const isUnknown = value === null && (exported === null || exported === th('list.unknownFigure'))
      t.true(isUnknown || exported === value || ((place > 0 || isCross) && exported === Number(value) / 100), href)
    }
}

for (const module of modulesWithLists) {
  test(`${module.name}: the printout and the workbook of each list have the rows and values of its pages`, async (t) => {
    for await (const opened of openLists(t, module)) {
      const {client, path, hasRows, deps} = opened
      for (const lang of ['en', 'th']) t.is((await client.get(withQuery(path, {lang}))).status, 200, path)
      if (!hasRows) continue
      const page = await readPage(client, path)
      t.true(page.columns.length <= 7, `${path} shows ${page.columns.length} columns`)
      // Opening a page can add a row to the audit trail, and so to its list.
      if (path === '/trail') continue
      const items = await readItems(client, path)
      const cellsOf = (rows: Item[]) => rows.map(({cells}) => cells.map((cell) => ({...cell, tick: null})))
      t.deepEqual(cellsOf((await readPage(client, page.print)).items), cellsOf(items), page.print)
      if (!page.export) continue
      const events = deps.db.selectFrom('event').select(['id', 'type']).where('type', 'like', '%exported').orderBy('id')
      const before = (await events.execute()).length
      await checkWorkbook(t, opened, path, items)
      const [event] = (await events.execute()).slice(before)
      t.true(event !== undefined && describeEventType(event.type, th) !== th('event.other'), `${path} logs no export`)
      const trail = await readPage(client, withQuery('/trail', {type: event?.type}))
      const logged = (await events.execute()).slice(before).map(({id}) => id)
      t.true(
        trail.items.some(({id}: Item) => logged.includes(id ?? '')),
        `the trail does not show ${event?.type} to the account that exported ${path}`,
      )
      t.true(accessEventTypes().includes(event?.type ?? ''), `every reader of the record sees ${event?.type}`)
      const sorted = page.columns.at(-1).sort?.href
      if (sorted) await checkWorkbook(t, opened, sorted, await readItems(client, sorted))
    }
  })

  test(`${module.name}: every group of each list opens its rows, and the workbook has the table of the page`, async (t) => {
    for await (const opened of openLists(t, module)) {
      const {client, path, list, hasRows} = opened
      const {filters, arrange, columns} = await readPage(client, path)
      if (filters && hasRows) t.regex((await client.get(filters.href)).text, /id="filters" open/, path)
      for (const {sort} of columns) if (sort && hasRows) t.is((await client.get(sort.href)).status, 200, sort.href)
      if (!list.isGrouped || !hasRows) continue
      const groups: {href: string | null; links: Link[]}[] = (await readPage(client, arrange.href)).arrange.panel.groups
      const hrefs = groups.flatMap(({href, links}) => href ?? links.at(1)?.href ?? [])
      t.true(hrefs.length > 0, `${path} has nothing to group by`)
      for (const href of hrefs) await checkTable(t, opened, href)
      const names = hrefs.map((href) => new URL(href, 'http://x').searchParams.get('countBy') ?? '')
      for (const name of names) t.is((await client.get(withQuery(path, {[`is.${name}`]: 'unknown'}))).status, 200, name)
      const cross = withQuery(path, {countBy: names.slice(0, 2).join()})
      await checkTable(t, opened, cross)
      const measures: Link[] = (await readPage(client, cross)).measures?.items ?? []
      for (const {href} of measures.slice(1)) await checkTable(t, opened, href)
    }
  })
}
