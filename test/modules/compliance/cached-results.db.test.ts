import test from 'ava'
import {cached, insertMany, SqlCondition} from '#core'
import {seedExampleProvince} from '#example'
import {demoPeople} from '#example/people.ts'
import {newId, pluckIds} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {countBreachesByDateRange} from '#modules/compliance/cards.store.ts'
import {countVisibleCurrentResults, loadCachedResultCounts} from '#modules/compliance/current-counts.store.ts'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {saveChangedRuleResults} from '#modules/compliance/result.store.ts'
import {type ResultCount, resultNeedsAction} from '#modules/compliance/result.ts'
import {countVisibleResults} from '#modules/compliance/result-counts.store.ts'
import {listResults} from '#modules/compliance/result-list.store.ts'
import {countStatementResults} from '#modules/compliance/statement/statement.store.ts'
import {countVisibleUrgentResults, listOpenBreaches} from '#modules/compliance/urgent-counts.store.ts'
import {buildRecordLookupCondition, buildVisibleResultsCondition} from '#modules/compliance/visible-results.store.ts'
import {loadActorByUsername} from '#services/accounts'
import {fiscalYearOf} from '#thai'
import {testDeps} from '../../support/app.ts'
import {createSeededTestDeps} from '../../support/example.ts'
import {changeOfficial, depsWithToday, insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

test('a check that changes no result does not invalidate the cached results', async (t) => {
  const deps = depsWithToday(await testDeps(t), '2026-09-15')
  const id = await insertCompliantOfficial(deps, await insertProvinceOrAgency(deps, 'จังหวัดทดสอบ'), {
    absentSince: '2026-09-10',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  await runComplianceCheck(deps)
  await ensureBreachForecastStored(deps, null, {})
  const read = cached((db) => db.selectFrom('ruleResult').selectAll().execute())
  const before = await read(deps.db)
  await changeOfficial(deps, id, {phone: '021234567'})
  t.true((await runComplianceCheck(deps)).judged > 0)
  t.is(await read(deps.db), before)
  await changeOfficial(deps, id, {firstName: 'สมปอง'})
  await runComplianceCheck(deps)
  t.regex((await read(deps.db))[0]?.label ?? '', /สมปอง/)
})

function added(counts: readonly ResultCount[]) {
  const sums: Record<string, number> = {}
  for (const {subject, ruleId, unitId, outcome, missed, count} of counts) {
    const key = [subject, ruleId, unitId, outcome, missed].join()
    sums[key] = (sums[key] ?? 0) + count
  }
  return sums
}

test('the shared cached counts match the results that each user may list', async (t) => {
  const deps = await createSeededTestDeps(t, seedExampleProvince)
  const {db} = deps
  const sizes = new Set<number>()
  const seesFinished = new Set<boolean>()
  for (const {account} of demoPeople) {
    const ability = await deps.abilityOf(await loadActorByUsername(deps, account))
    const listed = await loadCachedResultCounts(db, buildVisibleResultsCondition(db, deps, ability))
    t.deepEqual(added(await countVisibleResults(db, deps, ability)), added(listed), account)
    const outcomes = ['breached', 'due'] as const
    const some = listed.filter(({outcome}) => outcomes.some((each) => each === outcome))
    t.deepEqual(added(await countVisibleUrgentResults(db, deps, ability, {outcomes})), added(some), account)
    const rows = await db
      .selectFrom('ruleResult')
      .selectAll()
      .where(buildVisibleResultsCondition(db, deps, ability))
      .execute()
    const problems = rows.filter(({outcome}) => outcome === 'breached' || outcome === 'undecided')
    const open = await countVisibleUrgentResults(db, deps, ability, {
      outcomes: ['breached', 'undecided'],
      progress: 'open',
    })
    t.deepEqual(added(open), added(problems.filter(resultNeedsAction).map((row) => ({...row, count: 1}))), account)
    seesFinished.add(!problems.every(resultNeedsAction))
    sizes.add(listed.filter(({subject}) => subject === 'official').length)
  }
  t.true(sizes.size > 3, 'their reaches differ')
  t.is(seesFinished.size, 2, 'only some users see a finished breach')
})

test('counts of many results leave out the records that a user may not read, and deleted records', async (t) => {
  const deps = await createSeededTestDeps(t, seedExampleProvince)
  const {db} = deps
  const today = deps.clock.today()
  // This rule is checked for two subjects: complaints, and the matters of the centre.
  const ruleId = 'interior/complaint-routed'
  const ofCentre = db.selectFrom('ruleResult').selectAll().where('subject', '=', 'centre-matter')
  const first = await ofCentre.where('ruleId', '=', ruleId).executeTakeFirstOrThrow()
  // Hidden results are subtracted from the totals only if a subject has more than 500 results.
  const many = Array.from({length: 501}, (_, at) => ({...first, id: newId(), occurrence: String(at)}))
  const ofDeletedRecord = {...first, id: newId(), subjectId: newId()}
  const foundLater = {...first, id: newId(), occurrence: 'later', asOf: '2099-01-01', countsOn: null, dueOn: today}
  await db.transaction().execute((writer) => insertMany(writer, 'ruleResult', [...many, ofDeletedRecord, foundLater]))
  const never = new SqlCondition('1 = 0')
  const countStatement = (among: SqlCondition) =>
    countStatementResults(db, among, fiscalYearOf(today), today, 'standing', 'unit_id', never, never)
  const subjectsOfRule = new Set<string>()
  const seesRule = new Set<boolean>()
  for (const {account} of demoPeople) {
    const ability = await deps.abilityOf(await loadActorByUsername(deps, account))
    const visible = buildVisibleResultsCondition(db, deps, ability)
    const listed = await loadCachedResultCounts(db, visible)
    t.deepEqual(added(await countVisibleCurrentResults(db, deps, ability)), added(listed), account)
    const ofRule = listed.filter((each) => each.ruleId === ruleId)
    t.deepEqual(added(await countVisibleCurrentResults(db, deps, ability, {ruleId})), added(ofRule), account)
    const found = new SqlCondition(`as_of <= ? and ${visible.text}`, [today, ...visible.values])
    const counted = await countVisibleCurrentResults(db, deps, ability, {foundBy: today})
    t.deepEqual(added(counted), added(await loadCachedResultCounts(db, found)), account)
    const lookups = buildRecordLookupCondition(db, deps, ability)
    t.deepEqual(await countStatement(lookups), await countStatement(visible), account)
    for (const {subject} of ofRule) subjectsOfRule.add(subject)
    seesRule.add(ofRule.some(({count}) => count > 500))
  }
  t.is(seesRule.size, 2, 'only some users may read the record with many results')
  t.is(subjectsOfRule.size, 2)
})

test('the trend and the list of breaches match the results that each user may see', async (t) => {
  const deps = await createSeededTestDeps(t, seedExampleProvince)
  const {db} = deps
  const breaches = db.selectFrom('ruleResult').where('outcome', '=', 'breached').where('missed', 'is', null)
  // Users who may see more than 500 results get the counts of officials from the counts that all users share.
  const first = await breaches.selectAll().where('subject', '=', 'official').executeTakeFirstOrThrow()
  const many = Array.from({length: 501}, (_, at) => ({
    ...first,
    id: newId(),
    occurrence: String(at),
    asOf: `2026-12-0${1 + (at % 3)}`,
  }))
  const other = await breaches.selectAll().where('subject', '<>', 'official').executeTakeFirstOrThrow()
  const resolved = {added: [], differing: new Map(), gone: [first.id, other.id]}
  await db.transaction().execute(async (writer) => {
    await insertMany(writer, 'ruleResult', many)
    await saveChangedRuleResults(writer, resolved, {asOf: deps.clock.today(), now: deps.clock.now()})
  })
  const after = '2000-01-01'
  const seesMany = new Set<boolean>()
  const seesEnded = new Set<boolean>()
  for (const {account} of demoPeople) {
    const ability = await deps.abilityOf(await loadActorByUsername(deps, account))
    const visible = buildVisibleResultsCondition(db, deps, ability)
    const current = await breaches.select('asOf').where(visible).execute()
    const ended = await db
      .selectFrom('ruleResultPast as ruleResult')
      .select(['asOf', 'endedOn'])
      .where('outcome', '=', 'breached')
      .where('missed', 'is', null)
      .where(visible)
      .execute()
    const spans = await countBreachesByDateRange(db, deps, ability, after)
    t.deepEqual(
      spans.flatMap(({asOf, endedOn, count}) => Array(Number(count)).fill(`${asOf} ${endedOn}`)).sort(),
      [...current.map(({asOf}) => `${asOf} null`), ...ended.map(({asOf, endedOn}) => `${asOf} ${endedOn}`)].sort(),
      account,
    )
    const counts = await countVisibleUrgentResults(db, deps, ability, {outcomes: ['breached'], progress: 'open'})
    for (const missed of ['yes', 'no'] as const) {
      const filter = {outcome: 'breached', missed, progress: 'open'} as const
      const expected = await listResults(db, visible, filter, {from: null, limit: 1000})
      t.deepEqual(
        pluckIds(await listOpenBreaches(db, deps, ability, {counts, missed, limit: 1000})),
        pluckIds(expected),
        account,
      )
    }
    seesMany.add(current.length > 500)
    seesEnded.add(ended.length > 0)
  }
  t.is(seesMany.size, 2, 'only some users see the many breaches')
  t.is(seesEnded.size, 2, 'only some users see an ended breach')
})
