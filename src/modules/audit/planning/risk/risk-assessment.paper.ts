// The printed risk assessment of a year: the method and the ranking.

import {type Reader, translator} from '#core'
import {cell, type DocumentBlock, type DocumentBody, figure, heading, text} from '#services/approvals'
import {formatDay} from '#thai'
import {auditUnitNames} from '../auditor/auditor.store.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import {levelOf, type PlanningBasis} from '../plan/planning-basis.ts'
import {type AuditableRow, rankedOfYear} from '../universe/auditable.store.ts'
import {assessmentOf} from './risk-assessment.store.ts'
import {formatRisk, notWhole} from './risk-assessment.ts'

/** Official papers are in Thai, whatever the reader's language. */
const t = translator('th')

export async function riskDocument(db: Reader, unit: {id: string}, year: number): Promise<DocumentBody> {
  const basis = await basisOfYear(db, unit.id, year)
  const assessment = await assessmentOf(db, unit.id, year)
  const rows = await rankedOfYear(db, unit.id, year)
  const gap = notWhole(assessment, t)
  const unitName = (await auditUnitNames(db, [unit.id])).get(unit.id) ?? ''
  return {
    opening: `${unitName}ได้ประเมินความเสี่ยงของกิจกรรมที่ตรวจสอบได้ จำนวน ${rows.length} เรื่อง เพื่อวางแผนการตรวจสอบปีงบประมาณ พ.ศ. ${year} มีผลดังนี้`,
    blocks: [
      {kind: 'heading', text: 'เกณฑ์การประเมิน'},
      basisFacts(basis, assessment?.completedOn ?? null),
      ...(gap ? [text(`การประเมินนี้ยังไม่ครบ ${gap}`)] : []),
      ...(assessment?.summary ? [heading('สรุปผล'), text(assessment.summary)] : []),
      heading('ลำดับความเสี่ยง'),
      {
        kind: 'table',
        head: [figure('ที่'), cell('เรื่อง'), cell('หน่วยรับตรวจ'), figure('คะแนน'), cell('ระดับ'), figure('ปีก่อน')],
        rows: rows.map((row, at) => [
          figure(String(at + 1)),
          cell(row.name),
          cell(row.agencyName),
          figure(formatRisk(row.risk ?? 0)),
          cell(t(`audit.level.${levelOf(row.risk ?? 0, basis)}`)),
          figure(row.lastRisk === null ? '–' : formatRisk(row.lastRisk)),
        ]),
      },
      ...carriedBlocks(rows),
    ],
    closing: 'จึงเรียนมาเพื่อโปรดทราบ',
  }
}

function carriedBlocks(ranked: readonly AuditableRow[]): DocumentBlock[] {
  const rows = ranked.flatMap(({name, carriedFromYear, carriedReason}, at) =>
    carriedFromYear
      ? [[figure(String(at + 1)), cell(name), figure(String(carriedFromYear)), cell(carriedReason ?? '')]]
      : [],
  )
  const head = [figure('ที่'), cell('เรื่อง'), figure('คะแนนของปี'), cell('เหตุผล')]
  return rows.length > 0 ? [heading('เรื่องที่ใช้คะแนนครั้งก่อนต่อ'), {kind: 'table', head, rows}] : []
}

const basisFacts = ({scale, highFrom, factors}: PlanningBasis, completedOn: string | null): DocumentBlock => ({
  kind: 'facts',
  rows: [
    {label: 'สรุปผลเมื่อ', value: completedOn ? formatDay(completedOn, 'th', 'long') : 'ยังไม่ได้สรุปผล'},
    {label: 'ระดับคะแนน', value: `1 ถึง ${scale} ความเสี่ยงสูงตั้งแต่ ${formatRisk(highFrom)}`},
    ...factors.map(({key, weight}) => ({label: t(`audit.factor.${key}`), value: `ร้อยละ ${weight}`})),
  ],
})
