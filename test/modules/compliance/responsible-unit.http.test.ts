// The result of a dated event stays with the unit in which it happened. Work that is still to be done follows the person.
import test from 'ava'
import type {Deps} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {countVisibleCurrentResults} from '#modules/compliance/current-counts.store.ts'
import {countOfficialResults} from '#modules/compliance/official-counts.store.ts'
import {moveOfficialToUnit} from '../../support/modules/performance/appraisals.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../support/modules/personnel/leave.ts'
import {createTestPerson} from '../../support/people.ts'
import {absenceRuleId} from './law-office.ts'
import {changeOfficial} from './support.ts'

/** For a record's results under the rules that match `rule`, lists the responsible unit and the record's own unit. */
async function listResultUnits(deps: Deps, subjectId: string, rule: string) {
  await runComplianceCheck(deps, {full: true})
  const rows = await deps.db
    .selectFrom('ruleResult')
    .select(['unitId', 'recordUnitId'])
    .where('subjectId', '=', subjectId)
    .where('ruleId', 'like', rule)
    .where('outcome', '<>', 'not-applicable')
    .orderBy('occurrence')
    .execute()
  return rows.map(({unitId, recordUnitId}) => ({owedBy: unitId, handledBy: recordUnitId ?? unitId}))
}

test('after a transfer, leave that was signed beyond the signer’s power stays a breach of the former office', async (t) => {
  const {deps, id, treasury, named} = await setUpOfficeForLeaveTests(t)
  const other = named('กลุ่มงานปกครอง').id
  await insertTestLeave(deps, id, ['sick', '2026-10-01', '2026-11-10'])
  const signed = {decidedOn: '2026-10-01', approver: 'governor', signedAs: 'head'} as const
  await deps.db.updateTable('officialLeave').set(signed).execute()
  const leave = await deps.db.selectFrom('officialLeave').select('id').executeTakeFirstOrThrow()
  await moveOfficialToUnit(deps, id, other, '2026-11-16')
  t.deepEqual(await listResultUnits(deps, leave.id, '%approv%'), [{owedBy: treasury, handledBy: other}])
})

test('after a transfer, an absence follows the official only until its case is opened', async (t) => {
  const {deps, id, treasury, named} = await setUpOfficeForLeaveTests(t)
  const other = named('กลุ่มงานปกครอง').id
  await changeOfficial(deps, id, {absentSince: '2026-10-05', absenceExcused: 0, noDisciplinaryCase: 1})
  await moveOfficialToUnit(deps, id, other, '2026-11-16')
  t.deepEqual(await listResultUnits(deps, id, absenceRuleId), [{owedBy: other, handledBy: other}])
  await changeOfficial(deps, id, {disciplinaryCaseOpenedOn: '2026-11-02', noDisciplinaryCase: 0})
  t.deepEqual(await listResultUnits(deps, id, absenceRuleId), [{owedBy: treasury, handledBy: other}])
})

test('after a transfer, a probation evaluation that was made stays with the former office, and the next step follows the official', async (t) => {
  const {deps, id, treasury, named} = await setUpOfficeForLeaveTests(t)
  const other = named('กลุ่มงานปกครอง').id
  await changeOfficial(deps, id, {onProbationSince: '2026-04-01', probationEvaluations: 2})
  await moveOfficialToUnit(deps, id, other, '2026-11-16')
  t.deepEqual(await listResultUnits(deps, id, 'civil-service/probation-evaluated'), [
    {owedBy: treasury, handledBy: other},
    {owedBy: other, handledBy: other},
  ])
})

test('after a transfer, the new office sees no result that stays with the former office, but HR and the official do', async (t) => {
  const {deps, id, named, province, as, self, head} = await setUpOfficeForLeaveTests(t)
  const unitId = named('สำนักงานสาธารณสุขจังหวัดมุกดาหาร').id
  const signed = {decidedOn: '2026-10-01', approver: 'governor', signedAs: 'head'} as const
  const leaveId = await insertTestLeave(deps, id, ['sick', '2026-10-01', '2026-11-10'], signed)
  await changeOfficial(deps, id, {onProbationSince: '2026-04-01', probationEvaluations: 2})
  await changeOfficial(deps, id, {absentSince: '2026-10-05', absenceExcused: 0, disciplinaryCaseOpenedOn: '2026-11-02'})
  await moveOfficialToUnit(deps, id, unitId, '2026-11-16')
  await runComplianceCheck(deps, {full: true})
  const results = await deps.db.selectFrom('ruleResult').selectAll().where('subjectId', 'in', [id, leaveId]).execute()
  const former = results.filter((result) => result.unitId !== unitId)
  const open = async (client: typeof head, result?: {id: string}) =>
    (await client.get(`/compliance/results/${result?.id}`)).status
  const newHead = await as({roles: ['unit-head'], unitId})
  const newClerk = await as({roles: ['agency-hr-clerk'], unitId})
  const hr = await as({roles: ['hr-head'], unitId: province})
  const breach = former.find(({ruleId}) => ruleId === 'interior/leave-within-delegation')
  t.deepEqual([await open(newHead, breach), await open(head, breach), await open(self, breach)], [404, 404, 200])
  for (const result of former)
    t.deepEqual([await open(newClerk, result), await open(hr, result)], [404, 200], result.ruleId)
  const nextStep = results.find((result) => result.ruleId.endsWith('/probation-evaluated') && result.unitId === unitId)
  t.is(await open(newClerk, nextStep), 200)

  const {ability} = (await createTestPerson(deps, {roles: ['agency-hr-clerk'], unitId})).caller
  const counts = [
    ...(await countVisibleCurrentResults(deps.db, deps, ability)),
    ...((await countOfficialResults(deps.db, deps, ability)) ?? []),
  ]
  t.deepEqual([...new Set(counts.map((count) => count.unitId))], [unitId])
})
