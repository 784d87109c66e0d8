import {execFile, execFileSync, spawnSync} from 'node:child_process'
import {readdirSync, symlinkSync, writeFileSync} from 'node:fs'
import {join, resolve} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {type Deps, openDatabase, pendingMigrations, registerOrVerifyKeys} from '#core'
import {isDatabaseServer} from '#core/db/dialect.ts'
import {systemClock} from '#lib'
import {emptyDatabaseUrl, onceOf} from '../support/database.ts'
import {summariseDatabase} from '../support/databases/contents.ts'
import {withInterruptedMigration} from '../support/databases/interruption.ts'
import {isMysqlTestRun} from '../support/databases/servers/mariadb.ts'
import {exampleEncryptionKeys} from '../support/example.ts'
import {openReleasedDatabase} from '../support/releases/released.ts'
import {type ReleasedFormat, releasedFormats} from '../support/releases/released-formats.ts'
import {loadReleasedRules} from '../support/releases/released-rules.ts'
import {isWindows, tempFolder} from '../support/system/folder.ts'

async function urlOf(db: Deps['db']): Promise<string> {
  const query = isDatabaseServer(db) ? 'select database() as name' : 'select file as name from pragma_database_list'
  const {rows} = await sql.raw<{name: string}>(query).execute(db)
  return (isDatabaseServer(db) ? `${process.env.TEST_DATABASE_SERVER}/` : 'sqlite:') + rows[0]?.name
}

function installation(t: ExecutionContext, url: string) {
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

async function oldInstallation(t: ExecutionContext, format: ReleasedFormat) {
  const db = await openReleasedDatabase(t, format)
  return {db, ...installation(t, await urlOf(db))}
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

const once = onceOf(test)

once(
  '`backup`, `doctor` and `trail verify` work on the database of an older release without changing it',
  async (t) => {
    const {db, run, folder, copies} = await oldInstallation(t, 2)
    const before = await summariseDatabase(db)
    t.is((await run(['backup', join(folder, 'own')])).code, 0)
    const {out, err} = await run(['doctor'])
    t.regex(err, /This command does not change it/)
    t.regex(out, /– migrations: .*0092/)
    t.notRegex(out, /The check could not be run/)
    t.like(JSON.parse((await run(['trail', 'verify', '--json'])).out), {ok: true, seals: 0})
    t.deepEqual(await summariseDatabase(db), before)
    t.deepEqual(copies(), [])
    await sql`delete from event_payload where event_id = (select min(event_id) from event_payload)`.execute(db)
    t.like(JSON.parse((await run(['trail', 'verify', '--json'])).out), {ok: false})
  },
)

test.serial(
  'a resumed upgrade keeps its first pre-upgrade backup, which can be restored without upgrading',
  async (t) => {
    const {db, run, copies, folder} = await oldInstallation(t, 3)
    const before = await summariseDatabase(db)
    const away = {BACKUP_DIR: join(folder, 'secret', 'away')}
    const failure = await withInterruptedMigration(db, '0150-leave-as-known', () => run(['migrate'], away))
    t.regex(failure.err, /before-upgrade-0\.145.*Upgrading 1\/\d+ 0146.*0150-leave-as-known failed \(power cut/s)
    const [copy = ''] = copies()
    const {code, out, err} = await run(['clock', 'confirm', systemClock().today(), '--json'])
    t.is(code, 0, err)
    t.truthy(JSON.parse(out))
    t.regex(err, /Upgrading 1\/\d+ 0150.*Upgrade complete/s)
    t.deepEqual(copies(), [copy])

    const back = {DATABASE_URL: await emptyDatabaseUrl()}
    t.like(await run(['restore', copy, '--no-upgrade'], back), {code: 0})
    const restored = openDatabase(back.DATABASE_URL)
    t.teardown(() => restored.destroy())
    t.deepEqual(await summariseDatabase(restored), before)
  },
)

// Rolling back is tested from format 3 on. The releases before format 4 did not support MySQL.
for (const format of releasedFormats.filter((each) => each >= (isMysqlTestRun ? 4 : 3))) {
  const {commit} = loadReleasedRules(format)
  const title = `the release of format ${format} restores the backup that this version makes of its data`
  const reason = findReasonToSkipRelease(commit)
  if (reason) test.serial.skip(`${title} (skipped: ${reason})`, () => {})
  else
    test.serial(title, async (t) => {
      const release = extractRelease(t, commit)
      const {db, run, copies, folder} = await oldInstallation(t, format)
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

once(
  'if the pre-upgrade backup fails, the upgrade stops and reports the cause, unless --no-copy is passed',
  async (t) => {
    const {db, run, folder, copies} = await oldInstallation(t, 1)
    await registerOrVerifyKeys(db, exampleEncryptionKeys, '')
    const pending = await pendingMigrations(db)
    const noKey = {SECRET_FILE: join(folder, 'other')}
    t.regex((await run(['migrate'], noKey)).err, /holds other keys.*migrate --no-copy/)
    const noFolder = {SECRET_FILE: join(folder, 'secret'), DATA_DIR: join(folder, 'secret', 'data')}
    t.regex((await run(['migrate'], noFolder)).err, /The upgrade did not start.*mkdir.*BACKUP_DIR/)
    t.deepEqual(JSON.parse((await run(['migrate', '--no-copy', '--json'], noKey)).out), {migrations: pending})
    t.deepEqual(copies(), [])
  },
)

once(
  'changes made after a failed upgrade cause a new pre-upgrade backup, which can be restored without upgrading',
  async (t) => {
    const {db, run, copies} = await oldInstallation(t, 1)
    const fail = () => withInterruptedMigration(db, '0042-issued-paper', () => run(['migrate']))
    await fail()
    const [first] = copies()
    const event = await db.selectFrom('event').selectAll().limit(1).executeTakeFirstOrThrow()
    await db
      .insertInto('event')
      .values({...event, id: '0'.repeat(26)})
      .execute()
    await fail()
    const url = await emptyDatabaseUrl()
    await run(['restore', copies().find((file) => file !== first) ?? '', '--no-upgrade'], {DATABASE_URL: url})
    const restored = openDatabase(url)
    t.teardown(() => restored.destroy())
    t.deepEqual(await summariseDatabase(restored), await summariseDatabase(db))
  },
)

once('an empty database is migrated without a pre-upgrade backup', async (t) => {
  const {run, copies} = installation(t, await emptyDatabaseUrl())
  t.like(await run(['trail', 'verify']), {code: 0, err: 'Creating the tables for a new database.\n'})
  t.deepEqual(copies(), [])
})
