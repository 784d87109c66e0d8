import {assertVersionUnchanged, can, type Deps, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, orNotFound, Refusal} from '#lib'
import {
  type ApprovalResult,
  type ApprovalSubmissionInput,
  isBeingCorrected,
  submitForApproval,
} from '#services/approvals'
import {listAuditableAgencies} from '../../agencies.ts'
import {buildApprovalOutcomeColumns} from '../../approval.ts'
import {buildFixPlanItemsHint} from '../../set-up.ts'
import type {LongTermAuditPlanTable} from '../../tables.ts'
import {listOpenAuditUnits} from '../auditor/auditor.store.ts'
import {visibleAuditable} from '../universe/auditable.store.ts'
import {validateAuditableAgency} from '../universe/auditable-choice.ts'
import type {LongTermItemInput, LongTermPlanInput} from './long-term-audit-plan.fields.ts'
import {lockLongTermPlans, longTermPlans, supersedeLongTermPlans} from './long-term-audit-plan.store.ts'
import {
  buildYearsTakenMessage,
  findApprovedPlanStartingIn,
  findLongTermSubmissionProblem,
  listLongTermPlanYears,
  longTermPlanApprovalKindName,
  longTermPlanPath,
} from './long-term-audit-plan.ts'
import {listLongTermItems, longTermPlanItems} from './long-term-item.store.ts'

const buildDraftRow = (
  unitId: string,
  {fromYear, toYear, strategy}: LongTermPlanInput,
  plans: LongTermAuditPlanTable[],
) => ({
  unitId,
  fromYear,
  toYear,
  edition: nextEdition(plans, fromYear),
  strategy,
  state: 'draft' as const,
})

const nextEdition = (plans: LongTermAuditPlanTable[], fromYear: number): number =>
  Math.max(0, ...plans.filter((plan) => plan.fromYear === fromYear).map(({edition}) => edition)) + 1

/** The approved plan that starts in a year is replaced only by its own next edition. */
function assertNoApprovedPlanStartsIn(plans: LongTermAuditPlanTable[], fromYear: number): void {
  const approved = findApprovedPlanStartingIn(plans, fromYear)
  if (approved) throw invalid([{field: 'fromYear', message: buildYearsTakenMessage(approved)}])
}

/**
 * Creates a plan as a draft.
 * @throws Refusal not-found, forbidden; invalid at `fromYear`: another plan covers some of these years
 */
export async function draftLongTermPlan(tx: Tx, unitId: string, input: LongTermPlanInput): Promise<string> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit || !can(tx.ability, 'read', 'AuditUnit', unit)) throw notFound()
  tx.require('draft', 'LongTermAuditPlan', {unitId})
  const plans = await lockLongTermPlans(tx.db, unitId)
  assertNoApprovedPlanStartsIn(plans, input.fromYear)
  return longTermPlans.add(tx, 'draft', buildDraftRow(unitId, input, plans), 'drafted')
}

/**
 * Locks a draft long-term plan and checks the permission for `action`.
 * @throws Refusal not-found, forbidden; conflict: the plan is not a draft, or has changed meanwhile
 */
export async function lockDraftLongTermPlan(
  tx: Tx,
  id: string,
  action: 'draft' | 'propose',
  version: number | null = null,
): Promise<LongTermAuditPlanTable> {
  const row = await longTermPlans.lockForUpdate(tx, id, action, null)
  if (row.state !== 'draft' && !isBeingCorrected(tx, id)) throw conflict('audit.problem.notADraft')
  if (version !== null) assertVersionUnchanged(row, version)
  return row
}

/**
 * Changes the years and strategy of a draft long-term plan.
 * @throws Refusal invalid at `fromYear` or `toYear`: another plan covers these years, or an item is planned outside
 * them
 */
export async function editLongTermPlan(tx: Tx, id: string, input: LongTermPlanInput & {version: number}) {
  const seen = orNotFound(await longTermPlans.one(tx.db, tx.ability, id))
  const plans = await lockLongTermPlans(tx.db, seen.unitId)
  const row = await lockDraftLongTermPlan(tx, id, 'draft', input.version)
  const {fromYear, toYear, strategy} = input
  const inForce = findApprovedPlanStartingIn(plans, row.fromYear)
  if (inForce && fromYear !== row.fromYear)
    throw invalidField('fromYear', 'audit.longTerm.problem.sameStart', {year: row.fromYear})
  if (fromYear !== row.fromYear) assertNoApprovedPlanStartsIn(plans, fromYear)
  const edition = fromYear === row.fromYear ? row.edition : nextEdition(plans, fromYear)
  await longTermPlans.change(tx, row, {fromYear, toYear, strategy, edition}, 'edited')
}

/**
 * Creates the next edition as a draft with the same items. The current edition stays in force until the new one is
 * approved. A rejected edition can also be copied, so that its work is not lost.
 * @throws Refusal conflict: the edition is neither approved nor rejected, or another plan covers its years
 */
