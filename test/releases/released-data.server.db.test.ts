import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {sql} from 'kysely'
import {assertSchemaComplete, type Deps, migrate, openDatabase, readSchemaLines} from '#core'
import {restoreBackup} from '#services/backup'
import {makeBackup} from '#services/backup/backup.ts'
import {sealTrail, verifyTrail} from '#services/seals'
import {depsWithDatabase, serve} from '../support/app.ts'
import {emptyDatabaseUrl, onceOf} from '../support/database.ts'
import {isMysqlTestRun} from '../support/databases/servers/mariadb.ts'
import {exampleEncryptionKeys} from '../support/example.ts'
import {fetchPageText} from '../support/modules/audit/answers.ts'
import {instructionDecisionInput, postAndAssertAccepted, readPageJson} from '../support/modules/audit/audit-plans.ts'
import {signedInClient} from '../support/people.ts'
import {
  openReleasedDatabase,
  slowProvinceWideJobNames,
  unpackReleasedDatabaseFile,
  upgradeTestDatabase,
} from '../support/releases/released.ts'
import {type ReleasedFormat, releasedFormats} from '../support/releases/released-formats.ts'
import {tempFolder} from '../support/system/folder.ts'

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
async function opensWhole(t: ExecutionContext, format: ReleasedFormat): Promise<Deps> {
  // Formats 1 to 3 never ran on MySQL, so their data is loaded into MySQL from a backup.
  const viaBackup = isMysqlTestRun && format <= 3
  const old = viaBackup ? unpackReleasedDatabaseFile(t, format).embedded : await openReleasedDatabase(t, format)
  const tables = (await readSchemaLines(old))
    .map((line) => line.split(' ')[0] ?? '')
    .filter((name) => !worked.has(name))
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
  t.deepEqual(await db.selectFrom('job').select('kind').where('state', '=', 'failed').execute(), [])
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

for (const format of releasedFormats.filter((each) => each > 1))
  test.serial(`a database of format ${format} upgrades without losing data or breaking pages`, async (t) => {
    await opensWhole(t, format)
  })

// Upgrading from format 1, the oldest, runs every migration. This test therefore also runs on MariaDB for every code
// change.
test('a database of format 1 upgrades without losing data, and its search keys and index are rebuilt', async (t) => {
  const deps = await opensWhole(t, 1)
  const {db} = deps
  const renewals = await db.selectFrom('job').select('state').where('kind', 'like', '%.renew-keys').execute()
  t.deepEqual(
    renewals.map(({state}) => state),
    ['done', 'done'],
  )
  const copies = await db.selectFrom('auditable').select('originId').where('copiedFrom', 'is not', null).execute()
  t.deepEqual([copies.length, new Set(copies.map(({originId}) => originId)).size], [24, 12], 'two copies of each thing')
  const chief = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  for (const {id, title} of await db.selectFrom('finding').select(['id', 'title']).execute())
    t.true(
      (await chief.get(`/search?kind=findings&q=${encodeURIComponent(title.slice(3, 20))}`)).text.includes(id),
      title,
    )
  t.deepEqual(await db.selectFrom('searchEntry').select('id').where('shelf', '=', 0).execute(), [])
})

onceOf(test)(
  'after upgrading format 1, a pending audit report can be signed and an engagement awaiting responses can be reported',
  async (t) => {
    const db = await openReleasedDatabase(t, 1)
    await migrate(db)
    const deps = depsWithDatabase(db, {keys: exampleEncryptionKeys})
    const nobody = await serve(t, deps)
    const as = async (account: string) =>
      ({client: await signedInClient(deps, nobody, account)}) as Parameters<typeof postAndAssertAccepted>[1]
    const chief = await as('chief-auditor')
    const governor = await as('governor')
    const open = db.selectFrom('decision').select('id').where('subject', '=', 'Engagement').where('state', '=', 'open')
    const paper = `/decisions/${(await open.executeTakeFirstOrThrow()).id}`
    t.regex(await fetchPageText(governor, paper), /คำชี้แจงที่ไม่อยู่ในรายงาน.*แจ้งผู้รับจ้างชำระค่าปรับ/)
    await postAndAssertAccepted(t, governor, `${paper}/signature`, instructionDecisionInput)

    const {id} = await db
      .selectFrom('engagement')
      .select('id')
      .where('state', '=', 'response')
      .executeTakeFirstOrThrow()
    const over = {responseDueOn: '2027-01-14', conclusion: 'พอใช้'}
    await db.updateTable('engagement').set(over).where('id', '=', id).execute()
    await db.updateTable('engagementObjective').set({conclusion: 'พอใช้'}).where('engagementId', '=', id).execute()
    const report = `/audit/engagements/${id}/report`
    await postAndAssertAccepted(t, chief, `${report}/edit`, {summary: 'สรุป', rating: '', version: '0'})
    t.deepEqual((await readPageJson(chief, report)).blocks, [])
    const sent = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
    t.regex(await fetchPageText(governor, sent), /ข้อตรวจพบที่ 1: ไม่ได้ชี้แจง.*ข้อตรวจพบที่ 3: เห็นด้วย/)
  },
)
