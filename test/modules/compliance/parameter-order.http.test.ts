import test, {type ExecutionContext} from 'ava'
import {modules} from '#app/modules.ts'
import {findAllViolations} from '#core'
import {newId} from '#lib'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {ascendingParameters} from '#modules/compliance/parameter-order.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {setUpComplianceOffice} from './law-office.ts'

/** As shipped, a probation lasts 6 months, 9 if it is extended, and 12 in all. */
const rule = '/compliance/rules/civil-service/probation-evaluated'
const reason = 'ตามมติ'
const outOfOrder = /ต้องไม่เกิน “/

async function setUpProbationRule(t: ExecutionContext) {
  const office = await setUpComplianceOffice(t)
  async function set(name: string, typed: Record<string, string>) {
    const path = `${rule}/parameters/${name}`
    const {version} = (await office.model(path)).form
    return office.hr.post(path, {version: String(version), reason, ...typed})
  }
  const changeLaw = (typed: Record<string, string>) =>
    office.send(`${rule}/numbers`, {fromDay: '1/3/2570', reason, ...typed})
  return {...office, set, changeLaw}
}

test('every parameter with a declared order exists in its rule, and the shipped values are in order', async (t) => {
  const {rules} = loadBuiltInRuleCatalogue({modules})
  for (const [id, chains] of Object.entries(ascendingParameters))
    for (const name of chains.flat()) t.is(typeof rules.get(id)?.versions.at(-1)?.parameters[name], 'number', name)
  const {deps} = await setUpComplianceOffice(t)
  const invariants = deps.invariants.filter(({name}) => name === 'compliance.parameter-order')
  t.deepEqual([invariants.length, await findAllViolations(deps.db, invariants, '2027-01-15')], [1, []])
})

test('an office’s period cannot exceed its total, and the error appears with the form’s other errors', async (t) => {
  const {hr, model} = await setUpProbationRule(t)
  const path = `${rule}/numbers`
  const values = prefilledValues((await model(path)).form) as Record<string, string>
  const typed = {source: 'office', fromDay: '15/1/2570', 'number-months': '8', 'number-monthsInAll': '7'}
  const refused = await sendWithScan(hr, path, {...values, ...typed, reason: ''}, [])
  t.is(refused.status, 422)
  for (const name of ['reason', 'number-monthsInAll']) t.true(refused.text.includes(`href="#f-${name}"`), name)
  const ordered = {...values, ...typed, reason, 'number-monthsExtended': '8', 'number-monthsInAll': '8'}
  t.is((await sendWithScan(hr, path, ordered, [])).status, 303)
})

test('a value is checked on every day of its period, also after another value has ended or is withdrawn', async (t) => {
  const {set} = await setUpProbationRule(t)
  t.is((await set('monthsExtended', {value: '11', to: '31/3/2570'})).status, 303)
  const refused = await set('months', {value: '10'})
  t.is(refused.status, 422)
  t.regex(refused.text, /1 เม\.ย\. 2570.*ต้องไม่เกิน “/)
  t.is((await set('months', {value: '10', to: '31/3/2570'})).status, 303)
  t.regex((await set('monthsExtended', {shipped: 'on'})).text, outOfOrder)
  t.is((await set('months', {shipped: 'on'})).status, 303)
  t.is((await set('monthsExtended', {shipped: 'on'})).status, 303)
})

test('a rule change is checked against the office’s values, and counts before it is approved', async (t) => {
  const {set, changeLaw, save} = await setUpProbationRule(t)
  t.is((await set('months', {value: '8'})).status, 303)
  t.regex((await changeLaw({'number-monthsExtended': '7'})).text, outOfOrder)
  const change = (await changeLaw({'number-monthsExtended': '8'})).location?.replace(/\?.*/, '')
  t.regex((await set('months', {value: '9'})).text, outOfOrder)
  await save(`${change}/withdrawal`)
  t.is((await set('months', {value: '9'})).status, 303)
})

test('a rule change cannot be revoked while an office’s value depends on it', async (t) => {
  const {set, changeLaw, approve, send} = await setUpProbationRule(t)
  const change = (await changeLaw({'number-monthsExtended': '11'})).location?.replace(/\?.*/, '') ?? ''
  t.regex((await set('months', {value: '10', from: '1/3/2570'})).text, outOfOrder, 'it may never be approved')
  await approve(change)
  t.is((await set('months', {value: '10', from: '1/3/2570'})).status, 303)
  t.regex((await send(`${change}/revocation`, {reason})).text, outOfOrder)
  t.is((await set('months', {shipped: 'on', from: '1/3/2570'})).status, 303)
  t.is((await send(`${change}/revocation`, {reason})).status, 303)
})

test('stored values that are out of order are reported until they are corrected, and block no other value', async (t) => {
  const {deps, set} = await setUpProbationRule(t)
  await set('months', {value: '8'})
  await writeFixtureInTransaction(deps, async (db) => {
    const row = await db.selectFrom('officeParameter').selectAll().executeTakeFirstOrThrow()
    const earlier = {...row, id: newId(), value: '10', fromDay: '2026-10-01', version: 2}
    await db.insertInto('officeParameter').values(earlier).execute()
  })
  const count = async () => (await findAllViolations(deps.db, deps.invariants, '2027-01-15')).length
  t.is(await count(), 1)
  t.is((await set('evaluations', {value: '3'})).status, 303)
  t.regex((await set('months', {value: '11'})).text, outOfOrder)
  t.is((await set('months', {value: '9'})).status, 303)
  t.is(await count(), 0)
})
