import {translator} from '#core'
import {cell, type DocumentBlock, type DocumentBody, figure, heading, labelled} from '#services/approvals'
import {formatBaht, formatDay, typedBlocks} from '#thai'
import type {FindingRow} from './finding.store.ts'
import {longParts, moneyParts} from './finding.ts'
import type {PaperReference} from './finding-reference.store.ts'

const t = translator('th')
const named = (part: string) => t(`finding.field.${part}`)

export const longDay = (day: string | null): string => (day === null ? '-' : formatDay(day, 'th', 'long'))

/** A table of the amounts, if there are any. */
export function moneyBlocks(row: FindingRow): DocumentBlock[] {
  const rows = moneyParts.flatMap((part) =>
    row[part] === null ? [] : [[cell(named(part)), figure(formatBaht(row[part]))]],
  )
  return rows.length === 0 ? [] : [{kind: 'table', head: [cell('จำนวนเงินที่เกี่ยวข้อง'), figure('บาท')], rows}]
}

/** The five parts of a finding, without those that are still empty. */
export const partBlocks = (row: FindingRow): DocumentBlock[] =>
  longParts.flatMap((part) => labelled(named(part), row[part]))

/** One finding within a report. */
export const findingBlocks = (row: FindingRow): DocumentBlock[] => [
  heading(`ข้อตรวจพบที่ ${row.number} ${row.title} (ระดับ${row.severity})`),
  ...partBlocks(row),
  ...moneyBlocks(row),
  ...labelled('ผู้รับผิดชอบ', `${row.owner ?? '-'} (${row.agencyName})`),
  ...labelled('กำหนดแล้วเสร็จ', longDay(row.dueOn)),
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
