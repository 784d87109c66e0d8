// Measures the list of officials, filtered and sorted by name, among 5,000 of them, on both databases: the time one
// person waits for a page, how many pages go out when many ask at once, and the memory this takes. Usage: `node
// bench/officials-list.ts [officials]`
import {fork} from 'node:child_process'
import {once} from 'node:events'
import {fileURLToPath} from 'node:url'
import {startTestDatabaseServer} from '../test/support/databases/servers/mariadb.ts'
import {type DatabaseFiller, type FilledDatabase, onServer, withEmbeddedBenchDatabase} from './databases.ts'
import {generateLoad} from './officials-list/load.ts'
import {fillBenchRegister} from './officials-list/rows.ts'
import {median, reportBenchmark, startFlags} from './ratio.ts'

const rounds = 5
const roundMs = 1000
const officials = Number(process.argv[2] ?? 5000)
const first = `/personnel/officials?${new URLSearchParams({kind: 'ข้าราชการ', status: 'ปฏิบัติราชการ'})}`

/** The address of the last page that is full, found by following `next`. */
async function lastPage(port: number, cookie: string): Promise<string> {
  const pages = [first]
  for (;;) {
    const answer = await fetch(`http://127.0.0.1:${port}${pages.at(-1)}`, {
      headers: {cookie, accept: 'application/json'},
    })
    const {next} = ((await answer.json()) as {pager: {next: string | null}}).pager
    if (next === null) return pages.at(-2) ?? first
    pages.push(next)
  }
}

async function measure(name: string, {url, cookies}: FilledDatabase): Promise<void> {
  const program = fork(fileURLToPath(new URL('officials-list/app.ts', import.meta.url)), {
    env: {...process.env, DATABASE_URL: url, NODE_ENV: 'production'},
    execArgv: startFlags,
  })
  try {
    const [{port}] = (await once(program, 'message')) as [{port: number}]
    const perSecond = async (path: string, people: readonly string[]) => {
      const speeds: number[] = []
      for (let round = 0; round < rounds; round++)
        speeds.push((await generateLoad(port, [path], people, roundMs)).perSecond)
      return median(speeds)
    }
    const last = await lastPage(port, cookies[0])
    const together = await perSecond(first, cookies)
    program.send('memory')
    const [{rss}] = (await once(program, 'message')) as [{rss: number}]
    for (const [which, path] of [
      ['first', first],
      ['last', last],
    ] as const)
      reportBenchmark({
        name: `${name}: ms for the ${which} page, one person`,
        ratio: 1000 / (await perSecond(path, cookies.slice(0, 1))),
        limit: 50,
        atLeast: false,
        detail: `${officials} officials`,
      })
    process.stdout.write(
      `${name}: ${Math.round(together)} pages a second for ${cookies.length} people, ${Math.round(rss / 2 ** 20)} MB\n`,
    )
  } finally {
    program.kill()
  }
}

const filling: DatabaseFiller = (db) => fillBenchRegister(db, officials)
await withEmbeddedBenchDatabase(filling, (filled) => measure('embedded', filled))
const server = await startTestDatabaseServer()
try {
  await onServer(server.address, ['official'], filling, (filled) => measure('MariaDB', filled))
} finally {
  await server.stop()
}
