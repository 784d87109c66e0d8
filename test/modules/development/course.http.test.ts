import test from 'ava'
import {systemActor, transact} from '#core'
import {newId} from '#lib'
import {findRootUnitId} from '#modules/compliance'
import {nominateParticipants} from '#modules/development/course/course.actions.ts'
import {openDutyYear} from '#modules/duties'
import {atWorkStatus, leftServiceStatus} from '#modules/personnel'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {
  courseInput,
  developmentRootPath,
  readDevelopmentPage,
  setUpPlannedCourse,
} from '../../support/modules/development/development.ts'
import {postWithCurrentVersion, provinceName} from '../../support/modules/performance/appraisals.ts'
import {createTestPerson} from '../../support/people.ts'

test('an agency nominates only its own staff, each once, up to the number of places', async (t) => {
  const {address: path, hr, clerk, official, otherHead} = await setUpPlannedCourse(t)
  const naming = `${path}/participants`
  const refused = await clerk.post(naming, {names: 'ชูใจ รักวัฒนธรรม\nวีระ ขยันยิ่ง\nไม่มี ตัวตน'})
  t.is(refused.status, 422)
  t.regex(refused.text, /ตัวสะกด: ชูใจ รักวัฒนธรรม, ไม่มี ตัวตน/)
  t.is((await clerk.post(naming, {planned: otherHead.id})).status, 422)
  t.is((await official.client.post(naming, {names: 'วีระ ขยันยิ่ง'})).status, 403)
  await postAcceptedForm(t, clerk, naming, {names: '1. วีระ ขยันยิ่ง\r\nวีระ\tขยันยิ่ง'})
  t.regex((await hr.post(naming, {names: 'มานะ อดทน\nชูใจ รักวัฒนธรรม'})).text, /รับได้ 2 คน แต่มีผู้เข้าอบรม 3 คน/)
  await postAcceptedForm(t, hr, naming, {names: 'ชูใจ รักวัฒนธรรม\nวีระ ขยันยิ่ง'})
  t.is((await hr.post(`${path}/edit`, {...courseInput({places: '1'}), version: '1'})).status, 422)
  const seen = await readDevelopmentPage(official.client, path)
  t.deepEqual([seen.rows.length, seen.hidden], [1, 1])
  await postAcceptedForm(t, clerk, (await readDevelopmentPage(clerk, path)).rows[0].removal.action)
  t.regex((await hr.get(path)).text, /วีระ/, 'HR reads who was withdrawn')
  t.notRegex((await otherHead.client.get(path)).text, /วีระ/)
})

test('an absent participant whose place was given to another cannot be marked as passed until a place is added', async (t) => {
  const {address: path, hr, fields} = await setUpPlannedCourse(t, {places: '1'})
  await postAcceptedForm(t, hr, `${path}/participants`, {names: 'วีระ ขยันยิ่ง'})
  const [result = ''] = await fields()
  await postWithCurrentVersion(t, hr, `${path}/results`, {cost: '0', [result]: 'absent'})
  await postAcceptedForm(t, hr, `${path}/participants`, {names: 'มานะ อดทน'})
  const passed = {cost: '0', [result]: 'passed', reason: 'บันทึกผิด'}
  const refused = await hr.post(`${path}/results`, {...passed, version: '2'})
  t.is(refused.status, 409)
  t.regex(refused.text, /รับได้ 1 คน แต่มีผู้เข้าอบรม 2 คน/)
  await postWithCurrentVersion(t, hr, `${path}/edit`, courseInput({places: '2'}))
  await postWithCurrentVersion(t, hr, `${path}/results`, passed)
})

test('no one records their own result, and a course already entered in a personnel file is not added twice', async (t) => {
  const {deps, nobody, id, address: path, hr, official, colleague, file, fields} = await setUpPlannedCourse(t)
  await deps.db.updateTable('account').set({officialId: null}).where('officialId', '=', official.id).execute()
  const own = await createTestPerson(deps, {roles: ['hr-officer'], unitId: id(provinceName), officialId: official.id})
  const typed = {course: 'ทีมงานที่ดี', trainingKind: 'seminar', validFrom: '1/4/2570'}
  await postAcceptedForm(t, hr, `/personnel/officials/${colleague.id}/entries/training`, typed)
  await postAcceptedForm(t, hr, `${path}/participants`, {names: 'วีระ ขยันยิ่ง\nมานะ อดทน'})
  const all = Object.fromEntries((await fields()).map((name) => [name, 'passed']))
  await postWithCurrentVersion(t, nobody.as(own.cookie), `${path}/results`, {cost: '0', ...all})
  t.deepEqual(await file(official.id), [])
  t.deepEqual(
    (await file(colleague.id)).map(({trainingKind}) => trainingKind),
    ['seminar'],
  )
})

