// Writes the Thai text of the office's statement, of its secret annex and of a reader's extract.

import {z} from 'zod'
import {translator} from '#core'
import {frozenJsonReader} from '#lib'
import {cell, type DocumentBlock, figure, heading, labelled, lines, text} from '#services/approvals'
import {documentBlockSchema} from '#services/documents'
import {formatNumber} from '#thai'
import {remediesOf, type Written} from './edition.ts'
import {
  failureParts,
  proposeConclusion,
  type RuleLine,
  type RuleReport,
  reportByRule,
  summarise,
} from './rule-report.ts'
import {type Counts, type Figures, failureColumns, removalLine, ruleColumns} from './statement.ts'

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

export const readStatementText = frozenJsonReader('statement text', statementTextSchema)

const withDoubt = (title: string, {doubt}: RuleLine) => (doubt ? `${title} (${doubt})` : title)

const alwaysPrinted: readonly string[] = ['checked', 'met', 'late', 'open']

function ruleTable(
  rules: RuleLine[],
  title: 'name' | 'breachTitle',
  counts: readonly (keyof Counts)[],
  texts: ('owner' | 'remedy' | 'enforced')[],
): DocumentBlock {
  if (rules.length === 0) return text(t('statement.none'))
  const shown = counts.filter((column) => alwaysPrinted.includes(column) || rules.some((rule) => rule[column] > 0))
  const label = (column: string) => t(`statement.ruleColumn.${column}`)
  return {
    kind: 'table',
    head: [cell(label(title)), ...shown.map(label).map(figure), ...texts.map(label).map(cell)],
    rows: rules.map((rule) => [
      cell(withDoubt(rule[title], rule)),
      ...shown.map((column) => figure(formatNumber(rule[column]))),
      ...texts.map((column) => cell(rule[column] ?? '')),
    ]),
  }
}

/** Counts the removed breaches by rule and cause. */
function removalTable({removals}: Figures): DocumentBlock {
  const described = removals.map((removal) => removalLine(removal, 'th'))
  const groups = Map.groupBy(described, ({rule, cause}) => `${rule}\n${cause}`)
  return {
    kind: 'table',
    head: [cell(t('statement.column.rule')), cell(t('statement.column.cause')), figure('รายการ')],
    rows: [...groups.values()].map((group) => [
      cell(group[0]?.rule ?? ''),
      cell(group[0]?.cause ?? ''),
      figure(formatNumber(group.length)),
    ]),
  }
}

function annexBlocks(figures: Figures, report: RuleReport): DocumentBlock[] {
  const failed = failureParts.filter((part) => report[part].length > 0)
  return [
    heading('บัญชีแนบท้าย 1 ข้อบกพร่อง ผู้รับผิดชอบ และแนวทางแก้ไข'),
    ...(failed.length === 0 ? [text(t('statement.none'))] : []),
    ...failed.flatMap((part) => [
      heading(t(`statement.part.${part}`)),
      ruleTable(report[part], 'breachTitle', part === 'older' ? ['breached', 'missed', 'excepted'] : failureColumns, [
        'owner',
        'remedy',
      ]),
    ]),
    heading(`บัญชีแนบท้าย 2 ${t('statement.part.judged')}`),
    ...(report.judged.length === 0 ? [text(t('statement.none'))] : []),
    ...[...Map.groupBy(report.judged, ({authority}) => authority)].flatMap(([authority, rules]) => [
      heading(authority),
      ruleTable(rules, 'name', ruleColumns, ['owner']),
    ]),
    heading(`บัญชีแนบท้าย 3 ${t('statement.part.enforced')}`),
    text(t('statement.enforcedNote')),
    ruleTable(report.enforced, 'name', ruleColumns, ['enforced']),
    ...(figures.removals.length > 0
      ? [heading(`บัญชีแนบท้าย 4 ${t('statement.removed')}`), text(t('statement.removedNote')), removalTable(figures)]
      : []),
  ]
}

function summaryBlocks(figures: Figures): DocumentBlock[] {
  const {removals, source, countedOn} = figures
  const again = removals.filter(({againSince}) => againSince).length
  return [
    ...summarise(figures, 'th').map(text),
    ...(removals.length > 0 ? [text(t('statement.removedCount', {count: removals.length, again}))] : []),
    text(t(`statement.basis.${source}`, {day: countedOn})),
  ]
}

export function writeStatement(figures: Figures, written: Written, office: string): StatementText {
  const report = reportByRule(figures, remediesOf(written), 'th')
  return {
    office,
    summary: [
      heading('1. ข้อสรุป'),
      ...lines(written.conclusion ?? proposeConclusion(figures)),
      ...labelled(`รายงานฉบับนี้ใช้แทนฉบับที่ ${written.edition - 1} เนื่องจาก`, written.reason),
      heading('2. ผลการตรวจโดยสรุป'),
      ...summaryBlocks(figures),
    ],
    details: [
      heading(`3. ${t('statement.part.law')}`),
      ruleTable(report.law, 'breachTitle', failureColumns, []),
      heading('4. ขอบเขตของรายงาน'),
      ...figures.scope.th.map(text),
      ...(written.remarks ? [heading(`5. ${t('statement.field.remarks')}`), ...lines(written.remarks)] : []),
    ],
    annex: annexBlocks(figures, report),
  }
}

/** Writes an extract or the secret annex. Both depend on their reader, so they have a notice and no conclusion. */
export const writeUnsigned = (figures: Figures, notice: string, office: string): StatementText => ({
  office,
  summary: [text(notice), heading('1. ผลการตรวจโดยสรุป'), ...summaryBlocks(figures)],
  details: [heading('2. ขอบเขต'), ...figures.scope.th.map(text)],
  annex: annexBlocks(figures, reportByRule(figures, {}, 'th')),
})
