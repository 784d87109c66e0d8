import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import type {Facts} from '#core/rules'
import {newId} from '#lib'
import {engagementRuleSubject} from '#modules/audit/fieldwork/engagement/engagement.rule-subject.ts'
import type {WorkingPaperTable} from '#modules/audit/fieldwork/engagement/tables.ts'
import {testDeps} from '../../../../support/app.ts'
import {countQueries} from '../../../../support/databases/queries.ts'
import {
  type AuditUnitIds,
  insertTestEngagement,
  insertTestFinding,
  testRecordedByColumns,
} from '../../../../support/modules/compliance/rule-subjects.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {insertExampleUnits} from '../../../../support/modules/personnel/province.ts'

async function auditUnit(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const place: AuditUnitIds = {
    unitId: id('หน่วยงานตรวจสอบภายใน'),
    provinceId: units[0]?.provinceId ?? '',
    agencyId: id('สำนักงานคลังจังหวัดมุกดาหาร'),
  }
  return {deps, place}
}

async function factsOf(deps: Deps, id: string, on: string | null = null): Promise<Facts | undefined> {
  const [found] = await engagementRuleSubject.facts(deps, {ids: [id]}, on)
  return found?.facts
}

const frozen = {
  workingPapersUnreviewed: 0,
  workingPapersSelfReviewed: 0,
  auditorsWithinLookBack: 0,
  impairmentsUndisclosed: 0,
  hasObjectives: true,
  hasScope: true,
  hasConclusion: true,
}

const reported = {
  state: 'final-report',
  fieldworkEndedOn: '2026-12-15',
  reportSubmittedOn: '2027-01-10',
  atReport: JSON.stringify(frozen),
} as const

async function paperIn(deps: Deps, {unitId}: AuditUnitIds, engagementId: string, own: Partial<WorkingPaperTable> = {}) {
  const id = newId()
  const row: WorkingPaperTable = {
    ...{id, engagementId, unitId, procedureId: null, reference: id, referenceKey: id, title: 'ตรวจนับ'},
    ...{
      agencyResults: null,
      purpose: null,
      source: null,
      sample: null,
      ledgerResults: null,
      tickSheets: null,
      addenda: null,
      workDone: null,
      result: null,
      conclusion: null,
    },
    ...{state: 'draft', preparerId: null, reviewerId: null, editedById: null, hands: '[]', preparedOn: null},
    ...testRecordedByColumns,
    version: 1,
    ...own,
  }
  await deps.db.insertInto('workingPaper').values(row).execute()
  return id
}

async function memberIn(deps: Deps, engagementId: string, officialId: string, toDay: string | null = null) {
  const span = {fromDay: '2026-11-02', toDay, reason: null}
  await deps.db
    .insertInto('engagementMember')
    .values({id: newId(), engagementId, officialId, role: 'lead', ...span, ...testRecordedByColumns, version: 1})
    .execute()
}

test('once an audit’s report is submitted, the compliance rules check a snapshot of the audit and ignore later changes', async (t) => {
  const {deps, place} = await auditUnit(t)
  const id = await insertTestEngagement(deps, place, reported)
  const posted = await insertTestOfficial(deps, place.agencyId)
  await paperIn(deps, place, id)
  await memberIn(deps, id, posted)
  t.like(await factsOf(deps, id), frozen)
  t.like(await factsOf(deps, id, '2027-01-10'), {...frozen})
  t.like(await factsOf(deps, id, '2027-01-09'), {workingPapersUnreviewed: 1, hasObjectives: false})
})

test('until an audit’s report is submitted, the compliance rules check its current working papers, objectives and team members’ former postings', async (t) => {
  const {deps, place} = await auditUnit(t)
  const id = await insertTestEngagement(deps, place, {conclusion: 'มีข้อบกพร่อง'})
  const preparer = newId()
  await paperIn(deps, place, id)
  await paperIn(deps, place, id, {state: 'reviewed', preparerId: preparer, reviewerId: newId()})
  await paperIn(deps, place, id, {state: 'reviewed', preparerId: preparer, reviewerId: preparer})
  await memberIn(deps, id, await insertTestOfficial(deps, place.unitId))
  t.like(await factsOf(deps, id), {
    kind: 'assurance',
    workingPapersUnreviewed: 1,
    workingPapersSelfReviewed: 1,
    auditorsWithinLookBack: 0,
    impairmentsUndisclosed: 0,
    hasObjectives: false,
    hasScope: true,
    hasConclusion: true,
  })
  const came = await insertTestOfficial(deps, place.agencyId)
  await memberIn(deps, id, came)
  t.like(await factsOf(deps, id), {auditorsWithinLookBack: 0}, 'whoever is posted elsewhere is on the team no longer')
  const posting = await deps.db
    .selectFrom('officialPosting')
    .selectAll()
    .where('officialId', '=', came)
    .executeTakeFirstOrThrow()
  await deps.db
    .insertInto('officialPosting')
    .values({...posting, id: newId(), unitId: place.unitId, validFrom: '2026-10-01'})
    .execute()
  const left = await insertTestOfficial(deps, place.agencyId)
  await memberIn(deps, id, left, '2026-11-30')
  t.like(await factsOf(deps, id), {auditorsWithinLookBack: 1})
  t.like(await factsOf(deps, id, '2026-11-30'), {auditorsWithinLookBack: 2})
  await deps.db
    .insertInto('engagementObjective')
    .values({id: newId(), engagementId: id, position: 1, objective: 'ถูกต้อง', conclusion: null, version: 1})
    .execute()
  t.like(await factsOf(deps, id), {hasObjectives: true})
})

