import test from 'ava'
import type {Role} from '#core'
import {serve, testDeps} from '../../../support/app.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../../support/people.ts'

test('an official certifies their own file, and sees how many changes followed and who viewed it', async (t) => {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const other = await insertOfficialFromForm(deps, 2, id(treasuryOfficeName))
  const client = await serve(t, deps)
  const owner = client.as((await createTestPerson(deps, {officialId: official.id})).cookie)
  const stranger = client.as((await createTestPerson(deps, {officialId: other.id})).cookie)
  const hr = client.as((await createTestPerson(deps, {roles: ['hr-officer'], unitId: units[0]?.id ?? ''})).cookie)
  const base = `/personnel/officials/${official.id}`
  for (const [reader, status] of [
    [stranger, 404],
    [hr, 403],
    [owner, 200],
  ] as const)
    t.is((await reader.get(`${base}/owner`)).status, status)

  await owner.post(`${base}/certification`)
  await hr.post(`${base}/revelation`)
  await hr.post(`${base}/entries/education`, {
    educationLevel: 'bachelor',
    degree: 'นิติศาสตรบัณฑิต',
    institution: 'มหาวิทยาลัย',
  })
  const mine = (await owner.getJson(`${base}/owner`)).json()
  t.regex(mine.certified, /1 รายการ/)
  const looks: {what: string; who: string}[] = mine.looks
  t.deepEqual(looks.map(({what}) => what).sort(), ['เปิดดูทะเบียนประวัติ', 'เปิดดูเลขประจำตัวประชาชน'])
  for (const {who} of looks) t.is(who, 'เจ้าหน้าที่บริหารทรัพยากรบุคคล')
})

test('work-related access to a personnel file is recorded in the trail once per reader and day, whichever part is opened', async (t) => {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const client = await serve(t, deps)
  const unitId = units[0]?.id ?? ''
  const as = async (role: Role) => client.as((await createTestPerson(deps, {roles: [role], unitId})).cookie)
  const hr = await as('hr-officer')
  const governor = await as('governor')
  const auditor = await as('auditor')
  const owner = client.as((await createTestPerson(deps, {officialId: official.id})).cookie)
  const base = `/personnel/officials/${official.id}`
  for (const part of ['', '', '/record', '/entries/education', '/correction', '?asOf=2026-01-01'])
    t.is((await hr.get(base + part)).status, 200)
  for (const reader of [governor, auditor, owner]) t.is((await reader.get(base)).status, 200)
  const looks = await deps.db.selectFrom('event').selectAll().where('type', '=', 'personnel.official.viewed').execute()
  t.deepEqual(
    looks.map(({subject, subjectId}) => [subject, subjectId]),
    Array(2).fill(['OfficialFile', official.id]),
    'of HR and of the governor: an auditor sees only where he works, and his own file is nobody else’s',
  )
  const {history} = (await hr.getJson(base)).json()
  t.false(
    history.events.some(({what}: {what: string}) => what === 'เปิดดูทะเบียนประวัติ'),
    'what happened is not buried',
  )
})
