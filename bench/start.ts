// Measures the time in milliseconds from `npm start`, on an existing database, to the first page. Usage: `node
// bench/start.ts [times]`
import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {mkdtempSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {createBenchDatabaseUrl} from './databases.ts'
import {median, reportBenchmark, startFlags} from './ratio.ts'

const times = Number(process.argv[2] ?? 7)
const folder = mkdtempSync(join(tmpdir(), 'mukda-start-'))
const url = await createBenchDatabaseUrl(folder)

/** Starts the program, requests its sign-in page, and stops it. */
async function start(): Promise<{listening: number; page: number}> {
  const from = performance.now()
  const child = spawn(process.execPath, [...startFlags, 'src/main.ts'], {
    env: {...process.env, DATA_DIR: folder, DATABASE_URL: url, PORT: '0', LOG_LEVEL: 'silent'},
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const [output] = await once(child.stdout, 'data')
  const listening = performance.now() - from
  const [path = ''] = /http:\S+/.exec(String(output)) ?? []
  await (await fetch(`${path}/setup`)).text()
  const page = performance.now() - from
  child.kill()
  await once(child, 'exit')
  return {listening, page}
}

try {
  await start()
  const all: Awaited<ReturnType<typeof start>>[] = []
  for (let time = 0; time < times; time++) all.push(await start())
  const of = (what: 'listening' | 'page') => Math.round(median(all.map((each) => each[what])))
  reportBenchmark({
    name: 'ms from a start to the first page',
    ratio: of('page'),
    limit: 3000,
    atLeast: false,
    detail: `listening after ${of('listening')} ms`,
  })
} finally {
  rmSync(folder, {recursive: true, force: true})
}
