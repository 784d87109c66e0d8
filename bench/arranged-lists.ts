// Compares the CPU time of each sorted or grouped list with that of the same list in its default form. The office has
// 5,000 officials with as many positions and rule results, and 1,000 findings.
// Usage: `node bench/arranged-lists.ts [prefix of a list's path]`
import {sql} from 'kysely'
import {type Client, serve} from '../test/support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../test/support/example.ts'
import {sortableListCases} from '../test/support/pages/arranged-lists.ts'
import {signedInClient} from '../test/support/people.ts'
import {copiedRowIdSql, copyOfficials, copyRows} from './copy-rows.ts'
import {reportBenchmark} from './ratio.ts'

type Link = {href: string}

const officials = 5000
const findings = 1000
const rounds = 8
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

async function measureOpening(client: Client, path: string): Promise<number> {
  const before = process.cpuUsage()
  const {status} = await client.get(path)
  const {user, system} = process.cpuUsage(before)
  if (status !== 200) throw new Error(`${path} answers ${status}`)
  return (user + system) / 1000
}

/** Requests both URLs alternately and compares their fastest times. The first request fills the cache. */
async function compare(client: Client, plainPath: string, href: string) {
  const first = await measureOpening(client, href)
  let plain = Number.POSITIVE_INFINITY
  let arranged = first
  for (let round = 0; round < rounds; round++) {
    plain = Math.min(plain, await measureOpening(client, plainPath))
    arranged = Math.min(arranged, await measureOpening(client, href))
  }
  return {href, first, plain, arranged, ratio: arranged / plain}
}

const deps = await createSeededTestDeps(t, exampleProvince)
await copyOfficials(deps, officials)
await copyRows(deps, 'position', officials, {id: copiedRowIdSql('P'), number: sql`10000 + nth`}, sql`1 = 1`)
await sql`update official set position_id = concat('P', substr(id, 2)) where id like 'C%'`.execute(deps.db)
await copyRows(deps, 'finding', findings, {id: copiedRowIdSql('F')}, sql`state = 'closed'`)
const nobody = await serve(t, deps)
const chosenLists = sortableListCases.filter(({isMain, path}) => isMain && path.startsWith(process.argv[2] ?? '/'))

for (const {account, path: listPath} of chosenLists) {
  // The tests' URL filters the staff list, so the filter is removed to measure the whole list.
  const path = listPath.replace(/^(\/personnel\/officials)\?.*/, '$1')
  const client = await signedInClient(deps, nobody, account)
  const {headings, menus} = (await client.getJson(path)).json().arrangement
  const links: Link[] = [...Object.values<Link>(headings), ...menus[1].items]
  const comparisons = []
  for (const {href} of links) comparisons.push(await compare(client, path, href))
  const worst = comparisons.reduce((one, other) => (other.ratio > one.ratio ? other : one))
  const slowestFirst = Math.max(...comparisons.map(({first}) => first))
  const times = `${worst.arranged.toFixed(1)} against ${worst.plain.toFixed(1)} ms`
  const detail = `${times}, the worst of ${links.length}; slowest first opening ${slowestFirst.toFixed(0)} ms`
  reportBenchmark({name: `${worst.href} / the plain list`, ratio: worst.ratio, limit: 2, atLeast: false, detail})
}
for (const close of teardowns.reverse()) await close()
