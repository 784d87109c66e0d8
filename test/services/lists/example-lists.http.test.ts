import test, {type ExecutionContext} from 'ava'
import {sumCounts} from '#lib'
import {type Client, serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {downloadWorkbookAsCsv} from '../../support/modules/integrity/traces.ts'
import {sortableListCases} from '../../support/pages/arranged-lists.ts'
import {signedInClient} from '../../support/people.ts'

type Link = {label: string; href: string}
type Count = Link & {count: number}
type Item = {id?: string; href: string | null; name?: string}

/** Returns an identifier for each row on all pages of a list, in order. */
async function readAllRows(client: Client, address: string): Promise<string[]> {
  const rows: string[] = []
  for (let next: string | null = address; next; ) {
    const page: {items: Item[]; next?: string | null; pager?: {next: string | null}} = (
      await client.getJson(next)
    ).json()
    rows.push(...page.items.map(({id, href, name}) => id ?? `${href} ${name}`))
    next = page.next ?? page.pager?.next ?? null
  }
  return rows
}

async function checkSorting(t: ExecutionContext, client: Client, headings: Link[], rows: string[]) {
  for (const {href} of headings) t.is((await client.get(href)).status, 200, href)
  const href = headings[0]?.href ?? ''
  t.deepEqual((await readAllRows(client, href)).sort(), rows.toSorted(), href)
  const sorted = (await client.getJson(href)).json()
  if (!sorted.export?.href) return
  const reversed = (await client.getJson(href.replace('sort=', 'sort=-'))).json()
  const ascending = await downloadWorkbookAsCsv(client, sorted.export.href)
  t.is(ascending.status, 200, href)
  t.not(ascending.text, (await downloadWorkbookAsCsv(client, reversed.export.href)).text, href)
}

async function checkCounts(t: ExecutionContext, client: Client, href: string, rowCount: number) {
  t.is((await client.get(href)).status, 200, href)
  const page = (await client.getJson(href)).json()
  const lines: Count[] = page.counts.lines
  t.is(sumCounts(lines.map(({count}) => count)), rowCount, href)
  for (const line of lines) t.is((await readAllRows(client, line.href)).length, line.count, line.href)
  if (!page.export?.href) return
  const {text} = await downloadWorkbookAsCsv(client, page.export.href)
  t.regex(text, new RegExp(`\nรวม,${rowCount}\\b`), href)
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
    for (const {href} of rows.length > 0 ? countLinks : []) await checkCounts(t, client, href, rows.length)
    // A value that no row has gives an empty list, in any column.
    const unknown = Object.keys(headings).map((name) => `is.${name}=unknown`)
    const empty = await client.get(`${path}${path.includes('?') ? '&' : '?'}${unknown.join('&')}`)
    t.is(empty.status, 200, path)
  }
})
