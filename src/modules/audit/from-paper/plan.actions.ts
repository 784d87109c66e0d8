// Records an annual plan that the governor approved on paper before it was entered in Mukda, and the risk assessment on
// which it was based.

import {assertUnchanged, can, type Deps, type Reader, type Translate, type Tx} from '#core'
import {conflict, invalidField, orNotFound} from '#lib'
import {approvalPower, correctEarlierApproval, type TextCorrection, withdrawEarlierApproval} from '#services/approvals'
import {markFromPaper, type PaperAct, type PaperRecordTable, paperEntriesOf, withdrawMarks} from '#services/from-paper'
import type {Day} from '#thai'
import {countYear} from '../audit-year.store.ts'
import {engagementsOfItems} from '../fieldwork/engagement/engagement.store.ts'
import {engagementFacts} from '../fieldwork/engagement/engagement-facts.store.ts'
import {draftOf, publishPlan} from '../planning/plan/annual-audit-plan.actions.ts'
import {editions, editionsOfPlans, planById, plans} from '../planning/plan/annual-audit-plan.store.ts'
import {planMatter, planPath} from '../planning/plan/annual-audit-plan.ts'
import {itemsOf} from '../planning/plan/plan-item.store.ts'
import {withHeadcount} from '../planning/plan/plan-staff.store.ts'
import {lockedAssessment, riskAssessments} from '../planning/risk/risk-assessment.store.ts'
import {assessedOnPaper, freezeAssessment, riskAct, thawAssessment} from '../planning/risk/risk-freeze.ts'
import type {AnnualAuditPlanTable, PlanEditionTable} from '../tables.ts'
import {approveFromPaper, assertInOrder} from './approval.actions.ts'
import type {PlanApproval} from './approval.fields.ts'
import {approvalOf, withdrawPlanDecision} from './decision-withdrawal.actions.ts'
import {planParts} from './plan-parts.ts'

async function assessmentFor(tx: Tx, {unitId, fiscalYear}: AnnualAuditPlanTable) {
  await countYear(tx.db, unitId, fiscalYear)
  return orNotFound(await lockedAssessment(tx.db, unitId, fiscalYear))
}

/** Sets the date on which the plan's risk assessment was finalised. Null reopens the assessment. */
async function setAssessedOn(tx: Tx, plan: AnnualAuditPlanTable, completedOn: Day | null): Promise<void> {
  const after = {fiscalYear: plan.fiscalYear, ...(completedOn && {day: completedOn})}
  const changes = {completedOn, completedByName: null}
  await riskAssessments.change(tx, await assessmentFor(tx, plan), changes, completedOn ? 'concluded' : 'reopened', {
    after,
  })
}

/**
 * Records the date of a risk assessment made on paper. The assessment is frozen only if every area has a score, so that
 * missing scores can still be entered.
 */
async function recordRisks(tx: Tx, deps: Deps, plan: AnnualAuditPlanTable, partId: string, input: PlanApproval) {
  const {completedOn, things, assessed} = await assessmentFor(tx, plan)
  const {riskAssessedOn: doneOn} = input
  if (doneOn === null && completedOn !== null && completedOn > input.doneOn)
    throw invalidField('riskAssessedOn', 'auditPaper.problem.concludedLater', {day: completedOn})
  if (doneOn !== null && doneOn > tx.today) throw invalidField('riskAssessedOn', 'audit.problem.notYet')
  if (doneOn !== null && doneOn !== completedOn) {
    const paper = {doneOn, paperNumber: null, signer: null, scans: []}
    await markFromPaper(tx, deps, riskAct, {subjectId: plan.id, unitId: plan.unitId, partId}, paper)
    await setAssessedOn(tx, plan, doneOn)
  }
  if ((doneOn ?? completedOn) !== null && things > 0 && assessed === things) await freezeAssessment(tx, plan)
}

export async function requireItems(db: Reader, {id, planId}: PlanEditionTable): Promise<void> {
  const remedy = {label: 'auditPaper.items.title', href: `${planPath(planId)}/import`}
  if ((await itemsOf(db, id)).length === 0) throw conflict('auditPaper.problem.noItems', {remedy})
}

/**
 * Records that a draft annual plan was approved on paper, and optionally that it was published.
 * @throws Refusal conflict: the plan is not a draft, has changed meanwhile, or has no items; invalid
 */
