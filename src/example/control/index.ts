// Control and risk in the example province: last year is reported and sent; this year's plan is in force, and the
// agencies have been asked for their assessments.

import type {Deps} from '#core'
import {addRow, copyEarlier, submitAssessment, writeComponents} from '#modules/control/assessment/assessment.actions.ts'
import {assessmentById, assessmentsOf, rowsOfReport} from '#modules/control/assessment/assessment.store.ts'
import {addRisk, beginPlan, proposePlan, proposeResults, writeResult} from '#modules/control/plan/plan.actions.ts'
import {planById, risksOf} from '#modules/control/plan/plan.store.ts'
import {
  callAgencies,
  mergeReport,
  proposeReport,
  sendReport,
  signReview,
  writeReview,
} from '#modules/control/report/report.actions.ts'
import {reportById} from '#modules/control/report/report.store.ts'
import {unitNamed} from '#modules/personnel'
import {sign} from '#services/approvals'
import {addDays, fiscalYearEnd, fiscalYearOf, fiscalYearStart} from '#thai'
import {actingOn, hasCome} from '../acting.ts'
import {opennessDemo} from '../duties/openness.ts'
import {exampleYears} from '../duties/years.ts'
import {controlText as text} from './texts/index.ts'

const secretary = 'control-secretary'
const straight = {route: null, note: null}

/** Each agency's row in its internal control assessment, keyed by the account of the agency's head. */
const rows = {'unit-head': text.treasury, 'head-of-office': text.office}

const risks = [
  {kind: 'corruption', likelihood: 3, impact: 4, ...text.risks.specifications},
  {kind: 'corruption', likelihood: 2, impact: 4, ...text.risks.licensing},
  {kind: 'technology', likelihood: 2, impact: 2, ...text.risks.dataLoss},
] as const

const decide = (deps: Deps, day: string, id: string, outcome: 'approve' | 'note' | 'sign') =>
  actingOn(deps, day)('governor', (tx, then) => sign(tx, then, id, {outcome, words: null, returnTo: null, version: 1}))

const versionOf = async (row: Promise<{version: number} | undefined>) => (await row)?.version ?? 0

async function plan(deps: Deps, unitId: string, year: number, isOver: boolean): Promise<void> {
  const before = addDays(fiscalYearStart(year), -10)
  const end = addDays(fiscalYearEnd(year), -12)
  const [id, paper] = await actingOn(deps, before)(secretary, async (tx, then) => {
    const id = await beginPlan(tx, unitId, year, true)
    const usual = {response: 'reduce', owner: text.riskOwner, dueOn: end} as const
    for (const risk of isOver ? risks : []) await addRisk(tx, id, {...risk, ...usual})
    return [id, await proposePlan(tx, then, id, straight, await versionOf(planById(tx.db, id)))] as const
  })
  await decide(deps, before, paper, 'approve')
  if (!isOver) return
  const report = await actingOn(deps, end)(secretary, async (tx, then) => {
    const done = {progress: 'done', progressWords: text.measuresCompleted} as const
    for (const {id: risk, likelihood, impact, version} of await risksOf(tx.db, id))
      await writeResult(tx, id, risk, {...done, likelihoodAfter: likelihood - 1, impactAfter: impact}, version)
    return proposeResults(tx, then, id, straight, await versionOf(planById(tx.db, id)))
  })
  await decide(deps, end, report, 'note')
}

const sentAfter = 83

/** Seeds a year's internal control report, with every step whose date has arrived. */
async function report(deps: Deps, unitId: string, agencies: string[], fiscalYear: number): Promise<void> {
  const after = (days: number) => addDays(fiscalYearEnd(fiscalYear), days)
  const on = (days: number) => (hasCome(deps, after(days)) ? actingOn(deps, after(days)) : null)
  const id = await on(15)?.(secretary, (tx) => callAgencies(tx, unitId, {fiscalYear, dueOn: after(61), agencies}))
  if (!id) return
  const called = await assessmentsOf(deps.db, id)
  for (const [at, [head, row]] of Object.entries(rows).entries())
    await on(55 + at * 8)?.(head, async (tx, then) => {
      const own = called.find((each) => each.unitId === agencies[at])?.id ?? ''
      await writeComponents(tx, own, text.components, 1)
      await addRow(tx, own, {...row, dueOn: after(182), progress: null, progressWords: null})
      await submitAssessment(tx, then, own, await versionOf(assessmentById(tx.db, own)))
    })
  const version = await versionOf(reportById(deps.db, id))
  const merged = {
    ...text.components,
    verdict: 'adequate' as const,
    addressee: 'ปลัดกระทรวงมหาดไทย',
    rows: (await rowsOfReport(deps.db, id)).map((it) => it.id),
  }
  await on(68)?.(secretary, (tx) => mergeReport(tx, id, merged, version))
  await on(76)?.('chief-auditor', async (tx, then) => {
    const observations = text.reviewObservations
    await writeReview(tx, id, {opinion: 'with-observations', risksSeen: null, observations}, 0)
    await signReview(tx, then, id, (await versionOf(reportById(tx.db, id))) + 1)
  })
  const now = () => versionOf(reportById(deps.db, id))
  const reviewed = await now()
  const paper = await on(79)?.(secretary, (tx, then) => proposeReport(tx, then, id, straight, reviewed))
  if (paper && hasCome(deps, after(82))) await decide(deps, after(82), paper, 'sign')
  const signed = await now()
  await on(sentAfter)?.(secretary, (tx) => sendReport(tx, id, {letter: 'มห 0017.3/5120', sentOn: tx.today}, signed))
}

export async function demo(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const fiscalYear = fiscalYearOf(today)
  const units = await Promise.all(['จ.มห', 'คลจ.มห', 'สนจ.มห', 'สสจ.มห'].map((short) => unitNamed(deps.db, short)))
  const [unitId = '', ...agencies] = units.map((unit) => unit?.id ?? '')
  await plan(deps, unitId, fiscalYear - 1, true)
  await plan(deps, unitId, fiscalYear, false)
  await report(deps, unitId, agencies.slice(0, 2), fiscalYear - 1)
  if (hasCome(deps, addDays(fiscalYearEnd(fiscalYear - 1), sentAfter))) {
    const now = actingOn(deps, today)
    const dueOn = addDays(fiscalYearEnd(fiscalYear), 61)
    const id = await now(secretary, (tx) => callAgencies(tx, unitId, {fiscalYear, dueOn, agencies}))
    const treasury = (await assessmentsOf(deps.db, id)).find((each) => each.unitId === agencies[0])
    await now('unit-head', (tx) => copyEarlier(tx, treasury?.id ?? ''))
  }
  await exampleYears(deps, 'control', secretary)
  await opennessDemo(deps)
}
