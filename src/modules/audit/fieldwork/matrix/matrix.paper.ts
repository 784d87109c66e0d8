// Builds the printed risk and control matrix and the report's section about it, always in Thai.

import {translator} from '#core'
import {documentCell, headingBlock, numericCell, textBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import type {EngagementWithRelatedRecords} from '../engagement/read-engagement.ts'
import {
  calculateMatrixRiskLevel,
  listControlGaps,
  type MatrixControlStatus,
  type MatrixRow,
  matrixControlStatus,
  matrixRiskThresholds,
} from './matrix.ts'
import {
  formatControlDetails,
  getControlTestNote,
  listControlGapNotes,
  listMatrixRowFindings,
  matrixRiskBadge,
} from './matrix-text.ts'

const t = translator('th')

type MatrixPageData = Pick<EngagementWithRelatedRecords, 'matrix'> & {findings: readonly FindingTable[]}

const multilineCell = (...lines: (string | null | false)[]) => documentCell(lines.filter(Boolean).join('\n') || '-')
/** Puts text in parentheses, because Thai has no full stop to separate the parts of a cell. */
const parenthesise = (text: string | null) => text && `(${text})`
const formatNumberList = (label: string, numbers: readonly number[]) =>
  numbers.length > 0 && `(${label} ${numbers.join(', ')})`

function resultCell(row: MatrixRow, status: MatrixControlStatus | 'unrecorded', findings: MatrixPageData['findings']) {
  const numbers = listMatrixRowFindings(row, findings).map(({number}) => number)
  const text = [t(`matrix.standing.${status}`), getControlTestNote(row)].filter(Boolean).join(': ')
  return multilineCell(
    text,
    formatNumberList('ข้อตรวจพบที่', numbers),
    ...listControlGapNotes(row, findings, t).map(parenthesise),
  )
}

/**
 * Builds the printed matrix table. With `results`, adds a column with each row's test result and linked findings. Pass
 * null for the engagement plan.
 */
export function buildMatrixPrintBlocks(
  {matrix, procedures}: Pick<EngagementWithRelatedRecords, 'matrix' | 'procedures'>,
  results: Pick<MatrixPageData, 'findings'> | null,
): DocumentBlock[] {
  const numbers = (row: MatrixRow) => procedures.flatMap(({id}, at) => (row.procedureIds.includes(id) ? at + 1 : []))
  const head = ['เรื่องและวัตถุประสงค์', 'ความเสี่ยง', 'ระดับ', 'การควบคุม', 'วิธีทดสอบ', ...(results ? ['ผลการทดสอบ'] : [])]
  const rows = matrix.map((row) => [
    numericCell(String(row.number)),
    multilineCell(row.subject, `วัตถุประสงค์: ${row.objective}`),
    multilineCell(row.risk),
    multilineCell(matrixRiskBadge(row, t).label, `${row.likelihood}×${row.impact}`),
    multilineCell(row.control ?? t('matrix.standing.no-control'), parenthesise(formatControlDetails(row, t))),
    multilineCell(row.test, formatNumberList('แนวการตรวจสอบข้อ', numbers(row))),
    ...(results ? [resultCell(row, matrixControlStatus(row), results.findings)] : []),
  ])
  return [
    {kind: 'table', head: [numericCell('ที่'), ...head.map(documentCell)], rows},
    textBlock(t('matrix.levels', matrixRiskThresholds)),
  ]
}

/**
 * Returns a control's status as printed in the audit report. A control without a test result is 'unrecorded' rather
 * than 'open' (awaiting a test). No result can be added after the report, and Mukda cannot tell whether the control was
 * tested.
 */
export function controlStatusForReport(row: MatrixRow) {
  const status = matrixControlStatus(row)
  return status === 'open' ? 'unrecorded' : status
}

/** Counts the risks. A risk with several controls has several rows, and counts once. */
export const countDistinctMatrixRisks = (matrix: readonly MatrixRow[]): number =>
  new Set(matrix.map(({subject, risk}) => JSON.stringify([subject, risk]))).size

/**
 * Summarises in Thai the numbers of risks and controls and their test results. It also names the controls that were
 * rated effective only after the draft report, so that readers can see why a weakness in the draft is missing from the
 * final report.
 */
export function formatMatrixSummary(matrix: readonly MatrixRow[]): string {
  const count = (status: MatrixControlStatus | 'unrecorded') =>
    matrix.filter((row) => controlStatusForReport(row) === status).length
  const risks = countDistinctMatrixRisks(matrix)
  const bare = count('no-control')
  const controls = matrix.length - count('no-control')
  const fared = (['effective', 'in-part', 'failed', 'not-tested', 'unrecorded'] as const)
    .filter((status) => count(status) > 0)
    .map((status) => `${t(`matrix.standing.${status}`)} ${count(status)} รายการ`)
  const cleared = matrix.filter(({result, afterDraftOn}) => result === 'effective' && afterDraftOn !== null)
  return [
    `ได้ประเมินความเสี่ยง ${risks} ข้อ`,
    bare > 0 && `ในจำนวนนี้ไม่มีการควบคุม ${bare} ข้อ`,
    controls > 0 && `การควบคุมที่ประเมินมี ${controls} รายการ ได้แก่ ${fared.join(' ')}`,
    cleared.length > 0 &&
      `ภายหลังส่งร่างรายงาน ได้บันทึกว่าการควบคุมมีประสิทธิผลสำหรับความเสี่ยง ${cleared.map(({risk}) => `“${risk}”`).join(' ')}`,
  ]
    .filter(Boolean)
    .join(' ')
}

/**
 * Builds the report's section on the matrix: the counts, and the control gaps with their risk levels. The agency and
 * other readers see nothing else of the matrix. Empty if the engagement has no matrix.
 */
export function buildControlGapReportSection({matrix, findings}: MatrixPageData): DocumentBlock[] {
  if (matrix.length === 0) return []
  return [
    headingBlock(gapsHeading),
    textBlock(formatMatrixSummary(matrix)),
    ...buildControlGapTable({matrix, findings}),
  ]
}

/**
 * Builds that section for a letter to one agency. A row that is linked to a finding outside the letter is left out. A
 * row without any finding concerns the audited agency, and goes only into that agency's own letter (`isFirst`).
 */
export function buildControlGapLetterSection(
  {matrix, findings}: MatrixPageData,
  ownIds: readonly string[],
  isFirst: boolean,
): DocumentBlock[] {
  const own = matrix.filter((row) => {
    const linked = findings.filter(({id}) => row.findingIds.includes(id))
    return (isFirst || linked.length > 0) && linked.every(({id}) => ownIds.includes(id))
  })
  if (isFirst && own.length === matrix.length) return buildControlGapReportSection({matrix, findings})
  const table = buildControlGapTable({matrix: own, findings})
  return table.length > 0 ? [headingBlock(gapsHeading), ...table] : []
}

const gapsHeading = 'ผลการประเมินความเสี่ยงและการควบคุม'

function buildControlGapTable({matrix, findings}: MatrixPageData): DocumentBlock[] {
  const rows = listControlGaps(matrix).map((row) => [
    multilineCell(row.risk, `(ความเสี่ยง${t(`matrix.levelName.${calculateMatrixRiskLevel(row).level}`)})`),
    multilineCell(row.control),
    resultCell(row, controlStatusForReport(row), findings),
  ])
  const table: DocumentBlock = {kind: 'table', head: ['ความเสี่ยง', 'การควบคุม', 'ช่องว่างที่พบ'].map(documentCell), rows}
  return rows.length > 0 ? [table] : []
}
