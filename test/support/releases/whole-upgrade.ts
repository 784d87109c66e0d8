import {join} from 'node:path'
import type {ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {assertSchemaComplete, type Deps, openDatabase, readSchemaLines} from '#core'
import {restoreBackup} from '#services/backup'
import {makeBackup} from '#services/backup/backup.ts'
import {sealTrail, verifyTrail} from '#services/seals'
import {depsWithDatabase, serve} from '../app.ts'
import {emptyDatabaseUrl} from '../database.ts'
import {isMysqlTestRun} from '../databases/servers/mariadb.ts'
import {exampleEncryptionKeys} from '../example.ts'
import {signedInClient} from '../people.ts'
import {disablePermissionReplay} from '../permissions/replay.ts'
import {tempFolder} from '../system/folder.ts'
import {
  openReleasedDatabase,
  slowProvinceWideJobNames,
  unpackReleasedDatabaseFile,
  upgradeTestDatabase,
} from './released.ts'
import type {ReleasedFormat} from './released-formats.ts'

/** Tables of queued work and sessions, which may legitimately lose rows during an upgrade. */
const worked = new Set(['job', 'check_pending', 'session'])

async function restoredCopy(t: ExecutionContext, source: Deps['db']): Promise<Deps['db']> {
  const {file} = await makeBackup(
    depsWithDatabase(source, {keys: exampleEncryptionKeys}),
    join(tempFolder(t), 'backup'),
  )
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  await restoreBackup(db, exampleEncryptionKeys, file)
  return db
}

/**
 * Upgrades a released database. Fails if a table has lost rows, or if any link on any user's home page does not open.
 */
export async function assertUpgradesWhole(t: ExecutionContext, format: ReleasedFormat): Promise<Deps> {
  // Formats 1 to 3 never ran on MySQL, so their data is loaded into MySQL from a backup.
  const viaBackup = isMysqlTestRun && format <= 3
  const old = viaBackup ? unpackReleasedDatabaseFile(t, format).embedded : await openReleasedDatabase(t, format)
  const all = (await readSchemaLines(old)).map((line) => line.split(' ')[0] ?? '').filter((name) => !worked.has(name))
  // The rows of these tables moved into `signature` and `late_entry`, and kept their IDs.
  const moved = all.filter((name) => ['paper_record', 'signed_original'].includes(name))
  const tables = all.filter((name) => !moved.includes(name))
  const listIds = async (db: Deps['db'], names: string[]) => {
    const found = await Array.fromAsync(names, (name) =>
      sql<{id: string}>`select id from ${sql.table(name)}`.execute(db),
    )
    return new Set(found.flatMap(({rows}) => rows.map(({id}) => id)))
  }
  const movedIds = await listIds(old, moved)
  const counted = async (db: Deps['db']) => {
    const counts: Record<string, number> = {}
    for (const name of tables) {
      const {rows} = await sql<{count: number}>`select count(*) as count from ${sql.table(name)}`.execute(db)
      counts[name] = rows[0]?.count ?? 0
    }
    return counts
  }
  const before = await counted(old)
  t.true((before.official ?? 0) > 300)
  const db = viaBackup ? await restoredCopy(t, old) : old
  const deps = await upgradeTestDatabase(db, slowProvinceWideJobNames)
  await assertSchemaComplete(db)
  const after = await counted(db)
  // A migration moved auditors' leave into `officialLeave`, so those rows are counted there.
  after.auditor_leave! += (await db.selectFrom('officialLeave').select('id').execute()).length
  t.deepEqual(
    tables.filter((name) => (after[name] ?? 0) < (before[name] ?? 0)),
    [],
    'nothing is missing',
  )
  t.deepEqual([...movedIds.difference(await listIds(db, ['signature', 'late_entry']))], [], 'no signature is missing')
  t.deepEqual(await db.selectFrom('job').select('kind').where('state', '=', 'failed').execute(), [])
  disablePermissionReplay(deps)
  const nobody = await serve(t, deps)
  const accounts = await db.selectFrom('account').select('accountName').execute()
  t.true(accounts.length > 15)
  for (const {accountName: account} of accounts) {
    const client = await signedInClient(deps, nobody, account)
    const first = await client.get('/')
    t.is(first.status, 200, account)
    const links = new Set([...first.text.matchAll(/href="(\/[a-z][^"#?]*)"/g)].map(([, path]) => path ?? ''))
    for (const path of links) t.true((await client.get(path)).status < 400, `${account} ${path}`)
  }
  const {events} = await sealTrail(deps)
  t.true(events >= (before.event ?? Number.NaN))
  const found = await verifyTrail(deps)
  // Timestamp problems in the audit trail are ignored, because the first release's example data gave some events future
  // dates.
  t.deepEqual([found.sealedEvents, found.problems.filter(({problem}) => problem !== 'time')], [found.events, []])
  return deps
}
