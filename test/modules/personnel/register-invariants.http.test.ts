import test, {type ExecutionContext} from 'ava'
import {findViolations, translator} from '#core'
import {importOfficials} from '#modules/personnel'
import {leaveWithinService} from '#modules/personnel/leave/leave.invariants.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {collectTasks} from '#services/tasks'
import {serve, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {insertTestLeave} from '../../support/modules/personnel/leave.ts'
import {
  type Fields,
  insertOfficialFromForm,
  postOfficialCorrection,
  prefilledValues,
} from '../../support/modules/personnel/official-form.ts'
import {
  buildPersonnelWorkbook,
  personnelWorkbookRow,
  treasuryOfficeName,
} from '../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'

const left = {status: 'พ้นจากราชการ', statusManner: 'change'}

async function register(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id: unitNamed} = await insertExampleUnits(deps)
  const unitId = unitNamed('จังหวัดมุกดาหาร')
  const {cookie, caller} = await createTestPerson(deps, {roles: ['hr-head'], unitId})
  const hr = (await serve(t, deps)).as(cookie)
  const {id} = await insertOfficialFromForm(deps, 1, unitNamed(treasuryOfficeName))
  const post = async (path: string, typed: Fields) =>
    hr.post(path, {...prefilledValues((await hr.getJson(path)).json().form), ...typed})
  async function openUnit(name: string, parentId: string) {
    const typed = {name, parentId, kind: 'group', ministry: 'กระทรวงการคลัง', since: '1/1/2570'}
    t.is((await hr.post('/personnel/units', typed)).status, 303)
    const units = deps.db.selectFrom('unit').select('id').where('name', '=', name).where('parentId', '=', parentId)
    return (await units.executeTakeFirstOrThrow()).id
  }
  const correct = (typed: Fields) => postOfficialCorrection(hr, id, typed)
  return {deps, hr, caller, id, post, openUnit, correct, treasury: unitNamed(treasuryOfficeName)}
}

test('the first appointment cannot be corrected to a date after the departure', async (t) => {
  const {correct} = await register(t)
  t.is((await correct({...left, statusSince: '1/10/2566'})).status, 303)
  t.regex((await correct({enteredOn: '1/10/2567'})).text, /id="f-enteredOn-error".*วันที่พ้นจากราชการต้องไม่อยู่ก่อนวันบรรจุ/s)
  t.is((await correct({enteredOn: '1/10/2557'})).status, 303)
})

test('an import rejects only the row whose first appointment would follow that person’s leave', async (t) => {
  const {deps, id, correct} = await register(t)
  await insertTestLeave(deps, id, ['sick', '2020-03-02', '2020-03-03'])
  const rows = [personnelWorkbookRow(1, {enteredOn: '2021-10-01'}), personnelWorkbookRow(2)]
  const report = await importOfficials(deps, await consoleCaller(deps), await buildPersonnelWorkbook(rows))
  t.like(report, {
    created: 1,
    refused: 1,
    problems: [{column: 'วันบรรจุ', problem: translator('th')('leave.problem.beforeEntry')}],
  })
  t.regex((await correct({enteredOn: '1/10/2564'})).text, /id="f-enteredOn-error"/)
  t.is((await correct({enteredOn: '1/10/2562'})).status, 303)
})

test('a departure that would cut approved leave short needs confirmation', async (t) => {
  const {deps, id, correct} = await register(t)
  await insertTestLeave(deps, id, ['vacation', '2027-02-01', '2027-02-05'])
  t.regex((await correct({...left, statusSince: '3/2/2570', confirmed: 'none'})).text, /ซึ่งจะอยู่นอกช่วงที่รับราชการ/)
  t.is((await correct({...left, statusSince: '8/2/2570', confirmed: 'none'})).status, 303)
})

test('leave that already overlaps becomes a task, and does not block a correction of the file', async (t) => {
  const {deps, id, caller, correct} = await register(t)
  await insertTestLeave(deps, id, ['personal', '2026-12-01', '2026-12-03'])
  await insertTestLeave(deps, id, ['personal', '2026-12-03', '2026-12-04'])
  t.is((await findViolations(deps.db, leaveWithinService, [id], deps.clock.today())).length, 1)
  t.is((await correct({enteredOn: '1/10/2557'})).status, 303)
  await scheduleJob(deps.db, {kind: 'invariants.check-all'})
  await runJobs(deps)
  t.regex(JSON.stringify(await collectTasks(deps, caller)), /leave\.problem\.overlap/)
})

test('the date of birth cannot be corrected to a date after an entry of the file', async (t) => {
  const {hr, id, correct} = await register(t)
  const degree = {educationLevel: 'primary', degree: 'ป.6', institution: 'โรงเรียน', validFrom: '1/3/2538'}
  t.is((await hr.post(`/personnel/officials/${id}/entries/education`, degree)).status, 303)
  t.regex((await correct({birthDate: '5/3/2539'})).text, /id="f-birthDate-error"/)
  t.is((await correct({birthDate: '5/3/2530'})).status, 303)
})

test('a merger cannot put two units of the same name under one parent', async (t) => {
  const {post, openUnit, treasury} = await register(t)
  const [one, other] = [await openUnit('กลุ่ม ก', treasury), await openUnit('กลุ่ม ข', treasury)]
  const namesake = await openUnit('งานธุรการ', one)
  await openUnit('งานธุรการ', other)
  const merge = () => post(`/personnel/units/${one}/merger`, {intoId: other, since: '10/1/2570'})
  t.regex((await merge()).text, /id="f-intoId-error"/)
  t.is((await post(`/personnel/units/${namesake}/closure`, {since: '5/1/2570'})).status, 303)
  t.is((await merge()).status, 303)
})

test('a former official cannot return to a unit that has been closed', async (t) => {
  const {post, openUnit, correct, treasury} = await register(t)
  const unitId = await openUnit('กลุ่ม ก', treasury)
  await correct({unitId, postingManner: 'change', postingSince: '2/1/2570', ...left, statusSince: '3/1/2570'})
  t.is((await post(`/personnel/units/${unitId}/closure`, {since: '5/1/2570'})).status, 303)
  const back = {status: 'ปฏิบัติราชการ', statusManner: 'change', statusSince: '10/1/2570'}
  t.is((await correct(back)).status, 409)
  t.is((await correct({...back, unitId: treasury, postingManner: 'change', postingSince: '10/1/2570'})).status, 303)
})
