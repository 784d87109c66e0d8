import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

/** Loads the compliance overview as the head of HR, in an office with these officials. */
async function overview(t: ExecutionContext, officials: Parameters<typeof insertCompliantOfficial>[2][]) {
  const deps = await testDeps(t)
  const unitId = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  for (const own of officials) await insertCompliantOfficial(deps, unitId, own)
  await runComplianceCheck(deps, {full: true})
  const client = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  return {model: (await client.getJson('/compliance')).json(), html: (await client.get('/compliance')).text}
}

test('rules that need action come first, sorted by number of breaches; the rest are collapsed and counted', async (t) => {
  const absent = {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1}
  const {model, html} = await overview(t, [{retiresOn: '2050-10-01'}, absent, absent])
  const ids = (rules: {id: string}[]) => rules.map(({id}) => id)
  t.deepEqual(ids(model.pressedRules), ['civil-service/absence-over-15-days', 'civil-service/retirement-date'])
  t.deepEqual([...ids(model.pressedRules), ...ids(model.calmRules)].sort(), ids(model.rules).sort())
  const folded = html.slice(html.indexOf('id="calm-rules"'))
  t.true(folded.includes(`<span class="count">${model.calmRules.length}</span>`))
  for (const {href} of model.calmRules) t.is(html.indexOf(`"${href}"`), html.lastIndexOf(`"${href}"`))
  t.false(folded.includes('"/compliance/rules/civil-service/retirement-date"'))
  t.is(model.calm, null)
})

test('the overview says so when no result needs action', async (t) => {
  const {model, html} = await overview(t, [{}])
  t.deepEqual([model.pressedRules, model.units], [[], []])
  t.true(html.includes('ขณะนี้ไม่มีเรื่องที่ต้องดำเนินการ'))
})
