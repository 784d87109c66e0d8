// The sections of the report on all tests, including those that found nothing wrong, and on the agencies of a round.

import {type Reader, translator} from '#core'
import {pluckIds} from '#lib'
import {buildLabelledDocumentBlocks, documentCell, headingBlock, numericCell} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {type Day, formatDay} from '#thai'
import type {FindingRow} from '../../follow-up/finding/finding.store.ts'
import {formatDateSpan} from '../../planning/schedule/working-time.ts'
import {listEngagementAgencies} from '../agency/engagement-agency.store.ts'
import {findVisitSpan, isAgencyAudited, isAuditRound, shortenAgencyName} from '../agency/engagement-agency.ts'
import {findFieldworkSpan} from '../engagement/engagement.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {parseAgencyResults} from '../paper/agency-results.ts'
import {selectAgencyRows} from './agency-letter.ts'
import {listDistributions} from './report.store.ts'
import {loadTestResults, type TestResult} from './test-results.store.ts'

const t = translator('th')
const heading = 'ผลการทดสอบตามแนวการตรวจสอบ'

/** More agencies would not fit across a page, so they continue in a further table. */
const maxAgenciesInTable = 5

const formatNumbers = (findings: readonly FindingRow[]) => [...new Set(findings.map(({number}) => number))].join(', ')

/** Refers to a test's findings, or returns null if it has none. A draft that was withdrawn never left the audit unit. */
function describeFindings(findings: readonly FindingRow[]): string | null {
  const standing = findings.filter(({state}) => state !== 'withdrawn')
  const retracted = findings.filter(({state, issuedOn}) => state === 'withdrawn' && issuedOn)
  if (standing.length > 0) return `ข้อตรวจพบที่ ${formatNumbers(standing)}`
  return retracted.length > 0 ? `ข้อตรวจพบที่ ${formatNumbers(retracted)} ถอนแล้ว` : null
}

const describeTest = ({number, what}: TestResult) => [numericCell(String(number)), documentCell(what)]

/** Describes a test's result at one agency of a round. `findings` are those that go to that agency. */
function describeAgencyResult(test: TestResult, agencyId: string, findings: readonly {id: string}[]): string {
  const outcomes = test.papers.flatMap(parseAgencyResults).flatMap((it) => (it.agencyId === agencyId ? it.outcome : []))
  const outcome = (['failed', 'passed', 'not-applicable'] as const).find((each) => outcomes.includes(each))
  const cited = describeFindings(test.findings.filter(({id}) => pluckIds(findings).includes(id)))
  return cited ?? (outcome ? t(`agencyResult.outcome.${outcome}`) : test.papers.length > 0 ? 'ไม่ได้บันทึก' : 'ไม่ได้ปฏิบัติ')
}

/** Says what was found where a test failed without leading to a finding. */
const buildFailureNotes = (
  test: TestResult,
  {agencyId, agencyName = ''}: {agencyId: string; agencyName?: string},
  findings: readonly {id: string}[],
) =>
  describeFindings(test.findings.filter(({id}) => pluckIds(findings).includes(id)))
    ? []
    : test.papers
        .flatMap(parseAgencyResults)
        .filter((it) => it.agencyId === agencyId && it.outcome === 'failed')
        .flatMap(({note}) =>
          buildLabelledDocumentBlocks(
            `ข้อสังเกตจากการทดสอบที่ ${test.number} ${agencyName}`.trim(),
            note ?? 'ไม่ผ่าน แต่ไม่ได้ตั้งเป็นข้อตรวจพบ',
          ),
        )

const listAgencyFindings = (db: Reader, engagementId: string, agencyId: string, tests: readonly TestResult[]) =>
  selectAgencyRows(
    db,
    {engagementId, agencyId},
    tests.flatMap(({findings}) => findings),
  )

/** A test without a finding is reported in the words of its working papers. */
function describeResult({papers, findings, notDoneReason}: TestResult): string {
  if (papers.length === 0)
    return `ไม่ได้ปฏิบัติ${notDoneReason ? ` เนื่องจาก${notDoneReason.replace(/^เนื่องจาก\s*/, '')}` : ''}`
  const texts = papers.flatMap(({conclusion, result}) => conclusion ?? result ?? [])
  return describeFindings(findings) ?? (findings.length > 0 ? 'ไม่มีข้อตรวจพบ' : texts.join('\n').replaceAll('\t', ' '))
}

