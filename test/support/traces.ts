// Asks every address, as somebody who may not know of some dockets, whether anything tells of them.

import {read, utils} from '@e965/xlsx'
import {sql} from 'kysely'
import {allRecorded, type Deps} from '#core'
import {newId} from '#lib'
import {addresses} from './addresses.ts'
import type {Answer, Client} from './app.ts'
import {tablesIn} from './formats/tables.ts'

export type Outsiders = Record<string, Client>

type Row = {id: string; sort: string}

/** Ids by table. `sort` tells apart the rows that pages treat differently. */
export type Rows = Map<string, Row[]>

export async function rowsIn({db}: Deps, but: Rows = new Map()): Promise<Rows> {
  await allRecorded()
  const found: Rows = new Map()
  for (const {name, columns} of await tablesIn(db)) {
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

/** All that an answer says, but for what differs between any two. */
const plain = ({status, text, headers}: Answer): string =>
  `${status} ${[...headers.keys()].sort()} ${headers.get('location')} ${text}`
    .replace(/[0-9A-HJKMNP-TV-Z]{26,}/g, 'ID')
    .replace(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, 'REQUEST')
    .replace(/"ticket":"[^"]+/, 'TICKET')
    .replace(/"lastSeenAt":"[^"]+/g, 'SEEN')

function difference(one: string, other: string): string {
  const at = Math.max(0, [...Array(one.length).keys()].findIndex((place) => one[place] !== other[place]) - 60)
  return `${one.slice(at, at + 200)} ≠ ${other.slice(at, at + 200)}`
}

const withoutIds = Object.keys(addresses).flatMap((address) => (/^GET [^:]*$/.test(address) ? address.slice(4) : []))

/** These differ from one moment to the next, or tell the reader what he himself has just done. */
const unsteady = /^\/(health|account|jobs)$/

/** With its cells as its text. */
export async function workbook({url, cookie}: Client, path: string): Promise<Answer> {
  const answer = await fetch(url + path, {redirect: 'manual', headers: {cookie: cookie ?? ''}})
  const {status, headers} = answer
  const bytes = await answer.bytes()
  const sheets = status === 200 ? Object.values(read(bytes).Sheets) : []
  const text = sheets.map((sheet) => utils.sheet_to_csv(sheet).replace(/\d\d:\d\d/g, 'TIME')).join()
  return {status, headers, text, json: () => null, location: null}
}

export type Pages = Map<string, Answer>

/** Every address without an id, and `more`, as JSON; the first page and those of dockets as pages too. */
export async function pagesOf(outsiders: Outsiders, more: string[], earlier?: Pages): Promise<Pages> {
  const pages: Pages = new Map()
  // Today comes first, because it renews the counts that the navigation shows on the other pages
  const paths = [...new Set(['/', ...withoutIds, ...more])]
  // reading is on the trail too: so that it is as it was left, it is read last before and first afterwards
  const [trails = [], others = []] = [true, false].map((is) => paths.filter((path) => path.startsWith('/trail') === is))
  for (const some of earlier ? [trails, others] : [others, trails]) {
    await allRecorded()
    for (const [name, who] of Object.entries(outsiders))
      for (const path of some) {
        const key = `${path} as ${name}`
        // whom a page refuses by his role, it refuses before any record is read
        if (earlier && !path.startsWith('/integrity') && (earlier.get(key)?.status ?? 200) >= 400) continue
        pages.set(key, path.endsWith('.xlsx') ? await workbook(who, path) : await who.getJson(path))
        if (/^\/($|integrity)/.test(path)) pages.set(`page ${key}`, await who.get(path))
      }
  }
  return pages
}

export const changedPages = (before: Pages, after: Pages): string[] =>
  [...after].flatMap(([key, answer]) => {
    const was = plain(before.get(key) as Answer)
    const is = plain(answer)
    return was === is || unsteady.test(key.split(' ')[0] ?? '') ? [] : `${key}: ${difference(was, is)}`
  })

export const pagesWith = (pages: Pages, secrets: readonly string[]): string[] => {
  const any = new RegExp(secrets.join('|'))
  return [...pages].flatMap(([key, {text}]) => any.exec(text)?.map((found) => `${key}: ${found}`) ?? [])
}

/** The table that an id stands for, by the word before it in an address. Where none is known, a docket's id is tried. */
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

/** Each of these leads to one record alone, so it is asked for with a record of every sort. */
const direct = /^GET \/(files|trail|decisions|compliance\/results|integrity\/(own|steps|accused))\/:\w+$/

const ofDockets = /^\w+ \/(integrity|decisions|files|trail|compliance\/results)\//

/** An address with real ids: those that the docket's own page links to belong together. */
function filled(address: string, rows: Rows, links: readonly string[]): string[] {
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
 * Where the answer for a hidden record is not that for one that does not exist. Addresses of dockets are asked by
 * everybody, by turns as a page and as JSON; each of the others by one.
 */
export async function unlikeAbsent(
  outsiders: Outsiders,
  rows: Rows,
  links: readonly string[],
  which: 'all' | 'of dockets' = 'all',
): Promise<string[]> {
  const people = Object.entries(outsiders)
  const wrong: string[] = []
  const withIds = Object.keys(addresses).filter(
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
