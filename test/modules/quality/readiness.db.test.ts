import test from 'ava'
import {type AuditUnitWorkRecords, buildAuditUnitWorkSummary} from '#modules/audit'
import {loadRuleDeadlines} from '#modules/compliance'
import type {ConformanceCheckInput} from '#modules/quality/readiness/collector.ts'
import {conformanceChecksByName} from '#modules/quality/readiness/collectors.ts'
import {auditDeadlineRuleIds} from '#modules/quality/readiness/params.ts'
import {testDeps} from '../../support/app.ts'

test('an audit report that was never submitted counts against readiness from the day after its due date', async (t) => {
  const deps = await testDeps(t)
  const {dueOn} = await loadRuleDeadlines(deps, deps.db, auditDeadlineRuleIds)
  const engagement = {id: 'E', kind: 'compliance', cancelledOn: null, startedOn: '2026-09-01', report: null}
  const ended = {...engagement, planItemId: null, fieldworkEndedOn: '2026-10-10', reportSubmittedOn: null}
  const rows = {
    engagements: [ended],
    findings: [],
    looks: new Map(),
    listAuditorsOn: () => [],
  } as unknown as AuditUnitWorkRecords
  const lateOn = (day: string) => {
    const grounds = {conduct: buildAuditUnitWorkSummary(rows, '2026-10-01', day), dueOn} as ConformanceCheckInput
    const {shows, against} = conformanceChecksByName.reportInTime(grounds)
    return [shows.length, against.length]
  }
  t.deepEqual(lateOn('2026-12-10'), [0, 0])
  t.deepEqual(lateOn('2026-12-11'), [0, 1])
})
