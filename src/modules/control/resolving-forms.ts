// Finds the form that a user must fill in next to meet a compliance rule: sending the internal control report, having
// the risk plan approved, or reporting on that plan's results.

import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findFormToCorrectSignature, findPendingSignatureForm} from '#services/approvals'
import {listPaperEntries, signaturePath} from '#services/signatures'
import {fiscalYearEnd} from '#thai'
import {reportPath, reportSubject, reviewSubject, riskPlanPath, riskPlanSubject} from './control.ts'
import {listPlannedRisks} from './plan/plan.store.ts'
import {hasPlanYearBegun} from './plan/plan.ts'
import {reportById} from './report/report.store.ts'
import type {ReportTable} from './tables.ts'
import {findYearlyRecord} from './year.store.ts'

type Year = {fiscalYear: number}

async function nextReportForm(report: ReportTable, context: FormToFixBreachContext): Promise<FormToFixBreach> {
  const {deps, caller} = context
  const path = reportPath(report.id)
  switch (report.state) {
    case 'collecting':
      return `${path}/merge`
    case 'merged':
      return {href: `${path}/review`, isAllowed: can(caller.ability, 'write', reviewSubject, report), role: 'auditor'}
    case 'reviewed':
      return deps.clock.today() < fiscalYearEnd(report.fiscalYear) ? {waitsFor: 'period'} : `${path}/proposal`
    case 'proposed':
      return findPendingSignatureForm(reportSubject, report.id, context)
    default:
      return `${path}/sending`
  }
}

export async function findFormToFixReportSendingBreach(
  id: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const report = await reportById(context.deps.db, id)
  return report ? nextReportForm(report, context) : null
}

export async function findFormToFixControlReportBreach(
  {fiscalYear}: Year,
  _fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const report = await findYearlyRecord(context.deps.db, 'controlReport', context.unitId ?? '', fiscalYear)
  return report ? nextReportForm(report, context) : `${reportPath('new')}?year=${fiscalYear}`
}

export async function findFormToFixRiskPlanBreach(
  {fiscalYear}: Year,
  _fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, unitId, isPast} = context
  const {db, clock} = deps
  const plan = await findYearlyRecord(db, 'riskPlan', unitId ?? '', fiscalYear)
  if (!plan) return `${riskPlanPath('new')}?year=${fiscalYear}`
  const path = riskPlanPath(plan.id)
  if (isPast) {
    // Only the latest signature can be corrected, and only if it was recorded from paper.
    const entry = (await listPaperEntries(db, {subject: riskPlanSubject, id: plan.id})).at(-1)
    return entry && plan.state === 'approved' && entry.doneOn === plan.signedOn
      ? `${signaturePath(entry.id)}/correction`
      : findFormToCorrectSignature(riskPlanSubject, plan.id, context)
  }
  const risks = await listPlannedRisks(db, plan.id)
  if (plan.state === 'draft') return risks.length === 0 ? `${path}/risks/new` : `${path}/proposal`
  if (plan.state !== 'approved') return findPendingSignatureForm(riskPlanSubject, plan.id, context)
  if (!hasPlanYearBegun(plan, clock.today())) return {waitsFor: 'period'}
  const unreported = risks.find(({progress}) => progress === null)
  return unreported ? `${path}/risks/${unreported.id}/result` : `${path}/results`
}
