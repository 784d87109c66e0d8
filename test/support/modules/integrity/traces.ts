// Detects leaks of confidential complaint and disciplinary cases (dockets), by requesting every route as users who must
// not learn that a case exists.

import {read, utils} from '@e965/xlsx'
import {sql} from 'kysely'
import {awaitPendingAccessLogWrites, type Deps} from '#core'
import {newId} from '#lib'
import type {Client, TestResponse} from '../../app.ts'
import {listTablesWithColumns} from '../../formats/tables.ts'
import {accessByRoute} from '../../permissions/addresses.ts'

export type OutsiderClientsByName = Record<string, Client>

type Row = {id: string; sort: string}

/** Row ids by table. `sort` combines a row's type and status, to distinguish rows that pages treat differently. */
export type RowIdsByTable = Map<string, Row[]>

export async function loadRowIdsByTable({db}: Deps, but: RowIdsByTable = new Map()): Promise<RowIdsByTable> {
  await awaitPendingAccessLogWrites()
  const found: RowIdsByTable = new Map()
  for (const {name, columns} of await listTablesWithColumns(db)) {
    const has = (wanted: string) => columns.some((column) => column.name === wanted)
    if (!has('id')) continue
    const sort = ['type', 'kind', 'subject', 'state'].filter(has).map((column) => sql.ref(column))
    const {rows} =
      await sql<Row>`select ${sql.join([sql.ref('id'), ...sort])} from ${sql.table(name)} order by id`.execute(db)
    const known = new Set(but.get(name)?.map(({id}) => id))
    found.set(
      name,
      rows.flatMap(({id, ...rest}) => (known.has(id) ? [] : {id, sort: JSON.stringify(rest)})),
    )
  }
  return found
}

/** Serialises a response for comparison, masking the values that differ between any two responses. */
const plain = ({status, text, headers}: TestResponse): string =>
  `${status} ${[...headers.keys()].sort()} ${headers.get('location')} ${text}`
    .replace(/[0-9A-HJKMNP-TV-Z]{26,}/g, 'ID')
    .replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'REQUEST')
    .replace(/"ticket":"[^"]+/, 'TICKET')
    .replace(/"officer":"[^"]+/, 'ENCRYPTED OFFICER')

function difference(one: string, other: string): string {
  const at = Math.max(0, [...Array(one.length).keys()].findIndex((place) => one[place] !== other[place]) - 60)
  return `${one.slice(at, at + 200)} ≠ ${other.slice(at, at + 200)}`
}

const withoutIds = Object.keys(accessByRoute).flatMap((address) =>
  /^GET [^:]*$/.test(address) ? address.slice(4) : [],
)

/** Pages that are not compared, because they change constantly or show the reader's own recent activity. */
const unsteady = /^\/(health|account(\/sessions)?|jobs)$/

/** Downloads a workbook, and returns a response whose `text` has the cells as CSV. */
export async function downloadWorkbookAsCsv({url, cookie}: Client, path: string): Promise<TestResponse> {
  const answer = await fetch(url + path, {redirect: 'manual', headers: {cookie: cookie ?? ''}})
  const {status, headers} = answer
  const bytes = await answer.bytes()
  const sheets = status === 200 ? Object.values(read(bytes).Sheets) : []
  const text = sheets.map((sheet) => utils.sheet_to_csv(sheet).replace(/\d\d:\d\d/g, 'TIME')).join()
  return {status, headers, text, json: () => null, location: null}
}

export type PageSnapshots = Map<string, TestResponse>

/**
 * Fetches every route without parameters, and the paths in `more`, as JSON for each outsider. The home page and the
 * integrity pages are also fetched as HTML.
 */
export async function snapshotAllPages(
  outsiders: OutsiderClientsByName,
  more: string[],
  earlier?: PageSnapshots,
): Promise<PageSnapshots> {
  const pages: PageSnapshots = new Map()
  // Fetch the Today page (`/`) first. Opening it refreshes the counts that all other pages show in their menu.
  const paths = [...new Set(['/', ...withoutIds, ...more])]
  // Pages are fetched twice and compared, but viewing a page adds events to the audit trail. The trail's own pages are
  // therefore fetched last in the first snapshot and first in the second, so that no page views fall between them.
  // A docket's history shows the exports of its list, so its pages come between the two groups.
  const groupOf = (path: string) => (path.startsWith('/trail') ? 2 : path.startsWith('/integrity/dockets/') ? 1 : 0)
  for (const group of earlier ? [2, 1, 0] : [0, 1, 2]) {
    const some = paths.filter((path) => groupOf(path) === group)
    await awaitPendingAccessLogWrites()
    for (const [name, who] of Object.entries(outsiders))
      for (const path of some) {
        const key = `${path} as ${name}`
        // Skip a page that denied this user access in the earlier snapshot. Roles are checked before any record is
        // read, so such a response cannot reveal anything new.
        if (earlier && !path.startsWith('/integrity') && (earlier.get(key)?.status ?? 200) >= 400) continue
        pages.set(key, path.endsWith('.xlsx') ? await downloadWorkbookAsCsv(who, path) : await who.getJson(path))
        if (/^\/($|integrity)/.test(path)) pages.set(`page ${key}`, await who.get(path))
      }
  }
  return pages
}

