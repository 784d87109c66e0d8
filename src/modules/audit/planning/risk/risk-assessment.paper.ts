// The printed risk assessment of a year: the method and the ranking.

import {type Deps, type Reader, rowById, translator} from '#core'
import {cell, type DocumentBlock, figure, heading, officeNames, text} from '#services/approvals'
import {type DocumentTemplate, shippedBody} from '#services/documents'
import {formatDay} from '#thai'
import {agencyNamesOn} from '../../agency.store.ts'
import {memoToGovernor} from '../../memorandum.ts'
import {basisOfYear} from '../plan/planning-basis.store.ts'
import {levelOf, type PlanningBasis} from '../plan/planning-basis.ts'
import {type AuditableRow, rankedOfYear} from '../universe/auditable.store.ts'
import {assessmentOf, riskAssessments} from './risk-assessment.store.ts'
import {formatRisk, isConcluded, notWhole, riskOfYear, riskPath} from './risk-assessment.ts'

/** Official documents are always in Thai, whatever the user's language. */
const t = translator('th')

export const riskMemo: DocumentTemplate = {
  name: 'risk-assessment',
  view: 'audit/print',
  async draw(deps, db, id) {
    const row = await rowById(db, 'riskAssessment', id)
    return row ? drawRiskMemo(deps, db, row.unitId, row.fiscalYear) : null
  },
  async requireAuthor(_, db, {ability}, id) {
    const {unitId, fiscalYear} = await riskAssessments.require(db, ability, id, 'conclude')
    const record = {subject: 'RiskAssessment', subjectId: id, unitId}
    return {record, href: `${riskPath}/print?year=${fiscalYear}`, stage: 'draft'}
  },
  isNeverArchived: true,
  unkept: async () => [],
}

const shipped = `
  {หน่วยตรวจสอบ}ได้ประเมินความเสี่ยงของกิจกรรมที่ตรวจสอบได้ จำนวน {จำนวนเรื่อง} เรื่อง เพื่อวางแผนการตรวจสอบปีงบประมาณ พ.ศ. {ปีงบประมาณ} มีผลดังนี้
  # เกณฑ์การประเมิน
  {เกณฑ์การประเมิน}
  {สรุปผล}
  # ลำดับความเสี่ยง
  {ตารางลำดับความเสี่ยง}
  จึงเรียนมาเพื่อโปรดทราบ`

/**
 * Builds the memorandum of a year's risk assessment. A finalised assessment is dated at its finalisation, and uses the
 * names that units had on that date.
 */
export async function drawRiskMemo(deps: Deps, db: Reader, unitId: string, year: number) {
  const basis = await basisOfYear(db, unitId, year)
  const assessment = await assessmentOf(db, unitId, year)
  const rows = await rankedOfYear(db, unitId, year)
  const gap = notWhole(assessment, t)
  const concludedOn = isConcluded(assessment) ? assessment?.completedOn : null
  const agencyIds = rows.map(({agencyId}) => agencyId)
  const agencyNames = concludedOn ? await agencyNamesOn(db, agencyIds, concludedOn) : null
  const body = shippedBody({
    kind: 'risk-assessment',
    unitId,
    shipped,
    required: {
      เกณฑ์การประเมิน: [
        basisFacts(basis, assessment?.completedOn ?? null),
        ...(gap ? [text(`การประเมินนี้ยังไม่ครบ ${gap}`)] : []),
      ],
      ตารางลำดับความเสี่ยง: [
        {
          kind: 'table',
          head: [figure('ที่'), cell('เรื่อง'), cell('หน่วยรับตรวจ'), figure('คะแนน'), cell('ระดับ'), figure('ปีก่อน')],
          rows: rows.map((row, at) => [
            figure(String(at + 1)),
            cell(row.name),
            cell(agencyNames?.get(row.agencyId) ?? row.agencyName),
            figure(formatRisk(row.risk ?? 0)),
            cell(t(`audit.level.${levelOf(row.risk ?? 0, basis)}`)),
            figure(row.lastRisk === null ? '–' : formatRisk(row.lastRisk)),
          ]),
        },
        ...carriedBlocks(rows),
      ],
    },
    optional: {
      หน่วยตรวจสอบ: (await officeNames(deps, db, unitId, concludedOn)).unit,
      จำนวนเรื่อง: String(rows.length),
      ปีงบประมาณ: String(year),
      สรุปผล: assessment?.summary ? [heading('สรุปผล'), text(assessment.summary)] : [],
    },
  })
  const title = `รายงานผลการประเมินความเสี่ยงเพื่อวางแผนการตรวจสอบ ปีงบประมาณ พ.ศ. ${year}`
  const day = concludedOn ?? deps.clock.today()
  return memoToGovernor(deps, db, {unitId, title, ...body}, {day, back: riskOfYear(year)})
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
