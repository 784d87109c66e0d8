import {join} from 'node:path'
import anyTest, {type TestFn} from 'ava'
import {sql} from 'kysely'
import {openDatabase} from '#core'
import {countTrafficEntries, insertTrafficEntries} from '#modules/privacy/traffic/traffic.store.ts'
import {restoreBackup} from '#services/backup'
import {makeBackup} from '#services/backup/backup.ts'
import {testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {singleNodeClusterOptions, startTestDatabaseServer} from '../../support/databases/servers/mariadb.ts'
import {tempFolder} from '../../support/system/folder.ts'
import {findInstalledProgram} from '../../support/system/installed.ts'

const test = findInstalledProgram('mariadbd') ? onceOf(anyTest) : (anyTest.serial.skip as TestFn)

test('a backup larger than a Galera cluster’s transaction size limit can be restored', async (t) => {
  t.timeout(180_000)
  const deps = await testDeps(t)
  const folder = tempFolder(t)
  const line = {at: deps.clock.now(), accountId: null, actor: null, address: '127.0.0.1', method: 'GET', page: '/'}
  const lines = Array.from({length: 5000}, () => ({...line, status: 200}))
  await insertTrafficEntries(deps.db, lines)
  const {file} = await makeBackup(deps, join(folder, 'backup'))

  const server = await startTestDatabaseServer(await singleNodeClusterOptions())
  t.teardown(server.stop)
  const admin = openDatabase(`${server.address}/mysql`)
  await sql`create database office character set utf8mb4 collate utf8mb4_bin`.execute(admin)
  await sql`set global wsrep_max_ws_size = 200000`.execute(admin)
  await admin.destroy()
  const db = openDatabase(`${server.address}/office`)
  t.teardown(() => db.destroy())
  await restoreBackup(db, deps.keys, file)
  await t.throwsAsync(db.transaction().execute((tx) => insertTrafficEntries(tx, lines)))
  t.is(await countTrafficEntries(db, '2000', '3000'), lines.length)
})
