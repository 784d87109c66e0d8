// Discarding a draft deletes it, and the audit trail keeps the reason. Documents that are approved or awaiting a
// decision cannot be discarded.

import {assertVersionUnchanged, type Tx, translator} from '#core'
import {conflict} from '#lib'
import {withdrawReturnedRequest} from '#services/approvals'
import {annualReports} from './follow-up/annual-report/annual-report.store.ts'
import {isFirstDraft} from './follow-up/annual-report/annual-report.ts'
import {charters} from './planning/charter/audit-charter.store.ts'
import {lockDraftLongTermPlan} from './planning/long-term-plan/long-term-audit-plan.actions.ts'
import {deleteLongTermItems, longTermPlans} from './planning/long-term-plan/long-term-audit-plan.store.ts'
import {listLongTermItems} from './planning/long-term-plan/long-term-item.store.ts'
import {lockDraftAnnualPlan} from './planning/plan/annual-audit-plan.actions.ts'
import {
  annualAuditPlans,
  deleteDraftPlanEdition,
  listAnnualPlanEditions,
  planHasEngagements,
} from './planning/plan/annual-audit-plan.store.ts'
import {listPlanEditionItems} from './planning/plan/plan-item.store.ts'

export type DiscardDraftInput = {reason: string; version: number}

/**
 * Builds the event that records a discarded draft, with the reason, in the audit unit's history. The deleted record's
 * own history can no longer be opened.
 */
const draftDiscardedEvent = (unitId: string, name: string | undefined, reason: string) => ({
  type: 'audit.draft.discarded',
  subject: 'AuditUnit',
  subjectId: unitId,
  unitId,
  before: {discardedDraft: name ?? ''},
  reason,
})

/**
 * Deletes the draft version of an annual plan, and the plan itself if it has no other version.
 * @returns whether the plan was deleted
 * @throws Refusal not-found, forbidden; conflict: there is no draft, or it has changed since it was loaded
 */
export async function discardPlanDraft(tx: Tx, planId: string, {reason, version}: DiscardDraftInput): Promise<boolean> {
  const {plan, edition} = await lockDraftAnnualPlan(tx, planId)
  assertVersionUnchanged(edition, version)
  const editions = await listAnnualPlanEditions(tx.db, [planId])
  const items = await listPlanEditionItems(tx.db, edition.id)
  const name = (await annualAuditPlans.names(tx.db, [planId], 'th')).get(planId)
  const gone = editions.length === 1
  if (gone && (await planHasEngagements(tx.db, planId))) throw conflict('auditPaper.problem.hasEngagements')
  await deleteDraftPlanEdition(tx.db, edition.id)
  const payload = {before: {fiscalYear: plan.fiscalYear, edition: edition.number, items: items.length}, reason}
  if (gone) await annualAuditPlans.remove(tx, plan, 'discarded', payload)
  else annualAuditPlans.tell(tx, plan, 'edition-discarded', payload)
  await withdrawReturnedRequest(tx, 'AnnualAuditPlan', planId)
  if (gone) tx.record(draftDiscardedEvent(plan.unitId, name, reason))
  return gone
}

/** @throws Refusal not-found, forbidden; conflict: the plan is not a draft, or has changed since it was loaded */
export async function discardLongTermDraft(tx: Tx, id: string, {reason, version}: DiscardDraftInput): Promise<void> {
  const row = await lockDraftLongTermPlan(tx, id, 'draft', version)
  const items = await listLongTermItems(tx.db, id)
  const name = (await longTermPlans.names(tx.db, [id], 'th')).get(id)
  await deleteLongTermItems(tx.db, id)
  await longTermPlans.remove(tx, row, 'discarded', {before: {items: items.length}, reason})
  await withdrawReturnedRequest(tx, 'LongTermAuditPlan', id)
  tx.record(draftDiscardedEvent(row.unitId, name, reason))
}

/** @throws Refusal not-found, forbidden; conflict: the charter is not a draft, or has changed since it was loaded */
export async function discardCharterDraft(tx: Tx, id: string, {reason, version}: DiscardDraftInput): Promise<void> {
  const row = await charters.lockForUpdate(tx, id, 'draft', version)
  if (row.state !== 'draft') throw conflict('audit.problem.notADraft')
  const name = (await charters.names(tx.db, [id], 'th')).get(id)
  await charters.remove(tx, row, 'discarded', {reason})
  await withdrawReturnedRequest(tx, 'AuditCharter', id)
  tx.record(draftDiscardedEvent(row.unitId, name, reason))
}

/**
 * @throws Refusal not-found, forbidden; conflict: the report is submitted, has been noted by the governor before, or
 * has changed since it was loaded
 */
export async function discardAnnualReportDraft(
  tx: Tx,
  id: string,
  {reason, version}: DiscardDraftInput,
): Promise<void> {
  const row = await annualReports.lockForUpdate(tx, id, 'draft', version)
  if (!isFirstDraft(row)) throw conflict('audit.problem.notADraft')
  await annualReports.remove(tx, row, 'discarded', {reason})
  await withdrawReturnedRequest(tx, 'AnnualAuditReport', id)
  tx.record(draftDiscardedEvent(row.unitId, translator('th')('annualReport.ofYear', {year: row.fiscalYear}), reason))
}
