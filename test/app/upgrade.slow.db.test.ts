import {join} from 'node:path'
import test from 'ava'
import {sql} from 'kysely'
import {openDatabase, pendingMigrations, registerOrVerifyKeys} from '#core'
import {systemClock} from '#lib'
import {emptyDatabaseUrl, onceOf} from '../support/database.ts'
import {keepRestorableLines, summariseDatabase} from '../support/databases/contents.ts'
import {withInterruptedMigration} from '../support/databases/interruption.ts'
import {isMysqlTestRun} from '../support/databases/servers/mariadb.ts'
import {exampleEncryptionKeys} from '../support/example.ts'
import {createOldInstallation, declareRollbackTest} from '../support/releases/installation.ts'
import {olderReleasedFormats} from '../support/releases/released-formats.ts'

onceOf(test)(
  '`backup`, `doctor` and `trail verify` work on the database of an older release without changing it',
  async (t) => {
    const {db, run, folder, copies} = await createOldInstallation(t, 2)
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
    const {db, run, copies, folder} = await createOldInstallation(t, 3)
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
    t.deepEqual(keepRestorableLines(await summariseDatabase(restored), 1), keepRestorableLines(before))
  },
)

// Rolling back is tested from format 3 on. The releases before format 4 did not support MySQL.
for (const format of olderReleasedFormats.filter((each) => each >= (isMysqlTestRun ? 4 : 3)))
  declareRollbackTest(test, format)

onceOf(test)(
  'if the pre-upgrade backup fails, the upgrade stops and reports the cause, unless --no-copy is passed',
  async (t) => {
    const {db, run, folder, copies} = await createOldInstallation(t, 1)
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

onceOf(test)(
  'changes made after a failed upgrade cause a new pre-upgrade backup, which can be restored without upgrading',
  async (t) => {
    const {db, run, copies} = await createOldInstallation(t, 1)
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
    t.deepEqual(
      keepRestorableLines(await summariseDatabase(restored), 1),
      keepRestorableLines(await summariseDatabase(db)),
    )
  },
)
