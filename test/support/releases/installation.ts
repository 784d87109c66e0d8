// Installations with the data of a release, and rollbacks to that release from the Git history.
import {execFile, execFileSync, spawnSync} from 'node:child_process'
import {readdirSync, symlinkSync, writeFileSync} from 'node:fs'
import {join, resolve} from 'node:path'
import type {ExecutionContext, TestFn} from 'ava'
import {sql} from 'kysely'
import {type Deps, openDatabase, pendingMigrations, registerOrVerifyKeys} from '#core'
import {isDatabaseServer} from '#core/db/dialect.ts'
import {emptyDatabaseUrl} from '../database.ts'
import {summariseDatabase} from '../databases/contents.ts'
import {exampleEncryptionKeys} from '../example.ts'
import {isWindows, tempFolder} from '../system/folder.ts'
import {openReleasedDatabase} from './released.ts'
import type {ReleasedFormat} from './released-formats.ts'
import {loadReleasedRules} from './released-rules.ts'

async function urlOf(db: Deps['db']): Promise<string> {
  const query = isDatabaseServer(db) ? 'select database() as name' : 'select file as name from pragma_database_list'
  const {rows} = await sql.raw<{name: string}>(query).execute(db)
  return (isDatabaseServer(db) ? `${process.env.TEST_DATABASE_SERVER}/` : 'sqlite:') + rows[0]?.name
}

export function createInstallation(t: ExecutionContext, url: string) {
  const folder = tempFolder(t)
  const secret = Object.entries(exampleEncryptionKeys).map(([name, key]) => `${name}=${key.toString('base64url')}\n`)
  writeFileSync(join(folder, 'secret'), secret.join(''), {mode: 0o600})
  const run = (args: string[], settings = {}, cwd = '.') =>
    new Promise<{code: unknown; out: string; err: string}>((settle) => {
      const env = {...process.env, MUKDA_LANG: 'en', DATA_DIR: folder, DATABASE_URL: url, ...settings}
      execFile(
        process.execPath,
        ['--import=./src/quick-start.js', 'src/cli.ts', ...args],
        {env, cwd},
        (error, out, err) => settle({code: error ? error.code : 0, out, err}),
      )
    })
  const copies = () =>
    readdirSync(folder).flatMap((name) => (name.startsWith('before-upgrade') ? join(folder, name) : []))
  return {folder, run, copies}
}

export async function createOldInstallation(t: ExecutionContext, format: ReleasedFormat) {
  const db = await openReleasedDatabase(t, format)
  return {db, ...createInstallation(t, await urlOf(db))}
}

/** Extracts the release at `commit` into a temporary folder and returns that folder. */
function extractRelease(t: ExecutionContext, commit: string): string {
  const cwd = tempFolder(t)
  const paths = ['package.json', 'src', 'migrations', 'rules', 'views']
  // Git needs the user's own settings here, because they may allow a checkout that belongs to another user.
  execFileSync('git', ['archive', '-o', join(cwd, 'all.tar'), commit, ...paths])
  execFileSync('tar', ['xf', 'all.tar'], {cwd})
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'))
  return cwd
}

/** Returns why the release at `commit` is not tested here, or null if it is tested. */
function findReasonToSkipRelease(commit: string): string | null {
  if (isWindows) return 'it needs a Unix'
  // The hosted workflow fetches the whole history, so a missing release must fail there. `CI` does not show this,
  // because `.ci/run` sets it too and may run on a copy without history.
  if (process.env.GITHUB_ACTIONS === 'true') return null
  return spawnSync('git', ['cat-file', '-e', commit]).status === 0 ? null : `this copy lacks commit ${commit}`
}

/** Declares the test of a rollback to the release of `format`. */
export function declareRollbackTest(test: TestFn, format: ReleasedFormat): void {
  const {commit} = loadReleasedRules(format)
  const title = `the release of format ${format} restores the backup that this version makes of its data`
  const reason = findReasonToSkipRelease(commit)
  if (reason) test.serial.skip(`${title} (skipped: ${reason})`, () => {})
  else
    test.serial(title, async (t) => {
      const release = extractRelease(t, commit)
      const {db, run, copies, folder} = await createOldInstallation(t, format)
      // A real installation has registered its keys at its first start.
      await registerOrVerifyKeys(db, exampleEncryptionKeys, '')
      const before = await summariseDatabase(db)
      // The newest format gets no pre-upgrade backup until a migration follows it.
      const ordinary = join(folder, 'ordinary.backup')
      const isOutdated = (await pendingMigrations(db)).length > 0
      t.like(await run(isOutdated ? ['migrate'] : ['backup', ordinary]), {code: 0})
      const back = {DATABASE_URL: await emptyDatabaseUrl()}
      const {code, err} = await run(['restore', copies()[0] ?? ordinary], back, release)
      t.is(code, 0, err)
      const restored = openDatabase(back.DATABASE_URL)
      t.teardown(() => restored.destroy())
      t.deepEqual(await summariseDatabase(restored), before)
    })
}
