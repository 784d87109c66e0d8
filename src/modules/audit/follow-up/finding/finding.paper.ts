import {translator} from '#core'
import {buildLabelledDocumentBlocks, documentCell, headingBlock, numericCell} from '#services/approvals'
import type {DocumentBlock, DocumentBody} from '#services/documents'
import {formatBaht, formatDay, parseTextIntoBlocks} from '#thai'
import {
  describeDebtStatus,
  type FindingDebt,
  formatFindingAmounts,
  formatTortTotals,
  formatTotalDebt,
  type TortTotals,
} from './balance.ts'
import type {FindingRow} from './finding.store.ts'
import {displayedFindingParts, listFindingTextParts} from './finding.ts'
import type {WorkingPaperCitation} from './finding-reference.store.ts'

const t = translator('th')
const fieldLabel = (part: string) => t(`finding.field.${part}`)

export const formatLongDateOrDash = (day: string | null): string => (day === null ? '-' : formatDay(day, 'th', 'long'))

/** A table of the amounts, if there are any. */
export function findingAmountBlocks(row: FindingRow): DocumentBlock[] {
  const rows = formatFindingAmounts(row, t).map(({label, amount, note}) => [
    documentCell(note ? `${label} (${note})` : label),
    numericCell(amount),
  ])
  return rows.length === 0 ? [] : [{kind: 'table', head: [documentCell('จำนวนเงินที่เกี่ยวข้อง'), numericCell('บาท')], rows}]
}

/**
 * Builds the table of findings with money outstanding. A finding stays in the table until it is repaid, even after
 * closure.
 */
export function findingDebtBlocks(all: readonly FindingDebt[]): DocumentBlock[] {
  if (all.length === 0) return []
  const head = [documentCell('ข้อตรวจพบ'), documentCell('หน่วยรับตรวจ'), documentCell('สถานะ'), numericCell('บาท')]
  const rows = all.map((row) => [
    documentCell(row.title),
    documentCell(row.label),
    documentCell(describeDebtStatus(row, t)),
    numericCell(formatBaht(row.amount)),
  ])
  const total = [documentCell('รวมเงินค้างส่งคืน'), documentCell(''), documentCell(''), numericCell(formatTotalDebt(all))]
  return [headingBlock(t('followUp.unreturned.title')), {kind: 'table', head, rows: [...rows, total]}]
}

export const buildTortTotalsSection = (totals: TortTotals | undefined): DocumentBlock[] =>
  totals?.outstanding ? [headingBlock(t('tort.totals.title')), {kind: 'facts', rows: formatTortTotals(totals, t)}] : []

/**
 * Builds the printed sections of a finding: criteria, condition, cause, effect and recommendation, preceded by any
 * earlier finding that it repeats. Empty sections are omitted.
 */
export const findingPartBlocks = (row: FindingRow): DocumentBlock[] =>
  displayedFindingParts.flatMap((part) => buildLabelledDocumentBlocks(fieldLabel(part), row[part]))

/** One finding within a report. */
export const findingBlocks = (row: FindingRow & {isProposedDay?: boolean}): DocumentBlock[] => [
  headingBlock(`ข้อตรวจพบที่ ${row.number} ${row.title} (ระดับ${row.severity})`),
  ...findingPartBlocks(row),
  ...findingAmountBlocks(row),
  ...findingRemedyBlocks(row),
]

export const findingAmountHeads = {
  damage: 'ความเสียหาย',
  wronglyPaid: 'จ่ายไม่ถูกต้อง',
  toReturn: 'ต้องส่งคืน',
  returned: 'ส่งคืนแล้ว',
} as const

/** Who must correct a finding, and by when. */
export const findingRemedyBlocks = (row: FindingRow & {isProposedDay?: boolean}): DocumentBlock[] => [
  ...buildLabelledDocumentBlocks(
    'ผู้รับผิดชอบ',
    row.owner === row.agencyName ? row.owner : `${row.owner ?? '-'} (${row.agencyName})`,
  ),
  ...buildLabelledDocumentBlocks(
    'กำหนดแล้วเสร็จ',
    `${formatLongDateOrDash(row.dueOn)}${row.isProposedDay ? ' เมื่อสั่งการตามที่เสนอ' : ''}`,
  ),
]

/** Builds the printout of a single finding, for the audit's paper file. */
export const buildFindingPrintout = (
  row: FindingRow,
  papers: readonly WorkingPaperCitation[],
  historyBlocks: DocumentBlock[],
): DocumentBody => ({
  opening: `การตรวจสอบ: ${row.engagementTitle}`,
  blocks: [
    {
      kind: 'facts',
      rows: [
        {label: 'หน่วยรับตรวจ', value: row.agencyName},
        {label: 'ระดับความสำคัญ', value: row.severity},
        ...(row.repeatOf ? [{label: fieldLabel('repeatOf'), value: row.repeatOf}] : []),
        {label: 'ผู้รับผิดชอบ', value: row.owner ?? '-'},
        {label: 'กำหนดแล้วเสร็จ', value: formatLongDateOrDash(row.dueOn)},
        {label: 'แจ้งหน่วยรับตรวจเมื่อ', value: formatLongDateOrDash(row.issuedOn)},
        ...(row.state === 'withdrawn' ? [{label: 'สถานะ', value: t('finding.state.withdrawn')}] : []),
        ...(row.edition === null ? [] : [{label: 'ฉบับที่', value: String(row.edition)}]),
        {label: 'กระดาษทำการอ้างอิง', value: papers.map(({reference}) => reference).join(', ') || '-'},
      ],
    },
    ...listFindingTextParts(row).flatMap((part) => [
      headingBlock(fieldLabel(part)),
      ...parseTextIntoBlocks(row[part] ?? '-'),
    ]),
    ...findingAmountBlocks(row),
    ...historyBlocks,
  ],
  closing: '',
})
