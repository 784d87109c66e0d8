import test from 'ava'
import * as fc from 'fast-check'
import type {Deps} from '#core'
import type {RuleSubject} from '#core/rules'
import {newId} from '#lib'
import {calculateBreachForecast, runComplianceCheck} from '#modules/compliance'
import {listRulesOfSubject} from '#modules/compliance/catalogue.ts'
import {prepareComplianceCheck} from '#modules/compliance/check.ts'
import {loadFactsForCheck} from '#modules/compliance/check-steps.ts'
import {evaluateRecords} from '#modules/compliance/evaluate-records.ts'
import {listVisibleForecast} from '#modules/compliance/forecast/forecast.page.ts'
import {ensureBreachForecastStored} from '#modules/compliance/forecast/make-forecast.ts'
import {predictBreaches, predictRecordFactsByPeriod} from '#modules/compliance/forecast/predict-breaches.ts'
import {buildResultViewContext} from '#modules/compliance/result-view.ts'
import {listRuleSubjects, secretRuleSubjectNames} from '#modules/compliance/rule-subject.ts'
import {leftServiceStatus} from '#modules/personnel/official/official-status.ts'
import {loadActorByUsername} from '#services/accounts'
import {runJobs} from '#services/jobs'
import {addDays} from '#thai'
import {testDeps} from '../../../support/app.ts'
import {onceOf} from '../../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {rowText} from '../../../support/pages/list-rows.ts'
import {absenceRuleId, setUpComplianceOffice} from '../law-office.ts'
import {changeOfficial, depsWithToday, insertCompliantOfficial, insertProvinceOrAgency} from '../support.ts'

const once = onceOf(test)
const path = '/compliance/forecast'
const keyOf = (row: {subjectId: string; ruleId: string}) => `${row.subjectId} ${row.ruleId}`

once(
  'for any rule and any change of facts, the forecast gives the first date on which a daily check finds a breach',
  async (t) => {
    const open = await prepareComplianceCheck(await testDeps(t), {})
    const horizon = 40
    const subjects = open.subjects.map((ruleSubject) => ({
      ruleSubject,
      rules: listRulesOfSubject(open.catalogue, ruleSubject),
    }))
    const worlds = fc
      .constantFrom(...subjects.flatMap(({ruleSubject, rules}) => rules.map((rule) => ({ruleSubject, rule}))))
      .chain(({ruleSubject, rule}) =>
        fc.record({
          of: fc.constant(() => ({ruleSubject, rule})),
          id: fc.constant(rule.id),
          first: fc.constantFrom(...rule.cases),
          second: fc.option(fc.constantFrom(...rule.cases)),
          daysBefore: fc.integer({min: 1, max: 30}),
          changesAfter: fc.integer({min: 1, max: 60}),
          backAfter: fc.option(fc.integer({min: 1, max: 10}), {freq: 2}),
          onlyBetween: fc.boolean(),
          declares: fc.constantFrom('changesBack', 'turningDays'),
          recordsBegan: fc.option(fc.integer({min: 0, max: 400}), {freq: 2}),
        }),
      )
    let foreseen = 0
    await fc.assert(
      fc.property(worlds, async ({of, first, second, daysBefore, changesAfter, backAfter, ...world}) => {
        const {recordsBegan, onlyBetween, declares} = world
        const {ruleSubject, rule} = of()
        const asOf = addDays(first.asOf, -daysBefore)
        const recordsOn = (day: string) => {
          const isChanged = day >= addDays(asOf, changesAfter) && day < addDays(asOf, changesAfter + (backAfter ?? 99))
          const facts = (onlyBetween ? [null, first] : [first, second])[Number(isChanged)]?.facts
          return facts ? [{id: 'a', label: 'a', unitId: null, facts: facts as never}] : []
        }
        const {changesBack: _, ...plain} = ruleSubject
        const turns = backAfter === null ? [] : [{id: 'a', day: addDays(asOf, changesAfter + backAfter)}]
        const invented: RuleSubject = {
          ...plain,
          facts: async ({clock}) => recordsOn(clock.today()),
          turningDays: async () => (declares === 'turningDays' ? turns : []),
          ...(declares === 'changesBack' && {changesBack: true}),
        }
        const recordsBegin = new Map(
          recordsBegan === null ? [] : [[ruleSubject.subject.name, addDays(asOf, -recordsBegan)]],
        )
        const check = {...open, asOf, recordsBegin, catalogue: {...open.catalogue, rules: new Map([[rule.id, rule]])}}
        let expected: string[] = []
        for (let ahead = 0; ahead <= horizon; ahead++) {
          const day = addDays(asOf, ahead)
          const [found] = await evaluateRecords({...check, asOf: day}, invented, [rule], recordsOn(day))
          if (found?.outcome !== 'breached') continue
          expected = ahead === 0 ? [] : [day]
          break
        }
        const batches = await Array.fromAsync(predictBreaches(check, invented, addDays(asOf, horizon)))
        const days = batches.flatMap(({breaches}) => breaches.map(({breachedOn}) => breachedOn))
        foreseen += days.length
        return days.join() === expected.join()
      }),
      {numRuns: 500},
    )
    t.true(foreseen > 30)
  },
)