test('an auditor’s review of their own working paper is not flagged as a prohibited self-review if the audit report discloses it', async (t) => {
  const {deps, place} = await auditUnit(t)
  const id = await insertTestEngagement(deps, place)
  const preparer = newId()
  await paperIn(deps, place, id, {state: 'reviewed', preparerId: preparer, reviewerId: preparer})
  t.like(await factsOf(deps, id), {workingPapersSelfReviewed: 1})
  const text = {summary: 'สรุป', rating: null, disclosure: 'ทบทวนซ้ำด้วยตนเอง', edition: 1}
  const draft = {state: 'draft', governorWords: null, decisionId: null} as const
  await deps.db
    .insertInto('engagementReport')
    .values({
      id: newId(),
      engagementId: id,
      unitId: place.unitId,
      ...text,
      ...draft,
      ...testRecordedByColumns,
      version: 1,
    })
    .execute()
  t.like(await factsOf(deps, id), {workingPapersSelfReviewed: 0})
})

test('the compliance rules treat an audit as planned if it is in the version of the annual plan that was in force when the audit started', async (t) => {
  const {deps, place} = await auditUnit(t)
  const planId = newId()
  const planItemId = newId()
  const approval = {approvedBy: 'governor' as const, decisionId: null}
  await deps.db
    .insertInto('annualAuditPlan')
    .values({
      id: planId,
      unitId: place.unitId,
      provinceId: place.provinceId,
      fiscalYear: 2570,
      ...testRecordedByColumns,
      ...none,
      approvedBy: null,
    })
    .execute()
  const editions = [
    {number: 1, state: 'superseded' as const, approvedOn: '2026-09-15', items: [planItemId]},
    {number: 2, state: 'approved' as const, approvedOn: '2026-12-01', items: []},
    {number: 3, state: 'draft' as const, approvedOn: null, items: [planItemId]},
  ]
  for (const {items, ...edition} of editions) {
    const editionId = newId()
    await deps.db
      .insertInto('planEdition')
      .values({
        id: editionId,
        planId,
        unitId: place.unitId,
        ...edition,
        ...approval,
        ...blank,
        ...testRecordedByColumns,
        version: 1,
      })
      .execute()
    for (const lineageId of items)
      await deps.db
        .insertInto('planItem')
        .values(itemOf(editionId, lineageId, place))
        .execute()
  }
  const planned = (startedOn: string | null) => insertTestEngagement(deps, place, {planId, planItemId, startedOn})
  const inPlan = async (id: string, on: string | null = null) => (await factsOf(deps, id, on))?.inApprovedPlan
  t.true(await inPlan(await planned('2026-11-02')))
  t.true(await inPlan(await planned('2026-11-30')))
  t.false(await inPlan(await planned('2026-12-01')))
  t.false(await inPlan(await planned('2026-09-14')))
  const waiting = await planned(null)
  t.false(await inPlan(waiting))
  t.true(await inPlan(waiting, '2026-11-30'))
  const special = await insertTestEngagement(deps, place, {specialReason: 'ผู้ว่าราชการจังหวัดสั่งการ'})
  t.like(await factsOf(deps, special), {inApprovedPlan: false, specialRequestReason: 'ผู้ว่าราชการจังหวัดสั่งการ'})
})

const none = {approvedOn: null, publishedOn: null, publishedLetter: null}
const blank = {
  ...{longTermPlanId: null, foundation: null, auditors: 2, leaveDays: 0, trainingDays: 0, otherDays: 0},
  ...{reserveDays: 0, reserveBudget: 0, changeReason: null, earlierOn: null, earlierBy: null, earlierLetter: null},
}
const itemOf = (editionId: string, lineageId: string, {agencyId}: AuditUnitIds) => ({
  ...{id: newId(), editionId, lineageId, position: 1, what: 'ถนน', agencyId, auditableId: null, kind: 'compliance'},
  ...{objective: 'ถูกต้อง', why: null, months: '[11]', times: 1, auditors: '[]', personDays: 10, budget: 0},
  ...{orderedBy: null, orderLetter: null, orderedOn: null, version: 1},
})

