import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {newId} from '#lib'
import {findingRuleSubject} from '#modules/audit/follow-up/finding/rule-subject/rule-subject.ts'
import type {FollowUpKind} from '#modules/audit/follow-up/finding/tables.ts'
import {testDeps} from '../../../../../support/app.ts'
import {countQueries} from '../../../../../support/databases/queries.ts'
import {
  type AuditUnitIds,
  insertTestFinding,
  testRecordedByColumns,
} from '../../../../../support/modules/compliance/rule-subjects.ts'
import {insertExampleUnits} from '../../../../../support/modules/personnel/province.ts'

async function auditUnit(t: ExecutionContext): Promise<{deps: Deps; place: AuditUnitIds}> {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const agencyId = id('สำนักงานคลังจังหวัดมุกดาหาร')
  return {deps, place: {unitId: id('หน่วยงานตรวจสอบภายใน'), provinceId: units[0]?.provinceId ?? '', agencyId}}
}

const factsOf = async (deps: Deps, id: string, on: string | null = null) =>
  (await findingRuleSubject.facts(deps, {ids: [id]}, on))[0]?.facts

async function happened(
  deps: Deps,
  findingId: string,
  kind: FollowUpKind,
  onDay: string,
  newDueOn: string | null = null,
) {
  const none = {percent: null, returned: null, accountId: null, officialId: null}
  await deps.db
    .insertInto('followUp')
    .values({id: newId(), findingId, kind, onDay, words: 'ติดตาม', newDueOn, ...none, ...testRecordedByColumns})
    .execute()
}

test('compliance rules treat an element of a finding, such as its cause, as unknown if it is empty or null', async (t) => {
  const {deps, place} = await auditUnit(t)
  t.like(await factsOf(deps, await insertTestFinding(deps, place)), {
    hasCriteria: true,
    hasCondition: true,
    hasCause: true,
    hasEffect: true,
    hasRecommendation: true,
    ownerNamed: true,
    issuedOn: '2026-12-01',
    dueOn: '2027-01-31',
    closureVerified: false,
  })
  for (const [part, fact] of [
    ['criteria', 'hasCriteria'],
    ['conditionFound', 'hasCondition'],
    ['cause', 'hasCause'],
    ['effect', 'hasEffect'],
    ['recommendation', 'hasRecommendation'],
    ['owner', 'ownerNamed'],
  ] as const) {
    t.like(await factsOf(deps, await insertTestFinding(deps, place, {[part]: null})), {[fact]: undefined}, part)
    t.like(await factsOf(deps, await insertTestFinding(deps, place, {[part]: ''})), {[fact]: undefined}, part)
  }
})

test('rules evaluate issued findings, but not drafts or withdrawn findings', async (t) => {
  const {deps, place} = await auditUnit(t)
  const draft = await insertTestFinding(deps, place, {state: 'draft', issuedOn: null})
  const withdrawn = await insertTestFinding(deps, place, {state: 'withdrawn'})
  const issued = await insertTestFinding(deps, place)
  const found = await findingRuleSubject.facts(deps, {after: null, limit: 10})
  t.deepEqual(
    found.map(({id}) => id),
    [issued],
  )
  t.deepEqual(await findingRuleSubject.facts(deps, {ids: [draft, withdrawn]}), [])
})

test('to check compliance on a past date, a finding’s state is rebuilt from its closures, reopenings and deadline extensions', async (t) => {
  const {deps, place} = await auditUnit(t)
  const id = await insertTestFinding(deps, place, {
    lastFollowedUpOn: '2027-01-10',
    dueOn: '2027-03-31',
    state: 'in-progress',
  })
  await happened(deps, id, 'followed-up', '2026-12-10')
  await happened(deps, id, 'extension-granted', '2026-12-12', '2027-02-28')
  await happened(deps, id, 'verified', '2026-12-20')
  await happened(deps, id, 'closed', '2026-12-21')
  await happened(deps, id, 'reopened', '2027-01-05')
  await happened(deps, id, 'extension-granted', '2027-01-06', '2027-03-31')
  await happened(deps, id, 'followed-up', '2027-01-10')
  t.like(await factsOf(deps, id), {lastFollowedUpOn: '2027-01-10', closedOn: null, dueOn: '2027-03-31'})
  t.like(await factsOf(deps, id, '2027-01-04'), {
    lastFollowedUpOn: '2026-12-20',
    closedOn: '2026-12-21',
    closureVerified: true,
    dueOn: '2027-02-28',
  })
  t.like(await factsOf(deps, id, '2026-12-15'), {lastFollowedUpOn: '2026-12-10', closedOn: null, dueOn: '2027-02-28'})
  const first = await factsOf(deps, id, '2026-12-09')
  t.like(first, {lastFollowedUpOn: null, closedOn: null, closureVerified: false})
  t.is(first?.dueOn, undefined, 'the day before the first extension is not on record')
})

test('loading the facts of many findings takes as many queries as for one finding', async (t) => {
  const {deps, place} = await auditUnit(t)
  for (let at = 0; at < 70; at++) await insertTestFinding(deps, place)
  const queries = countQueries(deps)
  for (const on of [null, '2027-01-01']) {
    const [first] = await findingRuleSubject.facts(deps, {after: null, limit: 1}, on)
    queries.reset()
    await findingRuleSubject.facts(deps, {after: null, limit: 1}, on)
    const alone = queries.count()
    queries.reset()
    t.is((await findingRuleSubject.facts(deps, {after: first?.id ?? null, limit: 100}, on)).length, 69)
    t.is(queries.count(), alone)
  }
})