async function breachedOn(deps: Deps, day: string) {
  await runComplianceCheck(deps, {asOf: day})
  const rows = await deps.db
    .selectFrom('ruleResultOfDay')
    .selectAll()
    .where('day', '=', day)
    .where('outcome', '=', 'breached')
    .execute()
  return new Set(rows.map(keyOf))
}

once(
  'the example province’s forecast includes every breach that a later check finds, and its report omits secret results',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const today = deps.clock.today()
    const stored = await deps.db.selectFrom('ruleForecast').selectAll().execute()
    const occurrenceOf = (row: {subjectId: string; ruleId: string; occurrence: string}) =>
      `${keyOf(row)} ${row.occurrence}`
    const now = new Set(
      (await deps.db.selectFrom('ruleResult').selectAll().where('outcome', '=', 'breached').execute()).map(
        occurrenceOf,
      ),
    )
    for (const day of [addDays(today, 17), addDays(today, 90)]) {
      const foreseen = new Set(stored.filter(({breachedOn}) => breachedOn <= day).map(keyOf))
      await runComplianceCheck(deps, {asOf: day})
      const later = await deps.db
        .selectFrom('ruleResultOfDay')
        .selectAll()
        .where('day', '=', day)
        .where('outcome', '=', 'breached')
        .execute()
      const found = new Set(later.filter((row) => !now.has(occurrenceOf(row))).map(keyOf))
      t.deepEqual([...foreseen.symmetricDifference(found)], [])
    }
    const isSecret = ({subject}: {subject: string}) => secretRuleSubjectNames(deps.modules).includes(subject)
    t.true(stored.some(isSecret))
    const secretsKnownTo = async (account: string) => {
      const reading = buildResultViewContext(deps, await deps.abilityOf(await loadActorByUsername(deps, account)), 'th')
      return (await listVisibleForecast(deps, reading, today, addDays(today, 90))).some(isSecret)
    }
    t.deepEqual([await secretsKnownTo('hr-head'), await secretsKnownTo('chief-auditor')], [true, false])
    t.false((await calculateBreachForecast(deps, addDays(today, 90))).some(isSecret))
  },
)

once(
  'every breach found on a later date was in the forecast, including those with a document awaiting signature',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const breaches = deps.db.selectFrom('ruleResult').selectAll().where('outcome', '=', 'breached')
    const foreseen = await deps.db.selectFrom('ruleForecast').selectAll().execute()
    const known = new Set([...foreseen, ...(await breaches.execute())].map(keyOf))
    await runComplianceCheck(depsWithToday(deps, '2027-04-15'), {full: true})
    t.deepEqual(
      (await breaches.execute()).filter((row) => !known.has(keyOf(row))),
      [],
    )
    t.is(foreseen.find(({ruleId}) => ruleId === 'civil-service/fact-finding-time')?.breachedOn, '2027-03-01')
  },
)

