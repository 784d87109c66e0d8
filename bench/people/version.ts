// Prepares and starts a version of Mukda with its test data: the working tree, or a commit. A commit's checkout and
// data are cached for later runs.
import {execFileSync, spawn} from 'node:child_process'
import {once} from 'node:events'
import * as fs from 'node:fs'
import {tmpdir} from 'node:os'
import {join} from 'node:path'
import {DatabaseSync} from 'node:sqlite'
import {openDatabase} from '#core'
import {fixedDateClock} from '#lib'
import {testDay} from '../../test/support/app.ts'
import {copyFileIntoServer} from '../../test/support/databases/servers/copy-into-server.ts'
import {startTestDatabaseServer} from '../../test/support/databases/servers/mariadb.ts'
import {git} from '../../test/support/system/git.ts'
import {updateStatistics} from '../copy-rows.ts'
import {readStartFlags} from '../ratio.ts'
import {addSimulatedUsers} from './office.ts'

/** A version to measure. `tree` is its source folder; `office` is a data folder that is copied for every run. */
export type BenchmarkedAppVersion = {name: string; tree: string; office: string}

const root = join(import.meta.dirname, '..', '..')

const urlIn = (folder: string) => `sqlite:${join(folder, 'mukda.db')}`

const prepare = (cwd: string, ...args: string[]) =>
  execFileSync(process.execPath, ['--import=./src/quick-start.js', 'bench/people/prepare.ts', ...args], {cwd})

/** Prepares a commit with its own copy of `bench/people`, because those files import that commit's internal names. */
export function prepareCommitForLoadTest(name: string, officials: string): BenchmarkedAppVersion {
  const commit = git(root, 'rev-parse', '--verify', '--end-of-options', `${name}^{commit}`).trim()
  const tree = join(tmpdir(), 'mukda-people', commit)
  const office = join(tree, `office-${officials}`)
  if (!fs.existsSync(join(tree, 'node_modules'))) {
    fs.mkdirSync(tree, {recursive: true, mode: 0o700})
    git(root, 'archive', '--output', join(tree, 'source.tar'), commit)
    execFileSync('tar', ['-xf', 'source.tar'], {cwd: tree})
    execFileSync('npm', ['ci'], {cwd: tree})
  }
  if (!fs.existsSync(office)) {
    const unfinished = fs.mkdtempSync(`${office}-`)
    prepare(tree, urlIn(unfinished), unfinished, officials)
    // Older commits check only what has changed, and would leave the copied officials without results.
    const db = new DatabaseSync(join(unfinished, 'mukda.db'))
    db.exec("update check_state set law = '{}'")
    db.close()
    prepare(tree, urlIn(unfinished), unfinished)
    fs.renameSync(unfinished, office)
  }
  return {name, tree, office}
}

/**
 * Prepares the working tree for measurement. When compared with an earlier version, it uses a migrated copy of that
 * version's data, so that the same URLs open the same records.
 */
export function prepareWorkingTreeForLoadTest(
  office: string,
  officials: string,
  earlier?: BenchmarkedAppVersion,
): BenchmarkedAppVersion {
  if (earlier) fs.cpSync(earlier.office, office, {recursive: true})
  prepare(root, urlIn(office), office, ...(earlier ? [] : [officials]))
  return {name: 'working tree', tree: root, office}
}

async function copyToServer(address: string, tree: string, folder: string): Promise<string> {
  const url = `${address}/people`
  await using admin = openDatabase(`${address}/mysql`)
  await admin.schema.createSchema('people').execute()
  prepare(tree, url)
  await copyFileIntoServer(url, join(folder, 'mukda.db'))
  await using db = openDatabase(url)
  await updateStatistics(db, ...(await db.introspection.getTables()).map(({name}) => name))
  return url
}

/** Reads the `MALLOC_ARENA_MAX` setting from a version's `bin/mukda.js`, if it has one. */
export const readAllocatorEnv = (tree: string) => ({
  MALLOC_ARENA_MAX: /MALLOC_ARENA_MAX: '(\d+)'/.exec(fs.readFileSync(join(tree, 'bin', 'mukda.js'), 'utf8'))?.[1],
})

/** Starts the server, with one process unless `PROCESSES` says otherwise and the database allows it. */
export async function startVersionServer({tree, office}: BenchmarkedAppVersion, count: number, onMariadb = false) {
  await using started = new AsyncDisposableStack()
  const folder = started.use(fs.mkdtempDisposableSync(join(tmpdir(), 'mukda-people-'))).path
  fs.cpSync(office, folder, {recursive: true})
  const db = openDatabase(urlIn(folder))
  const people = await db
    .transaction()
    .execute((writer) => addSimulatedUsers({db: writer, clock: fixedDateClock(testDay)}, count))
  await db.destroy()
  const server = onMariadb ? started.adopt(await startTestDatabaseServer(), ({stop}) => stop()) : null
  const url = server ? await copyToServer(server.address, tree, folder) : urlIn(folder)
  const settings = {DATA_DIR: folder, DATABASE_URL: url, PORT: '0', LOG_LEVEL: 'warn', LIBREOFFICE: 'off'}
  const program = spawn(
    process.execPath,
    [...readStartFlags(tree), ...process.execArgv, 'bench/people/server.ts', testDay],
    {
      cwd: tree,
      env: {
        ...readAllocatorEnv(tree),
        ...process.env,
        ...settings,
        PROCESSES: (onMariadb && process.env.PROCESSES) || '1',
      },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  )
  started.defer(async () => void (program.kill() && (await once(program, 'exit'))))
  const [output] = await once(program.stdout, 'data')
  program.stdout.pipe(process.stderr)
  const origin = /http:\S+/.exec(String(output))?.[0] ?? ''
  return Object.assign(started.move(), {origin, url, people, pid: Number(program.pid), serverPid: server?.pid()})
}
