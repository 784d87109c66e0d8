// Finds the form in which a user can fix a breach of a compliance rule about an annual audit plan.

import {can} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {findFormToCorrectSignature, findPendingSignatureForm} from '#services/approvals'
import {fiscalYearEnd} from '#thai'
import {engagementPath, engagementsPath, isConsulting} from '../../fieldwork/engagement/engagement.ts'
import {findPaperEntryFormPath} from '../../paper-entry-form.ts'
import {riskGridPath, riskPath, riskYearPath} from '../risk/risk-assessment.ts'
import {riskAssessmentOnPaperKey} from '../risk/risk-freeze.ts'
import {universePath} from '../universe/auditable.ts'
import {annualPlanApprovalKindName, planPath, plansPath} from './annual-audit-plan.ts'
import {
  findPlanStateByYear,
  findRiskiestUnexplainedOmission,
  listEditionEngagements,
  type PlanState,
  planStateById,
} from './resolving-forms.store.ts'

export const planCarriedOutRule = 'comptroller-general/annual-plan-carried-out'
export const riskAssessmentRule = 'comptroller-general/annual-plan-from-risk-assessment'

const subject = 'AnnualAuditPlan'

/** Restricts a form to the chief audit executive. A form returned as a plain path is offered to every auditor. */
const forChiefAuditor = (href: string, {caller, unitId}: FormToFixBreachContext): FormToFixBreach => ({
  href,
  isAllowed: can(caller.ability, 'propose', subject, {unitId}),
  role: 'chief-auditor',
})

export async function findFormToFixAnnualPlanBreach(
  id: string,
  fact: string,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, ruleId} = context
  const path = planPath(id)
  const plan = await planStateById(deps.db, id)
  if (!plan) return null
  if (ruleId === planCarriedOutRule) {
    const href = await auditForm(plan, context)
    return href ? forChiefAuditor(href, context) : null
  }
  if (ruleId === riskAssessmentRule || fact === 'subjects' || fact === 'subjectsNotScored')
    return assessmentForm(plan, context)
  if (plan.state !== 'draft') return nextApprovalStep(plan, context)
  if (fact === 'longTermPlanCited') return `${path}/foundation`
  const omitted =
    fact === 'highRiskLeftOutWithoutReason' && (await findRiskiestUnexplainedOmission(deps.db, plan.editionId))
  return omitted ? `${path}/omissions/${omitted.id}` : nextApprovalStep(plan, context)
}

/**
 * Finds the form that leads towards meeting the rule that each year's audit plan must be approved. If the year has no
 * plan yet, this is the form that creates one.
 */
export async function findFormToFixPlanApprovalBreach(
  fiscalYear: number,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const {deps, unitId, isPast} = context
  const plan = await findPlanStateByYear(deps.db, unitId ?? '', fiscalYear)
  if (!plan) return `${plansPath}/new?year=${fiscalYear}`
  if (!isPast) return nextApprovalStep(plan, context)
  const correction = await findPaperEntryFormPath(
    deps.db,
    {subject, id: plan.id},
    `${annualPlanApprovalKindName}-approved`,
  )
  return correction ? forChiefAuditor(correction, context) : findFormToCorrectSignature(subject, plan.id, context)
}

async function nextApprovalStep(
  {id, state, hasItems}: PlanState,
  context: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const path = planPath(id)
  if (state === 'draft') return hasItems ? forChiefAuditor(`${path}/proposal`, context) : `${path}/items/new`
  if (state !== 'proposed') return `${path}/editions/new`
  return findPendingSignatureForm(subject, id, context)
}

async function assessmentForm(plan: PlanState, context: FormToFixBreachContext): Promise<FormToFixBreach> {
  const {id, fiscalYear, things, assessed} = plan
  const year = `?year=${fiscalYear}`
  const correction =
    context.ruleId === riskAssessmentRule &&
    (await findPaperEntryFormPath(context.deps.db, {subject, id}, riskAssessmentOnPaperKey))
  if (correction) return forChiefAuditor(correction, context)
  if (plan.frozenAt)
    return plan.state === 'proposed'
      ? nextApprovalStep(plan, context)
      : forChiefAuditor(`${riskPath}/correction${year}`, context)
  if (!things) return `${universePath}/new${year}`
  // The button that reopens a concluded assessment is on the assessment's page.
  if (plan.completedOn && !plan.correctingSince)
    return forChiefAuditor(`${riskYearPath(fiscalYear)}#page-actions`, context)
  return assessed === things ? forChiefAuditor(`${riskPath}/conclusion${year}`, context) : `${riskGridPath}${year}`
}

const nextAuditSteps: Record<string, string> = {
  planned: '/preparation',
  notified: '/programme',
  'programme-approved': '/start',
  fieldwork: '/fieldwork-end',
}

/**
 * Returns the path at which the user can continue the plan's first unfinished audit. If the breach lies in the past,
 * returns instead the path of the form that corrects the record of an audit that ended late.
 */
async function auditForm(
  {editionId, fiscalYear}: PlanState,
  {deps, isPast}: FormToFixBreachContext,
): Promise<string | null> {
  const audits = await listEditionEngagements(deps.db, editionId)
  if (isPast) {
    const late = audits.find(({endedOn}) => endedOn !== null && endedOn > fiscalYearEnd(fiscalYear))
    return late ? `${engagementPath(late.id)}/correction` : null
  }
  const audit = audits.find(({endedOn}) => endedOn === null)
  // Links to the list of engagements, which has a button to open each remaining planned audit.
  if (!audit) return `${engagementsPath}?year=${fiscalYear}#unopened`
  return engagementPath(audit.id) + (isConsulting(audit) ? '#advice' : (nextAuditSteps[audit.state] ?? '#page-actions'))
}