once(
  'for every record type, loading a past date’s compliance data in small batches gives the same records as loading it at once',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    for (const day of [-5, -60, -200].map((days) => addDays(deps.clock.today(), days)))
      for (const {subject, facts} of listRuleSubjects(deps.modules)) {
        const all = (await facts(deps, {after: null, limit: 12}, day)).map(({id}) => id)
        for (const [at, id] of all.entries())
          t.is((await facts(deps, {after: all[at - 1] ?? null, limit: 1}, day))[0]?.id, id, `${subject.name} ${day}`)
      }
  },
)

once(
  'for every record type, the data that the forecast projects equals the data loaded for each date, even if an auditor is barred for only a week',
  async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const day = (ahead: number) => addDays(deps.clock.today(), ahead)
    await deps.db
      .updateTable('engagementMember')
      .set({fromDay: day(2), toDay: day(8)})
      .execute()
    const {agencyId} = await deps.db.selectFrom('engagement').select('agencyId').executeTakeFirstOrThrow()
    await deps.db.updateTable('engagement').set({agencyId}).execute()
    await deps.db.updateTable('officialPosting').set({unitId: agencyId}).execute()
    const check = await prepareComplianceCheck(deps, {asOf: day(-10)})
    const which = {after: null, limit: 30}
    for (const ruleSubject of check.subjects) {
      const turns = (await ruleSubject.turningDays?.(deps.db, check.asOf, null)) ?? []
      const {spans, through} = await predictRecordFactsByPeriod(check, ruleSubject, which, day(10), turns)
      for (const on of [-7, -3, 2, 8, 9].map(day)) {
        const records = await loadFactsForCheck({deps, asOf: on, on}, deps, ruleSubject, which)
        const ahead = spans.flatMap((own) => own.findLast(({from}) => from <= on)?.record ?? [])
        t.deepEqual(
          ahead.sort((one, other) => (one.id < other.id ? -1 : 1)),
          records.filter(({id}) => through === null || id <= through),
          `${ruleSubject.subject.name} ${on}`,
        )
      }
    }
  },
)

