// Floods the public complaint page with 200 different submissions a second from 1,000 IP addresses, and compares the
// response time of internal pages with and without the flood. A genuine complaint must still be accepted.
import {fork} from 'node:child_process'
import {once} from 'node:events'
import {connect} from 'node:net'
import {setTimeout as pause} from 'node:timers/promises'
import {fileURLToPath} from 'node:url'
import {startTestDatabaseServer} from '../test/support/databases/servers/mariadb.ts'
import {type DatabaseFiller, type FilledDatabase, onServer, withEmbeddedBenchDatabase} from './databases.ts'
import {syntheticId} from './invented.ts'
import {generateLoad} from './officials-list/load.ts'
import {fillBenchRegister} from './officials-list/rows.ts'
import {median, reportBenchmark, startFlags} from './ratio.ts'

const perSecond = 200
const rounds = 11
const roundMs = 1000
const internalPages = ['/', '/personnel/officials']

const complaintBody = (at: number, ticket: string) =>
  new URLSearchParams({title: 'ร้องเรียน', category: 'other', signed: 'no', what: `${'ข้อความ'.repeat(50)} ${at}`, ticket})

/**
 * Creates a load generator that submits the public complaint form repeatedly, without waiting for responses. Every
 * submission reuses the same value of the form's `ticket` field.
 */
function createFlood(port: number, ticket: string) {
  const statuses = new Map<string, number>()
  const sockets = Array.from({length: 20}, () =>
    connect(port, '127.0.0.1').on('data', (chunk) => {
      for (const [, status = ''] of chunk.toString('latin1').matchAll(/HTTP\/1.1 (\d+)/g))
        statuses.set(status, (statuses.get(status) ?? 0) + 1)
    }),
  )
  let sent = 0
  function send() {
    const body = String(complaintBody(++sent, ticket))
    const from = `198.18.${sent % 4}.${Math.floor(sent / 4) % 250}`
    sockets[sent % sockets.length]?.write(
      `POST /report HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nSec-Fetch-Site: same-origin\r\nX-Forwarded-For: ${from}\r\n` +
        `Content-Type: application/x-www-form-urlencoded\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
    )
  }
  async function during<T>(act: () => Promise<T>): Promise<T> {
    const began = performance.now()
    const before = sent
    const timer = setInterval(() => {
      while (sent - before < ((performance.now() - began) * perSecond) / 1000) send()
    }, 5)
    return act().finally(() => clearInterval(timer))
  }
  return {during, statuses, end: () => sockets.map((socket) => socket.destroy())}
}

async function measure(name: string, {url, cookies}: FilledDatabase): Promise<void> {
  const program = fork(fileURLToPath(new URL('officials-list/app.ts', import.meta.url)), {
    env: {...process.env, DATABASE_URL: url, NODE_ENV: 'production', TRUSTED_PROXIES: '127.0.0.1'},
    execArgv: startFlags,
  })
  try {
    const [{port}] = (await once(program, 'message')) as [{port: number}]
    const url = `http://127.0.0.1:${port}/report`
    const headers = {accept: 'application/json', 'sec-fetch-site': 'same-origin', 'x-forwarded-for': '198.18.0.1'}
    const ticket = async () => ((await (await fetch(url, {headers})).json()) as {ticket: string}).ticket
    const own = await ticket()
    const flood = createFlood(port, await ticket())
    const pageMs = async (ms = roundMs) =>
      1000 / (await generateLoad(port, internalPages, cookies.slice(0, 1), ms)).perSecond
    await pageMs(3000)
    const before = await pageMs()
    const first = await flood.during(pageMs)
    await flood.during(() => pageMs(6000))
    const pairs: [number, number][] = []
    for (let round = 0; round < rounds; round++) {
      await pause(50)
      pairs.push([await pageMs(), await flood.during(pageMs)])
    }
    const usedMs = async () => {
      program.send('processor')
      const [{user, system}] = (await once(program, 'message')) as [NodeJS.CpuUsage]
      return (user + system) / 1000
    }
    const used = await usedMs()
    await flood.during(() => pause(3000))
    const share = ((await usedMs()) - used) / 3000
    const honest = await flood.during(() => fetch(url, {method: 'POST', headers, body: complaintBody(0, own)}))
    flood.end()
    const answers = [...flood.statuses].map(([status, count]) => `${count} × ${status}`).join(', ')
    reportBenchmark({
      name: `${name}: time of an inside page in a flood, to that in the quiet`,
      ratio: median(pairs.map(([quiet, flooded]) => flooded / quiet)),
      limit: 1.2,
      atLeast: false,
      detail: `${median(pairs.map(([quiet]) => quiet)).toFixed(1)} ms in the quiet; ${(first / before).toFixed(2)} in the first second; alone it takes ${Math.round(share * 100)} % of a processor; ${answers}`,
    })
    const detail = 'from an address of the flood'
    reportBenchmark({
      name: `${name}: letters by hand that got in`,
      ratio: Number(honest.ok),
      limit: 1,
      atLeast: true,
      detail,
    })
  } finally {
    program.kill()
  }
}

const filling: DatabaseFiller = async (db) => {
  const payload = {reason: 'bench', setBy: null, setByName: 'bench', setAt: new Date().toISOString()}
  const from = {fromDay: '2020-01-01', toDay: null, version: 1}
  await db
    .insertInto('setting')
    .values({id: syntheticId('S', 1), settingKey: 'report.open', value: '"on"', ...from, ...payload})
    .execute()
  return fillBenchRegister(db, 5000)
}
await withEmbeddedBenchDatabase(filling, (filled) => measure('embedded', filled))
const server = await startTestDatabaseServer()
try {
  await onServer(server.address, ['official'], filling, (filled) => measure('MariaDB', filled))
} finally {
  await server.stop()
}
