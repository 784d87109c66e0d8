import test from 'ava'
import {modules} from '#app/modules.ts'
import {langs, translator} from '#core'
import {compliance, runComplianceCheck} from '#modules/compliance'
import {loadBuiltInRuleCatalogue} from '#modules/compliance/catalogue.ts'
import {collectTasks} from '#services/tasks'
import {serve, testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

test('a record’s page shows its compliance results, with those that need action first', async (t) => {
  const deps = await testDeps(t)
  const unit = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  await runComplianceCheck(deps, {full: true})
  const hr = await createTestPerson(deps, {roles: ['hr-head'], unitId: unit})
  const [panel] = (await compliance.panels?.(deps, hr.caller, {subject: 'Official', id}, 'th')) ?? []
  const model = panel?.model as {lines: {outcome: string; said: string; href: string}[]; open: number; others: number}
  t.deepEqual(
    model.lines.map(({outcome}) => outcome),
    ['breached', 'met', 'met'],
  )
  t.like(model, {open: 1, others: 1})
  t.regex(model.lines[0]?.said ?? '', /เกิน 15 วัน/)
  const [open = '', folded = ''] = deps.render(panel?.view ?? '', model, 'th').split('<details')
  t.true(open.includes('ไม่เป็นไปตามเกณฑ์'))
  t.false(open.includes('law-met'))
  t.regex(folded, /เป็นไปตามเกณฑ์ 2 รายการ.*law-met.*law-met/s)
})

test('the compliance panel is hidden from a user who may not read the record', async (t) => {
  const deps = await testDeps(t)
  const unit = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const id = await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  const other = await createTestPerson(deps, {roles: ['administrator'], unitId: unit})
  t.deepEqual(await compliance.panels?.(deps, other.caller, {subject: 'Official', id}, 'th'), [])
})

test('the Today page counts only the breaches without a deadline within the user’s scope', async (t) => {
  const deps = await testDeps(t)
  const province = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const here = await insertProvinceOrAgency(deps, 'หน่วย ก', province)
  const there = await insertProvinceOrAgency(deps, 'หน่วย ข', province)
  for (const unit of [here, there, there])
    await insertCompliantOfficial(deps, unit, {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1})
  await insertCompliantOfficial(deps, here, {onProbationSince: '2026-06-15'})
  await runComplianceCheck(deps, {full: true})
  const counts = async (roles: Parameters<typeof createTestPerson>[1]) =>
    (await collectTasks(deps, (await createTestPerson(deps, roles)).caller, {modules: [compliance]})).flatMap(
      ({count}) => count ?? [],
    )
  t.deepEqual(await counts({roles: ['hr-head'], unitId: province}), [3])
  t.deepEqual(await counts({roles: ['hr-officer'], unitId: here}), [1])
  t.deepEqual(await counts({roles: ['administrator']}), [])
  t.deepEqual(await counts({}), [])
})

test('the menu links to compliance only for users who may see other people’s results', async (t) => {
  const deps = await testDeps(t)
  const unit = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const official = await insertCompliantOfficial(deps, unit)
  const client = await serve(t, deps)
  const shows = async (who: Parameters<typeof createTestPerson>[1]) =>
    (await client.as((await createTestPerson(deps, who)).cookie).get('/compliance')).text.includes(
      'class="rail-link" href="/compliance"',
    )
  t.true(await shows({roles: ['hr-head'], unitId: unit}))
  t.true(await shows({roles: ['governor'], unitId: unit}))
  t.false(await shows({roles: ['administrator'], unitId: unit}))
  t.false(await shows({officialId: official}))
})

test('every authority and parameter in the rule library has a label in both languages', (t) => {
  for (const lang of langs) {
    const say = translator(lang)
    for (const rule of loadBuiltInRuleCatalogue({modules}).rules.values()) {
      t.truthy(say(`compliance.authority.${rule.id.split('/')[0]}`))
      for (const version of rule.versions)
        for (const name of Object.keys(version.parameters)) t.truthy(say(`compliance.parameter.${name}`))
    }
  }
})
