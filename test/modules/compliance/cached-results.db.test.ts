import test from 'ava'
import {cached} from '#core'
import {seedExampleProvince} from '#example'
import {demoPeople} from '#example/people.ts'
import {runComplianceCheck} from '#modules/compliance'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import type {ResultCount} from '#modules/compliance/result.ts'
import {countVisibleResults, loadCachedResultCounts} from '#modules/compliance/result-counts.store.ts'
import {buildVisibleResultsCondition} from '#modules/compliance/visible-results.store.ts'
import {loadActorByUsername} from '#services/accounts'
import {testDeps} from '../../support/app.ts'
import {createSeededTestDeps} from '../../support/example.ts'
import {changeOfficial, depsWithToday, insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

test('a check that changes no result does not invalidate the cached results and forecast', async (t) => {
  const deps = depsWithToday(await testDeps(t), '2026-09-15')
  const id = await insertCompliantOfficial(deps, await insertProvinceOrAgency(deps, 'จังหวัดทดสอบ'), {
    absentSince: '2026-09-10',
    absenceExcused: 0,
  })
  await runComplianceCheck(deps)
  await ensureBreachForecastStored(deps, null, {})
  const read = cached(async (db) => ({
    results: await db.selectFrom('ruleResult').selectAll().execute(),
    forecast: await db.selectFrom('ruleForecast').selectAll().where('subjectId', '=', id).execute(),
  }))
  const before = await read(deps.db)
  await changeOfficial(deps, id, {phone: '021234567'})
  t.true((await runComplianceCheck(deps)).judged > 0)
  t.is(await read(deps.db), before)
  await changeOfficial(deps, id, {firstName: 'สมปอง'})
  await runComplianceCheck(deps)
  t.regex((await read(deps.db)).forecast[0]?.label ?? '', /สมปอง/)
})

test('the shared cached counts match the results that each user may list', async (t) => {
  const deps = await createSeededTestDeps(t, seedExampleProvince)
  const {db} = deps
  function added(counts: readonly ResultCount[]) {
    const sums: Record<string, number> = {}
    for (const {subject, ruleId, unitId, outcome, missed, count} of counts) {
      const key = [subject, ruleId, unitId, outcome, missed].join()
      sums[key] = (sums[key] ?? 0) + count
    }
    return sums
  }
  const sizes = new Set<number>()
  for (const {account} of demoPeople) {
    const ability = await deps.abilityOf(await loadActorByUsername(deps, account))
    const listed = await loadCachedResultCounts(db, buildVisibleResultsCondition(db, deps, ability))
    t.deepEqual(added(await countVisibleResults(db, deps, ability)), added(listed), account)
    const among = ['breached', 'met', 'not-applicable'] as const
    const some = listed.filter(({outcome}) => among.some((each) => each === outcome))
    t.deepEqual(added(await countVisibleResults(db, deps, ability, among)), added(some), account)
    sizes.add(listed.filter(({subject}) => subject === 'official').length)
  }
  t.true(sizes.size > 3, 'their reaches differ')
})
