// The example unit between two external assessments: the last one, a self-assessment for each year since, and the
// preparation of the next.

import type {Deps, Tx} from '#core'
import {auditUnits} from '#modules/audit'
import {beginSelfAssessment, prepareExternalAssessment} from '#modules/quality/assessment/assessment.actions.ts'
import {assessmentById} from '#modules/quality/assessment/assessment.store.ts'
import {proposeAssessment} from '#modules/quality/assessment/assessment-report.actions.ts'
import {concludeAssessment} from '#modules/quality/assessment/conclusion.actions.ts'
import {writePractice} from '#modules/quality/assessment/practice-score.actions.ts'
import {scoresOfAssessments} from '#modules/quality/assessment/practice-score.store.ts'
import {practicesOf} from '#modules/quality/assessment/practice-score.ts'
import {edition} from '#modules/quality/standard/standard.ts'
import {sign} from '#services/approvals'
import {addDays, addMonths, addYears, type Day, fiscalYearOf, fiscalYearStart} from '#thai'
import {actingOn} from '../acting.ts'
import {improve} from './improvements.ts'
import {prepareNext} from './next-cycle.ts'
import {lackedOf, reasonOf, scoreOf} from './scores.ts'

const unitOf = async (tx: Tx): Promise<string> => (await auditUnits(tx.db))[0]?.unitId ?? ''

export async function demo(deps: Deps): Promise<void> {
  const year = fiscalYearOf(deps.clock.today())
  // the example people have held office since then; anything earlier they entered from its papers
  const entered = addMonths(fiscalYearStart(year - 2), -2)
  const lastFromOutside = addDays(fiscalYearStart(year - 5), 272)
  await assess(deps, {year, ago: 5, on: entered, completedOn: lastFromOutside})
  for (const ago of [4, 3, 2, 1]) {
    const completedOn = addDays(fiscalYearStart(year - ago + 1), 19)
    if (completedOn <= deps.clock.today())
      await assess(deps, {year, ago, on: completedOn > entered ? completedOn : addDays(entered, 5 - ago), completedOn})
  }
  await prepareNext(deps, addYears(lastFromOutside, 5))
}

type Made = {year: number; ago: number; on: Day; completedOn: Day}

/** Makes one year's assessment, from its scores to the governor, and carries out its improvement plan. */
async function assess(deps: Deps, {year, ago, on, completedOn}: Made): Promise<void> {
  const fromOutside = ago === 5
  const fiscalYear = year - ago
  const id = await actingOn(deps, on)('chief-auditor', async (tx) => {
    const unitId = await unitOf(tx)
    if (!fromOutside) return beginSelfAssessment(tx, unitId, fiscalYear)
    const of = {kind: 'comptroller-general', form: 'full', year: fiscalYear, dueOn: completedOn} as const
    return prepareExternalAssessment(tx, unitId, of)
  })
  const approvalRequestId = await actingOn(deps, on)('chief-auditor', async (tx, then): Promise<string | null> => {
    await fill(tx, id, ago)
    const version = (await assessmentById(tx.db, id))?.version ?? 1
    await concludeAssessment(tx, then, id, {
      overall: null,
      summary: summaryOf(fromOutside),
      completedOn,
      improvementPlanOn: fromOutside ? addDays(completedOn, 45) : null,
      // the governor of that time saw the report on paper
      reportedOn: fromOutside ? addDays(completedOn, 33) : null,
      version,
    })
    return fromOutside ? null : proposeAssessment(tx, then, id, {route: 'governor', note: null})
  })
  if (approvalRequestId !== null)
    await actingOn(deps, on)('governor', (tx, then) =>
      sign(tx, then, approvalRequestId, {outcome: 'note', words: null, returnTo: null, version: 1}),
    )
  await improve(deps, id, {on, ago})
}

const summaryOf = (fromOutside: boolean): string =>
  fromOutside
    ? 'การตรวจสอบภายในเป็นไปตามมาตรฐานเป็นส่วนใหญ่ ควรวางแผนจากผลการประเมินความเสี่ยงและติดตามข้อเสนอแนะให้เป็นระบบ'
    : 'ปฏิบัติตามมาตรฐานได้ดีขึ้นจากปีก่อน เรื่องที่ยังขาดอยู่ในแผนปรับปรุงพร้อมผู้รับผิดชอบ'

async function fill(tx: Tx, id: string, ago: number): Promise<void> {
  const row = await assessmentById(tx.db, id)
  if (!row) return
  const scores = await scoresOfAssessments(tx.db, [id])
  for (const [at, {practice}] of practicesOf(edition(row.edition)).entries()) {
    const score = scoreOf(practice.code, at, ago)
    const {gap = null, remedy = null} = lackedOf(practice.code, ago) ?? {}
    const version = scores.find((each) => each.practice === practice.code)?.version ?? 1
    const reason = gap ?? reasonOf(score)
    await writePractice(tx, id, practice.code, {score, reason, evidence: null, gap, remedy, version})
  }
}