export async function draftNextLongTermEdition(tx: Tx, id: string): Promise<string> {
  const seen = orNotFound(await longTermPlans.one(tx.db, tx.ability, id))
  tx.require('draft', 'LongTermAuditPlan', seen)
  const plans = await lockLongTermPlans(tx.db, seen.unitId)
  const from = plans.find((plan) => plan.id === id)
  if (!from || (from.state !== 'approved' && from.state !== 'rejected')) throw conflict('audit.longTerm.problem.noNext')
  const copied = await listLongTermItems(tx.db, id)
  const next = buildDraftRow(from.unitId, from, plans)
  const planId = await longTermPlans.add(tx, 'draft', next, 'edition-begun', {after: {copiedItems: copied.length}})
  await longTermPlanItems.insertAll(
    tx,
    copied.map(({position, what, agencyId, auditableId, kind, years, why}) => ({
      planId,
      position,
      what,
      agencyId,
      auditableId,
      kind,
      years,
      why,
    })),
  )
  return planId
}

/**
 * Submits a long-term plan to the governor.
 * @throws Refusal conflict: the plan is not a draft, has no items, or has items of closed agencies
 */
export async function proposeLongTermPlan(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ApprovalSubmissionInput,
): Promise<string> {
  const row = await lockDraftLongTermPlan(tx, id, 'propose')
  const why = findLongTermSubmissionProblem(await listLongTermItems(tx.db, id))
  if (why) throw new Refusal('conflict', why, [], buildFixPlanItemsHint(longTermPlanPath(id)))
  await longTermPlans.update(tx, row, {state: 'proposed'})
  const decisionId = await submitForApproval(tx, deps, {matter: longTermPlanApprovalKindName, subjectId: id, ...input})
  longTermPlans.tell(tx, row, 'proposed', {after: {edition: row.edition}})
  return decisionId
}

export async function applyLongTermPlanDecision(tx: Tx, id: string, ended: ApprovalResult): Promise<void> {
  const row = await longTermPlans.locked(tx, id, null)
  const payload = {after: {day: ended.on}, ...(ended.words && {reason: ended.words})}
  await longTermPlans.change(tx, row, buildApprovalOutcomeColumns(ended), ended.state, payload)
  if (ended.state === 'approved') await supersedeLongTermPlans(tx.db, row)
}

/**
 * Validates a long-term plan item. The item's years must be within the plan's years. A newly chosen agency must not
 * have been closed, and must not be the audit unit itself.
 */
async function validateItem(
  tx: Tx,
  plan: LongTermAuditPlanTable,
  {agencyId, auditableId, years}: LongTermItemInput,
  previousAgencyId: string | null,
) {
  const within = listLongTermPlanYears(plan)
  if (years.some((year) => !within.includes(year))) throw invalidField('years', 'form.choiceUnknown')
  const auditable = auditableId === null ? undefined : await visibleAuditable(tx.db, tx.ability, auditableId)
  if (auditableId !== null && auditable?.unitId !== plan.unitId) throw invalidField('auditableId', 'form.choiceUnknown')
  const problems = validateAuditableAgency(auditable, agencyId)
  if (problems.length > 0) throw invalid(problems)
  if (agencyId === previousAgencyId) return
  const agency = (await listAuditableAgencies(tx.db)).find(({id}) => id === agencyId)
  if (!agency || agencyId === plan.unitId) throw invalidField('agencyId', 'form.choiceUnknown')
  if (agency.closedOn !== null) throw invalidField('agencyId', 'audit.longTerm.problem.closedAgency')
}

const toItemColumns = ({what, agencyId, auditableId, kind, years, why}: LongTermItemInput) => ({
  what,
  agencyId,
  auditableId,
  kind,
  years: JSON.stringify(years),
  why,
})

/**
 * Adds an item to a draft long-term plan.
 * @throws Refusal not-found, forbidden; conflict: the plan is not a draft; invalid at `agencyId` or `years`
 */
export async function addLongTermItem(tx: Tx, planId: string, input: LongTermItemInput): Promise<string> {
  const plan = await lockDraftLongTermPlan(tx, planId, 'draft')
  await validateItem(tx, plan, input, null)
  const position = Math.max(0, ...(await listLongTermItems(tx.db, planId)).map((item) => item.position)) + 1
  return longTermPlanItems.add(tx, {planId, position, ...toItemColumns(input)}, 'item-added', {unitId: plan.unitId})
}

/**
 * Locks a draft long-term plan and one of its items.
 * @throws Refusal not-found, forbidden; conflict: the plan is not a draft, or the item has changed meanwhile
 */
async function lockDraftItem(tx: Tx, planId: string, id: string, version: number | null) {
  const plan = await lockDraftLongTermPlan(tx, planId, 'draft')
  return {plan, row: await longTermPlanItems.locked(tx, id, version, {planId})}
}

export async function changeLongTermItem(
  tx: Tx,
  planId: string,
  id: string,
  {version, ...input}: LongTermItemInput & {version: number},
): Promise<void> {
  const {plan, row} = await lockDraftItem(tx, planId, id, version)
  await validateItem(tx, plan, input, row.agencyId)
  await longTermPlanItems.change(tx, row, toItemColumns(input), 'item-changed', {unitId: plan.unitId})
}

export const longTermItemWithdrawal = longTermPlanItems.withdrawal({
  parent: (tx, id) => lockDraftLongTermPlan(tx, id, 'draft'),
  version: 'none',
  apply: (tx, row, _, {parent: {unitId}}) => longTermPlanItems.remove(tx, row, 'item-removed', {unitId}),
})