test('the forecast covers an official who serves for only part of the period, and postpones a breach while an official is out of service', async (t) => {
  const {deps, treasury, absent} = await setUpComplianceOffice(t)
  const brief = await insertCompliantOfficial(deps, treasury, {
    enteredOn: '2027-02-01',
    absentSince: '2027-02-02',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  for (const [officialId, validFrom, status] of [
    [absent, '2027-01-18', leftServiceStatus],
    [absent, '2027-01-25', 'ปฏิบัติราชการ'],
    [brief, '2027-02-18', leftServiceStatus],
  ] as const)
    await deps.db
      .insertInto('officialStatus')
      .values({id: newId(), officialId, validFrom, status, pending: 1, recordedAt: deps.clock.now()})
      .execute()
  const found = await calculateBreachForecast(deps, '2027-04-01', {asOf: '2027-01-16'})
  t.deepEqual(
    found.map((row) => [row.subjectId, row.breachedOn]),
    [
      [absent, '2027-01-25'],
      [brief, '2027-02-17'],
    ],
  )
  for (const row of found) {
    t.true((await breachedOn(deps, row.breachedOn)).has(keyOf(row)))
    t.false((await breachedOn(deps, addDays(row.breachedOn, -1))).has(keyOf(row)))
  }
})

test('a forecast breach is shown with its remedy to permitted readers, and disappears when the cause is fixed', async (t) => {
  const {deps, hr, as, model, absent, province} = await setUpComplianceOffice(t)
  await runComplianceCheck(deps)
  t.like(await model(path), {total: 0, make: {until: '2027-04-15'}})
  await ensureBreachForecastStored(deps)
  const page = await model(path)
  t.like(page, {total: 1, items: [{breachedOn: '2027-01-20'}]})
  t.like(await model(page.items[0].href), {rule: {id: absenceRuleId}, record: {id: absent}})
  t.like((await model(`${path}?countBy=agency`)).summary.lines, [{count: 1}])
  t.regex(rowText(page.items[0]), /ดำเนินการทางวินัย/)
  t.deepEqual(await listHtmlValidationErrors((await hr.get(path)).text), [])
  const totals = ['until=19/1/2570', 'until=2027-01-20', 'q=หายไป', 'q=อื่น', `is.agency=${province}`].map(
    (query) => `${path}?${query}`,
  )
  for (const [at, total] of [0, 1, 1, 0, 0].entries()) t.like(await model(totals[at] ?? ''), {total})
  const stranger = await as({roles: ['unit-head'], unitId: await insertProvinceOrAgency(deps, 'อื่น', province)})
  t.like(await model(path, stranger), {total: 0, weeks: null})
  t.is((await stranger.post(path, {until: '2027-12-01'})).status, 403)
  await changeOfficial(deps, absent, {absenceExcused: 1})
  await runJobs(deps)
  t.is((await model(path)).total, 0)
})

test('the check after a save brings the forecast up to date, so that no page writes it', async (t) => {
  const {deps, model, absent} = await setUpComplianceOffice(t)
  await runComplianceCheck(deps)
  await ensureBreachForecastStored(deps)
  const listStored = () => deps.db.selectFrom('ruleForecast').select('label').execute()
  await changeOfficial(deps, absent, {firstName: 'สมหมาย'})
  await runJobs(deps)
  t.deepEqual(await listStored(), [{label: 'นายสมหมาย ทดสอบ'}])
  t.like(await model(path), {total: 1, items: [{record: 'นายสมหมาย ทดสอบ'}]})
  await changeOfficial(deps, absent, {absenceExcused: 1})
  await runJobs(deps)
  t.deepEqual(await listStored(), [])
  t.regex((await model('/compliance')).cards[1].note.label, /(^|\D)0(\D|$)/)
})

test('the forecast can be extended on request, up to one year ahead', async (t) => {
  const {deps, hr, model, treasury} = await setUpComplianceOffice(t)
  await insertCompliantOfficial(deps, treasury, {absentSince: '2027-06-01', absenceExcused: 0, noDisciplinaryCase: 1})
  for (const until of ['2027-01-15', '2028-01-17', 'พรุ่งนี้เช้า']) {
    t.regex((await hr.get(`${path}?until=${until}`)).text, /aria-invalid/)
    t.is((await hr.post(path, {until})).status, 422)
  }
  t.regex((await hr.post(path, {until: '2027-07-01'})).location ?? '', /^\/jobs\//)
  await runJobs(deps)
  t.like(await model(`${path}?until=2027-07-01`), {
    total: 2,
    items: [{breachedOn: '2027-01-20'}, {breachedOn: '2027-06-16'}],
  })
})

test('an interrupted check resumes where it stopped and includes changes made meanwhile; a forecast covers all batches', async (t) => {
  const {deps, treasury, absent, outcome} = await setUpComplianceOffice(t)
  for (let made = 1; made < 260; made++)
    await insertCompliantOfficial(deps, treasury, {absentSince: '2027-01-05', absenceExcused: 0, noDisciplinaryCase: 1})
  t.is((await calculateBreachForecast(deps, '2027-01-20')).length, 260)
  const stop = new AbortController()
  const first = await runComplianceCheck(deps, {full: true, signal: stop.signal, onProgress: () => stop.abort()})
  await changeOfficial(deps, absent, {absentSince: '2026-12-01'})
  const second = await runComplianceCheck(deps, {full: true})
  t.is(await outcome(), 'breached')
  const whole = await runComplianceCheck(deps, {full: true})
  t.like(whole, {changed: 0, judged: whole.evaluations})
  t.is(first.judged + second.judged, (whole.judged / 260) * 261)
})
