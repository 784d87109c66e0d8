import test from 'ava'
import * as fc from 'fast-check'
import {type Deps, systemActor, transact} from '#core'
import {compliance, loadBuiltInRuleCatalogue, runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {addDays} from '#thai'
import {getPropertyTestRunCount} from '../../support/property-runs.ts'
import {
  changeOfficial,
  depsWithoutRule,
  depsWithToday,
  insertCompliantOfficial,
  setUpProvinceWithAgency,
} from './support.ts'

const absence = 'civil-service/absence-over-15-days'

const outcomeOf = async (deps: Deps, subjectId: string, rule = absence) =>
  (await rowOf(deps, subjectId, rule))?.outcome ?? null

const rowOf = (deps: Deps, subjectId: string, rule = absence) =>
  deps.db
    .selectFrom('ruleResult')
    .selectAll()
    .where('subjectId', '=', subjectId)
    .where('ruleId', '=', rule)
    .executeTakeFirst()

const pastOf = (deps: Deps, subjectId: string, rule = absence) =>
  deps.db
    .selectFrom('ruleResultPast')
    .selectAll()
    .where('subjectId', '=', subjectId)
    .where('ruleId', '=', rule)
    .orderBy('id')
    .execute()

const runsInTrail = async (deps: Deps) =>
  (await deps.db.selectFrom('event').select('id').where('type', '=', 'compliance.check.ran').execute()).length

test('a full check gives every official a result for every rule, and repeating it changes nothing', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  for (const surname of ['ก', 'ข', 'ค']) await insertCompliantOfficial(deps, unit, {surname})
  const first = await runComplianceCheck(deps, {full: true})
  t.like(first, {asOf: '2027-01-15', subjects: 3, evaluations: 12, judged: 12, changed: 12})
  t.is(
    Object.values(first.outcomes).reduce((sum, count) => sum + count),
    12,
  )
  const again = await runComplianceCheck(deps, {full: true})
  t.like(again, {subjects: 3, evaluations: 12, judged: 12, changed: 0, outcomes: first.outcomes})
  t.like(await runComplianceCheck(deps), {
    subjects: 3,
    evaluations: 12,
    judged: 0,
    changed: 0,
    outcomes: first.outcomes,
  })
})

test('a breach appears when a record is edited, and disappears when the cause is fixed', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  t.is(await outcomeOf(deps, id), 'not-applicable')
  await changeOfficial(deps, id, {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1})
  t.deepEqual(
    (await runJobs(deps)).map(({kind}) => kind),
    ['compliance.check'],
  )
  t.is(await outcomeOf(deps, id), 'breached')
  await changeOfficial(deps, id, {disciplinaryCaseOpenedOn: '2027-01-10'})
  await runJobs(deps)
  t.is(await outcomeOf(deps, id), 'met')
  t.deepEqual(
    (await pastOf(deps, id)).map(({outcome}) => outcome),
    ['not-applicable', 'breached'],
  )
})

test('the check after a save is recorded without totals, unless the rules have changed, and removes the results of a dropped rule', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  async function checkAfterEdit(checking: Deps, absentSince: string | null) {
    await changeOfficial(deps, id, {absentSince, absenceExcused: 0, noDisciplinaryCase: 1})
    await runJobs(checking)
    const jobs = deps.db.selectFrom('job').select('result').where('kind', '=', 'compliance.check')
    return JSON.parse((await jobs.orderBy('id', 'desc').executeTakeFirstOrThrow()).result ?? '{}')
  }
  t.like(await checkAfterEdit(deps, '2026-12-01'), {judged: 4, changed: 1, evaluations: undefined})
  t.like(await checkAfterEdit(deps, '2026-12-01'), {judged: 4, changed: 0, evaluations: undefined})
  t.like(await checkAfterEdit(depsWithoutRule(deps, absence), null), {evaluations: 3})
  t.is(await outcomeOf(deps, id), null)
  const events = await deps.db.selectFrom('event').select('type').where('subject', '=', 'Check').orderBy('id').execute()
  t.deepEqual(
    events.map(({type}) => type),
    ['compliance.check.ran', 'compliance.check.updated', 'compliance.check.ran'],
  )
})