test('the rule on promptly reporting serious findings checks an audit’s oldest unreported one or, if all were reported, the one that was reported most slowly', async (t) => {
  const {deps, place} = await auditUnit(t)
  const engagementId = await insertTestEngagement(deps, place)
  const days = async () => {
    const facts = await factsOf(deps, engagementId)
    return [facts?.seriousFindingNotedOn, facts?.seriousFindingReportedOn]
  }
  const serious = (seriousNotedOn: string, seriousReportedOn: string | null, more = {}) =>
    insertTestFinding(deps, place, {
      engagementId,
      state: 'draft',
      issuedOn: null,
      seriousNotedOn,
      seriousReportedOn,
      ...more,
    })
  t.deepEqual(await days(), [null, null])
  await insertTestFinding(deps, place, {engagementId})
  // Friday to Monday is one working day, and Monday to Wednesday is two.
  await serious('2026-11-20', '2026-11-23')
  await serious('2026-11-23', '2026-11-25')
  await serious('2026-11-02', null, {state: 'withdrawn'})
  t.deepEqual(await days(), ['2026-11-23', '2026-11-25'])
  await serious('2027-01-14', null)
  await serious('2027-01-13', null)
  t.deepEqual(await days(), ['2027-01-13', null])
})

test('the compliance rules check an audit that was cancelled before it started only for dates between its creation and its cancellation', async (t) => {
  const {deps, place} = await auditUnit(t)
  const id = await insertTestEngagement(deps, place, {
    state: 'cancelled',
    cancelledOn: '2026-12-10',
    cancelReason: 'ซ้ำ',
    startedOn: null,
  })
  t.is(await factsOf(deps, id), undefined)
  t.truthy(await factsOf(deps, id, '2026-12-09'))
  t.is(await factsOf(deps, id, '2026-12-10'), undefined)
  const later = await insertTestEngagement(deps, place, {recordedAt: '2026-12-09T17:00:00.000Z', startedOn: null})
  t.is(await factsOf(deps, later, '2026-12-09'), undefined)
  t.truthy(await factsOf(deps, later, '2026-12-10'))
})

test('recorded advice satisfies the requirement that a consulting engagement has a conclusion', async (t) => {
  const {deps, place} = await auditUnit(t)
  const id = await insertTestEngagement(deps, place, {kind: 'consulting', answer: 'ควรแยกผู้อนุมัติออก'})
  t.like(await factsOf(deps, id), {kind: 'consulting', hasConclusion: true})
})

test('an event about a working paper, finding, auditor or unit maps to the engagements that must be rechecked', async (t) => {
  const {deps, place} = await auditUnit(t)
  const one = await insertTestEngagement(deps, place)
  const two = await insertTestEngagement(deps, place)
  const over = await insertTestEngagement(deps, place, reported)
  const paper = await paperIn(deps, place, one)
  const finding = await insertTestFinding(deps, place, {engagementId: two})
  const of = (subject: string, subjectId: string) =>
    engagementRuleSubject.touchedBy?.ids(deps.db, [{type: 'test.happened', subject, subjectId}])
  t.deepEqual(await of('WorkingPaper', paper), [one])
  t.deepEqual(await of('Finding', finding), [two])
  t.deepEqual(await of('Complaint', paper), [])
  const auditor = await insertTestOfficial(deps, place.unitId)
  for (const id of [one, over]) await memberIn(deps, id, auditor)
  t.deepEqual(await of('Auditor', auditor), [one])
  t.deepEqual((await of('Unit', place.agencyId))?.sort(), [one, two].sort())
  const queries = countQueries(deps)
  await of('Complaint', paper)
  t.is(queries.count(), 0)
})

test('loading the facts of many engagements takes as many queries as for one engagement', async (t) => {
  const {deps, place} = await auditUnit(t)
  for (let at = 0; at < 60; at++) await insertTestEngagement(deps, place, reported)
  const engagementId = await insertTestEngagement(deps, place, reported)
  await insertTestFinding(deps, place, {engagementId, seriousNotedOn: '2026-12-01'})
  // Warms the cache of the holiday table, which is read only once.
  await engagementRuleSubject.facts(deps, {ids: [engagementId]})
  const queries = countQueries(deps)
  t.is((await engagementRuleSubject.facts(deps, {ids: [engagementId]})).length, 1)
  const alone = queries.count()
  queries.reset()
  const all = await engagementRuleSubject.facts(deps, {after: null, limit: 100})
  t.is(all.length, 61)
  t.is(queries.count(), alone)
  t.deepEqual(
    (await engagementRuleSubject.facts(deps, {after: all[59]?.id ?? null, limit: 100})).map(({id}) => id),
    [all[60]?.id],
  )
})
