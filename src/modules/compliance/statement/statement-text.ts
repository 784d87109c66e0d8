// Writes the Thai text of the office's compliance statement and its secret annex. Also writes the extract, which covers
// only what one user may see.

import {z} from 'zod'
import {translator} from '#core'
import {createImmutableJsonReader} from '#lib'
import {
  buildLabelledDocumentBlocks,
  documentCell,
  headingBlock,
  linesToBlocks,
  numericCell,
  textBlock,
} from '#services/approvals'
import {type DocumentBlock, documentBlockSchema} from '#services/documents'
import {formatNumber} from '#thai'
import {parseStatementRemedies, type StaffWrittenStatementTexts} from './edition.ts'
import {
  buildRuleReport,
  failureReportSections,
  proposeConclusion,
  type RuleReport,
  type RuleReportRow,
  summariseStatementFigures,
} from './rule-report.ts'
import {
  breachAndExceptionColumns,
  buildRemovedBreachRow,
  ruleTableCountColumns,
  type StatementCounts,
  type StatementFigures,
} from './statement.ts'

const t = translator('th')

/**
 * The text of a compliance statement. `summary` starts the first page, `details` follows above the signature, and
 * `annex` is printed in landscape.
 */
const statementTextSchema = z.object({
  office: z.string(),
  summary: z.array(documentBlockSchema),
  details: z.array(documentBlockSchema),
  annex: z.array(documentBlockSchema),
})
export type StatementText = z.infer<typeof statementTextSchema>

export const readStatementText = createImmutableJsonReader('statement text', statementTextSchema)

const withDoubt = (title: string, {doubt}: RuleReportRow) => (doubt ? `${title} (${doubt})` : title)

const alwaysPrinted: readonly string[] = ['checked', 'met', 'late', 'open']

function ruleTable(
  rules: RuleReportRow[],
  title: 'name' | 'breachTitle',
  counts: readonly (keyof StatementCounts)[],
  texts: ('owner' | 'remedy' | 'enforced')[],
): DocumentBlock {
  if (rules.length === 0) return textBlock(t('statement.none'))
  const shown = counts.filter((column) => alwaysPrinted.includes(column) || rules.some((rule) => rule[column] > 0))
  const label = (column: string) => t(`statement.ruleColumn.${column}`)
  return {
    kind: 'table',
    head: [documentCell(label(title)), ...shown.map(label).map(numericCell), ...texts.map(label).map(documentCell)],
    rows: rules.map((rule) => [
      documentCell(withDoubt(rule[title], rule)),
      ...shown.map((column) => numericCell(formatNumber(rule[column]))),
      ...texts.map((column) => documentCell(rule[column] ?? '')),
    ]),
  }
}

/**
 * Builds the statement's table of results that no longer count as breaches. Each row gives a rule, the reason why its
 * breaches were removed, and their number.
 */
function removalTable({removals}: StatementFigures): DocumentBlock {
  const described = removals.map((removal) => buildRemovedBreachRow(removal, 'th'))
  const groups = Map.groupBy(described, ({rule, cause}) => `${rule}\n${cause}`)
  return {
    kind: 'table',
    head: [documentCell(t('statement.column.rule')), documentCell(t('statement.column.cause')), numericCell('รายการ')],
    rows: [...groups.values()].map((group) => [
      documentCell(group[0]?.rule ?? ''),
      documentCell(group[0]?.cause ?? ''),
      numericCell(formatNumber(group.length)),
    ]),
  }
}

function annexBlocks(figures: StatementFigures, report: RuleReport): DocumentBlock[] {
  const failed = failureReportSections.filter((part) => report[part].length > 0)
  return [
    headingBlock('บัญชีแนบท้าย 1 ข้อบกพร่อง ผู้รับผิดชอบ และแนวทางแก้ไข'),
    ...(failed.length === 0 ? [textBlock(t('statement.none'))] : []),
    ...failed.flatMap((part) => [
      headingBlock(t(`statement.part.${part}`)),
      ruleTable(
        report[part],
        'breachTitle',
        part === 'older' ? ['breached', 'missed', 'excepted'] : breachAndExceptionColumns,
        ['owner', 'remedy'],
      ),
    ]),
    headingBlock(`บัญชีแนบท้าย 2 ${t('statement.part.judged')}`),
    ...(report.judged.length === 0 ? [textBlock(t('statement.none'))] : []),
    ...[...Map.groupBy(report.judged, ({authority}) => authority)].flatMap(([authority, rules]) => [
      headingBlock(authority),
      ruleTable(rules, 'name', ruleTableCountColumns, ['owner']),
    ]),
    headingBlock(`บัญชีแนบท้าย 3 ${t('statement.part.enforced')}`),
    textBlock(t('statement.enforcedNote')),
    ruleTable(report.enforced, 'name', ruleTableCountColumns, ['enforced']),
    ...(figures.removals.length > 0
      ? [
          headingBlock(`บัญชีแนบท้าย 4 ${t('statement.removed')}`),
          textBlock(t('statement.removedNote')),
          removalTable(figures),
        ]
      : []),
  ]
}

function summaryBlocks(figures: StatementFigures): DocumentBlock[] {
  const {removals, source, countedOn} = figures
  const again = removals.filter(({againSince}) => againSince).length
  return [
    ...summariseStatementFigures(figures, 'th').map(textBlock),
    ...(removals.length > 0 ? [textBlock(t('statement.removedCount', {count: removals.length, again}))] : []),
    textBlock(t(`statement.basis.${source}`, {day: countedOn})),
  ]
}

export function buildStatementText(
  figures: StatementFigures,
  written: StaffWrittenStatementTexts,
  office: string,
): StatementText {
  const report = buildRuleReport(figures, parseStatementRemedies(written), 'th')
  return {
    office,
    summary: [
      headingBlock('1. ข้อสรุป'),
      ...linesToBlocks(written.conclusion ?? proposeConclusion(figures)),
      ...buildLabelledDocumentBlocks(`รายงานฉบับนี้ใช้แทนฉบับที่ ${written.edition - 1} เนื่องจาก`, written.reason),
      headingBlock('2. ผลการตรวจโดยสรุป'),
      ...summaryBlocks(figures),
    ],
    details: [
      headingBlock(`3. ${t('statement.part.law')}`),
      ruleTable(report.law, 'breachTitle', breachAndExceptionColumns, []),
      headingBlock('4. ขอบเขตของรายงาน'),
      ...figures.scope.th.map(textBlock),
      ...(written.remarks
        ? [headingBlock(`5. ${t('statement.field.remarks')}`), ...linesToBlocks(written.remarks)]
        : []),
    ],
    annex: annexBlocks(figures, report),
  }
}

/**
 * Builds the text of a user's extract of the compliance statement, or of its secret annex. The content of both depends
 * on what the user may see, so they carry an explanatory notice instead of a conclusion.
 */
export const buildStatementExtractOrAnnex = (
  figures: StatementFigures,
  notice: string,
  office: string,
): StatementText => ({
  office,
  summary: [textBlock(notice), headingBlock('1. ผลการตรวจโดยสรุป'), ...summaryBlocks(figures)],
  details: [headingBlock('2. ขอบเขต'), ...figures.scope.th.map(textBlock)],
  annex: annexBlocks(figures, buildRuleReport(figures, {}, 'th')),
})
