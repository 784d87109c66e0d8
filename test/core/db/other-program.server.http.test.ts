import {DatabaseSync} from 'node:sqlite'
import {setTimeout as pause} from 'node:timers/promises'
import test from 'ava'
import {sql} from 'kysely'
import type {Deps} from '#core'
import {serve, testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'

/** Simulates another process by opening the same SQLite file and leaving a write transaction open. */
async function writerBeside({db}: Deps): Promise<DatabaseSync> {
  const {rows} = await sql<{file: string}>`select file from pragma_database_list where name = 'main'`.execute(db)
  const other = new DatabaseSync(rows[0]?.file ?? '')
  other.exec('begin immediate')
  return other
}

onceOf(test)(
  'while another process holds the write lock, pages still load, and a write either waits or returns 503',
  async (t) => {
    t.timeout(30_000)
    const deps = await testDeps(t)
    disablePermissionReplay(deps)
    const {id, units} = await insertExampleUnits(deps)
    const nobody = await serve(t, deps)
    const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: units[0]?.provinceId ?? null})
    const hr = nobody.as(cookie)
    const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
    const file = `/personnel/officials/${official.id}`

    const other = await writerBeside(deps)
    const began = Date.now()
    for (const path of ['/', '/personnel/officials', file]) t.is((await hr.get(path)).status, 200, path)
    t.true(Date.now() - began < 5000, 'nobody who reads waits')
    const change = {kind: 'salary', subject: 'เลื่อนเงินเดือน', effectiveOn: '1/2/2570'}
    const waiting = hr.post('/personnel/orders', change)
    await pause(300)
    other.exec('rollback')
    t.is((await waiting).status, 303)
    const viewed = () =>
      deps.db.selectFrom('event').select('id').where('type', '=', 'personnel.official.viewed').execute()
    for (let waited = 0; (await viewed()).length === 0 && waited < 50; waited++) await pause(50)
    t.is((await viewed()).length, 1, 'who opened the file is on record')

    other.exec('begin immediate')
    const refused = await hr.post('/personnel/orders', {...change, subject: 'คำสั่งที่ยังไม่ได้บันทึก'})
    t.is(refused.status, 503)
    t.regex(refused.text, /ยังไม่ได้บันทึกรายการของท่าน แต่ไม่มีข้อมูลใดสูญหาย[\s\S]*คำสั่งที่ยังไม่ได้บันทึก/, 'with what was typed')
    other.exec('rollback')
    other.close()
  },
)

onceOf(test)('a write queued behind a long transaction of the same process times out with 503', async (t) => {
  t.timeout(30_000)
  const deps = await testDeps(t)
  disablePermissionReplay(deps)
  const {units} = await insertExampleUnits(deps)
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: units[0]?.provinceId ?? null})
  const hr = (await serve(t, deps)).as(cookie)
  const change = {kind: 'salary', subject: 'เลื่อนเงินเดือน', effectiveOn: '1/2/2570'}
  const large = deps.db.transaction().execute(() => pause(11_000))
  await pause(50)
  t.is((await hr.get('/')).status, 200)
  t.is((await hr.post('/personnel/orders', change)).status, 503)
  await large
  t.is((await hr.post('/personnel/orders', change)).status, 303)
})
