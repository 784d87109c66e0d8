import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {newId} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {testDeps} from '../../support/app.ts'
import {
  changeOfficial,
  depsWithoutRule,
  depsWithToday,
  insertCompliantOfficial,
  insertProvinceOrAgency,
} from './support.ts'

const absence = 'civil-service/absence-over-15-days'

async function office(t: ExecutionContext) {
  const deps = await testDeps(t, {today: '2027-01-15'})
  const root = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const unit = await insertProvinceOrAgency(deps, 'สำนักงานคลังจังหวัดมุกดาหาร', root)
  return {deps, root, unit}
}

const standing = (deps: Deps) => deps.db.selectFrom('ruleResult').selectAll().orderBy('id').execute()

const ofDay = async (deps: Deps, day: string, rule = absence) =>
  (
    await deps.db
      .selectFrom('ruleResultOfDay')
      .select(['subjectId', 'unitId', 'outcome'])
      .where('day', '=', day)
      .where('ruleId', '=', rule)
      .orderBy('subjectId')
      .execute()
  ).map((row) => ({...row}))

test('running a compliance check for a past or future date leaves the current results unchanged', async (t) => {
  const {deps, unit} = await office(t)
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  await runComplianceCheck(deps, {full: true})
  const before = await standing(deps)
  const state = await deps.db.selectFrom('checkState').select(['asOf', 'checkedAt', 'law']).execute()
  for (const [asOf, outcome] of [
    ['2026-12-15', 'not-applicable'],
    ['2026-12-16', 'breached'],
    ['2026-09-30', 'not-applicable'],
    ['2015-02-28', 'not-applicable'],
    ['2031-02-28', 'breached'],
  ] as const) {
    t.like(await runComplianceCheck(deps, {asOf}), {
      asOf,
      standing: false,
      subjects: 1,
      evaluations: 4,
      judged: 4,
      changed: 4,
    })
    t.deepEqual(await ofDay(deps, asOf), [{subjectId: id, unitId: unit, outcome}], asOf)
    t.like(await runComplianceCheck(deps, {asOf}), {changed: 0, evaluations: 4})
  }
  t.deepEqual(await standing(deps), before)
  t.deepEqual(await deps.db.selectFrom('ruleResultPast').select('id').execute(), [])
  t.deepEqual(await deps.db.selectFrom('checkState').select(['asOf', 'checkedAt', 'law']).execute(), state)
})

test('changed records remain queued for the next compliance check after a check for a different date', async (t) => {
  const {deps, unit} = await office(t)
  const id = await insertCompliantOfficial(deps, unit)
  await runComplianceCheck(deps, {full: true})
  await changeOfficial(deps, id, {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1})
  await runComplianceCheck(deps, {asOf: '2026-09-30'})
  t.like(await runComplianceCheck(deps), {standing: true, judged: 4, changed: 1})
})

test('a check for the date on which the stored results were calculated reuses those results, even if today is a different date', async (t) => {
  const {deps, unit} = await office(t)
  await insertCompliantOfficial(deps, unit, {absentSince: '2026-12-01', absenceExcused: 0, noDisciplinaryCase: 1})
  await runComplianceCheck(deps, {full: true})
  t.like(await runComplianceCheck(depsWithToday(deps, '2026-11-23'), {asOf: '2027-01-15'}), {
    standing: true,
    changed: 0,
  })
})

