// Restoring on a new machine, whose installation has made keys of its own.
import {copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {prepareDatabase} from '#app/prepare.ts'
import {type Deps, exampleKeys, isAwaitingRestore, openDatabase, transact} from '#core'
import {formatKeys, readKeys} from '#lib'
import {getInitialSetupCode} from '#services/accounts'
import {adoptKeysIfUnused, makeBackup} from '#services/backup'
import {sealTrail, verifyTrail} from '#services/seals'
import {depsWithDatabase, serve, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {onceOf} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'
import {createUserWithPassword, mfaTestPassword} from '../../support/services/mfa.ts'
import {setUpCommandLineRunner} from '../../support/system/command-line.ts'
import {tempFolder} from '../../support/system/folder.ts'

const path = '/setup/restore'

/** Starts a process on a database, with the keys in its key file. */
async function startProcess(db: Deps['db'], secretFile: string): Promise<Deps> {
  const deps = depsWithDatabase(db, {keys: readKeys(secretFile)})
  deps.config.secretFile = secretFile
  await adoptKeysIfUnused(deps)
  await prepareDatabase(deps)
  return deps
}

/** Starts an installation that has recorded and sealed an event with its own keys. */
async function startInstallation(t: ExecutionContext) {
  t.timeout(120_000)
  const folder = tempFolder(t)
  const deps = await startProcess((await testDeps(t)).db, join(folder, 'secret'))
  await transact(deps, await consoleCaller(deps), async (tx) =>
    tx.record({type: 'test.mark.made', subject: 'Mark', subjectId: '1'}),
  )
  await sealTrail(deps)
  return {deps, folder, secretFile: deps.config.secretFile, keyText: formatKeys(deps.keys)}
}

async function backUpOldOffice(t: ExecutionContext) {
  const old = await startInstallation(t)
  const {accountName} = await createUserWithPassword(old.deps, ['administrator'])
  const {file} = await makeBackup(old.deps, join(old.folder, 'office.backup'))
  return {...old, file, credentials: {accountName, password: mfaTestPassword}}
}

async function oldAndNewMachine(t: ExecutionContext) {
  const old = await backUpOldOffice(t)
  const fresh = await startInstallation(t)
  const client = await serve(t, fresh.deps, {watchesRestore: true})
  const code = (await getInitialSetupCode(fresh.deps)) ?? ''
  const restore = (key: Buffer | string | null, fields = {}) =>
    client.upload(
      `${path}?lang=en`,
      {code, file: old.file, ...fields},
      key === null ? [] : {field: 'keyFile', name: 'secret.txt', bytes: Buffer.from(key)},
    )
  return {old, fresh, client, restore}
}

test('the restore page adopts an uploaded key file that Notepad saved, and keeps the replaced keys', async (t) => {
  const {old, fresh, client, restore} = await oldAndNewMachine(t)
  t.regex((await client.get(path)).text, /enctype="multipart\/form-data".*name="keyFile" type="file"/s)
  t.is((await restore(Buffer.from(`\uFEFF${old.keyText.replaceAll('\n', ' \r\n')}`, 'utf16le'))).status, 303)
  t.is((await client.post('/sign-in', old.credentials)).status, 303)
  await sealTrail(fresh.deps)
  t.like(await verifyTrail(await startProcess(fresh.deps.db, fresh.secretFile)), {ok: true})
  const keyFiles = readdirSync(fresh.folder).sort()
  t.deepEqual(
    keyFiles.map((name) => readFileSync(join(fresh.folder, name), 'utf8')),
    [old.keyText, fresh.keyText],
  )
  t.is((await restore(old.keyText)).location?.split('?')[0], '/sign-in', 'visitors may no longer upload')
})

onceOf(test)('the restore page uses a key file that was copied into place after the start', async (t) => {
  const {old, fresh, restore} = await oldAndNewMachine(t)
  t.regex((await restore(null)).text, /different key/)
  writeFileSync(fresh.secretFile, formatKeys(exampleKeys))
  t.regex((await restore(null)).text, /example province/)
  writeFileSync(fresh.secretFile, `\uFEFF${old.keyText.replaceAll('\n', '\r\n')}`)
  t.is((await restore(null)).status, 303)
  t.like(await verifyTrail(await startProcess(fresh.deps.db, fresh.secretFile)), {ok: true})
})

onceOf(test)('a refused restore says what is wrong and leaves the installation its own keys', async (t) => {
  const {old, fresh, client, restore} = await oldAndNewMachine(t)
  for (const [key, fields, message] of [
    [old.keyText, {code: 'AAAAA-AAAAA'}, /code-error/],
    [formatKeys(readKeys(join(old.folder, 'other'))), {}, /keyFile-error.*different key/s],
    [formatKeys(exampleKeys), {}, /keyFile-error.*example province/s],
    [old.keyText.slice(0, -9), {}, /keyFile-error.*not a key file/s],
    [readFileSync(old.file), {file: 'none.backup'}, /was not found.*not a key file/s],
  ] as const) {
    const {status, text} = await restore(key, fields)
    t.is(status, 422)
    t.regex(text, message)
  }
  t.is((await restore(Buffer.alloc(2_000_000))).status, 413)
  fresh.deps.config.secretFile = join(fresh.secretFile, 'unwritable')
  t.regex((await restore(old.keyText)).text, /keyFile-error.*cannot write/s)
  t.deepEqual([formatKeys(fresh.deps.keys), readFileSync(fresh.secretFile, 'utf8')], [fresh.keyText, fresh.keyText])
  t.is((await client.get('/setup')).status, 200)
})

test('an installation starts with a replaced key file only while it has no accounts', async (t) => {
  const {old, fresh} = await oldAndNewMachine(t)
  copyFileSync(old.secretFile, fresh.secretFile)
  const restarted = await startProcess(fresh.deps.db, fresh.secretFile)
  t.like(await verifyTrail(restarted), {ok: true})
  await createTestPerson(restarted)
  writeFileSync(fresh.secretFile, fresh.keyText)
  await t.throwsAsync(startProcess(fresh.deps.db, fresh.secretFile), {message: /holds other keys/})
  t.is(await getInitialSetupCode(restarted), null)
})

test('another server of the installation waits after a restore until its key file is replaced too', async (t) => {
  const {old, fresh, restore} = await oldAndNewMachine(t)
  const secretFile = join(tempFolder(t), 'secret')
  copyFileSync(fresh.secretFile, secretFile)
  const second = await startProcess(fresh.deps.db, secretFile)
  const client = await serve(t, second, {watchesRestore: true})
  t.is((await restore(old.keyText)).status, 303)
  t.is((await client.post('/sign-in', old.credentials)).status, 503)
  t.deepEqual([(await client.get('/health')).status, await isAwaitingRestore(second)], [503, true])
  copyFileSync(old.secretFile, secretFile)
  t.is((await client.post('/sign-in', old.credentials)).status, 303)
  t.like(await verifyTrail(fresh.deps), {ok: true})
})

test('the restore command takes a key file, and replaces only an installation that was never used', async (t) => {
  const old = await backUpOldOffice(t)
  const keyFolder = join(tempFolder(t), 'keys')
  mkdirSync(keyFolder)
  const {run, url} = await setUpCommandLineRunner(t, {MUKDA_LANG: 'en', SECRET_FILE: join(keyFolder, 'secret')})
  await run('doctor')
  const restore = (key: string) => run('restore', old.file, '--key', key)
  t.regex((await run('restore', old.file)).err, /different key.*--key/s)
  t.is((await restore(join(keyFolder, 'none'))).code, 2)
  t.regex((await restore(old.file)).err, /not a key file/)
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  await sql`create table payroll (id integer primary key)`.execute(db)
  t.regex((await restore(old.secretFile)).err, /already contains data/)
  await sql`drop table payroll`.execute(db)
  t.like(await restore(old.secretFile), {code: 0})
  t.is(readFileSync(join(keyFolder, 'secret'), 'utf8'), old.keyText)
  t.like(await verifyTrail(await startProcess(db, join(keyFolder, 'secret'))), {ok: true})
  t.regex((await restore(old.secretFile)).err, /already contains data/)
})
