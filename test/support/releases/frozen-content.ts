import type {ExecutionContext} from 'ava'
import {sql} from 'kysely'
import type {Deps} from '#core'
import {parseReportComplianceSnapshot} from '#modules/audit/fieldwork/engagement/at-report.ts'
import {readSignedContent} from '#modules/audit/fieldwork/paper/working-paper.ts'
import {readSignedProgramme} from '#modules/audit/fieldwork/programme/programme.ts'
import {readAnnualFigures} from '#modules/audit/follow-up/annual-report/annual-report.ts'
import {readEditionContent} from '#modules/audit/follow-up/finding/edition/edition.ts'
import {readMinutesDocument} from '#modules/committee/minutes/minutes-document.ts'
import {parseStatementTallySnapshot, readStatementFigures} from '#modules/compliance/statement/statement.ts'
import {readStatementText} from '#modules/compliance/statement/statement-text.ts'
import {readRiskSnapshotJson} from '#modules/control/plan/plan.ts'
import {parseMergedReportJson} from '#modules/control/report/report.ts'
import {parseSentReportCounts, readOpeningBalanceMismatch} from '#modules/damrongtham/report/sent-report.ts'
import {parseEthicsPlanSnapshot} from '#modules/duties/ethics/plan.ts'
import {parseDisclosureSnapshot} from '#modules/duties/openness/disclosure.ts'
import {parsePmqaScoringSnapshot} from '#modules/duties/pmqa/evaluation.ts'
import {readStepDocument} from '#modules/integrity/step/step.ts'
import {readAgreementEdition} from '#modules/performance/agreement/change.ts'
import {readResultNoticeJson} from '#modules/performance/closing/closing.ts'
import {parseSubmittedReportResults} from '#modules/performance/report/report.ts'
import {readCertificatePayload} from '#modules/personnel/certificate/certificate.ts'
import {readSignedLeaveForm} from '#modules/personnel/leave/as-signed.ts'
import {parseValuesBeforeOrder} from '#modules/personnel/order/values-before.ts'
import {readSamplePopulation} from '#modules/quality/sample/engagement-sample.ts'
import {parseRequestNamesSnapshot, parseSignedDocumentDifferences} from '#services/approvals/decision.ts'
import {parseStoredFacts} from '#services/approvals/facts.ts'
import {readSignedSnapshot} from '#services/approvals/signed-snapshot.ts'
import {readDocumentBody} from '#services/documents/body.ts'
import {parseArchivedDocumentViewModel, readSignatureLines} from '#services/documents/frozen-content.ts'
import {readNamedRecords} from '#services/documents/template.ts'

type Row = Record<string, string | null>

/** The parsing function for each database column that stores a JSON snapshot of signed or submitted content. */
const readers: Record<string, (json: string, row: Row) => unknown> = {
  'agreementChange.newEdition': readAgreementEdition,
  'agreementChange.oldEdition': readAgreementEdition,
  'finalScore.notice': readResultNoticeJson,
  'agreementReport.progress': parseSubmittedReportResults,
  'annualAuditReport.document': readDocumentBody,
  'annualAuditReport.figures': readAnnualFigures,
  'centreReport.counts': parseSentReportCounts,
  'centreReport.openingDifference': readOpeningBalanceMismatch,
  'certificate.said': readCertificatePayload,
  'complianceStatement.document': readStatementText,
  'complianceStatement.figures': readStatementFigures,
  'controlReport.content': parseMergedReportJson,
  'decision.content': readDocumentBody,
  'decision.differences': parseSignedDocumentDifferences,
  'decision.facts': parseStoredFacts,
  'disclosure.content': parseDisclosureSnapshot,
  'docketStep.paper': readStepDocument,
  'engagement.atReport': parseReportComplianceSnapshot,
  'engagementReport.document': readDocumentBody,
  'engagementSample.population': readSamplePopulation,
  'findingEdition.content': readEditionContent,
  'issuedPaper.model': parseArchivedDocumentViewModel,
  'issuedPaper.named': readNamedRecords,
  'minutes.document': readMinutesDocument,
  'officialLeave.asSigned': readSignedLeaveForm,
  'personnelOrderLine.eve': parseValuesBeforeOrder,
  'pmqaAssessment.marks': parsePmqaScoringSnapshot,
  'qualityAssessment.document': readDocumentBody,
  'riskPlan.content': readRiskSnapshotJson,
  'riskPlan.figures': readRiskSnapshotJson,
  'signature.lines': readSignatureLines,
  'statementSecretResult.tally': parseStatementTallySnapshot,
  'signOff.content': (json, {subject}) =>
    subject === 'programme' ? readSignedProgramme(json) : readSignedContent(json),
  'decision.names': (json) => {
    const {signedSnapshot, plan} = parseRequestNamesSnapshot(json)
    if (signedSnapshot) readSignedSnapshot(signedSnapshot)
    if (plan) parseEthicsPlanSnapshot(plan)
  },
}

export async function assertFrozenContentMatchesSchemas(t: ExecutionContext, db: Deps['db']) {
  const mismatches = new Set<string>()
  let count = 0
  for (const [name, read] of Object.entries(readers)) {
    const [table = '', column = ''] = name.split('.')
    const {rows} = await sql<Row>`select * from ${sql.table(table)} where ${sql.ref(name)} is not null`.execute(db)
    count += rows.length
    for (const row of rows) {
      try {
        read(row[column] ?? '', row)
      } catch (error) {
        mismatches.add(`${name}: ${error}`)
      }
    }
  }
  t.deepEqual([...mismatches], [])
  t.true(count > 200)
}
