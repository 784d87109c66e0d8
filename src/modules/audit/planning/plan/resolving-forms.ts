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
  asksForRiskAssessmentDate,
  listEditionsApprovedOnPaper,
  loadAnnualPlanFacts,
} from './annual-audit-plan-facts.store.ts'
import {
  findPlanStateByYear,
  findRiskiestUnexplainedOmission,
  listEditionEngagements,
  type PlanState,
  planStateById,
} from './resolving-forms.store.ts'

export const planCarriedOutRuleId = 'comptroller-general/annual-plan-carried-out'
export const riskAssessmentRuleId = 'comptroller-general/annual-plan-from-risk-assessment'

const subject = 'AnnualAuditPlan'

/**
 * Builds the link to a form that fixes a compliance breach, and marks it as only for the chief audit executive.
 * Returning the path alone would offer the form to every auditor.
 */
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
  if (ruleId === planCarriedOutRuleId) {
    const href = await auditForm(plan, context)
    return href ? forChiefAuditor(href, context) : null
  }
  if (ruleId === riskAssessmentRuleId) {
    const [found] = await loadAnnualPlanFacts(deps.db, {ids: [id]}, deps.clock.today())
    if (found && asksForRiskAssessmentDate(found)) return forChiefAuditor(`${path}/risks-assessed`, context)
  }
  if (ruleId === riskAssessmentRuleId || fact === 'subjects' || fact === 'subjectsNotScored')
    return assessmentForm(plan, context)
  const isOnPaper = (await listEditionsApprovedOnPaper(deps.db, id)).includes(plan.editionId)
  if (plan.state !== 'draft' && !isOnPaper) return nextApprovalStep(plan, context)
  const partForm = (part: string) =>
    isOnPaper ? forChiefAuditor(`${path}/correction/${part}`, context) : `${path}/${part}`
  if (fact === 'longTermPlanCited') return partForm('foundation')
  const omitted =
    fact === 'highRiskLeftOutWithoutReason' && (await findRiskiestUnexplainedOmission(deps.db, plan.editionId))
  return omitted ? partForm(`omissions/${omitted.id}`) : nextApprovalStep(plan, context)
}

/**
 * Finds the form to offer a user when a fiscal year breaches the rule that its audit plan must be approved. If the year
 * has no plan yet, returns the form that creates one.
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
    context.ruleId === riskAssessmentRuleId &&
    (await findPaperEntryFormPath(context.deps.db, {subject, id}, riskAssessmentOnPaperKey))
  if (correction) return forChiefAuditor(correction, context)
  if (plan.frozenAt)
    return plan.state === 'proposed'
      ? nextApprovalStep(plan, context)
      : forChiefAuditor(`${riskPath}/correction${year}`, context)
  if (!things) return `${universePath}/new${year}`
  // A finalised risk assessment must be reopened before it can be corrected. Link to its page, which has the button for
  // that.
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
 * Returns the page on which to fix the breach 'annual plan not carried out'. Normally this is the next step of the
 * plan's first unfinished audit. If only correcting the data can still help (`isPast`), it is the correction form of an
 * audit that ended after the fiscal year.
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
