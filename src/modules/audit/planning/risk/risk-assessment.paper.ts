// The printed risk assessment of a year: the method and the ranking.

import {type Deps, type Reader, rowById, translator} from '#core'
import {documentCell, headingBlock, numericCell, textBlock} from '#services/approvals'
import {buildBodyFromStandardWording, type DocumentBlock, type DocumentTemplate} from '#services/documents'
import {loadOfficeNames} from '#services/signatures'
import {formatDay} from '#thai'
import {loadAgencyNamesAsOf} from '../../agency.store.ts'
import {buildMemoToGovernor} from '../../memorandum.ts'
import {loadPlanningBasis} from '../plan/planning-basis.store.ts'
import {classifyRiskScore, type PlanningBasis} from '../plan/planning-basis.ts'
import {type AuditableRow, listYearAuditablesByRisk} from '../universe/auditable.store.ts'
import {findRiskAssessment, riskAssessments} from './risk-assessment.store.ts'
import {
  formatRiskScore,
  formatUnscoredAreasWarning,
  isRiskAssessmentConcluded,
  riskPath,
  riskYearPath,
} from './risk-assessment.ts'

/** Official documents are always in Thai, whatever the user's language. */
const t = translator('th')

export const riskAssessmentMemoTemplate: DocumentTemplate = {
  name: 'risk-assessment',
  view: 'audit/print',
  async draw(deps, db, id) {
    const row = await rowById(db, 'riskAssessment', id)
    return row ? buildRiskMemo(deps, db, row.unitId, row.fiscalYear) : null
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
export async function buildRiskMemo(deps: Deps, db: Reader, unitId: string, year: number) {
  const basis = await loadPlanningBasis(db, unitId, year)
  const assessment = await findRiskAssessment(db, unitId, year)
  const rows = await listYearAuditablesByRisk(db, unitId, year)
  const gap = formatUnscoredAreasWarning(assessment, t)
  const concludedOn = isRiskAssessmentConcluded(assessment) ? assessment?.completedOn : null
  const agencyIds = rows.map(({agencyId}) => agencyId)
  const agencyNames = concludedOn ? await loadAgencyNamesAsOf(db, agencyIds, concludedOn) : null
  const body = buildBodyFromStandardWording({
    kind: 'risk-assessment',
    unitId,
    shipped,
    required: {
      เกณฑ์การประเมิน: [
        basisFacts(basis, assessment?.completedOn ?? null),
        ...(gap ? [textBlock(`การประเมินนี้ยังไม่ครบ ${gap}`)] : []),
      ],
      ตารางลำดับความเสี่ยง: [
        {
          kind: 'table',
          head: [
            numericCell('ที่'),
            documentCell('เรื่อง'),
            documentCell('หน่วยรับตรวจ'),
            numericCell('คะแนน'),
            documentCell('ระดับ'),
            numericCell('ปีก่อน'),
          ],
          rows: rows.map((row, at) => [
            numericCell(String(at + 1)),
            documentCell(row.name),
            documentCell(agencyNames?.get(row.agencyId) ?? row.agencyName),
            numericCell(formatRiskScore(row.risk ?? 0)),
            documentCell(t(`audit.level.${classifyRiskScore(row.risk ?? 0, basis)}`)),
            numericCell(row.lastRisk === null ? '–' : formatRiskScore(row.lastRisk)),
          ]),
        },
        ...carriedBlocks(rows),
      ],
    },
    optional: {
      หน่วยตรวจสอบ: (await loadOfficeNames(deps, db, unitId, concludedOn)).unit,
      จำนวนเรื่อง: String(rows.length),
      ปีงบประมาณ: String(year),
      สรุปผล: assessment?.summary ? [headingBlock('สรุปผล'), textBlock(assessment.summary)] : [],
    },
  })
  const title = `รายงานผลการประเมินความเสี่ยงเพื่อวางแผนการตรวจสอบ ปีงบประมาณ พ.ศ. ${year}`
  const day = concludedOn ?? deps.clock.today()
  return buildMemoToGovernor(deps, db, {unitId, title, ...body}, {day, back: riskYearPath(year)})
}

function carriedBlocks(ranked: readonly AuditableRow[]): DocumentBlock[] {
  const rows = ranked.flatMap(({name, carriedFromYear, carriedReason}, at) =>
    carriedFromYear
      ? [
          [
            numericCell(String(at + 1)),
            documentCell(name),
            numericCell(String(carriedFromYear)),
            documentCell(carriedReason ?? ''),
          ],
        ]
      : [],
  )
  const head = [numericCell('ที่'), documentCell('เรื่อง'), numericCell('คะแนนของปี'), documentCell('เหตุผล')]
  return rows.length > 0 ? [headingBlock('เรื่องที่ใช้คะแนนครั้งก่อนต่อ'), {kind: 'table', head, rows}] : []
}

const basisFacts = ({scale, highFrom, factors}: PlanningBasis, completedOn: string | null): DocumentBlock => ({
  kind: 'facts',
  rows: [
    {label: 'สรุปผลเมื่อ', value: completedOn ? formatDay(completedOn, 'th', 'long') : 'ยังไม่ได้สรุปผล'},
    {label: 'ระดับคะแนน', value: `1 ถึง ${scale} ความเสี่ยงสูงตั้งแต่ ${formatRiskScore(highFrom)}`},
    ...factors.map(({key, weight}) => ({label: t(`audit.factor.${key}`), value: `ร้อยละ ${weight}`})),
  ],
})