test('an unrecorded fact leaves a rule undecided, and the result names the missing fact', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: null,
    noDisciplinaryCase: 1,
  })
  await runComplianceCheck(deps, {full: true})
  const row = await rowOf(deps, id)
  t.is(row?.outcome, 'undecided')
  t.deepEqual(JSON.parse(row?.grounds ?? '{}').missing.facts, ['absenceExcused'])
})

test('a burst of changes schedules one check, which evaluates only the changed records', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const ids = []
  for (let place = 0; place < 6; place++) ids.push(await insertCompliantOfficial(deps, unit))
  await runComplianceCheck(deps, {full: true})
  for (const id of ids.slice(0, 3))
    await changeOfficial(deps, id, {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1})
  const waiting = await deps.db.selectFrom('job').select('kind').where('state', '=', 'waiting').execute()
  t.deepEqual(waiting, [{kind: 'compliance.check'}])
  t.like(await runComplianceCheck(deps), {judged: 12, changed: 3})
})

test('viewing a record or changing an unrelated record schedules no check', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit)
  const caller = {actor: systemActor, ability: await deps.abilityOf(systemActor), address: null, requestId: null}
  await transact(deps, caller, async (tx) => {
    tx.record({type: 'personnel.official.revealed', subject: 'Official', subjectId: id})
    tx.record({type: 'identity.account.renamed', subject: 'Account', subjectId: id})
  })
  t.deepEqual(await deps.db.selectFrom('job').select('kind').execute(), [])
})

test('a new day re-evaluates only the records whose results depend on that date', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t, '2027-01-15')
  const absent = await insertCompliantOfficial(deps, unit, {
    absentSince: '2027-01-02',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  for (let place = 0; place < 5; place++) await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  t.like(await runComplianceCheck(depsWithToday(deps, '2027-01-16')), {judged: 0, changed: 0})
  t.is(await outcomeOf(deps, absent), 'not-applicable')
  t.like(await runComplianceCheck(depsWithToday(deps, '2027-01-17')), {judged: 4, changed: 1})
  t.like(await rowOf(deps, absent), {outcome: 'breached', since: '2027-01-17', asOf: '2027-01-17'})
})

test('a new day alone does not replace a result whose outcome is unchanged', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
    onProbationSince: '2027-01-15',
  })
  await runComplianceCheck(deps, {full: true})
  t.like(await runComplianceCheck(depsWithToday(deps, '2027-01-20'), {full: true}), {changed: 0})
  t.like(await rowOf(deps, id), {outcome: 'breached', since: '2027-01-15'})
})

test('an official who has left is no longer checked, and their past results are kept', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  const stays = await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  await changeOfficial(deps, id, {status: 'พ้นจากราชการ'})
  t.like(await runComplianceCheck(deps), {subjects: 1, evaluations: 4, changed: 4})
  t.is(await outcomeOf(deps, id), null)
  t.is(await outcomeOf(deps, stays), 'not-applicable')
  t.like((await pastOf(deps, id))[0], {outcome: 'breached', endedOn: '2027-01-15'})
})

test('a full check removes the results of records that are no longer checked', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  for (let place = 0; place < 3; place++) await insertCompliantOfficial(deps, unit)
  const last = await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  await deps.db.updateTable('official').set({status: 'พ้นจากราชการ'}).where('id', '=', last).execute()
  t.like(await runComplianceCheck(deps, {full: true}), {subjects: 3, changed: 4})
})

test('removing a rule from the catalogue removes its current results and keeps its past results', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  await runComplianceCheck(deps, {full: true})
  t.like(await runComplianceCheck(depsWithoutRule(deps, absence)), {evaluations: 3, changed: 1})
  t.is(await outcomeOf(deps, id), null)
  t.like((await pastOf(deps, id))[0], {outcome: 'breached'})
  t.like(await runComplianceCheck(deps), {evaluations: 4, changed: 1})
})

test('startup schedules one check and one forecast, because a new release may have changed the rules', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  await runComplianceCheck(depsWithoutRule(deps, absence), {full: true})
  await compliance.start?.(deps)
  await compliance.start?.(deps)
  await compliance.stop?.(deps)
  t.deepEqual(
    (await runJobs(deps)).map(({kind}) => kind),
    ['compliance.check', 'compliance.forecast'],
  )
  t.is(await outcomeOf(deps, id), 'breached')
})

