import {spawn} from 'node:child_process'
import {once} from 'node:events'
import {mkdtempSync, readFileSync, rmSync} from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {createInterface} from 'node:readline'
import {DatabaseSync} from 'node:sqlite'
import {setTimeout as pause} from 'node:timers/promises'

/** The instant at which the demo's clock is frozen: noon of the example date, when the demo's own time starts. */
const now = '2027-01-15T05:00:00.000Z'

export type RunningDemo = {origin: string; dataDir: string; stop(): Promise<void>}

/** Starts the demo of a source tree as its `demo` script does. */
export async function startDemo(tree: string): Promise<RunningDemo> {
  const script: string = JSON.parse(readFileSync(join(tree, 'package.json'), 'utf8')).scripts.demo
  const args = script
    .split(' ')
    .slice(1)
    .map((arg) => arg.replace(/(?<=^|=)(\.\/)?src\//, () => `${tree}/src/`))
  const dataDir = mkdtempSync(join(tmpdir(), 'mukda-compare-data-'))
  // A separate working directory and a minimal environment keep the developer's own settings, such as a mail server,
  // out of the demo.
  const child = spawn(process.execPath, [`--import=${import.meta.resolve('./preload.ts')}`, ...args, '--from-source'], {
    cwd: dataDir,
    env: {DATA_DIR: dataDir, HOST: '127.0.0.1', PORT: '0', TZ: 'UTC', COMPARE_NOW: now},
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const closed = once(child, 'close')
  const discard = () => {
    child.kill('SIGKILL')
    rmSync(dataDir, {recursive: true, force: true, maxRetries: 3})
  }
  process.once('exit', discard)
  const origin = await new Promise<string>((resolve, reject) => {
    createInterface(child.stdout).on('line', (line) => {
      const address = /^Open (http:\/\/127\.0\.0\.1:\d+)/.exec(line)?.[1]
      if (address) resolve(address)
      else if (line.startsWith('{')) process.stderr.write(`  the demo logs: ${line.slice(0, 400)}\n`)
    })
    child.once('close', () => reject(new Error(`The demo of ${tree} did not start.`)))
  })
  async function stop() {
    process.off('exit', discard)
    discard()
    await closed
  }
  return {origin, dataDir, stop}
}

const dueWork = `
  select kind from job where state = 'running' or (state = 'waiting' and run_at <= :now)
  union all select 'mail' from mail where state = 'waiting' and (due_at <= :now or held_by is not null)`

/**
 * Waits until no background job or email is due. Reads the database directly, because no page shows the secret jobs.
 */
export async function waitUntilDemoIdle({dataDir}: RunningDemo): Promise<void> {
  using db = new DatabaseSync(join(dataDir, 'demo', 'mukda.db'), {readOnly: true, timeout: 10_000})
  const due = db.prepare(dueWork)
  const deadline = performance.now() + 300_000
  for (let job = due.get({now}); job; job = due.get({now})) {
    if (performance.now() > deadline) throw new Error(`A job of the demo does not end: ${job.kind}`)
    await pause(50)
  }
}
