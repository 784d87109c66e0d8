// Records the approval of a charter or long-term plan that the governor signed on paper before it was entered in Mukda.

import {can, type Deps, type Tx} from '#core'
import {conflict, Refusal} from '#lib'
import {
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  submitForApproval,
  type TextCorrection,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {listPaperEntries, type PaperEntryTarget, recordSignature, type SignatureHandler} from '#services/signatures'
import {publishCharter} from '../planning/charter/audit-charter.actions.ts'
import {charterById, charters, listUnitCharters} from '../planning/charter/audit-charter.store.ts'
import {charterApprovalKindName} from '../planning/charter/audit-charter.ts'
import {lockDraftLongTermPlan} from '../planning/long-term-plan/long-term-audit-plan.actions.ts'
import {
  listLongTermEditions,
  longTermPlanById,
  longTermPlans,
} from '../planning/long-term-plan/long-term-audit-plan.store.ts'
import {
  findLongTermSubmissionProblem,
  longTermPlanApprovalKindName,
  longTermPlanPath,
} from '../planning/long-term-plan/long-term-audit-plan.ts'
import {listLongTermItems} from '../planning/long-term-plan/long-term-item.store.ts'
import {assertApprovalFits} from '../planning/planning.invariants.ts'
import {buildFixPlanItemsHint} from '../set-up.ts'
import type {PaperApprovalInput, PublishedApprovalInput} from './approval.fields.ts'
import {
  assertLongTermPlanUnused,
  withdrawCharterDecision,
  withdrawLongTermPlanDecision,
} from './decision-withdrawal.actions.ts'
import {listLongTermPlanCorrectionLinks} from './plan-parts.ts'

/**
 * Records that a document was approved on paper, and creates its approval request as already approved. `matter` is the
 * type of approval request; the document must have a handler named `<matter>-approved` in its `paper`.
 */
export async function approveFromPaper(
  tx: Tx,
  deps: Deps,
  matter: string,
  on: PaperEntryTarget,
  paper: PaperApprovalInput,
) {
  const earlier = await recordSignature(tx, deps, `${matter}-approved`, on, paper)
  await submitForApproval(tx, deps, {matter, subjectId: on.subjectId, route: null, note: null, earlier})
}

/**
 * Records that a draft charter was approved on paper, and optionally that it was published.
 * @throws Refusal conflict: the charter is not a draft; invalid
 */
export async function recordCharterApproval(
  tx: Tx,
  deps: Deps,
  id: string,
  input: PublishedApprovalInput,
): Promise<void> {
  const row = await charters.lockForUpdate(tx, id, 'propose', input.version)
  if (row.state !== 'draft') throw conflict('audit.problem.notADraft')
  assertApprovalFits(id, input.doneOn, await listUnitCharters(tx.db, [row.unitId]))
  await charters.update(tx, row, {state: 'proposed'})
  await approveFromPaper(tx, deps, charterApprovalKindName, {subjectId: id, unitId: row.unitId}, input)
  const {publishedOn, publishedLetter} = input
  if (publishedOn === null || publishedLetter === null) return
  const {version} = await charters.locked(tx, id, null)
  await publishCharter(tx, id, {publishedOn, publishedLetter, version})
}

export const charterApprovedOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.approved',
  subject: 'AuditCharter',
  power: createApprovalSigningPolicyLoader(charterApprovalKindName),
  mayKeep: async (_, ability, entry) => can(ability, 'propose', 'AuditCharter', entry),
  async correct(tx, entry, facts, deps) {
    const row = await charters.locked(tx, entry.subjectId, null)
    await charters.update(tx, row, {approvedOn: facts.doneOn})
    await correctPriorPaperApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    await withdrawCharterDecision(tx, entry.subjectId, {state: 'draft', reason})
    await withdrawPriorPaperApproval(tx, entry, reason)
  },
  async follows(db, {subjectId}, t) {
    const row = await charterById(db, subjectId)
    return [
      {label: t('audit.state.title'), value: t(`audit.state.${row?.state}`)},
      {label: t('audit.publishedLetter'), value: row?.publishedLetter ?? null},
    ]
  },
}

async function requireLongTermItems(tx: Tx, id: string): Promise<void> {
  const why = findLongTermSubmissionProblem(await listLongTermItems(tx.db, id))
  if (why) throw new Refusal('conflict', why, [], buildFixPlanItemsHint(longTermPlanPath(id)))
}

/**
 * Records that a draft long-term plan was approved on paper.
 * @throws Refusal conflict: the plan is not a draft, has no items, or has items of closed agencies; invalid
 */
export async function recordLongTermApproval(tx: Tx, deps: Deps, id: string, input: PaperApprovalInput): Promise<void> {
  const row = await lockDraftLongTermPlan(tx, id, 'propose', input.version)
  await requireLongTermItems(tx, id)
  assertApprovalFits(id, input.doneOn, await listLongTermEditions(tx.db, row))
  await longTermPlans.update(tx, row, {state: 'proposed'})
  await approveFromPaper(tx, deps, longTermPlanApprovalKindName, {subjectId: id, unitId: row.unitId}, input)
}

export const longTermPlanApprovedOnPaperHandler: SignatureHandler = {
  label: 'auditPaper.act.approved',
  subject: 'LongTermAuditPlan',
  power: createApprovalSigningPolicyLoader(longTermPlanApprovalKindName),
  parts: listLongTermPlanCorrectionLinks,
  mayKeep: async (_, ability, entry) => can(ability, 'propose', 'LongTermAuditPlan', entry),
  async correct(tx, entry, facts, deps) {
    const row = await longTermPlans.locked(tx, entry.subjectId, null)
    await longTermPlans.update(tx, row, {approvedOn: facts.doneOn})
    await correctPriorPaperApproval(tx, deps, entry, facts)
  },
  async withdraw(tx, entry, reason) {
    await withdrawLongTermPlanDecision(tx, entry.subjectId, {state: 'draft', reason})
    await withdrawPriorPaperApproval(tx, entry, reason)
  },
  follows: async (db, {subjectId}, t) => [
    {label: t('audit.state.title'), value: t(`audit.state.${(await longTermPlanById(db, subjectId))?.state}`)},
  ],
}

export const longTermPlanTextCorrection: TextCorrection = {
  path: longTermPlanPath,
  records: longTermPlans,
  async entryOf(db, id) {
    const [entry] = await listPaperEntries(db, {subject: 'LongTermAuditPlan', id})
    const row = entry && (await longTermPlanById(db, id))
    if (row) await assertLongTermPlanUnused(db, row)
    return entry
  },
  settle: requireLongTermItems,
  alert: {key: 'auditPaper.alert.textCorrected', values: {what: {key: 'audit.longTerm.one'}}},
}