test('a check of another date covers the officials in service on that date, in their units at the time', async (t) => {
  const {deps, root, unit} = await office(t)
  const other = await insertProvinceOrAgency(deps, 'สำนักงานเกษตรจังหวัดมุกดาหาร', root)
  const moved = await insertCompliantOfficial(deps, other)
  const left = await insertCompliantOfficial(deps, unit, {status: 'พ้นจากราชการ'})
  const newcomer = await insertCompliantOfficial(deps, unit, {enteredOn: '2026-11-02'})
  const dated = {pending: 0, recordedAt: deps.clock.now(), supersededAt: null}
  const post = {positionNumber: null, positionTitle: null, positionType: null, positionLevel: null, positionSince: null}
  await deps.db
    .insertInto('officialPosting')
    .values([
      {id: newId(), officialId: moved, validFrom: null, ...dated, ...post, unitId: unit},
      {id: newId(), officialId: moved, validFrom: '2026-10-01', ...dated, ...post, unitId: other},
    ])
    .execute()
  await deps.db
    .insertInto('officialStatus')
    .values([
      {id: newId(), officialId: left, validFrom: null, ...dated, status: 'ปฏิบัติราชการ'},
      {id: newId(), officialId: left, validFrom: '2026-10-01', ...dated, status: 'พ้นจากราชการ'},
    ])
    .execute()
  t.like(await runComplianceCheck(deps, {asOf: '2026-09-30'}), {subjects: 2})
  t.deepEqual(
    (await ofDay(deps, '2026-09-30')).map(({subjectId, unitId}) => [subjectId, unitId]),
    [
      [moved, unit],
      [left, unit],
    ],
  )
  t.like(await runComplianceCheck(deps, {asOf: '2026-11-30'}), {subjects: 2})
  t.deepEqual(
    (await ofDay(deps, '2026-11-30')).map(({subjectId, unitId}) => [subjectId, unitId]),
    [
      [moved, other],
      [newcomer, unit],
    ],
  )
})

test('a compliance check for a past date covers every official then in service, even if most of the 700 officials joined later', async (t) => {
  const {deps, unit} = await office(t)
  for (let place = 0; place < 700; place++)
    await insertCompliantOfficial(deps, unit, place % 100 === 99 ? {} : {enteredOn: '2026-11-02'})
  t.like(await runComplianceCheck(deps, {asOf: '2026-09-30'}), {subjects: 7})
  t.like(await runComplianceCheck(deps, {asOf: '2026-12-30'}), {subjects: 700})
})

test('a date counts as checked only after all rules were checked, not after a single rule', async (t) => {
  const {deps, unit} = await office(t)
  await insertCompliantOfficial(deps, unit)
  const days = async () => (await deps.db.selectFrom('checkedDay').select('day').execute()).map(({day}) => day)
  t.like(await runComplianceCheck(deps, {asOf: '2026-09-30', rule: absence}), {evaluations: 1, changed: 1})
  t.deepEqual(await days(), [])
  t.like(await runComplianceCheck(deps, {asOf: '2026-09-30'}), {evaluations: 4, changed: 3})
  t.deepEqual(await days(), ['2026-09-30'])
  t.like(await runComplianceCheck(depsWithoutRule(deps, absence), {asOf: '2026-09-30'}), {evaluations: 3})
  const runs = await deps.db.selectFrom('event').select('id').where('type', '=', 'compliance.check.ran').execute()
  t.is(runs.length, 3)
})

test('a superseded result records its end date and the outcome that followed', async (t) => {
  const {deps, unit} = await office(t)
  const id = await insertCompliantOfficial(deps, unit, {
    absentSince: '2026-12-01',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  await runComplianceCheck(deps, {full: true})
  await changeOfficial(deps, id, {disciplinaryCaseOpenedOn: '2027-01-20'})
  await runComplianceCheck(depsWithToday(deps, '2027-01-20'))
  await changeOfficial(deps, id, {status: 'พ้นจากราชการ'})
  await runComplianceCheck(depsWithToday(deps, '2027-01-25'))
  const past = await deps.db
    .selectFrom('ruleResultPast')
    .select(['label', 'outcome', 'asOf', 'became', 'endedOn'])
    .where('ruleId', '=', absence)
    .orderBy('id')
    .execute()
  t.deepEqual(
    past.map((row) => ({...row})),
    [
      {label: 'นายสมชาย ทดสอบ', outcome: 'breached', asOf: '2027-01-15', became: 'met', endedOn: '2027-01-20'},
      {label: 'นายสมชาย ทดสอบ', outcome: 'met', asOf: '2027-01-20', became: null, endedOn: '2027-01-25'},
    ],
  )
})
