import test, {type ExecutionContext} from 'ava'
import {findAllViolations, transact} from '#core'
import {changeSettings, readSetting, settingKeys, settings} from '#services/settings'
import {serve, testDeps} from '../../support/app.ts'
import {consoleCaller} from '../../support/console.ts'
import {extractFieldError} from '../../support/modules/personnel/hr-papers.ts'
import {createTestPerson} from '../../support/people.ts'

async function setUp(t: ExecutionContext) {
  const deps = await testDeps(t, {modules: [settings]})
  const client = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  async function change(key: string, fields: Record<string, string>) {
    const {text} = await client.get(`/settings/${key}`)
    const version = /name="version" value="(\d+)"/.exec(text)?.[1] ?? '0'
    return client.post(`/settings/${key}`, {reason: 'ทดลอง', version, ...fields})
  }
  return {deps, change}
}

test('no records can begin on a future date, and the error appears together with the others', async (t) => {
  const {deps, change} = await setUp(t)
  for (const key of settingKeys.filter((each) => each.startsWith('records.'))) {
    const refused = await change(key, {value: '16/1/2570', reason: ''})
    t.regex(extractFieldError(refused, 'value'), /ยังมาไม่ถึง/, key)
    t.truthy(extractFieldError(refused, 'reason'))
    t.is((await change(key, {value: '15/1/2570'})).status, 303)
  }
  const caller = await consoleCaller(deps)
  await t.throwsAsync(transact(deps, caller, (tx) => changeSettings(tx, 'ทดลอง', {'records.office': '2027-01-16'})))
  t.is(await readSetting(deps.db, 'records.office', '2027-01-15'), '2027-01-15')
})

test('a future start of the records is accepted if the setting applies only from that date', async (t) => {
  const {change} = await setUp(t)
  t.is((await change('records.audit', {value: '1/10/2570', from: '30/9/2570'})).status, 422)
  t.is((await change('records.audit', {value: '1/10/2570', from: '1/10/2570'})).status, 303)
})

test('a stored future start of the records is reported until it is corrected', async (t) => {
  const {deps, change} = await setUp(t)
  const unchecked = {...deps, invariants: []}
  await transact(unchecked, await consoleCaller(deps), (tx) =>
    changeSettings(tx, 'เดิม', {'records.audit': '2028-01-01'}),
  )
  const listViolating = async () => (await findAllViolations(deps.db, deps.invariants, '2027-01-15')).map(({id}) => id)
  t.deepEqual(await listViolating(), ['records.audit'])
  t.is((await change('records.audit', {value: '1/10/2569'})).status, 303)
  t.deepEqual(await listViolating(), [])
})

test('a period cannot exceed the period that limits it, whichever of the two is changed', async (t) => {
  const {change} = await setUp(t)
  t.is((await change('sessions.absoluteHours', {value: '4'})).status, 303)
  t.regex(
    extractFieldError(await change('sessions.idleHours', {value: '5'}), 'value'),
    /^“[ก-๙ ]+” ต้องไม่ยาวกว่า “[ก-๙ ]+”/,
  )
  t.is((await change('sessions.idleHours', {value: '4'})).status, 303)
  t.is((await change('sessions.absoluteHours', {value: '3'})).status, 422)
  t.is((await change('audit.tort.rulingYears', {value: '11'})).status, 422)
  t.is((await change('audit.tort.occurredYears', {value: '12', to: '31/1/2570'})).status, 303)
  t.is((await change('audit.tort.rulingYears', {value: '11'})).status, 422, 'the longer limit ends in January')
  t.is((await change('audit.tort.rulingYears', {value: '11', to: '31/1/2570'})).status, 303)
})
