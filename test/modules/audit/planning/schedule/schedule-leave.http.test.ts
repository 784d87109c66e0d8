import test from 'ava'
import {sql} from 'kysely'
import {newId} from '#lib'
import {listAuditorAbsences} from '#modules/audit/planning/schedule/schedule.store.ts'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {schedule2571Path, setUpUnscheduledEngagement} from '../../../../support/modules/audit/schedule.ts'
import {insertTestLeave} from '../../../../support/modules/personnel/leave.ts'
import {
  formatsBeforeMigration0145,
  openReleasedDatabase,
  upgradeTestDatabase,
} from '../../../../support/releases/released.ts'

const leaves = '/audit/schedule/leaves'
const days = {fromDay: '1/11/2570', toDay: '2/11/2570'}

test('leave entered in the audit schedule is stored as personnel leave, and is editable in the schedule only until it is decided', async (t) => {
  const {auditor, chief, governor, other} = await setUpUnscheduledEngagement(t)
  await postAndAssertAccepted(t, auditor, leaves, {officialId: other, kind: 'sick', ...days, note: 'ผ่าฟันคุด'})
  const [{id, note}] = (await readPageJson(auditor, schedule2571Path)).leaves
  t.is(note, 'ผ่าฟันคุด')
  for (const path of [schedule2571Path, `${leaves}/${id}/edit`])
    t.notRegex((await chief.client.get(path)).text, /ผ่าฟันคุด/)
  await postAndAssertAccepted(t, chief, `${leaves}/${id}`, {
    kind: 'sick',
    ...days,
    toDay: '3/11/2570',
    note: '',
    version: '1',
  })
  const page = await readPageJson(governor, `/personnel/leave/${id}`)
  t.like(page, {state: 'waiting', daysCounted: 3})
  t.regex(JSON.stringify(page.facts), /ผ่าฟันคุด/)
  await postAndAssertAccepted(t, governor, `/personnel/leave/${id}/decision`, {outcome: 'approve', version: '2'})
  t.like((await readPageJson(auditor, schedule2571Path)).leaves, [{id, edit: null, removal: null}])
  t.is((await auditor.client.post(`${leaves}/${id}/removal`, {version: '3'})).status, 409)
  t.is((await auditor.client.post(`${leaves}/${id}`, {kind: 'training', ...days, version: '3'})).status, 409)
})

test('training stays in the audit schedule unless its type is changed to leave, and leave from the personnel register also reduces capacity', async (t) => {
  const {deps, auditor, other} = await setUpUnscheduledEngagement(t)
  await postAndAssertAccepted(t, auditor, leaves, {officialId: other, kind: 'training', ...days, note: ''})
  const [{id}] = (await readPageJson(auditor, schedule2571Path)).leaves
  const isLeave = async () => (await auditor.client.get(`/personnel/leave/${id}`)).status === 200
  t.false(await isLeave())
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}`, {kind: 'vacation', ...days, version: '1'})
  t.true(await isLeave())
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}`, {kind: 'other-work', ...days, version: '1'})
  t.false(await isLeave())
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}`, {kind: 'training', ...days, version: '1'})
  await postAndAssertAccepted(t, auditor, `${leaves}/${id}/removal`, {version: '2'})
  await insertTestLeave(deps, other, ['maternity', '2027-11-08', '2027-11-09'])
  await insertTestLeave(deps, other, ['vacation', '2027-11-10', '2027-11-11'], {state: 'refused'})
  const page = await readPageJson(auditor, schedule2571Path)
  t.deepEqual(
    page.leaves.map(({kind}: {kind: string}) => kind),
    ['ลา'],
  )
  t.is(page.items.find((row: {id: string}) => row.id === other).months[1].away, 2)
})

for (const format of formatsBeforeMigration0145)
  test.serial(
    `upgrading release ${format} moves auditors' leave to the personnel leave records, and keeps training in the schedule`,
    async (t) => {
      const db = await openReleasedDatabase(t, format)
      const {id: officialId} = await db.selectFrom('official').select('id').orderBy('id').executeTakeFirstOrThrow()
      const rows = ['vacation', 'sick', 'training', 'other-work'].map((kind, at) => ({
        ...{id: newId(), officialId, kind, fromDay: `2031-03-0${at + 1}`, toDay: `2031-03-0${at + 1}`},
        ...{note: at === 0 ? null : 'หมายเหตุ', recordedAt: '2026-10-01T02:00:00.000Z', recordedByName: 'ก', version: 2},
      }))
      await db.insertInto('auditorLeave').values(rows).execute()
      await upgradeTestDatabase(db)
      t.like(await listAuditorAbsences(db, [officialId], {fromDay: '2031-01-01', toDay: '2031-12-31'}), rows)
      const left = await sql<{kind: string}>`select distinct kind from auditor_leave order by kind`.execute(db)
      t.deepEqual(
        left.rows.map(({kind}) => kind),
        ['other-work', 'training'],
      )
      const moved = await db.selectFrom('officialLeave').selectAll().where('id', '=', rows[0]!.id).execute()
      t.like(moved, [{state: 'waiting', askedOn: '2026-10-01', decidedOn: null}])
    },
  )
