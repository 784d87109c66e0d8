import {readFileSync} from 'node:fs'
import test from 'ava'
import {translator} from '#core'
import {type AuditUnitWorkRecords, buildAuditUnitWorkSummary} from '#modules/audit'
import {loadRuleDeadlines} from '#modules/compliance'
import type {ConformanceCheckInput} from '#modules/quality/readiness/collector.ts'
import {
  conformanceCheckNamesByStandard,
  conformanceChecksByName,
  conformanceChecksStandardsEdition,
} from '#modules/quality/readiness/collectors.ts'
import {auditDeadlineRuleIds} from '#modules/quality/readiness/params.ts'
import {standardReadinessPercent} from '#modules/quality/readiness/readiness.ts'
import {parseStandardsEditions} from '#modules/quality/standard/read-editions.ts'
import {requireStandardsEdition, type Standard} from '#modules/quality/standard/standard.ts'
import {testDeps} from '../../support/app.ts'

test('at least 40 of the 52 standards get evidence from records automatically, and the others describe the evidence to add', (t) => {
  const codes = requireStandardsEdition(conformanceChecksStandardsEdition).standards.map(({code}) => code)
  const spoken = Object.keys(conformanceCheckNamesByStandard)
  t.true(spoken.length >= 40)
  t.deepEqual(
    spoken.filter((code) => !codes.includes(code)),
    [],
  )
  const translate = translator('th')
  for (const code of codes)
    if (!spoken.includes(code)) t.true(translate(`readiness.asks.${code.replace('.', '-')}`).length > 20, code)
})

test('when a new edition reuses a standard’s code, readiness is calculated from the mapping between editions and not from the matching code', (t) => {
  const fileOf = (id: string) => JSON.parse(readFileSync(`rules/standards/${id}.json`, 'utf8'))
  const old = fileOf(conformanceChecksStandardsEdition)
  const standards = old.standards.map((each: {code: string}) => ({
    ...each,
    crosswalk: [each.code === '6.2' ? '1.2' : each.code],
  }))
  const next = {
    ...old,
    edition: 'global-2030',
    from: '2030-01-01',
    crosswalkTo: conformanceChecksStandardsEdition,
    standards,
  }
  const files = [old, next, fileOf('comptroller-general-2561')]
  const read = parseStandardsEditions(
    files.map((file) => ({path: `standards/${file.edition}.json`, text: JSON.stringify(file)})),
  )
  const standing = (code: string, percent: number) => ({code, percent, seen: [], added: [], asks: false})
  const readiness = new Map([standing('1.2', 40), standing('6.2', 90)].map((each) => [each.code, each]))
  const charterOf = (id: string) =>
    read.find((each) => each.edition === id)?.standards.find(({code}) => code === '6.2') as Standard
  t.is(standardReadinessPercent(readiness, charterOf(conformanceChecksStandardsEdition)), 90)
  t.is(standardReadinessPercent(readiness, charterOf('global-2030')), 40)
})

test('an audit report that was never submitted counts against readiness from the day after its due date', async (t) => {
  const deps = await testDeps(t)
  const {dueOn} = await loadRuleDeadlines(deps, deps.db, auditDeadlineRuleIds)
  const engagement = {id: 'E', kind: 'compliance', cancelledOn: null, startedOn: '2026-09-01', report: null}
  const ended = {...engagement, planItemId: null, fieldworkEndedOn: '2026-10-10', reportSubmittedOn: null}
  const rows = {engagements: [ended], findings: [], looks: new Map()} as unknown as AuditUnitWorkRecords
  const lateOn = (day: string) => {
    const grounds = {conduct: buildAuditUnitWorkSummary(rows, '2026-10-01', day), dueOn} as ConformanceCheckInput
    const {shows, against} = conformanceChecksByName.reportInTime(grounds)
    return [shows.length, against.length]
  }
  t.deepEqual(lateOn('2026-12-10'), [0, 0])
  t.deepEqual(lateOn('2026-12-11'), [0, 1])
})
