import {translator} from '#core'
import {cell, type DocumentBlock, type DocumentBody, figure, heading, labelled} from '#services/approvals'
import {formatBaht, formatDay, typedBlocks} from '#thai'
import {amountsOf, type TortTotals, tortLines, type Unreturned, unreturnedTotal, whyUnreturned} from './balance.ts'
import type {FindingRow} from './finding.store.ts'
import {longParts, shownParts} from './finding.ts'
import type {PaperReference} from './finding-reference.store.ts'

const t = translator('th')
const named = (part: string) => t(`finding.field.${part}`)

export const longDay = (day: string | null): string => (day === null ? '-' : formatDay(day, 'th', 'long'))

/** A table of the amounts, if there are any. */
export function moneyBlocks(row: FindingRow): DocumentBlock[] {
  const rows = amountsOf(row, t).map(({label, amount, note}) => [
    cell(note ? `${label} (${note})` : label),
    figure(amount),
  ])
  return rows.length === 0 ? [] : [{kind: 'table', head: [cell('จำนวนเงินที่เกี่ยวข้อง'), figure('บาท')], rows}]
}

/**
 * Builds the table of findings with money outstanding. A finding stays in the table until it is repaid, even after
 * closure.
 */
export function unreturnedBlocks(all: readonly Unreturned[]): DocumentBlock[] {
  if (all.length === 0) return []
  const head = [cell('ข้อตรวจพบ'), cell('หน่วยรับตรวจ'), cell('สถานะ'), figure('บาท')]
  const rows = all.map((row) => [
    cell(row.title),
    cell(row.label),
    cell(whyUnreturned(row, t)),
    figure(formatBaht(row.amount)),
  ])
  const total = [cell('รวมเงินค้างส่งคืน'), cell(''), cell(''), figure(unreturnedTotal(all))]
  return [heading(t('followUp.unreturned.title')), {kind: 'table', head, rows: [...rows, total]}]
}

export const tortBlocks = (totals: TortTotals | undefined): DocumentBlock[] =>
  totals?.outstanding ? [heading(t('tort.totals.title')), {kind: 'facts', rows: tortLines(totals, t)}] : []

/** The five parts of a finding, without those that are still empty. */
export const partBlocks = (row: FindingRow): DocumentBlock[] =>
  shownParts.flatMap((part) => labelled(named(part), row[part]))

/** One finding within a report. */
export const findingBlocks = (row: FindingRow & {isProposedDay?: boolean}): DocumentBlock[] => [
  heading(`ข้อตรวจพบที่ ${row.number} ${row.title} (ระดับ${row.severity})`),
  ...partBlocks(row),
  ...moneyBlocks(row),
  ...labelled('ผู้รับผิดชอบ', `${row.owner ?? '-'} (${row.agencyName})`),
  ...labelled('กำหนดแล้วเสร็จ', `${longDay(row.dueOn)}${row.isProposedDay ? ' เมื่อสั่งการตามที่เสนอ' : ''}`),
]

/** The sheet of one finding, for the file. */
export const findingSheet = (
  row: FindingRow,
  papers: readonly PaperReference[],
  heard: DocumentBlock[],
): DocumentBody => ({
  opening: `การตรวจสอบ: ${row.engagementTitle}`,
  blocks: [
    {
      kind: 'facts',
      rows: [
        {label: 'หน่วยรับตรวจ', value: row.agencyName},
        {label: 'ระดับความสำคัญ', value: row.severity},
        ...(row.repeatOf ? [{label: named('repeatOf'), value: row.repeatOf}] : []),
        {label: 'ผู้รับผิดชอบ', value: row.owner ?? '-'},
        {label: 'กำหนดแล้วเสร็จ', value: longDay(row.dueOn)},
        {label: 'แจ้งหน่วยรับตรวจเมื่อ', value: longDay(row.issuedOn)},
        ...(row.state === 'withdrawn' ? [{label: 'สถานะ', value: t('finding.state.withdrawn')}] : []),
        ...(row.edition === null ? [] : [{label: 'ฉบับที่', value: String(row.edition)}]),
        {label: 'กระดาษทำการอ้างอิง', value: papers.map(({reference}) => reference).join(', ') || '-'},
      ],
    },
    ...longParts.flatMap((part) => [heading(named(part)), ...typedBlocks(row[part] ?? '-')]),
    ...moneyBlocks(row),
    ...heard,
  ],
  closing: '',
})