export const describeChangedPages = (before: PageSnapshots, after: PageSnapshots): string[] =>
  [...after].flatMap(([key, answer]) => {
    const was = plain(before.get(key) as TestResponse)
    const is = plain(answer)
    return was === is || unsteady.test(key.split(' ')[0] ?? '') ? [] : `${key}: ${difference(was, is)}`
  })

export const findSecretsInPages = (pages: PageSnapshots, secrets: readonly string[]): string[] => {
  const any = new RegExp(secrets.join('|'))
  return [...pages].flatMap(([key, {text}]) => any.exec(text)?.map((found) => `${key}: ${found}`) ?? [])
}

/**
 * Maps the path segment before an id parameter to the table from which the id is taken. After any segment that is not
 * listed, the id of a complaint case (docket) is used.
 */
const tables: Record<string, string> = {
  dockets: 'docket',
  steps: 'docket_step',
  own: 'docket_step',
  accused: 'accused',
  duties: 'docket_duty',
  bars: 'docket_bar',
  complainant: 'complainant',
  decisions: 'decision',
  files: 'file',
  trail: 'event',
  results: 'rule_result',
  items: 'agenda_item',
}

/** Routes that show a single record. Each is requested with one record of every type and status. */
const direct = /^GET \/(files|trail|decisions|compliance\/results|integrity\/(own|steps|accused))\/:\w+$/

const ofDockets = /^\w+ \/(integrity|decisions|files|trail|compliance\/results)\//

/**
 * Fills a route's parameters with the ids of existing records. Prefers a URL from the case's own page, because all ids
 * in such a URL belong to the same case.
 */
function filled(address: string, rows: RowIdsByTable, links: readonly string[]): string[] {
  const path = address.split(' ')[1] ?? ''
  const linked = links.findLast((link) => new RegExp(`^${path.replace(/:\w+/g, '[^/]+')}$`).test(link))
  const rowsOf = (word: string) =>
    (rows.get(tables[word] ?? '')?.length ? rows.get(tables[word] ?? '') : rows.get('docket')) ?? []
  const fill = (idOf: (word: string) => string | undefined) =>
    path.replace('new/:kind', 'new/note').replace(/([^/]*)\/:\w+/g, (_, word) => `${word}/${idOf(word)}`)
  if (!direct.test(address)) return [linked ?? fill((word) => rowsOf(word)[0]?.id)]
  const sorts = new Map(rowsOf(path.split('/').at(-2) ?? '').map(({id, sort}) => [sort, id]))
  return [...sorts.values()].map((id) => fill(() => id))
}

/**
 * Lists the routes whose response for a hidden record differs from that for a nonexistent record. Docket routes are
 * requested by every outsider, alternately as HTML and JSON. Each other route is requested by one outsider.
 */
export async function findExistenceLeaks(
  outsiders: OutsiderClientsByName,
  rows: RowIdsByTable,
  links: readonly string[],
  which: 'all' | 'of dockets' = 'all',
): Promise<string[]> {
  const people = Object.entries(outsiders)
  const wrong: string[] = []
  const withIds = Object.keys(accessByRoute).filter(
    (address) => address.includes(':') && (which === 'all' || ofDockets.test(address)),
  )
  for (const [nth, address] of withIds.entries()) {
    const paths = filled(address, rows, links)
    const asking = people.filter((_, at) => ofDockets.test(address) || at === nth % people.length)
    await Promise.all(
      asking.map(async ([name, who], at) => {
        const asJson = (nth + at) % 2 === 0
        const ask = async (path: string) => {
          if (address.startsWith('GET')) return plain(await (asJson ? who.getJson(path) : who.get(path)))
          return plain(await (asJson ? who.postJson(path, {version: 1}) : who.post(path, {version: '1'})))
        }
        const absent = await ask((paths[0] ?? '').replace(/[0-9A-Z]{26}/g, () => newId()))
        for (const path of paths) {
          const hidden = await ask(path)
          if (hidden !== absent) wrong.push(`${address} ${path} as ${name}: ${difference(hidden, absent)}`)
        }
      }),
    )
  }
  return wrong
}
