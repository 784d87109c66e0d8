import test from 'ava'
import {cached} from '#core'
import {checkAll} from '#modules/compliance'
import {makeForecast} from '#modules/compliance/forecast/make-forecast.ts'
import {testDeps} from '../../support/app.ts'
import {changeOfficial, officialIn, onDay, unitIn} from './support.ts'

test('a check that finds the same leaves results and forecast in the cache', async (t) => {
  const deps = onDay(await testDeps(t), '2026-09-15')
  const id = await officialIn(deps, await unitIn(deps, 'จังหวัดทดสอบ'), {
    absentSince: '2026-09-10',
    absenceExcused: 0,
  })
  await checkAll(deps)
  await makeForecast(deps, null, {})
  const read = cached(async (db) => ({
    results: await db.selectFrom('ruleResult').selectAll().execute(),
    forecast: await db.selectFrom('ruleForecast').selectAll().where('subjectId', '=', id).execute(),
  }))
  const before = await read(deps.db)
  await changeOfficial(deps, id, {phone: '021234567'})
  t.true((await checkAll(deps)).judged > 0)
  t.is(await read(deps.db), before)
  await changeOfficial(deps, id, {firstName: 'สมปอง'})
  await checkAll(deps)
  t.regex((await read(deps.db)).forecast[0]?.label ?? '', /สมปอง/)
})
