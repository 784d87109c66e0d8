// Prints the salary letters of 5,000 officials on a real server, in every way that HR can. It measures the server's peak
// memory, and the longest wait of another person's page meanwhile. The orders are downloaded too.

import {mkdtempDisposableSync, writeFileSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {setTimeout as pause} from 'node:timers/promises'
import {sql} from 'kysely'
import {setUpLargeSalaryOffice} from '../test/support/modules/salary/large-round.ts'
import {startOtherPerson} from './people/other-person.ts'
import {spawnBenchServer} from './people/spawn-server.ts'
import {runTeardowns, t} from './people/test-context.ts'
import {createCpuTimeReader, peakMegabytes, pidWithChildren} from './people/usage.ts'
import {reportBenchmark, reportDuration, reportMemory} from './ratio.ts'

const officials = Number(process.argv[2] ?? 5000)

using folder = mkdtempDisposableSync(join(tmpdir(), 'mukda-bench-'))
const office = await setUpLargeSalaryOffice(t, officials - 7)
const {round} = await office.answered()
const orders = await office.settle(round)
await office.issue(orders[0] ?? '')
const {db, keys, clock} = office.deps
await sql`vacuum into ${join(folder.path, 'mukda.db')}`.execute(db)
const secretFile = join(folder.path, 'keys')
const secret = Object.entries(keys).map(([name, key]) => `${name}=${key.toString('base64url')}\n`)
writeFileSync(secretFile, secret.join(''), {mode: 0o600})
await runTeardowns()

const server = await spawnBenchServer({DATA_DIR: folder.path, SECRET_FILE: secretFile}, clock.today())
try {
  const {origin} = server

  async function send(path: string, {method = 'GET'} = {}): Promise<Response> {
    const response = await fetch(origin + path, {method, headers: {origin, cookie: office.hr.cookie ?? ''}})
    if (!response.ok || response.url.includes('sign-in')) throw new Error(`${path}: ${response.status} ${response.url}`)
    return response
  }
  const download = async (path: string) => (await send(path)).arrayBuffer()

  async function downloadAllParts(): Promise<void> {
    const job = new URL((await send(`${round}/letters/parts`, {method: 'POST'})).url).pathname
    for (let second = 0; second < 900; second++) {
      const file = /href="(\/files\/[^"]+)"/.exec(await (await send(job)).text())?.[1]
      if (file) return void (await download(file))
      await pause(1000)
    }
    throw new Error('The job did not finish')
  }

  const readPeak = () => peakMegabytes(pidWithChildren(server.pid))
  // Wait until the warm-up and the jobs of the first start have ended.
  const readCpuMs = createCpuTimeReader([server.pid])
  for (let before = Number.NEGATIVE_INFINITY; readCpuMs() - before > 250; await pause(5000)) before = readCpuMs()
  await using otherPerson = await startOtherPerson({url: `${origin}/account`, cookie: office.governor.cookie ?? ''})

  /** Runs `act`, and returns the other person's longest wait meanwhile. */
  async function measureLongestWait(name: string, act: () => Promise<unknown>): Promise<number> {
    await otherPerson.takeLongestWait()
    const began = performance.now()
    await act()
    const ms = performance.now() - began
    const longest = await otherPerson.takeLongestWait()
    reportDuration(`${name} (another page waits up to ${Math.round(longest)} ms)`, ms)
    return longest
  }

  reportMemory('the idle server', readPeak())
  const waits = [
    await measureLongestWait('the list of parts', () => download(`${round}/letters/print`)),
    await measureLongestWait('one part as a page', () => download(`${round}/letters/print?part=1`)),
    await measureLongestWait('one part as Word', () => download(`${round}/letters/print?part=2&as=word`)),
    await measureLongestWait('all parts as Word', downloadAllParts),
  ]
  const limit = {atLeast: false, detail: `${officials} letters`}
  reportBenchmark({name: 'peak memory, MB', ratio: readPeak(), limit: 500, ...limit})
  reportBenchmark({name: 'the longest wait of another page, ms', ratio: Math.max(...waits), limit: 100, ...limit})
  await measureLongestWait('the orders and their annexes as Word', async () => {
    for (const order of orders) await download(`${order}/print?as=word`)
  })
  reportMemory('the server after the orders', readPeak())
} finally {
  await server.stop()
}
