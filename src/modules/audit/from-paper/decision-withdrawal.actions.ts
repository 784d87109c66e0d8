// Withdraws a wrongly recorded decision on a plan or charter. The previous edition comes back into force.
import type {Reader, Tx} from '#core'
import {conflict} from '#lib'
import {followPlanEdition} from '../fieldwork/engagement/plan-item.actions.ts'
import {charters, listCharterReviews, listUnitCharters} from '../planning/charter/audit-charter.store.ts'
import {
  isLongTermPlanCited,
  listLongTermEditions,
  lockLongTermPlans,
  longTermPlans,
} from '../planning/long-term-plan/long-term-audit-plan.store.ts'
import {
  annualAuditPlans,
  annualPlanEditions,
  listAnnualPlanEditions,
  planHasEngagements,
} from '../planning/plan/annual-audit-plan.store.ts'
import {freezeRiskAssessment} from '../planning/risk/risk-freeze.ts'
import type {LongTermAuditPlanTable, PlanEditionTable} from '../tables.ts'

/**
 * `state` is the status to which a plan or charter returns. It is `draft` if the whole approval is withdrawn, and
 * `proposed` if only the signature is withdrawn.
 */
type WithdrawalOptions = {state: 'draft' | 'proposed'; reason?: string}

const undecided = {approvedOn: null, approvedBy: null, decisionId: null}
const unpublished = {publishedOn: null, publishedLetter: null}
const verb = 'decision-undone'

/**
 * Builds an alert saying that the previous edition of a plan or charter is back in force. Withdrawing the approval of
 * an amendment drops whatever the amendment added, such as an extra audit. Nobody signs for that removal, so the alert
 * draws attention to it.
 */
const buildEditionRevertedAlert = (key: string) => ({
  alert: {key: 'auditPaper.alert.editionUndone', values: {what: {key}}},
})

/**
 * Returns the date and approver that count as an annual plan's approval. This is the earliest approval by a person with
 * the authority to approve. If there is no such approval, the latest approval is used. `all` holds the plan's editions,
 * latest first.
 */
export function findEffectivePlanApproval(all: readonly PlanEditionTable[]) {
  const approved = all.filter(({approvedOn}) => approvedOn !== null)
  const first = approved.findLast(({approvedBy}) => approvedBy !== 'other') ?? approved[0]
  return {approvedOn: first?.approvedOn ?? null, approvedBy: first?.approvedBy ?? null}
}

/**
 * Withdraws the decision on the latest edition of an annual plan.
 * @throws Refusal conflict: a later edition has been started
 */
export async function withdrawPlanDecision(tx: Tx, id: string, {state, ...why}: WithdrawalOptions): Promise<void> {
  const plan = await annualAuditPlans.locked(tx, id, null)
  const [latest, ...earlier] = await listAnnualPlanEditions(tx.db, [id])
  if (!latest?.decisionId) throw conflict('auditPaper.problem.laterEdition')
  // Withdrawing a plan's approval raises an oversight alert. Without the approval, the planned audits are no longer
  // required and could be removed.
  const more = {...why, ...(latest.state === 'approved' && {alert: {key: 'audit.alert.planUnapproved'}})}
  await annualPlanEditions.update(tx, latest, {...undecided, state})
  const before = latest.state === 'approved' && earlier.find((each) => each.state === 'superseded')
  if (before) {
    await annualPlanEditions.update(tx, before, {state: 'approved'})
    await followPlanEdition(tx, latest, before)
  }
  const approval = findEffectivePlanApproval(earlier)
  await annualAuditPlans.change(tx, plan, {...approval, ...(approval.approvedOn === null && unpublished)}, verb, {
    ...more,
    ...(before && buildEditionRevertedAlert('audit.plan.one')),
  })
}

/**
 * Withdraws the decision on a charter edition.
 * @throws Refusal conflict: a later edition has been started, or the charter has been reviewed
 */
export async function withdrawCharterDecision(tx: Tx, id: string, {state, ...more}: WithdrawalOptions): Promise<void> {
  const row = await charters.locked(tx, id, null)
  const [latest, ...earlier] = await listUnitCharters(tx.db, [row.unitId])
  if (latest?.id !== id) throw conflict('auditPaper.problem.laterEdition')
  if ((await listCharterReviews(tx.db, id)).length > 0) throw conflict('auditPaper.problem.followed')
  const before = row.state === 'approved' && earlier.find((each) => each.state === 'superseded')
  if (before) await charters.update(tx, before, {state: 'approved'})
  await charters.change(tx, row, {...undecided, ...unpublished, state}, verb, {
    ...more,
    ...(before && buildEditionRevertedAlert('audit.charter.one')),
  })
}

/**
 * Asserts that nothing depends on this edition of a long-term plan.
 * @throws Refusal conflict: a later edition has been started, or an annual plan cites this edition
 */
export async function assertLongTermPlanUnused(db: Reader, row: LongTermAuditPlanTable): Promise<void> {
  const [latest] = await listLongTermEditions(db, row)
  if (latest?.id !== row.id) throw conflict('auditPaper.problem.laterEdition')
  if (await isLongTermPlanCited(db, row.id)) throw conflict('auditPaper.problem.cited')
}

export async function withdrawLongTermPlanDecision(
  tx: Tx,
  id: string,
  {state, ...more}: WithdrawalOptions,
): Promise<void> {
  const row = await longTermPlans.locked(tx, id, null)
  await lockLongTermPlans(tx.db, row.unitId)
  await assertLongTermPlanUnused(tx.db, row)
  const [, ...earlier] = await listLongTermEditions(tx.db, row)
  const before = row.state === 'approved' && earlier.find((each) => each.state === 'superseded')
  if (before) await longTermPlans.update(tx, before, {state: 'approved'})
  await longTermPlans.change(tx, row, {...undecided, state}, verb, {
    ...more,
    ...(before && buildEditionRevertedAlert('audit.longTerm.one')),
  })
}

/**
 * Returns a decided annual plan to the status `proposed`.
 * @throws Refusal conflict: the plan has been published or has engagements under this approval
 */
export async function reopenPlan(tx: Tx, id: string): Promise<void> {
  const plan = await annualAuditPlans.locked(tx, id, null)
  const [, ...earlier] = await listAnnualPlanEditions(tx.db, [id])
  const isFirst = findEffectivePlanApproval(earlier).approvedOn === null
  if (isFirst && (plan.publishedOn !== null || (await planHasEngagements(tx.db, id))))
    throw conflict('auditPaper.problem.followed')
  await withdrawPlanDecision(tx, id, {state: 'proposed'})
  await freezeRiskAssessment(tx, plan)
}

/**
 * Returns a decided charter to the status `proposed`.
 * @throws Refusal conflict: the charter has been published
 */
export async function reopenCharter(tx: Tx, id: string): Promise<void> {
  if ((await charters.locked(tx, id, null)).publishedOn !== null) throw conflict('auditPaper.problem.followed')
  await withdrawCharterDecision(tx, id, {state: 'proposed'})
}

export async function reopenLongTermPlan(tx: Tx, id: string): Promise<void> {
  await withdrawLongTermPlanDecision(tx, id, {state: 'proposed'})
}
