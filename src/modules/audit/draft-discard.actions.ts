// Discarding a draft deletes it, and the audit trail keeps the reason. Documents that are approved or awaiting a
// decision cannot be discarded.

import {assertUnchanged, type Tx, translator} from '#core'
import {conflict} from '#lib'
import {withdrawReturned} from '#services/approvals'
import {annualReports} from './follow-up/annual-report/annual-report.store.ts'
import {isFirstDraft} from './follow-up/annual-report/annual-report.ts'
import {charters} from './planning/charter/audit-charter.store.ts'
import {longTermPlanFor} from './planning/long-term-plan/long-term-audit-plan.actions.ts'
import {deleteItemsOf, longTermPlans} from './planning/long-term-plan/long-term-audit-plan.store.ts'
import {itemsOf as longTermItemsOf} from './planning/long-term-plan/long-term-item.store.ts'
import {draftOf} from './planning/plan/annual-audit-plan.actions.ts'
import {deleteEdition, editionsOfPlans, hasEngagements, plans} from './planning/plan/annual-audit-plan.store.ts'
import {itemsOf} from './planning/plan/plan-item.store.ts'

export type DraftDiscard = {reason: string; version: number}

/**
 * Builds the event that records a discarded draft, with the reason, in the audit unit's history. The deleted record's
 * own history can no longer be opened.
 */
const eventOfUnit = (unitId: string, name: string | undefined, reason: string) => ({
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
export async function discardPlanDraft(tx: Tx, planId: string, {reason, version}: DraftDiscard): Promise<boolean> {
  const {plan, edition} = await draftOf(tx, planId)
  assertUnchanged(edition, version)
  const editions = await editionsOfPlans(tx.db, [planId])
  const items = await itemsOf(tx.db, edition.id)
  const name = (await plans.names(tx.db, [planId], 'th')).get(planId)
  const gone = editions.length === 1
  if (gone && (await hasEngagements(tx.db, planId))) throw conflict('auditPaper.problem.hasEngagements')
  await deleteEdition(tx.db, edition.id)
  const payload = {before: {fiscalYear: plan.fiscalYear, edition: edition.number, items: items.length}, reason}
  if (gone) await plans.remove(tx, plan, 'discarded', payload)
  else plans.tell(tx, plan, 'edition-discarded', payload)
  await withdrawReturned(tx, 'AnnualAuditPlan', planId)
  if (gone) tx.record(eventOfUnit(plan.unitId, name, reason))
  return gone
}

/** @throws Refusal not-found, forbidden; conflict: the plan is not a draft, or has changed since it was loaded */
export async function discardLongTermDraft(tx: Tx, id: string, {reason, version}: DraftDiscard): Promise<void> {
  const row = await longTermPlanFor(tx, id, 'draft', version)
  const items = await longTermItemsOf(tx.db, id)
  const name = (await longTermPlans.names(tx.db, [id], 'th')).get(id)
  await deleteItemsOf(tx.db, id)
  await longTermPlans.remove(tx, row, 'discarded', {before: {items: items.length}, reason})
  await withdrawReturned(tx, 'LongTermAuditPlan', id)
  tx.record(eventOfUnit(row.unitId, name, reason))
}

/** @throws Refusal not-found, forbidden; conflict: the charter is not a draft, or has changed since it was loaded */
export async function discardCharterDraft(tx: Tx, id: string, {reason, version}: DraftDiscard): Promise<void> {
  const row = await charters.lockForUpdate(tx, id, 'draft', version)
  if (row.state !== 'draft') throw conflict('audit.problem.notADraft')
  const name = (await charters.names(tx.db, [id], 'th')).get(id)
  await charters.remove(tx, row, 'discarded', {reason})
  await withdrawReturned(tx, 'AuditCharter', id)
  tx.record(eventOfUnit(row.unitId, name, reason))
}

/**
 * @throws Refusal not-found, forbidden; conflict: the report is submitted, has been noted by the governor before, or
 * has changed since it was loaded
 */
export async function discardAnnualReportDraft(tx: Tx, id: string, {reason, version}: DraftDiscard): Promise<void> {
  const row = await annualReports.lockForUpdate(tx, id, 'draft', version)
  if (!isFirstDraft(row)) throw conflict('audit.problem.notADraft')
  await annualReports.remove(tx, row, 'discarded', {reason})
  await withdrawReturned(tx, 'AnnualAuditReport', id)
  tx.record(eventOfUnit(row.unitId, translator('th')('annualReport.ofYear', {year: row.fiscalYear}), reason))
}