test('results cannot be recorded for a future course, and a cancelled course no longer counts against the budget', async (t) => {
  const {address: path, hr} = await setUpPlannedCourse(t, {startsOn: '1/5/2570', endsOn: '2/5/2570'})
  await postAcceptedForm(t, hr, `${developmentRootPath}/edit`, {aims: 'พัฒนาทีม', budget: '15,000'})
  t.is((await hr.post(`${developmentRootPath}/edit`, {aims: 'อีกหน้าต่างหนึ่ง', budget: '1', version: '0'})).status, 409)
  t.like((await readDevelopmentPage(hr, developmentRootPath)).tiles[1], {
    value: '20,000',
    note: 'เกินงบประมาณประจำปี 5,000 บาท',
  })
  t.is((await hr.post(`${path}/results`, {cost: '0', version: '1'})).status, 409)
  await postWithCurrentVersion(t, hr, `${path}/cancellation`, {reason: 'ผู้จัดงดรุ่นนี้'})
  t.like((await readDevelopmentPage(hr, developmentRootPath)).tiles[1], {value: '0', note: null})
  t.is((await hr.post(`${path}/participants`, {names: 'วีระ ขยันยิ่ง'})).status, 409)
})

test('a position number identifies a participant even when written with a thousands separator', async (t) => {
  const {deps, address: path, hr, official} = await setUpPlannedCourse(t)
  await deps.db.updateTable('official').set({positionNumber: '9001'}).where('id', '=', official.id).execute()
  t.is((await hr.post(`${path}/participants`, {names: 'วีระ ขยันยิ่ง (9,001)'})).status, 303)
})

test('a closed year accepts no new course, participant or budget, but its results can still be corrected', async (t) => {
  const {deps, id, address: path, hr, official, file, fields} = await setUpPlannedCourse(t)
  await postAcceptedForm(t, hr, `${path}/participants`, {names: 'วีระ ขยันยิ่ง'})
  const caller = {actor: systemActor, ability: await deps.abilityOf(systemActor), address: null, requestId: null}
  const year = {unitId: id(provinceName), kind: 'development', fiscalYear: 2570, copy: false} as const
  await transact(deps, caller, (tx) => openDutyYear(tx, deps, year))
  await deps.db.updateTable('duty').set({closedOn: '2027-04-05'}).execute()
  t.is((await hr.post(`${developmentRootPath}/courses/new`, courseInput())).status, 422)
  t.is((await hr.post(`${developmentRootPath}/edit`, {aims: 'พัฒนาทีม', budget: '1'})).status, 409)
  t.is((await hr.post(`${path}/participants`, {names: 'มานะ อดทน'})).status, 409)
  await postWithCurrentVersion(t, hr, `${path}/results`, {cost: '0', [String(await fields())]: 'passed'})
  t.is((await file(official.id)).length, 1)
})

test('nominating participants checks the permission before it looks up any name', async (t) => {
  const {address, deps} = await setUpPlannedCourse(t)
  const {caller} = await createTestPerson(deps, {roles: ['governor'], unitId: await findRootUnitId(deps.db)})
  const naming = transact(deps, caller, (tx) =>
    nominateParticipants(tx, String(address.split('/').at(-1)), [], 'ไม่มี ตัวตน'),
  )
  t.like(await t.throwsAsync(naming), {kind: 'forbidden'})
})

test('an official can read a course but cannot open its nomination form', async (t) => {
  const {address, official} = await setUpPlannedCourse(t)
  t.is((await official.client.get(address)).status, 200)
  t.is((await official.client.get(`${address}/participants`)).status, 403)
})

test('a past year’s report counts the staff as of its last day, and mentions courses without results', async (t) => {
  const {deps, address: path, hr, official, fields} = await setUpPlannedCourse(t)
  await postAcceptedForm(t, hr, `${path}/participants`, {names: 'วีระ ขยันยิ่ง'})
  await postWithCurrentVersion(t, hr, `${path}/results`, {cost: '100', [String(await fields())]: 'passed'})
  await postAcceptedForm(t, hr, `${developmentRootPath}/courses/new`, courseInput({title: 'การเขียนหนังสือ'}))
  await deps.db.updateTable('course').set({fiscalYear: 2569, startsOn: '2026-04-01', endsOn: '2026-04-02'}).execute()
  await deps.db.updateTable('officialEntry').set({validFrom: '2026-04-01'}).where('kind', '=', 'training').execute()
  for (const [validFrom, status] of [
    [null, atWorkStatus],
    ['2026-10-01', leftServiceStatus],
  ] as const)
    await deps.db
      .insertInto('officialStatus')
      .values({id: newId(), officialId: official.id, validFrom, status, pending: 0, recordedAt: deps.clock.now()})
      .execute()
  await deps.db.updateTable('official').set({status: leftServiceStatus}).where('id', '=', official.id).execute()
  const {text} = await hr.getJson(`${developmentRootPath}/report/print?year=2569`)
  t.regex(text, /30 ก\.ย\. 2569 จำนวน \d+ คน ได้รับการพัฒนา 1 คน/)
  t.regex(text, /ไม่รวม 1 หลักสูตร/)
})
