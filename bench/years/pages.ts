// Finds the everyday pages of each role, and measures how long each takes when none of its answers is cached.
import {setTimeout as pause} from 'node:timers/promises'
import {sql} from 'kysely'
import {newId} from '#lib'
import {extractPageLinks, toPagePattern} from '../people/person.ts'
import {type MeasuredRole, measuredRoles, type OfficeServer} from './server.ts'

/** A page's processor time in each office. */
export type PageTimes = {page: string; role: MeasuredRole; ms: number[]}

/** A page that many roles have is measured for this many of them, except Today, which differs for every role. */
const rolesPerPage = 2

/** A page whose time grows by more than this factor is measured again, and its fastest time counts. */
const notableGrowth = 1.15
const maxRepeats = 4

/** A slower page is not measured again, because noise matters little at that length. */
const maxRepeatedMs = 500

const patternOf = (path: string) =>
  toPagePattern(path)
    .replace(/\d{4}(-\d\d)*/g, ':n')
    .replace(/:rule\/[^/]+/, ':rule')

async function open(server: OfficeServer, role: MeasuredRole, path: string) {
  let answer = await server.clientOf(role).get(path)
  if (answer.location?.startsWith('/')) answer = await server.clientOf(role).get(answer.location)
  if (answer.status >= 500) throw new Error(`${path} answers ${answer.status} to ${role}`)
  return answer
}

/**
 * Lists one address of each kind of page that is at most two clicks from Today: the menu's pages, and the lists, forms
 * and records that these link to.
 */
async function findEverydayPages(server: OfficeServer, role: MeasuredRole): Promise<Map<string, string>> {
  const pathByPattern = new Map([['/', '/']])
  for (const _click of ['first', 'second'])
    for (const from of [...pathByPattern.values()])
      for (const path of extractPageLinks((await open(server, role, from)).text))
        if (!path.includes('?')) pathByPattern.getOrInsert(patternOf(path), path)
  return pathByPattern
}

/** Linux adds up a thread's time only now and then while it runs, so the server is given a moment to become idle. */
const readSettledProcessorMs = (server: OfficeServer) => pause(10).then(server.readProcessorMs)

/** Returns the processor time of one page after the whole cache has been dropped. */
export async function measureUncached(server: OfficeServer, role: MeasuredRole, path: string): Promise<number> {
  // The server drops its whole cache when a row of `table_change` names that table itself.
  await sql`delete from table_change`.execute(server.db)
  await sql`insert into table_change (id, serial, by_table) values (${newId()}, 1, '{"table_change":1}')`.execute(
    server.db,
  )
  const before = await readSettledProcessorMs(server)
  await open(server, role, path)
  return (await readSettledProcessorMs(server)) - before
}

/** Measures a page in each office in turn. There are at least two rounds, because the first also loads the page's code. */
async function measurePage(servers: OfficeServer[], role: MeasuredRole, paths: string[]): Promise<number[]> {
  const ms = servers.map(() => Number.POSITIVE_INFINITY)
  const needsRepeat = () => Math.max(...ms) > Math.min(...ms) * notableGrowth && Math.max(...ms) < maxRepeatedMs
  for (let round = 0; round < 2 || (round <= maxRepeats && needsRepeat()); round++)
    for (const [at, server] of servers.entries())
      ms[at] = Math.min(Number(ms[at]), await measureUncached(server, role, paths[at] ?? ''))
  return ms
}

export async function measurePages(servers: OfficeServer[], only: RegExp): Promise<PageTimes[]> {
  const measured: PageTimes[] = []
  for (const role of measuredRoles) {
    process.stderr.write(`  measuring the pages of ${role} ...\n`)
    const found: Map<string, string>[] = []
    for (const server of servers) found.push(await findEverydayPages(server, role))
    for (const page of found[0]?.keys() ?? []) {
      const isMeasured = page !== '/' && measured.filter((each) => each.page === page).length >= rolesPerPage
      if (isMeasured || !only.test(page) || !found.every((paths) => paths.has(page))) continue
      measured.push({
        page,
        role,
        ms: await measurePage(
          servers,
          role,
          found.map((paths) => paths.get(page) ?? ''),
        ),
      })
    }
  }
  return measured
}