test('an invalid rule library fails to load with an error that names the file', async (t) => {
  const {deps} = await setUpProvinceWithAgency(t)
  const error = await t.throwsAsync(async () => loadBuiltInRuleCatalogue({...deps, modules: [compliance]}))
  t.regex(error?.message ?? '', /civil-service\/absence-over-15-days\.json: subject/)
})

test('after a check of a single rule, changed records remain queued for checking against the other rules', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const id = await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  await changeOfficial(deps, id, {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1, retiresOn: null})
  t.like(await runComplianceCheck(deps, {rule: absence}), {subjects: 1, evaluations: 1, changed: 1})
  t.is(await outcomeOf(deps, id, 'civil-service/retirement-date'), 'met')
  await runComplianceCheck(deps)
  t.is(await outcomeOf(deps, id, 'civil-service/retirement-date'), 'breached')
  await t.throwsAsync(runComplianceCheck(deps, {rule: 'civil-service/no-such'}), {message: /not-found/})
})

test('the audit trail has one event for each check that changed a result', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  await insertCompliantOfficial(deps, unit)
  await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  t.is(await runsInTrail(deps), 1)
  await runComplianceCheck(deps)
  t.is(await runsInTrail(deps), 1)
})

test('a long check does not block other writes', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  for (let place = 0; place < 700; place++) await insertCompliantOfficial(deps, unit)
  const id = await insertCompliantOfficial(deps, unit)
  let checked = false
  const check = runComplianceCheck(deps, {full: true}).then((report) => {
    checked = true
    return report
  })
  await changeOfficial(deps, id, {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1})
  t.false(checked)
  await check
  await runJobs(deps)
  t.is(await outcomeOf(deps, id), 'breached')
})

test('invalid facts leave a record undecided for every rule, and do not affect other records', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t)
  const wrong = await insertCompliantOfficial(deps, unit, {personnelType: 'ผู้มาเยือน'})
  const right = await insertCompliantOfficial(deps, unit)
  t.like(await runComplianceCheck(deps, {full: true}), {subjects: 2, outcomes: {undecided: 4}})
  t.is(await outcomeOf(deps, wrong), 'undecided')
  t.is(await outcomeOf(deps, right), 'not-applicable')
})

const daysBefore = (today: string, offsets: Record<string, number | null | undefined>) =>
  Object.fromEntries(Object.entries(offsets).map(([name, days]) => [name, days == null ? null : addDays(today, -days)]))

test('an incremental check matches a full check after any sequence of changes and dates', async (t) => {
  const {deps, unit} = await setUpProvinceWithAgency(t, '2026-11-15')
  const ids: string[] = []
  for (let place = 0; place < 4; place++) ids.push(await insertCompliantOfficial(deps, unit))
  const ago = fc.integer({min: -5, max: 25})
  const change = fc.record({
    who: fc.integer({min: 0, max: 3}),
    days: fc.record(
      {
        absentSince: fc.option(ago),
        disciplinaryCaseOpenedOn: fc.option(ago),
        onProbationSince: ago.map((days) => days + 165),
      },
      {requiredKeys: []},
    ),
    plain: fc.record(
      {
        absenceExcused: fc.constantFrom(0, 0, 0, 1, null),
        probationExtended: fc.constantFrom(0, 1),
        status: fc.constantFrom('ปฏิบัติราชการ', 'ปฏิบัติราชการ', 'พ้นจากราชการ'),
      },
      {requiredKeys: []},
    ),
  })
  const step = fc.record({changes: fc.array(change, {maxLength: 2}), days: fc.integer({min: 0, max: 12})})
  let today = '2026-11-15'
  await fc.assert(
    fc.property(fc.array(step, {minLength: 2, maxLength: 6}), async (steps) => {
      for (const {changes, days} of steps) {
        today = addDays(today, days)
        for (const {who, days: offsets, plain} of changes)
          await changeOfficial(deps, ids[who] ?? '', {...plain, ...daysBefore(today, offsets)})
        await runComplianceCheck(depsWithToday(deps, today))
        const {changed} = await runComplianceCheck(depsWithToday(deps, today), {full: true})
        t.is(changed, 0, `what a full check found beside on ${today}`)
      }
    }),
    {numRuns: getPropertyTestRunCount(25)},
  )
})
