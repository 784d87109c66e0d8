// The text of the report, built from the records of the engagement. Always in Thai.

import {type Reader, translator} from '#core'
import {cell, type DocumentBlock, type DocumentBody, figure, heading, lines} from '#services/approvals'
import {formatBaht, formatDay} from '#thai'
import {isConsulting} from '../engagement/engagement.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {answerBlocks, answeredBy, answerFacts} from '../finding/answer/answer.paper.ts'
import {answersIn} from '../finding/answer/answer.store.ts'
import {editionsIssuedIn} from '../finding/edition/edition.store.ts'
import {amendedBlocks, withdrawnBlocks} from '../finding/edition/edition.text.ts'
import {findingBlocks} from '../finding/finding.paper.ts'
import {type FindingRow, findingsOf} from '../finding/finding.store.ts'
import {moneyParts} from '../finding/finding.ts'
import {gapBlocks} from '../matrix/matrix.paper.ts'
import type {EngagementReportTable} from '../tables.ts'
import {type OrderRow, ordersOf} from './report.store.ts'

const t = translator('th')
const longDay = (day: string | null): string => (day === null ? '-' : formatDay(day, 'th', 'long'))

type Report = Pick<EngagementReportTable, 'id' | 'summary' | 'rating' | 'disclosure' | 'edition' | 'state'>

/** The report with all its parts, as it is now. */
export async function reportDocument(db: Reader, file: EngagementFile, report: Report): Promise<DocumentBody> {
  const {engagement} = file
  if (isConsulting(engagement)) return adviceDocument(engagement, report)
  const findings = await findingsOf(db, engagement.id)
  const orders = await ordersOf(db, report.id)
  const payload = await answeredBy(db, await answersIn(db, engagement.id))
  const editions = await editionsIssuedIn(db, engagement.id)
  const time = {responseDueOn: engagement.responseDueOn, final: report.state !== 'draft'}
  return {
    opening: `ได้ตรวจสอบเรื่อง “${engagement.title}” แล้วเสร็จ ขอรายงานผลการตรวจสอบดังนี้`,
    blocks: [
      heading('บทสรุปผู้บริหาร'),
      ...lines(report.summary),
      {kind: 'facts', rows: [...factsOf(engagement, report, findings), ...answerFacts(findings, payload, time.final)]},
      ...(engagement.scope ? [heading('ขอบเขต'), ...lines(engagement.scope)] : []),
      ...objectiveBlocks(file),
      ...(engagement.conclusion ? [heading('สรุปผลโดยรวม'), ...lines(engagement.conclusion)] : []),
      ...findings.flatMap((row) => [
        ...findingBlocks(row),
        ...amendedBlocks(editions, row.id),
        ...answerBlocks(row, payload.get(row.id), time),
      ]),
      ...totalBlocks(findings),
      ...withdrawnBlocks(editions),
      ...gapBlocks(file),
      ...(report.disclosure ? [heading('วิธีสอบทานงานตรวจสอบ'), ...lines(report.disclosure)] : []),
      ...orderBlocks(orders),
    ],
    closing: orders.length > 0 ? 'จึงเรียนมาเพื่อโปรดทราบ และพิจารณาสั่งการตามที่เสนอ' : 'จึงเรียนมาเพื่อโปรดทราบ',
  }
}

const adviceDocument = (engagement: EngagementTable, {summary}: Report): DocumentBody => ({
  opening: `ตามที่${engagement.askedBy ?? 'หน่วยรับบริการ'}ขอรับคำปรึกษาเรื่อง “${engagement.title}”${engagement.askedOn ? ` เมื่อวันที่ ${longDay(engagement.askedOn)}` : ''} ขอรายงานผลดังนี้`,
  blocks: [
    ...(engagement.scope ? [heading('ขอบเขตที่ตกลง'), ...lines(engagement.scope)] : []),
    heading('สรุป'),
    ...lines(summary),
    heading('คำปรึกษา'),
    ...lines(engagement.answer),
  ],
  closing: 'จึงเรียนมาเพื่อโปรดทราบ',
})

const factsOf = (engagement: EngagementTable, report: Report, findings: readonly FindingRow[]) => [
  {label: 'ประเภทการตรวจสอบ', value: t(`audit.kind.${engagement.kind}`)},
  {label: 'ปฏิบัติงาน', value: `${longDay(engagement.startedOn)} ถึง ${longDay(engagement.fieldworkEndedOn)}`},
  {label: 'แจ้งร่างรายงานเมื่อ', value: longDay(engagement.draftIssuedOn)},
  {label: 'ผลการประเมินโดยรวม', value: report.rating ?? '-'},
  {label: 'ข้อตรวจพบ', value: `${findings.length} ข้อ`},
]

function objectiveBlocks({small}: EngagementFile): DocumentBlock[] {
  if (small.objective.length === 0) return []
  const rows = [...small.objective]
    .sort((a, b) => (a.amount ?? 0) - (b.amount ?? 0))
    .map((each) => [cell(each.words ?? ''), cell(each.more ?? '-')])
  return [heading('ผลตามวัตถุประสงค์'), {kind: 'table', head: [cell('วัตถุประสงค์'), cell('ผลการตรวจสอบ')], rows}]
}

const moneyHeads = {
  damage: 'ความเสียหาย',
  wronglyPaid: 'จ่ายไม่ถูกต้อง',
  toReturn: 'ต้องส่งคืน',
  returned: 'ส่งคืนแล้ว',
} as const

function totalBlocks(findings: readonly FindingRow[]): DocumentBlock[] {
  const sums = moneyParts.map((part) => findings.reduce((sum, row) => sum + (row[part] ?? 0), 0))
  if (sums.every((sum) => sum === 0)) return []
  return [
    heading('จำนวนเงินรวมทุกข้อตรวจพบ (บาท)'),
    {
      kind: 'table',
      head: moneyParts.map((part) => figure(moneyHeads[part])),
      rows: [sums.map((sum) => figure(formatBaht(sum)))],
    },
  ]
}

function orderBlocks(orders: readonly OrderRow[]): DocumentBlock[] {
  if (orders.length === 0) return []
  const rows = orders.map(({agencyName, what, byWhen}, at) => [
    figure(String(at + 1)),
    cell(agencyName),
    cell(what),
    cell(longDay(byWhen)),
  ])
  return [
    heading('ข้อเสนอเพื่อสั่งการ'),
    {kind: 'table', head: [figure('ที่'), cell('หน่วยงาน'), cell('ให้ดำเนินการ'), cell('ภายใน')], rows},
  ]
}
