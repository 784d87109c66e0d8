// What a restore does for the parts of an office that are not simply rows of its database.
import {mkdirSync, readdirSync, readFileSync, writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {type Deps, openDatabase} from '#core'
import {makeBackup, restoreBackup} from '#services/backup'
import {depsWithDatabase, serve, testDeps} from '../../support/app.ts'
import {emptyDatabaseUrl} from '../../support/database.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {clientForAccountId, createTestPerson} from '../../support/people.ts'
import {findTodayTaskLinkingTo} from '../../support/services/tasks.ts'
import {tempFolder} from '../../support/system/folder.ts'

async function restoreCopy(t: ExecutionContext, original: Deps, from = tempFolder(t), to = tempFolder(t)) {
  t.timeout(240_000)
  const {file} = await makeBackup({...original, config: {dataDir: from}}, join(tempFolder(t), 'office.backup'))
  const db = openDatabase(await emptyDatabaseUrl())
  t.teardown(() => db.destroy())
  await restoreBackup(db, original.keys, file, {dataDir: to})
  return depsWithDatabase(db, {keys: original.keys})
}

test('a restore brings back the office’s own yearly lists, and keeps a list that is already there', async (t) => {
  const [from, to] = [tempFolder(t), tempFolder(t)]
  const write = (dataDir: string, name: string, text: string) => {
    mkdirSync(join(dataDir, 'duties', 'ethics'), {recursive: true})
    writeFileSync(join(dataDir, 'duties', 'ethics', name), text)
  }
  for (const name of ['2570.json', '2571.json']) write(from, name, '"รายการเดิม"')
  write(to, '2571.json', '"แก้ไขแล้ว"')
  await restoreCopy(t, await testDeps(t), from, to)
  const folder = join(to, 'duties', 'ethics')
  t.deepEqual(
    readdirSync(folder).map((name) => `${name} ${readFileSync(join(folder, name))}`),
    ['2570.json "รายการเดิม"', '2571.json "แก้ไขแล้ว"'],
  )
})

test('after a restore, the data protection officer has a task to repeat disposals, which the administrator cannot end', async (t) => {
  const original = await testDeps(t)
  const unitId = (await seedTestUnits(original)).named('จังหวัดมุกดาหาร').id
  const officer = await createTestPerson(original, {roles: ['privacy-officer'], unitId})
  const review = '/duties/privacy/restore'
  t.is((await (await serve(t, original)).as(officer.cookie).post(review)).status, 409)
  const deps = await restoreCopy(t, original)
  const nobody = await serve(t, deps)
  const admin = nobody.as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  t.is((await admin.post('/health/restore')).status, 303)
  t.is((await admin.post(review)).status, 404)
  const client = await clientForAccountId(deps, nobody, officer.accountId)
  t.regex(await findTodayTaskLinkingTo(client, review), /ทำลายข้อมูลและระงับการทำลายอีกครั้ง/)
  t.regex((await client.get(review)).text, /เป็นข้อมูล ณ.*\/holds"/s)
  t.is((await client.post(review)).status, 303)
  t.is(await findTodayTaskLinkingTo(client, review), '')
})
