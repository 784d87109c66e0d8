// Measures the server's peak memory while scans of 25 MB are added to personnel files: one scan, 20 scans in one form,
// and four such forms at once. It needs 5 GB of free space in the temporary folder.

import {randomBytes, randomUUID} from 'node:crypto'
import {once} from 'node:events'
import {mkdtempDisposableSync} from 'node:fs'
import {type IncomingMessage, request} from 'node:http'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {pipeline} from 'node:stream/promises'
import {setTimeout as pause} from 'node:timers/promises'
import {migrate, openDatabase} from '#core'
import {createBenchDatabaseUrl} from './databases.ts'
import {syntheticId} from './invented.ts'
import {fillBenchRegister} from './officials-list/rows.ts'
import {spawnBenchServer} from './people/spawn-server.ts'
import {peakMegabytes, pidWithChildren} from './people/usage.ts'
import {reportBenchmark} from './ratio.ts'

const warmUpMs = 15_000
const filler = randomBytes(25 * 1024 * 1024 - 100)

/** Yields a multipart body with `count` PDF files. Each file is different, because duplicates are not stored. */
function* generateForm(count: number) {
  for (let at = 0; at < count; at++) {
    yield `--scans\r\nContent-Disposition: form-data; name="document"; filename="${at}.pdf"\r\n\r\n`
    yield `%PDF-1.4\n%${randomUUID()}\n`
    yield filler
    yield '\r\n'
  }
  yield '--scans--\r\n'
}

using folder = mkdtempDisposableSync(join(tmpdir(), 'mukda-bench-'))
const url = await createBenchDatabaseUrl(folder.path)
const db = openDatabase(url)
await migrate(db)
const cookie = await fillBenchRegister(db, 6, [syntheticId('V', 0)])
await db.destroy()

const server = await spawnBenchServer({DATA_DIR: folder.path, DATABASE_URL: url})
try {
  const {origin} = server
  let officials = 0

  /** Uploads `count` files for the next official. @returns the response's status */
  async function upload(count: number): Promise<number | undefined> {
    const headers = {origin, cookie, 'content-type': 'multipart/form-data; boundary=scans'}
    const path = `/personnel/officials/${syntheticId('0', officials++)}/documents`
    const sending = request(origin + path, {method: 'POST', headers, agent: false})
    const [[response]] = await Promise.all([once(sending, 'response'), pipeline(generateForm(count), sending)])
    return (response as IncomingMessage).resume().statusCode
  }

  /** Sends one form for each of `counts` at once, and returns the server's peak memory so far. */
  async function measure(...counts: number[]) {
    const began = performance.now()
    const statuses = await Promise.all(counts.map(upload))
    // The embedded database has one writer, and refuses a change as busy (503) after a long wait for its turn.
    if (statuses.some((status) => status !== 303 && status !== 503)) throw new Error(`The server answered ${statuses}`)
    const megabytes = Math.round(peakMegabytes(pidWithChildren(server.pid)))
    const seconds = ((performance.now() - began) / 1000).toFixed(1)
    const stored = statuses.filter((status) => status === 303).length
    return {megabytes, detail: `${megabytes} MB; ${stored} of ${counts.length} stored in ${seconds} s`}
  }

  await pause(warmUpMs)
  process.stdout.write(`peak memory when idle: ${(await measure()).megabytes} MB\n`)
  const one = await measure(1)
  process.stdout.write(`peak memory after one file of 25 MB: ${one.detail}\n`)
  for (const [name, counts, limit] of [
    ['20 files', [20], 1.3],
    ['four uploads of 20 files at once', [20, 20, 20, 20], 1.5],
  ] as const) {
    const {megabytes, detail} = await measure(...counts)
    const ratio = megabytes / one.megabytes
    reportBenchmark({name: `peak memory after ${name}, to that after one file`, ratio, limit, atLeast: false, detail})
  }
} finally {
  await server.stop()
}