export async function recordPlanApproval(tx: Tx, deps: Deps, id: string, input: PlanApproval): Promise<void> {
  const {plan, edition} = await draftOf(tx, id, 'propose')
  await requireItems(tx.db, edition)
  assertUnchanged(edition, input.version)
  assertInOrder(input.doneOn, edition.id, await editionsOfPlans(tx.db, [id]))
  if (plan.approvedOn === null) await recordRisks(tx, deps, plan, edition.id, input)
  const {auditors} = await withHeadcount(tx.db, plan, edition)
  const changes = {state: 'proposed', auditors, earlierOn: null, earlierBy: null, earlierLetter: null} as const
  plans.tell(tx, plan, 'proposed', await editions.update(tx, edition, changes))
  await approveFromPaper(tx, deps, planMatter, {subjectId: id, unitId: plan.unitId, partId: edition.id}, input)
  const {publishedOn, publishedLetter} = input
  if (publishedOn !== null && publishedLetter !== null) await publishPlan(tx, id, {publishedOn, publishedLetter})
}

/**
 * Locks the plan of a paper entry and loads its editions.
 * @throws Refusal conflict: the entry is not about the latest edition
 */
async function latestFor(tx: Tx, {subjectId, partId}: PaperRecordTable) {
  const plan = await plans.locked(tx, subjectId, null)
  const [edition, ...earlier] = await editionsOfPlans(tx.db, [subjectId])
  if (edition?.id !== partId) throw conflict('auditPaper.problem.laterEdition')
  return {plan, edition, earlier}
}

const mayKeep: NonNullable<PaperAct['mayKeep']> = async (_, ability, entry) =>
  can(ability, 'propose', 'AnnualAuditPlan', entry)

async function follows(db: Reader, {subjectId, recordedOn}: PaperRecordTable, t: Translate) {
  const plan = await planById(db, subjectId)
  const [edition] = await editionsOfPlans(db, [subjectId])
  const ids = (await engagementsOfItems(db, subjectId)).map(({id}) => id)
  const covered = (await engagementFacts(db, {ids}, {day: recordedOn, past: false})).filter((it) => it.inApprovedPlan)
  return [
    {label: t('audit.state.title'), value: t(`audit.state.${edition?.state}`)},
    {label: t('audit.publishedLetter'), value: plan?.publishedLetter ?? null},
    {label: t('auditPaper.inApprovedPlan'), value: String(covered.length)},
  ]
}

export const planApproved: PaperAct = {
  label: 'auditPaper.act.approved',
  subject: 'AnnualAuditPlan',
  power: approvalPower(planMatter),
  async titleOf({db}, {subjectId, partId}, t) {
    const number = (await editionsOfPlans(db, [subjectId])).find(({id}) => id === partId)?.number
    const name = (await plans.names(db, [subjectId], 'th')).get(subjectId)
    return number === undefined ? undefined : `${name} ${t('audit.plan.editionNumber', {number})}`
  },
  mayKeep,
  follows,
  parts: planParts,
  async correct(tx, entry, facts, deps) {
    const {plan, edition, earlier} = await latestFor(tx, entry)
    const approval = approvalOf([{...edition, approvedOn: facts.doneOn}, ...earlier])
    const published = approval.approvedOn === facts.doneOn ? [plan.publishedOn] : []
    assertInOrder(facts.doneOn, edition.id, [edition, ...earlier], published)
    await editions.update(tx, edition, {approvedOn: facts.doneOn})
    await plans.update(tx, plan, approval)
    await correctEarlierApproval(tx, deps, entry, facts)
  },
  // The plan's engagements are kept, because the approval may be withdrawn only to re-enter the plan and record the
  // approval again.
  async withdraw(tx, entry, reason) {
    const {plan, edition, earlier} = await latestFor(tx, entry)
    await withdrawPlanDecision(tx, plan.id, {state: 'draft', reason})
    await withdrawEarlierApproval(tx, entry, reason)
    if (approvalOf(earlier).approvedOn !== null) return
    if (await assessedOnPaper(tx.db, plan)) await setAssessedOn(tx, plan, null)
    await withdrawMarks(tx, {subject: entry.subject, id: plan.id, partId: edition.id}, reason)
    await thawAssessment(tx, plan)
  },
}

export const planCorrection: TextCorrection = {
  path: planPath,
  records: plans,
  async entryOf(db, id) {
    const [latest] = await editionsOfPlans(db, [id])
    const entries = await paperEntriesOf(db, {subject: 'AnnualAuditPlan', id})
    return entries.find(({act, partId}) => act === `${planMatter}-approved` && partId === latest?.id)
  },
  async settle({db}, id) {
    const [latest] = await editionsOfPlans(db, [id])
    if (!latest || (await itemsOf(db, latest.id)).length === 0) throw conflict('auditPaper.problem.lastItem')
  },
  alert: {key: 'auditPaper.alert.textCorrected', values: {what: {key: 'audit.plan.one'}}},
}

export const risksAssessed: PaperAct = {
  label: 'auditPaper.act.risksAssessed',
  subject: 'AnnualAuditPlan',
  mayKeep,
  correct: async (tx, {subjectId}, {doneOn}) => setAssessedOn(tx, await plans.locked(tx, subjectId, null), doneOn),
}