export async function buildReportTestsSection(db: Reader, engagementId: string): Promise<DocumentBlock[]> {
  const tests = await loadTestResults(db, engagementId)
  if (tests.length === 0) return []
  const head = [numericCell('ที่'), documentCell('การทดสอบ')]
  const all = await listEngagementAgencies(db, engagementId)
  if (!isAuditRound(all)) {
    const rows = tests.map((test) => [...describeTest(test), documentCell(describeResult(test))])
    return [headingBlock(heading), {kind: 'table', head: [...head, documentCell('ผล')], rows}]
  }
  const columns = await Array.fromAsync(all.filter(isAgencyAudited), async ({agencyId, agencyName}) => {
    const findings = await listAgencyFindings(db, engagementId, agencyId, tests)
    return {
      name: shortenAgencyName(agencyName),
      cells: tests.map((test) => describeAgencyResult(test, agencyId, findings)),
      notes: tests.flatMap((test) => buildFailureNotes(test, {agencyId, agencyName}, findings)),
    }
  })
  const tables = [...Map.groupBy(columns, (_, at) => Math.floor(at / maxAgenciesInTable)).values()].map(
    (some): DocumentBlock => ({
      kind: 'table',
      head: [...head, ...some.map(({name}) => documentCell(name))],
      rows: tests.map((test, at) => [...describeTest(test), ...some.map(({cells}) => documentCell(cells[at] ?? ''))]),
    }),
  )
  const omitted = tests.filter(({papers, notDoneReason}) => papers.length === 0 && notDoneReason)
  return [
    headingBlock(heading),
    ...tables,
    ...columns.flatMap(({notes}) => notes),
    ...omitted.flatMap((test) => buildLabelledDocumentBlocks(`การทดสอบที่ ${test.number}`, describeResult(test))),
  ]
}

/** Builds one agency's column of a round's table of tests, for its own letter. */
export async function buildAgencyTestsSection(
  db: Reader,
  engagementId: string,
  agencyId: string,
): Promise<DocumentBlock[]> {
  if (!isAuditRound(await listEngagementAgencies(db, engagementId))) return []
  const tests = await loadTestResults(db, engagementId)
  const findings = await listAgencyFindings(db, engagementId, agencyId, tests)
  const rows = tests.map((test) => [
    ...describeTest(test),
    documentCell(describeAgencyResult(test, agencyId, findings)),
  ])
  return [
    headingBlock(heading),
    {kind: 'table', head: [numericCell('ที่'), documentCell('การทดสอบ'), documentCell('ผล')], rows},
    ...tests.flatMap((test) => buildFailureNotes(test, {agencyId}, findings)),
  ]
}

/** Builds the table of a round's agencies with their dates, and says which were not audited. */
export async function buildRoundAgenciesSection(
  db: Reader,
  {engagement, agencies}: EngagementWithRelatedRecords,
): Promise<DocumentBlock[]> {
  if (!isAuditRound(agencies)) return []
  const drafts = (await listDistributions(db, engagement.id)).filter(({paper}) => paper === 'draft-report')
  const short = (day: Day | null | undefined) => (day ? formatDay(day, 'th', 'short') : '-')
  const rows = agencies.filter(isAgencyAudited).map((agency, at) => {
    const visit = findVisitSpan(agency) ?? findFieldworkSpan(engagement)
    const draft = drafts.find(({letterId}) => letterId === (at === 0 ? null : agency.id))
    return [
      agency.agencyName,
      short(agency.notifiedOn),
      visit ? formatDateSpan(visit, 'th') : '-',
      short(draft?.sentOn),
    ].map(documentCell)
  })
  return [
    {kind: 'table', head: ['หน่วยรับตรวจ', 'แจ้งเข้าตรวจ', 'วันเข้าตรวจ', 'แจ้งร่างรายงาน'].map(documentCell), rows},
    ...agencies.flatMap((it) =>
      it.withdrawnOn ? buildLabelledDocumentBlocks(`เหตุที่งดตรวจ${it.agencyName}`, it.withdrawnReason) : [],
    ),
  ]
}
