import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {resolveParameterPeriods} from '#modules/compliance/office-parameter.ts'
import type {OfficeParameterTable} from '#modules/compliance/tables.ts'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {depsWithToday, insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

const probation = 'civil-service/probation-evaluated'
const path = `/compliance/rules/${probation}/parameters/months`
const why = 'ตามหนังสือจังหวัด ที่ มห 0017.2/ว 12'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t)
  const province = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const treasury = await insertProvinceOrAgency(deps, 'สำนักงานคลังจังหวัดมุกดาหาร', province)
  const client = await serve(t, deps)
  const keeper = await createTestPerson(deps, {roles: ['hr-head'], unitId: province, name: 'นางสาวสุดา ใจดี'})
  return {deps, province, treasury, client, keeper}
}

const said = (from: string, to: string | null, value: string | null, version: number): OfficeParameterTable => ({
  id: String(version),
  ruleId: probation,
  name: 'months',
  value,
  fromDay: from,
  toDay: to,
  setBy: null,
  setByName: 'x',
  setAt: '',
  reason: 'y',
  version,
})

test('where the periods of a parameter’s values overlap, the most recently entered value applies, and older values apply outside its period', (t) => {
  const rows = [
    said('2027-01-01', null, '8', 1),
    said('2027-03-01', '2027-03-31', '7', 2),
    said('2027-06-01', null, null, 3),
  ]
  t.deepEqual(
    resolveParameterPeriods(rows).map(({value, from, to}) => [value, from, to]),
    [
      [8, '2027-01-01', '2027-02-28'],
      [7, '2027-03-01', '2027-03-31'],
      [8, '2027-04-01', '2027-05-31'],
    ],
  )
})

test('an office-defined value applies from its start date, and a probation that began earlier keeps the old value', async (t) => {
  const {deps, treasury, client, keeper} = await office(t)
  const before = await insertCompliantOfficial(deps, treasury, {onProbationSince: '2027-01-10'})
  const after = await insertCompliantOfficial(deps, treasury, {onProbationSince: '2027-02-01'})
  await runComplianceCheck(depsWithToday(deps, '2027-02-01'), {full: true})
  const sent = await client.as(keeper.cookie).post(path, {value: '8', reason: why, version: '0'})
  t.is(sent.status, 303)
  t.deepEqual(
    (await runJobs(depsWithToday(deps, '2027-02-01'))).map(({kind}) => kind),
    ['compliance.check'],
  )
  const dueOf = (id: string) =>
    deps.db
      .selectFrom('ruleResult')
      .select(['dueOn', 'grounds'])
      .where('subjectId', '=', id)
      .where('ruleId', '=', probation)
      .executeTakeFirstOrThrow()
  t.is((await dueOf(before)).dueOn, '2027-07-10')
  t.is((await dueOf(after)).dueOn, '2027-10-01')
  t.is(JSON.parse((await dueOf(after)).grounds).parameters.months, 8)
  const [past] = await deps.db
    .selectFrom('ruleResultPast')
    .select(['dueOn', 'grounds'])
    .where('subjectId', '=', after)
    .where('ruleId', '=', probation)
    .execute()
  t.is(past?.dueOn, '2027-08-01')
  t.is(JSON.parse(past?.grounds ?? '{}').parameters.months, 6)
})

test('the page shows the office-defined value, who set it and why, the default and its certainty', async (t) => {
  const {client, keeper} = await office(t)
  const hr = client.as(keeper.cookie)
  t.like((await hr.getJson(path)).json(), {value: '6', own: false, can: {set: true}, total: 0})
  await hr.post(path, {value: '๘', reason: why, version: '0'})
  const model = (await hr.getJson(path)).json()
  t.like(model, {value: '8', shipped: '6', own: true, since: '2027-01-15', who: 'นางสาวสุดา ใจดี', why, total: 1})
  t.is(model.citation.certainty, 'recalled')
  const rule = (await hr.getJson(`/compliance/rules/${probation}`)).json()
  const months = rule.versions[0].parameters.find(({name}: {name: string}) => name === 'months')
  t.like(months, {value: '8', own: true, shipped: '6'})
})

test('a parameter can be reset to its default', async (t) => {
  const {client, keeper} = await office(t)
  const hr = client.as(keeper.cookie)
  await hr.post(path, {value: '8', reason: why, version: '0'})
  t.is((await hr.post(path, {shipped: 'yes', value: '', reason: why, version: '1'})).status, 303)
  t.like((await hr.getJson(path)).json(), {value: '6', own: false, total: 2})
})

test('only the province-wide head of HR can set an HR rule’s parameter, and everyone can read it', async (t) => {
  const {deps, province, treasury, client} = await office(t)
  const sent = {value: '8', reason: why, version: '0'}
  const others = [
    await createTestPerson(deps, {roles: ['hr-head'], unitId: treasury}),
    await createTestPerson(deps, {roles: ['hr-officer'], unitId: province}),
    await createTestPerson(deps, {roles: ['administrator'], unitId: province}),
    await createTestPerson(deps, {roles: ['governor'], unitId: province}),
    await createTestPerson(deps, {}),
  ]
  for (const {cookie} of others) {
    t.like((await client.as(cookie).getJson(path)).json(), {value: '6', form: null, can: {set: false}})
    t.is((await client.as(cookie).postJson(path, sent)).status, 403)
  }
  t.deepEqual(await deps.db.selectFrom('officeParameter').select('id').execute(), [])
})

test('an invalid value, a past date and a missing reason are rejected, and the input is kept', async (t) => {
  const {client, keeper} = await office(t)
  const hr = client.as(keeper.cookie)
  const wrong = await hr.post(path, {value: '0', from: '31/2/2570', reason: '', version: '0'})
  t.is(wrong.status, 422)
  for (const field of ['f-value', 'f-from', 'f-reason']) t.true(wrong.text.includes(`href="#${field}"`), field)
  t.true(wrong.text.includes('31/2/2570'))
  t.is((await hr.post(path, {value: '8', from: '14/1/2570', reason: why, version: '0'})).status, 422)
  t.is((await hr.post(path, {value: '', reason: why, version: '0'})).status, 422)
})

test('two users who set a parameter at once do not overwrite each other', async (t) => {
  const {deps, client, keeper} = await office(t)
  const hr = client.as(keeper.cookie)
  t.is((await hr.post(path, {value: '8', reason: why, version: '0'})).status, 303)
  const late = await hr.post(path, {value: '9', reason: why, version: '0'})
  t.is(late.status, 409)
  t.true(late.text.includes('value="9"'))
  const rows = await deps.db.selectFrom('officeParameter').select('value').execute()
  t.deepEqual(rows, [{value: '8'}])
})

test('setting a parameter records the old and new values in the audit trail', async (t) => {
  const {deps, client, keeper} = await office(t)
  await client.as(keeper.cookie).post(path, {value: '8', reason: why, version: '0'})
  const event = await deps.db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['event.actor', 'eventPayload.body'])
    .where('event.type', '=', 'compliance.parameter.set')
    .executeTakeFirstOrThrow()
  t.is(event.actor, 'นางสาวสุดา ใจดี')
  t.like(JSON.parse(event.body), {before: {value: 6}, after: {value: 8, own: true, from: '2027-01-15'}, reason: why})
})
