// Control and risk in the example province: last year is reported and sent; this year's plan is in force, and the
// agencies have been asked for their assessments.

import type {Deps} from '#core'
import {
  addAssessmentRow,
  copyPreviousAssessment,
  saveAssessmentComponents,
  submitAssessment,
} from '#modules/control/assessment/assessment.actions.ts'
import {
  assessmentById,
  listAssessmentRowsOfReport,
  listReportAssessments,
} from '#modules/control/assessment/assessment.store.ts'
import {
  addRisk,
  beginRiskPlan,
  proposeRiskPlan,
  proposeRiskResults,
  recordRiskResult,
} from '#modules/control/plan/plan.actions.ts'
import {listPlannedRisks, planById} from '#modules/control/plan/plan.store.ts'
import {
  mergeAssessmentsIntoReport,
  proposeReport,
  requestAgencyAssessments,
  sendReport,
} from '#modules/control/report/report.actions.ts'
import {reportById} from '#modules/control/report/report.store.ts'
import {saveControlReviewDraft, signReview} from '#modules/control/report/review.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {signApprovalRequest} from '#services/approvals'
import {addDays, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {createBackdatedRunner, isTodayOrEarlier} from '../acting.ts'
import {seedTransparencyDisclosures} from '../duties/openness.ts'
import {seedDutyYears} from '../duties/years.ts'
import {controlText as text} from './texts/index.ts'

const secretary = 'control-secretary'
const defaultRouting = {route: null, note: null}

/** Each agency's row in its internal control assessment, keyed by the account of the agency's head. */
const rows = {'unit-head': text.treasury, 'head-of-office': text.office}

const risks = [
  {kind: 'corruption', likelihood: 3, impact: 4, ...text.risks.specifications},
  {kind: 'corruption', likelihood: 2, impact: 4, ...text.risks.licensing},
  {kind: 'technology', likelihood: 2, impact: 2, ...text.risks.dataLoss},
] as const

const decide = (deps: Deps, day: string, id: string, outcome: 'approve' | 'note' | 'sign') =>
  createBackdatedRunner(deps, day)('governor', (tx, then) =>
    signApprovalRequest(tx, then, id, {outcome, words: null, returnTo: null, version: 1}),
  )

const versionOf = async (row: Promise<{version: number} | undefined>) => (await row)?.version ?? 0

async function seedRiskPlan(deps: Deps, unitId: string, year: number, isOver: boolean): Promise<void> {
  const before = addDays(fiscalYearStart(year), -10)
  const end = addDays(fiscalYearEnd(year), -12)
  const [id, paper] = await createBackdatedRunner(deps, before)(secretary, async (tx, then) => {
    const id = await beginRiskPlan(tx, unitId, year, true)
    const usual = {response: 'reduce', owner: text.riskOwner, dueOn: end} as const
    for (const risk of isOver ? risks : []) await addRisk(tx, id, {...risk, ...usual})
    return [id, await proposeRiskPlan(tx, then, id, defaultRouting, await versionOf(planById(tx.db, id)))] as const
  })
  await decide(deps, before, paper, 'approve')
  if (!isOver) return
  const report = await createBackdatedRunner(deps, end)(secretary, async (tx, then) => {
    const done = {progress: 'done', progressWords: text.measuresCompleted} as const
    for (const {id: risk, likelihood, impact, version} of await listPlannedRisks(tx.db, id))
      await recordRiskResult(tx, id, risk, {...done, likelihoodAfter: likelihood - 1, impactAfter: impact}, version)
    return proposeRiskResults(tx, then, id, defaultRouting, await versionOf(planById(tx.db, id)))
  })
  await decide(deps, end, report, 'note')
}

const reportSentAfterDays = 83

/** Seeds a year's internal control report, with every step whose date has arrived. */
async function seedControlReport(deps: Deps, unitId: string, agencies: string[], fiscalYear: number): Promise<void> {
  const after = (days: number) => addDays(fiscalYearEnd(fiscalYear), days)
  const on = (days: number) => (isTodayOrEarlier(deps, after(days)) ? createBackdatedRunner(deps, after(days)) : null)
  const id = await on(15)?.(secretary, (tx) =>
    requestAgencyAssessments(tx, unitId, {fiscalYear, dueOn: after(61), agencies}),
  )
  if (!id) return
  const called = await listReportAssessments(deps.db, id)
  for (const [at, [head, row]] of Object.entries(rows).entries())
    await on(55 + at * 8)?.(head, async (tx, then) => {
      const own = called.find((each) => each.unitId === agencies[at])?.id ?? ''
      await saveAssessmentComponents(tx, own, text.components, 1)
      await addAssessmentRow(tx, own, {...row, dueOn: after(182), progress: null, progressWords: null})
      await submitAssessment(tx, then, own, await versionOf(assessmentById(tx.db, own)))
    })
  const version = await versionOf(reportById(deps.db, id))
  const merged = {
    ...text.components,
    verdict: 'adequate' as const,
    addressee: 'ปลัดกระทรวงมหาดไทย',
    rows: (await listAssessmentRowsOfReport(deps.db, id)).map((it) => it.id),
  }
  await on(68)?.(secretary, (tx, then) => mergeAssessmentsIntoReport(tx, then, id, merged, version))
  await on(76)?.('chief-auditor', async (tx, then) => {
    const observations = text.reviewObservations
    await saveControlReviewDraft(tx, id, {opinion: 'with-observations', risksSeen: null, observations}, 0)
    await signReview(tx, then, id, (await versionOf(reportById(tx.db, id))) + 1)
  })
  const now = () => versionOf(reportById(deps.db, id))
  const reviewed = await now()
  const paper = await on(79)?.(secretary, (tx, then) => proposeReport(tx, then, id, defaultRouting, reviewed))
  if (paper && isTodayOrEarlier(deps, after(82))) await decide(deps, after(82), paper, 'sign')
  const signed = await now()
  await on(reportSentAfterDays)?.(secretary, (tx) =>
    sendReport(tx, id, {letter: 'มห 0017.3/5120', sentOn: tx.today}, signed),
  )
}

export async function demo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const fiscalYear = fiscalYearOf(today)
  const units = await Promise.all(['จ.มห', 'คลจ.มห', 'สนจ.มห', 'สสจ.มห'].map((short) => findUnitByName(deps.db, short)))
  const [unitId = '', ...agencies] = units.map((unit) => unit?.id ?? '')
  await seedRiskPlan(deps, unitId, fiscalYear - 1, true)
  await seedRiskPlan(deps, unitId, fiscalYear, false)
  await seedControlReport(deps, unitId, agencies.slice(0, 2), fiscalYear - 1)
  if (isTodayOrEarlier(deps, addDays(fiscalYearEnd(fiscalYear - 1), reportSentAfterDays))) {
    const now = createBackdatedRunner(deps, today)
    const dueOn = addDays(fiscalYearEnd(fiscalYear), 61)
    const id = await now(secretary, (tx) => requestAgencyAssessments(tx, unitId, {fiscalYear, dueOn, agencies}))
    const treasury = (await listReportAssessments(deps.db, id)).find((each) => each.unitId === agencies[0])
    await now('unit-head', (tx) => copyPreviousAssessment(tx, treasury?.id ?? ''))
  }
  await seedDutyYears(deps, 'control', secretary)
  await seedTransparencyDisclosures(deps)
}
