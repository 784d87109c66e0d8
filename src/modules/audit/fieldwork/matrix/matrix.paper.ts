// Builds the printed risk and control matrix and the report's section about it, always in Thai.

import {translator} from '#core'
import {cell, type DocumentBlock, figure, heading, text} from '#services/approvals'
import type {FindingTable} from '../../follow-up/finding/tables.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import {gapsOf, levelOf, levelsFrom, type MatrixRow, type Standing, standingOf} from './matrix.ts'
import {caveatsOf, controlText, findingsOn, levelBadge, noteOf} from './matrix-text.ts'

const t = translator('th')

type MatrixPageData = Pick<EngagementFile, 'matrix'> & {findings: readonly FindingTable[]}

const stacked = (...lines: (string | null | false)[]) => cell(lines.filter(Boolean).join('\n') || '-')
/** Puts text in parentheses, because Thai has no full stop to separate the parts of a cell. */
const beside = (text: string | null) => text && `(${text})`
const listed = (label: string, numbers: readonly number[]) => numbers.length > 0 && `(${label} ${numbers.join(', ')})`

function resultCell(row: MatrixRow, standing: Standing | 'unrecorded', findings: MatrixPageData['findings']) {
  const numbers = findingsOn(row, findings).map(({number}) => number)
  const text = [t(`matrix.standing.${standing}`), noteOf(row)].filter(Boolean).join(': ')
  return stacked(text, listed('ข้อตรวจพบที่', numbers), ...caveatsOf(row, findings, t).map(beside))
}

/**
 * Builds the printed matrix table. With `results`, adds a column with each row's test result and linked findings. Pass
 * null for the engagement plan.
 */
export function matrixBlocks(
  {matrix, procedures}: Pick<EngagementFile, 'matrix' | 'procedures'>,
  results: Pick<MatrixPageData, 'findings'> | null,
): DocumentBlock[] {
  const numbers = (row: MatrixRow) => procedures.flatMap(({id}, at) => (row.procedureIds.includes(id) ? at + 1 : []))
  const head = ['เรื่องและวัตถุประสงค์', 'ความเสี่ยง', 'ระดับ', 'การควบคุม', 'วิธีทดสอบ', ...(results ? ['ผลการทดสอบ'] : [])]
  const rows = matrix.map((row) => [
    figure(String(row.number)),
    stacked(row.subject, `วัตถุประสงค์: ${row.objective}`),
    stacked(row.risk),
    stacked(levelBadge(row, t).label, `${row.likelihood}×${row.impact}`),
    stacked(row.control ?? t('matrix.standing.no-control'), beside(controlText(row, t))),
    stacked(row.test, listed('แนวการตรวจสอบข้อ', numbers(row))),
    ...(results ? [resultCell(row, standingOf(row), results.findings)] : []),
  ])
  return [{kind: 'table', head: [figure('ที่'), ...head.map(cell)], rows}, text(t('matrix.levels', levelsFrom))]
}

/**
 * Returns a row's status as the report states it. A control without a result is 'unrecorded' instead of 'open', because
 * no result will follow and it is unknown whether the control was tested.
 */
export function reportedStanding(row: MatrixRow) {
  const standing = standingOf(row)
  return standing === 'open' ? 'unrecorded' : standing
}

/** Counts the risks. A risk with several controls has several rows, and counts once. */
export const countRisks = (matrix: readonly MatrixRow[]): number =>
  new Set(matrix.map(({subject, risk}) => JSON.stringify([subject, risk]))).size

/**
 * Summarises in Thai how many risks and controls there are, with their test results. Also names the rows recorded as
 * effective after the draft report, so that no gap disappears unexplained.
 */
export function summaryOf(matrix: readonly MatrixRow[]): string {
  const count = (standing: Standing | 'unrecorded') => matrix.filter((row) => reportedStanding(row) === standing).length
  const risks = countRisks(matrix)
  const bare = count('no-control')
  const controls = matrix.length - count('no-control')
  const fared = (['effective', 'in-part', 'failed', 'not-tested', 'unrecorded'] as const)
    .filter((standing) => count(standing) > 0)
    .map((standing) => `${t(`matrix.standing.${standing}`)} ${count(standing)} รายการ`)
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
export function gapBlocks({matrix, findings}: MatrixPageData): DocumentBlock[] {
  if (matrix.length === 0) return []
  const rows = gapsOf(matrix).map((row) => [
    stacked(row.risk, `(ความเสี่ยง${t(`matrix.levelName.${levelOf(row).level}`)})`),
    stacked(row.control),
    resultCell(row, reportedStanding(row), findings),
  ])
  const table: DocumentBlock = {kind: 'table', head: ['ความเสี่ยง', 'การควบคุม', 'ช่องว่างที่พบ'].map(cell), rows}
  return [heading('ผลการประเมินความเสี่ยงและการควบคุม'), text(summaryOf(matrix)), ...(rows.length > 0 ? [table] : [])]
}
