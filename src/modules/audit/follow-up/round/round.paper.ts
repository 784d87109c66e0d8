// The part of the period's follow-up report that says which agencies were asked, and which replied.

import {translator} from '#core'
import {documentCell, headingBlock} from '#services/approvals'
import type {DocumentBlock} from '#services/documents'
import {type Day, formatDay} from '#thai'
import type {RoundRow} from './round.store.ts'
import {describeReply} from './round-step.ts'

const short = (day: Day | null) => (day ? formatDay(day, 'th', 'short') : '-')

export function buildFollowUpLettersSection(rows: readonly RoundRow[]): DocumentBlock[] {
  if (rows.length === 0) return []
  const t = translator('th')
  const texts = rows.map((row) => [
    row.first.agencyName,
    `ที่ ${row.first.letter} ลงวันที่ ${short(row.first.sentOn)}`,
    short(row.first.dueOn),
    [
      describeReply(row, t),
      ...row.sentReminders.map(({sentOn, dueOn}) => `เตือนเมื่อ ${short(sentOn)} ให้ตอบภายใน ${short(dueOn)}`),
    ].join(' '),
  ])
  const head = ['หน่วยรับตรวจ', 'หนังสือ', 'กำหนดตอบ', 'การตอบ'].map((text) => documentCell(text))
  return [
    headingBlock('หนังสือติดตามผลในช่วงนี้'),
    {kind: 'table', head, rows: texts.map((row) => row.map((text) => documentCell(text)))},
  ]
}
