import test from 'ava'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {readListedResults} from '../../support/modules/compliance/results.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {createTestPerson} from '../../support/people.ts'
import {insertProvinceOrAgency} from './support.ts'

test('a long absence entered in a personnel file is reported as a breach, until HR records the disciplinary action', async (t) => {
  const deps = await testDeps(t)
  const province = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const treasury = await insertProvinceOrAgency(deps, 'สำนักงานคลังจังหวัดมุกดาหาร', province)
  const {id: officialId} = await insertOfficialFromForm(deps, 1, treasury, {surname: 'ขาดงาน'})
  const {cookie} = await createTestPerson(deps, {roles: ['hr-head'], unitId: province})
  const hr = (await serve(t, deps)).as(cookie)
  const listBreaches = () =>
    readListedResults(hr, '/compliance/results?outcome=breached&rule=civil-service/absence-over-15-days')
  async function enterAndCheck(fields: Record<string, string>) {
    t.is((await postOfficialCorrection(hr, officialId, fields)).status, 303)
    await runJobs(deps)
  }
  t.deepEqual(await listBreaches(), [])

  await enterAndCheck({absentSince: '1/12/2569', absenceExcused: 'no', noDisciplinaryCase: 'yes'})
  const [breach, ...others] = await listBreaches()
  if (!breach) return t.fail('no breach is listed')
  t.deepEqual([breach.record.id, others], [officialId, []])
  t.regex((await hr.get(breach.href)).text, /เกิน 15 วัน แต่ยังไม่มีการดำเนินการทางวินัย/)
  const {mend} = (await hr.getJson(breach.href)).json()
  t.regex((await hr.get(mend.href)).text, /name="disciplinaryCaseOpenedOn"/)

  await enterAndCheck({disciplinaryCaseOpenedOn: '14/1/2570'})
  t.deepEqual(await listBreaches(), [])
  t.is((await hr.getJson(breach.href)).json().outcome, 'met')
})
