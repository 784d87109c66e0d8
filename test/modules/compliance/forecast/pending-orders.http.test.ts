import test, {type ExecutionContext} from 'ava'
import {calculateBreachForecast, runComplianceCheck} from '#modules/compliance'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {runJobs} from '#services/jobs'
import {insertTestCommittee, insertTestMember} from '../../../support/modules/committee/committees.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'

/** Sets up an office on 15 January 2570. `forecast` lists the dates of a rule's breaches in the next six months. */
async function office(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, official} = desk
  const setFile = (values: object) =>
    deps.db.updateTable('official').set(values).where('id', '=', official.id).execute()
  const forecast = async (rule: string) =>
    (await calculateBreachForecast(deps, '2027-07-15')).flatMap(({ruleId, breachedOn}) =>
      ruleId === `civil-service/${rule}` ? breachedOn : [],
    )
  return {...desk, setFile, forecast}
}

test('a forecast breach disappears once an issued order ends the official’s service before it', async (t) => {
  const {deps, setFile, page, inForce} = await office(t)
  await setFile({absentSince: '2027-01-10', absenceExcused: 0, noDisciplinaryCase: 1})
  await runComplianceCheck(deps)
  await ensureBreachForecastStored(deps)
  const shown = async () => (await page('/compliance/forecast?is.rule=civil-service/absence-over-15-days')).total
  t.is(await shown(), 1)
  await inForce({kind: 'move-out', effectiveOn: '20/1/2570'}, {otherOffice: 'จังหวัดนครพนม'})
  await runJobs(deps)
  t.is(await shown(), 0)
})

test('the forecast counts the vacancy that an issued order will cause on a committee', async (t) => {
  const {deps, province, official, forecast, inForce} = await office(t)
  const committeeId = await insertTestCommittee(deps, province, {kind: 'ocsc-subcommittee'})
  const seat = {capacity: 'elected', officialId: official.id, fromDay: '2026-10-01', toDay: '2028-09-30'}
  await insertTestMember(deps, committeeId, seat)
  t.deepEqual(await forecast('vacancy-filled-in-30-days'), [])
  await inForce({kind: 'move-out', effectiveOn: '1/2/2570'}, {otherOffice: 'จังหวัดนครพนม'})
  t.deepEqual(await forecast('vacancy-filled-in-30-days'), ['2027-03-04'])
})

test('the forecast counts an issued order on the result of a probation', async (t) => {
  const {setFile, forecast, inForce} = await office(t)
  await setFile({onProbationSince: '2026-06-01', probationEvaluations: 2})
  t.is((await forecast('probation-evaluated')).length, 1)
  await inForce({kind: 'probation-passed', effectiveOn: '1/2/2570'})
  t.deepEqual(await forecast('probation-evaluated'), [])
})
