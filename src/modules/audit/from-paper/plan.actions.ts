// Records an annual plan that the governor approved on paper before it was entered in Mukda, and the risk assessment on
// which it was based.

import {assertVersionUnchanged, can, type Deps, type Reader, type Translate, type Tx} from '#core'
import {conflict, invalidField, orNotFound} from '#lib'
import {
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  type TextCorrection,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {
  type DatedSignature,
  listPaperEntries,
  recordSignature,
  type SignatureHandler,
  withdrawPaperEntries,
} from '#services/signatures'
import type {Day} from '#thai'
import {recountYearAuditableAreas} from '../audit-year.store.ts'
import {listPlanEngagements} from '../fieldwork/engagement/engagement.store.ts'
import {loadEngagementFacts} from '../fieldwork/engagement/engagement-facts.store.ts'
import {lockDraftAnnualPlan, publishPlan} from '../planning/plan/annual-audit-plan.actions.ts'
import {
  annualAuditPlans,
  annualPlanEditions,
  listAnnualPlanEditions,
  planById,
} from '../planning/plan/annual-audit-plan.store.ts'
import {annualPlanApprovalKindName, planPath} from '../planning/plan/annual-audit-plan.ts'
import {asksForRiskAssessmentDate, loadAnnualPlanFacts} from '../planning/plan/annual-audit-plan-facts.store.ts'
import {listPlanEditionItems} from '../planning/plan/plan-item.store.ts'
import {withCurrentAuditorCount} from '../planning/plan/plan-staff.store.ts'
import {assertApprovalFits} from '../planning/planning.invariants.ts'
import {lockRiskAssessment, riskAssessments} from '../planning/risk/risk-assessment.store.ts'
import {
  findPaperAssessmentDate,
  freezeRiskAssessment,
  riskAssessmentOnPaperKey,
  unfreezeRiskAssessment,
} from '../planning/risk/risk-freeze.ts'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../tables.ts'
import {approveFromPaper} from './approval.actions.ts'
import type {PaperRiskAssessmentInput, PlanApprovalInput} from './approval.fields.ts'
import {findEffectivePlanApproval, withdrawPlanDecision} from './decision-withdrawal.actions.ts'
import {listCorrectablePlanParts} from './plan-parts.ts'

async function lockPlanAssessment(tx: Tx, {unitId, fiscalYear}: AnnualAuditPlanTable) {
  await recountYearAuditableAreas(tx.db, unitId, fiscalYear)
  return orNotFound(await lockRiskAssessment(tx.db, unitId, fiscalYear))
}

/** Sets the date on which the plan's risk assessment was finalised. Null reopens the assessment. */
async function setAssessedOn(tx: Tx, plan: AnnualAuditPlanTable, completedOn: Day | null): Promise<void> {
  const after = {fiscalYear: plan.fiscalYear, ...(completedOn && {day: completedOn})}
  const changes = {completedOn, completedByName: null}
  await riskAssessments.change(
    tx,
    await lockPlanAssessment(tx, plan),
    changes,
    completedOn ? 'concluded' : 'reopened',
    {
      after,
    },
  )
}

/**
 * Records the date of a risk assessment made on paper. The assessment is frozen only if every area has a score, so that
 * missing scores can still be entered.
 */
async function recordPaperRiskAssessment(
  tx: Tx,
  deps: Deps,
  plan: AnnualAuditPlanTable,
  partId: string,
  input: Pick<PlanApprovalInput, 'doneOn' | 'riskAssessedOn'>,
) {
  const {completedOn, things, assessed} = await lockPlanAssessment(tx, plan)
  const {riskAssessedOn: doneOn} = input
  if (doneOn === null && completedOn !== null && completedOn > input.doneOn)
    throw invalidField('riskAssessedOn', 'auditPaper.problem.concludedLater', {day: completedOn})
  if (doneOn !== null && doneOn > tx.today) throw invalidField('riskAssessedOn', 'audit.problem.notYet')
  if (doneOn !== null && doneOn !== completedOn) {
    const paper = {doneOn, paperNumber: null, signer: null, scans: []}
    await recordSignature(tx, deps, riskAssessmentOnPaperKey, {subjectId: plan.id, unitId: plan.unitId, partId}, paper)
    await setAssessedOn(tx, plan, doneOn)
  }
  if ((doneOn ?? completedOn) !== null && things > 0 && assessed === things) await freezeRiskAssessment(tx, plan)
}

/** @throws Refusal conflict: the plan was not approved outside Mukda, or its risk assessment has a date */
export async function assertRiskAssessmentUndated(db: Reader, id: string, today: Day): Promise<void> {
  const [found] = await loadAnnualPlanFacts(db, {ids: [id]}, today)
  if (!found || !asksForRiskAssessmentDate(found)) throw conflict('auditPaper.risks.notAsked')
}

/** Records when the risks were assessed for a plan that was approved outside Mukda, or that they were not assessed. */
export async function answerPlanRiskAssessment(tx: Tx, deps: Deps, id: string, input: PaperRiskAssessmentInput) {
  const plan = await annualAuditPlans.lockForUpdate(tx, id, 'propose', null)
  await assertRiskAssessmentUndated(tx.db, id, tx.today)
  const {riskAssessedOn} = input
  const withoutRiskAssessment = riskAssessedOn === null && input.withoutRiskAssessment ? 1 : null
  if (withoutRiskAssessment !== plan.withoutRiskAssessment)
    await annualAuditPlans.change(tx, plan, {withoutRiskAssessment}, 'foundation-settled')
  const first = orNotFound((await listAnnualPlanEditions(tx.db, [id])).at(-1))
  if (riskAssessedOn !== null)
    await recordPaperRiskAssessment(tx, deps, plan, first.id, {riskAssessedOn, doneOn: plan.approvedOn ?? tx.today})
}

export async function assertPlanHasItems(db: Reader, {id, planId}: PlanEditionTable): Promise<void> {
  const remedy = {label: 'auditPaper.items.title', href: `${planPath(planId)}/import`}
  if ((await listPlanEditionItems(db, id)).length === 0) throw conflict('auditPaper.problem.noItems', {remedy})
}

/**
 * Records that a draft annual plan was approved on paper, and optionally that it was published.
 * @throws Refusal conflict: the plan is not a draft, has changed meanwhile, or has no items; invalid
 */
export async function recordPlanApproval(tx: Tx, deps: Deps, id: string, input: PlanApprovalInput): Promise<void> {
  const {plan, edition} = await lockDraftAnnualPlan(tx, id, 'propose')
  await assertPlanHasItems(tx.db, edition)
  assertVersionUnchanged(edition, input.version)
  assertApprovalFits(edition.id, input.doneOn, await listAnnualPlanEditions(tx.db, [id]))
  if (plan.approvedOn === null) await recordPaperRiskAssessment(tx, deps, plan, edition.id, input)
  const {auditors} = await withCurrentAuditorCount(tx.db, plan, edition)
  const changes = {state: 'proposed', auditors, earlierOn: null, earlierBy: null, earlierLetter: null} as const
  annualAuditPlans.tell(tx, plan, 'proposed', await annualPlanEditions.update(tx, edition, changes))
  await approveFromPaper(
    tx,
    deps,
    annualPlanApprovalKindName,
    {subjectId: id, unitId: plan.unitId, partId: edition.id},
    input,
  )
  const {publishedOn, publishedLetter} = input
  if (publishedOn !== null && publishedLetter !== null) await publishPlan(tx, id, {publishedOn, publishedLetter})
}

/**
 * Locks the annual plan whose approval on paper is recorded in this entry, and loads the plan's editions.
 * @throws Refusal conflict: the approval is not that of the latest edition
 */
async function lockLatestEdition(tx: Tx, {subjectId, partId}: DatedSignature) {
  const plan = await annualAuditPlans.locked(tx, subjectId, null)
  const [edition, ...earlier] = await listAnnualPlanEditions(tx.db, [subjectId])
  if (edition?.id !== partId) throw conflict('auditPaper.problem.laterEdition')
  return {plan, edition, earlier}
}

const mayKeep: NonNullable<SignatureHandler['mayKeep']> = async (_, ability, entry) =>
  can(ability, 'propose', 'AnnualAuditPlan', entry)

async function listApprovalEffects(db: Reader, {subjectId, recordedOn}: DatedSignature, t: Translate) {
  const plan = await planById(db, subjectId)
  const [edition] = await listAnnualPlanEditions(db, [subjectId])
  const ids = (await listPlanEngagements(db, subjectId)).map(({id}) => id)
  const covered = (await loadEngagementFacts(db, {ids}, {day: recordedOn, past: false})).filter(
    (it) => it.inApprovedPlan,
  )
  return [
    {label: t('audit.state.title'), value: t(`audit.state.${edition?.state}`)},
    {label: t('audit.publishedLetter'), value: plan?.publishedLetter ?? null},
    {label: t('auditPaper.inApprovedPlan'), value: String(covered.length)},
  ]
}

export const annualPlanApprovalOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.approved',
  subject: 'AnnualAuditPlan',
  power: createApprovalSigningPolicyLoader(annualPlanApprovalKindName),
  async titleOf({db}, {subjectId, partId}, t) {
    const number = (await listAnnualPlanEditions(db, [subjectId])).find(({id}) => id === partId)?.number
    const name = (await annualAuditPlans.names(db, [subjectId], 'th')).get(subjectId)
    return number === undefined ? undefined : `${name} ${t('audit.plan.editionNumber', {number})}`
  },
  mayKeep,
  follows: listApprovalEffects,
  parts: listCorrectablePlanParts,
  async correct(tx, entry, facts, deps) {
    const {plan, edition, earlier} = await lockLatestEdition(tx, entry)
    const approval = findEffectivePlanApproval([{...edition, approvedOn: facts.doneOn}, ...earlier])
    await annualPlanEditions.update(tx, edition, {approvedOn: facts.doneOn})
    await annualAuditPlans.update(tx, plan, approval)
    await correctPriorPaperApproval(tx, deps, entry, facts)
  },
  // Withdrawing the approval does not delete the audit engagements opened under the plan. The user may just want to
  // retype the plan and then record the approval again.
  async withdraw(tx, entry, reason) {
    const {plan, edition, earlier} = await lockLatestEdition(tx, entry)
    await withdrawPlanDecision(tx, plan.id, {state: 'draft', reason})
    await withdrawPriorPaperApproval(tx, entry, reason)
    if (findEffectivePlanApproval(earlier).approvedOn !== null) return
    if (await findPaperAssessmentDate(tx.db, plan)) await setAssessedOn(tx, plan, null)
    await withdrawPaperEntries(tx, {subject: entry.subject, id: plan.id, partId: edition.id}, reason)
    await unfreezeRiskAssessment(tx, plan)
  },
}

export const annualPlanTextCorrection: TextCorrection = {
  path: planPath,
  records: annualAuditPlans,
  async entryOf(db, id) {
    const [latest] = await listAnnualPlanEditions(db, [id])
    const entries = await listPaperEntries(db, {subject: 'AnnualAuditPlan', id})
    return entries.find(({act, partId}) => act === `${annualPlanApprovalKindName}-approved` && partId === latest?.id)
  },
  async settle({db}, id) {
    const [latest] = await listAnnualPlanEditions(db, [id])
    if (!latest || (await listPlanEditionItems(db, latest.id)).length === 0)
      throw conflict('auditPaper.problem.lastItem')
  },
  alert: {key: 'auditPaper.alert.textCorrected', values: {what: {key: 'audit.plan.one'}}},
}

export const riskAssessmentOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.risksAssessed',
  subject: 'AnnualAuditPlan',
  mayKeep,
  correct: async (tx, {subjectId}, {doneOn}) =>
    setAssessedOn(tx, await annualAuditPlans.locked(tx, subjectId, null), doneOn),
}
