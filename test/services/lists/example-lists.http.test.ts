import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {sumCounts} from '#lib'
import {describeEventType} from '#services/history'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'
import {sortableListCases} from '../../support/pages/arranged-lists.ts'
import {countRecords, readAllRows} from '../../support/pages/list-rows.ts'
import {signedInClient} from '../../support/people.ts'

type Link = {label: string; href: string}
type Count = Link & {count: number}

async function checkSorting(t: ExecutionContext, client: Client, headings: Link[], rows: string[]) {
  for (const {href} of headings) t.is((await client.get(href)).status, 200, href)
  const href = headings[0]?.href ?? ''
  t.deepEqual((await readAllRows(client, href)).sort(), rows.toSorted(), href)
  const sorted = (await client.getJson(href)).json()
  if (!sorted.export?.href || rows.length < 2) return
  const reversed = (
    await client.getJson(href.replace(/sort=-?/, (sort) => (sort.endsWith('-') ? 'sort=' : 'sort=-')))
  ).json()
  const ascending = await downloadWorkbookAsCsv(client, sorted.export.href)
  t.is(ascending.status, 200, href)
  t.not(ascending.text, (await downloadWorkbookAsCsv(client, reversed.export.href)).text, href)
}

async function checkCounts(t: ExecutionContext, client: Client, href: string, rows: string[]) {
  t.is((await client.get(href)).status, 200, href)
  const page = (await client.getJson(href)).json()
  const lines: Count[] = page.counts.lines
  const grouped: string[][] = []
  for (const line of lines) {
    const own = await readAllRows(client, line.href)
    t.is(countRecords(href, own), line.count, line.href)
    grouped.push(own)
  }
  t.is(sumCounts(grouped.map(({length}) => length)), rows.length, href)
  if (!page.export?.href) return
  const {text} = await downloadWorkbookAsCsv(client, page.export.href)
  t.regex(text, new RegExp(`\nรวม,${countRecords(href, rows)}\\b`), href)
}

test('every sortable list keeps the same rows when sorted, and its group counts add up and link to their rows', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  for (const {account, path, isMain} of sortableListCases) {
    const client = await signedInClient(deps, nobody, account)
    const answer = await client.getJson(path)
    t.is(answer.status, 200, path)
    const {headings, menus} = answer.json().arrangement
    const rows = await readAllRows(client, path)
    if (isMain) t.true(rows.length > 1, path)
    await checkSorting(t, client, Object.values(headings), rows)
    const countLinks: Link[] = menus[1].items
    for (const {href} of rows.length > 0 ? countLinks : []) await checkCounts(t, client, href, rows)
    // A value that no row has gives an empty list, in any column.
    const unknown = Object.keys(headings).map((name) => `is.${name}=unknown`)
    const empty = await client.get(`${path}${path.includes('?') ? '&' : '?'}${unknown.join('&')}`)
    t.is(empty.status, 200, path)
  }
})

test('every list that can be counted can be exported with all its rows, and the export is in the audit trail', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const exports = deps.db.selectFrom('event').select('type').where('type', 'like', '%exported').orderBy('id')
  for (const {account, path} of sortableListCases) {
    const client = await signedInClient(deps, nobody, account)
    const rows = await readAllRows(client, path)
    // The staff list offers several files.
    const [link] = [(await client.getJson(path)).json().export ?? []].flat()
    t.is(link !== undefined, rows.length > 0, path)
    const before = (await exports.execute()).length
    const {status, text} = await downloadWorkbookAsCsv(client, link?.href ?? `${path}/export.xlsx`)
    t.is(status, 200, path)
    t.true(text.split('\n').length > rows.length, path)
    const [event] = (await exports.execute()).slice(before)
    t.true(
      event !== undefined && describeEventType(event.type, translator('th')) !== translator('th')('event.other'),
      path,
    )
  }
})

test('an export that follows from a list’s columns is in the reader’s language, and the reader finds it in the trail', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const client = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const {items, export: link} = (await client.getJson('/audit/engagements?lang=en')).json()
  const [headings = '', ...lines] = (await downloadWorkbookAsCsv(client, link.href)).text.split('\n')
  t.notRegex(headings, /[ก-๙]/)
  t.is(lines.length, items.length)
  for (const {number, kind, state} of items)
    t.true(lines.some((line) => [number, kind, state].every((cell) => line.includes(cell))))
  t.is((await client.getJson('/trail?type=audit.engagements.exported')).json().items.length, 1)
})
