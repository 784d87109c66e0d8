import {fork} from 'node:child_process'
import {once as nextEvent} from 'node:events'
import {resolve} from 'node:path'
import {pathToFileURL} from 'node:url'
import type {ExecutionContext} from 'ava'
import {freshDatabaseUrl} from '../database.ts'
import {tempFolder} from './folder.ts'

/** The Node.js options that `npm run mukda` uses. They halve the startup time. */
const asStarted = [
  '--min-semi-space-size=8',
  '--max-semi-space-size=8',
  `--import=${pathToFileURL('src/quick-start.js')}`,
]

type Outcome = {code: number | null; out: string; err: string; json: () => Record<string, unknown> & unknown[]}

/**
 * Returns functions that run CLI commands against a new installation for this test alone. `settings` override its
 * environment variables.
 */
export async function setUpCommandLineRunner(t: ExecutionContext, settings: Record<string, string> = {}) {
  const folder = tempFolder(t)
  const own = {DATA_DIR: folder, DATABASE_URL: await freshDatabaseUrl()}
  const env = {...process.env, NODE_ENV: 'production', ...own, ...settings}
  const child = fork('test/support/system/command-runner.ts', {execArgv: asStarted, env})
  const exited = nextEvent(child, 'exit')
  // The child process exits only if no command has left a handle open.
  t.teardown(async () => {
    if (child.connected) child.disconnect()
    await exited
  })
  async function runIn(cwd: string, ...args: string[]): Promise<Outcome> {
    child.send({cwd: resolve(cwd), args})
    const [outcome] = await Promise.race([nextEvent(child, 'message'), exited])
    return {...outcome, json: () => JSON.parse(outcome.out)}
  }
  return {run: (...args: string[]) => runIn('.', ...args), runIn, folder, url: own.DATABASE_URL}
}
