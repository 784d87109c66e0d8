import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {setUpComplianceOffice} from '../law-office.ts'
import {changeOfficial, depsWithToday, insertCompliantOfficial, insertProvinceOrAgency} from '../support.ts'

const path = '/compliance/look-back'

test('the look-back page compares a past date’s results as stored at the time with results recalculated from today’s records', async (t) => {
  const {deps, hr, as, model, treasury, province} = await setUpComplianceOffice(t)
  const away = {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1}
  const excused = await insertCompliantOfficial(deps, treasury, away)
  const still = await insertCompliantOfficial(deps, treasury, away)
  await runComplianceCheck(depsWithToday(deps, '2027-01-10'))
  await changeOfficial(deps, excused, {absenceExcused: 1})
  const late = await insertCompliantOfficial(deps, treasury, away)
  const shown = async (view = '', by = hr) =>
    (await model(`${path}?day=10/1/2570&view=${view}`, by)).items.map((row: Record<string, string>) => [
      row.subjectId,
      row.knownThen,
      row.knownNow,
    ])
  t.deepEqual(await shown(), [
    [excused, 'breached', null],
    [still, 'breached', null],
  ])
  await hr.post(path, {day: '2027-01-10'})
  await runJobs(deps)
  t.deepEqual(await shown(), [
    [excused, 'breached', 'not-applicable'],
    [late, null, 'breached'],
  ])
  t.deepEqual(await shown('known-now'), [
    [still, 'breached', 'breached'],
    [late, null, 'breached'],
  ])
  t.deepEqual(await listHtmlValidationErrors((await hr.get(`${path}?day=2027-01-10`)).text), [])
  t.like(await model(`${path}?day=2027-01-09`), {hasThen: false, hasNow: false})
  const stranger = await as({roles: ['unit-head'], unitId: await insertProvinceOrAgency(deps, 'อื่น', province)})
  t.deepEqual(await shown('', stranger), [])
  t.is((await stranger.post(path, {day: '2027-01-10'})).status, 403)
  t.is((await hr.post(path, {day: '2027-01-15'})).status, 422)
  t.regex((await hr.get(`${path}?day=2027-01-15`)).text, /id="f-day-error"/)
})
