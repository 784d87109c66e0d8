import {readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import {setImmediate as turn} from 'node:timers/promises'
import test, {type ExecutionContext} from 'ava'
import {openDatabase, readSchemaLines, transact, withConsistentSnapshot} from '#core'
import {seedProvince} from '#example/province.ts'
import {newId} from '#lib'
import {restoreBackup} from '#services/backup'
import {makeBackup} from '#services/backup/backup.ts'
import {DamagedBackupError, DatabaseNotEmptyError, WrongBackupKeyError} from '#services/backup/command.ts'
import type {BackupProgress} from '#services/backup/progress.ts'
import {storeFile} from '#services/files'
import {testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {emptyDatabaseUrl, onceOf} from '../../support/database.ts'
import {isMysqlTestRun, startTestDatabaseServer} from '../../support/databases/servers/mariadb.ts'
import {createSeededTestDeps} from '../../support/example.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {tempFolder} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

type Open = ReturnType<typeof openDatabase>

function opened(t: ExecutionContext, url: string): Open {
  const db = openDatabase(url)
  t.teardown(() => db.destroy())
  return db
}

async function emptyMariadb(t: ExecutionContext): Promise<Open> {
  const server = await startTestDatabaseServer([], false)
  t.teardown(server.stop)
  await opened(t, `${server.address}/mysql`).schema.createSchema('office').execute()
  return opened(t, `${server.address}/office`)
}

/** All rows of all tables except the events of restores, in an order that does not depend on the database. */
const contentOf = async (db: Open): Promise<Record<string, string[]>> => {
  const tables = (await readSchemaLines(db)).map((line) => line.split(' ')[0] ?? '')
  return withConsistentSnapshot(db, async (rowsOf) => {
    const content: Record<string, string[]> = {}
    for (const table of tables) {
      const rows = await Array.fromAsync(rowsOf(table), (row) =>
        JSON.stringify(
          Object.entries(row).sort(([a], [b]) => (a < b ? -1 : 1)),
          (_, value) =>
            value?.type === 'Buffer' || value instanceof Uint8Array
              ? Buffer.from(value.data ?? value).toString('hex')
              : value,
        ),
      )
      content[table] = rows.filter((row) => !/backup\.file\.restored|backedUpAt/.test(row)).sort()
    }
    return content
  })
}

test('a backup restored into another database engine and back preserves every row', async (t) => {
  t.timeout(120_000)
  const deps = await createSeededTestDeps(t, seedProvince)
  const {db, keys, clock} = deps
  await transact(deps, await consoleCaller(deps), (tx) =>
    storeFile(tx, {
      name: 'scan.pdf',
      bytes: sampleFileBytes.pdf,
      subject: 'Official',
      subjectId: newId(),
      sealWith: keys,
    }),
  )
  const folder = tempFolder(t)
  const before = await contentOf(db)
  const made = await makeBackup({db, keys, clock}, join(folder, 'first.backup'))
  t.is(made.records, Object.values(before).flat().length)
  t.is(made.attachments, 1)

  const beside = opened(t, `sqlite:${join(folder, 'beside.db')}`)
  t.like(await restoreBackup(beside, keys, made.file), {records: made.records, attachments: made.attachments})
  t.deepEqual(await contentOf(beside), before)

  // When the tests run against MySQL, also restore the backup into MariaDB and take the second backup from there. This
  // tests moving data between the two.
  const last = isMysqlTestRun && findInstalledProgram('mariadbd') ? await emptyMariadb(t) : beside
  if (last !== beside) await restoreBackup(last, keys, made.file)

  const back = opened(t, await emptyDatabaseUrl())
  const second = await makeBackup({db: last, keys, clock}, join(folder, 'second.backup'))
  await restoreBackup(back, keys, second.file)
  t.deepEqual(await contentOf(back), before)
  await t.throwsAsync(restoreBackup(back, keys, second.file), {instanceOf: DatabaseNotEmptyError})
})

test('a backup made during concurrent writes is a consistent snapshot', async (t) => {
  const deps = await testDeps(t)
  const caller = await consoleCaller(deps)
  const write = (at: number) =>
    transact(deps, caller, async (tx) => {
      const name = `name-${at}`
      const row = {
        passwordHash: null,
        officialId: null,
        lang: 'th',
        accessVersion: 1,
        createdAt: tx.now,
        closedAt: null,
      }
      const ids = [`${at}a`, `${at}b`].map((id) => id.padEnd(26, '-'))
      // Both rows are written in one transaction, so a backup must contain both or neither.
      for (const id of ids)
        await tx.db
          .insertInto('account')
          .values({...row, id, accountName: id, name, version: 1} as never)
          .execute()
      tx.record({type: 'test.account.made', subject: 'Account', subjectId: ids[0] ?? '', unitId: null})
    })
  for (let at = 0; at < 30; at++) await write(at)
  const folder = tempFolder(t)
  let isWriting = true
  const writing = (async () => {
    for (let at = 100; isWriting; at++) {
      await write(at)
      // Yield to the event loop, as the server does between requests.
      await turn()
    }
  })()
  const made = await makeBackup(deps, join(folder, 'busy.backup'))
  isWriting = false
  await writing
  const restored = opened(t, `sqlite:${join(folder, 'busy.db')}`)
  await restoreBackup(restored, deps.keys, made.file)
  const rows = await restored.selectFrom('account').select('name').execute()
  const counts = Map.groupBy(rows, ({name}) => name)
  t.true([...counts.values()].every((both) => both.length === 2))
  t.true(counts.size >= 30)
})

test('backup and restore report each step, with progress that rises from start to finish', async (t) => {
  const deps = await createSeededTestDeps(t, seedProvince)
  const reports: BackupProgress[] = []
  const onProgress = (progress: BackupProgress) => void reports.push(progress)
  function checkSteps(expected: string[]) {
    const steps = Map.groupBy(reports.splice(0), ({step}) => step)
    t.deepEqual([...steps.keys()], expected)
    for (const [step, ofStep] of steps) {
      const fractions = ofStep.map(({fraction}) => fraction)
      t.deepEqual(
        fractions,
        fractions.toSorted((a, b) => a - b),
        step,
      )
      // Progress should run from near 0 to near 1. Skip this check for the 'writing' step on a database server, where
      // the total row count is only an estimate.
      if (step !== 'writing' || !process.env.TEST_DATABASE_SERVER)
        t.true(fractions[0]! < 0.2 && fractions.at(-1)! > 0.9, step)
    }
  }
  const folder = tempFolder(t)
  const {file} = await makeBackup(deps, join(folder, 'office.backup'), onProgress)
  checkSteps(['writing', 'verifying'])
  await restoreBackup(opened(t, await emptyDatabaseUrl()), deps.keys, file, {onProgress})
  // The embedded database gets all its tables at once.
  checkSteps(['verifying', ...(process.env.TEST_DATABASE_SERVER ? ['creatingTables'] : []), 'restoring'])
})

onceOf(test)(
  'restoring a damaged backup, or a backup made with another key, fails before anything is written',
  async (t) => {
    const deps = await testDeps(t)
    const folder = tempFolder(t)
    const {file} = await makeBackup(deps, join(folder, 'whole.backup'))
    const whole = readFileSync(file)
    const db = opened(t, await emptyDatabaseUrl())
    const damaged = join(folder, 'damaged.backup')
    const changed = Buffer.from(whole)
    changed[whole.length - 40] = (changed[whole.length - 40] ?? 0) ^ 1
    for (const bytes of [
      changed,
      whole.subarray(0, -60),
      whole.subarray(0, 20),
      Buffer.from('text'),
      Buffer.alloc(0),
    ]) {
      writeFileSync(damaged, bytes)
      await t.throwsAsync(
        restoreBackup(db, deps.keys, damaged),
        {instanceOf: DamagedBackupError},
        `${bytes.length} bytes`,
      )
    }
    const others = {...deps.keys, index: Buffer.alloc(32, 9)}
    await t.throwsAsync(restoreBackup(db, others, file), {instanceOf: WrongBackupKeyError})
    t.deepEqual(await readSchemaLines(db), [])
  },
)
