// Times the first opening of every ready report, and of a table by each dimension of the longest lists, by the clock.
// Each official has a position, two postings, a status, a salary, a rule result, four half-years of leave totals and a
// form of leave. The office has a fifth as many findings. Usage: `node bench/reports.ts [officials] [prefix of a path]`
import {sql} from 'kysely'
import {newId} from '#lib'
import {readyReportPath} from '#services/lists'
import {type Client, serve} from '../test/support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../test/support/example.ts'
import {createListOpener, modulesWithLists} from '../test/support/pages/every-list.ts'
import {enlargeOffice} from './copy-rows.ts'
import {median, reportBenchmark} from './ratio.ts'

const officials = Number(process.argv[2] ?? 5000)
const prefix = process.argv[3] ?? '/'
const limitMs = officials / 50
const teardowns: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => teardowns.push(close)} as unknown as Parameters<typeof serve>[0]

const deps = await createSeededTestDeps(t, exampleProvince)
await enlargeOffice(deps, officials)
const open = createListOpener(deps, await serve(t, deps))

/** Returns the time of an opening that finds no rows in the cache. The code has run before. */
async function measureFirstOpening(client: Client, href: string): Promise<number> {
  const durations: number[] = []
  for (let round = 0; round < 3; round++) {
    // A row that disappears from this table empties the cache.
    await sql`insert into table_change (id, serial, by_table) values (${newId()}, 1, ${'{}'})`.execute(deps.db)
    await client.get('/account')
    await sql`delete from table_change`.execute(deps.db)
    await client.get('/account')
    const before = performance.now()
    const {status} = await client.get(href)

    if (status !== 200) throw new Error(`${href} answers ${status}`)
    durations.push(performance.now() - before)
  }
  return median(durations)
}

type Group = {href: string | null; links: {href: string}[]}

for (const module of modulesWithLists)
  for (const list of (await module.lists?.()) ?? []) {
    const opened = list.isGrouped && list.area && list.path.startsWith(prefix) ? await open(list) : null
    if (!opened?.hasRows) continue
    const {client, path} = opened
    const {total, arrange} = (await client.getJson(`${path}?panel=count`)).json()
    const groups: Group[] = total === null || total > 500 ? arrange.panel.groups : arrange.panel.groups.slice(0, 1)
    const hrefs = [
      ...(list.reports ?? []).map((report) => readyReportPath(list, report)),
      ...groups.flatMap(({href, links}) => href ?? links[0]?.href ?? []),
    ]
    const times: {href: string; ms: number}[] = []
    for (const href of hrefs) times.push({href, ms: await measureFirstOpening(client, href)})
    const worst = times.reduce((one, other) => (other.ms > one.ms ? other : one))
    const detail = `median of ${times.length} tables ${median(times.map(({ms}) => ms)).toFixed(0)} ms; the slowest is ${worst.href}`
    reportBenchmark({name: `${path}, ms`, ratio: worst.ms, limit: limitMs, atLeast: false, detail})
  }
for (const close of teardowns.reverse()) await close()
