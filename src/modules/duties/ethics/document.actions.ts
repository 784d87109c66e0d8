// Submits and amends the ethics plan and the yearly report, and corrects approvals that were recorded from paper.

import {can, type Deps, type Reader, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {
  type ApprovalSubmissionInput,
  correctPriorPaperApproval,
  createApprovalSigningPolicyLoader,
  findOpenDecision,
  type paperApprovalFields,
  submitForApproval,
  withdrawPriorPaperApproval,
} from '#services/approvals'
import {type PaperActionHandler, recordActionDoneOnPaper} from '#services/from-paper'
import {type Day, fiscalYearEnd} from '#thai'
import type {Input} from '#web'
import {duties, dutyById} from '../duty.store.ts'
import {type DutyTable, dutySubject} from '../duty.ts'
import {requireOpenDutyYear} from '../item/item.actions.ts'
import {restoreSignedEthicsEdition} from './document.paper.ts'
import {assertEthicsDraft, readEthicsDocumentState} from './document-state.ts'
import {lockEthicsYear} from './ethics.actions.ts'
import {ethicsYears, findEthicsYear, readPlannedActivities, setEthicsApprovalRequestId} from './ethics.store.ts'
import {type EthicsDocumentKind, ethicsDocumentDefinitions} from './ethics.ts'
import {restoreSignedEthicsPlan} from './plan.actions.ts'

const isTooEarly = ({fiscalYear}: DutyTable, kind: EthicsDocumentKind, day: Day) =>
  kind === 'report' && day <= fiscalYearEnd(fiscalYear)

function assertNotBefore(doneOn: Day, day: Day | null | undefined): void {
  if (day && doneOn < day) throw invalidField('doneOn', 'ethics.problem.beforeOriginal', {day})
}

/** Returns the message key that says why a draft cannot be proposed yet, or null if it can. */
export async function findEthicsSubmissionBlocker(db: Reader, duty: DutyTable, kind: EthicsDocumentKind, today: Day) {
  if (!(await findEthicsYear(db, duty.id))) return 'ethics.nameFirst'
  if (isTooEarly(duty, kind, today)) return 'ethics.problem.yearNotOver'
  if (kind === 'plan' && (await readPlannedActivities(db, duty.id)).length === 0) return 'ethics.problem.emptyPlan'
  return (await findOpenDecision(db, dutySubject, duty.id)) ? 'ethics.problem.waiting' : null
}

/**
 * The input for submitting a document. `earlier` holds the signature details if the document was already signed on
 * paper.
 */
type Proposal = ApprovalSubmissionInput & {earlier?: Input<typeof paperApprovalFields>}

/**
 * Submits the ethics plan or report for approval, or records its earlier approval on paper.
 * @returns the approval request's ID
 * @throws Refusal
 */
export async function proposeEthicsDocument(
  tx: Tx,
  deps: Deps,
  dutyId: string,
  kind: EthicsDocumentKind,
  input: Proposal,
) {
  const {matter, act} = ethicsDocumentDefinitions[kind]
  const duty = await lockEthicsYear(tx, dutyId)
  await assertEthicsDraft(tx.db, dutyId, kind)
  const obstacle = await findEthicsSubmissionBlocker(tx.db, duty, kind, tx.today)
  if (obstacle) throw conflict(obstacle)
  if (input.earlier) {
    if (isTooEarly(duty, kind, input.earlier.doneOn)) throw invalidField('doneOn', 'ethics.problem.yearNotOver')
    assertNotBefore(input.earlier.doneOn, (await readEthicsDocumentState(tx.db, dutyId, kind)).signed?.closedOn)
    await recordActionDoneOnPaper(tx, deps, act, {subjectId: dutyId, unitId: duty.unitId}, input.earlier)
  }
  return submitForApproval(tx, deps, {...input, matter, subjectId: dutyId})
}

/** Begins the draft of an amendment. The signed edition stands until the amendment is approved. */
export async function amendEthicsDocument(
  tx: Tx,
  dutyId: string,
  kind: EthicsDocumentKind,
  reason: string,
): Promise<void> {
  await lockEthicsYear(tx, dutyId)
  if ((await readEthicsDocumentState(tx.db, dutyId, kind)).state !== 'approved')
    throw conflict('ethics.problem.notApproved')
  await setEthicsApprovalRequestId(tx, dutyId, kind, null, reason)
}

/**
 * Discards a draft amendment and restores the signed edition.
 * @throws Refusal conflict if there is no such draft
 */
export async function abandonEthicsAmendment(tx: Tx, dutyId: string, kind: EthicsDocumentKind): Promise<void> {
  const {unitId} = await lockEthicsYear(tx, dutyId)
  const year = await findEthicsYear(tx.db, dutyId)
  const {state, signed} = await readEthicsDocumentState(tx.db, dutyId, kind)
  if (!year || !signed || state !== 'draft') throw conflict('ethics.problem.noAmendment')
  if (kind === 'plan') await restoreSignedEthicsPlan(tx, dutyId, unitId)
  await ethicsYears.change(tx, year, {[ethicsDocumentDefinitions[kind].column]: signed.id}, `${kind}-restored`)
}

export function buildEthicsApprovalOnPaperHandler(kind: EthicsDocumentKind): PaperActionHandler {
  async function lockApproval(tx: Tx, entry: {id: string; subjectId: string}) {
    const duty = requireOpenDutyYear(await duties.locked(tx, entry.subjectId, null))
    const {state, requests, signed, approvals} = await readEthicsDocumentState(tx.db, duty.id, kind)
    // Only the latest approval can be changed, so check that this paper signature (`entry`) belongs to it. A paper
    // signature is saved just before its approval request is created, and IDs increase over time. Its request is
    // therefore the oldest one with an ID greater than `entry.id`.
    if (state === 'proposed' || !signed || signed !== requests.findLast(({id}) => id > entry.id))
      throw conflict('decision.earlier.superseded')
    return {duty, decisionId: signed.id, previousDay: approvals[1]?.closedOn}
  }
  return {
    label: ethicsDocumentDefinitions[kind].label,
    subject: dutySubject,
    power: createApprovalSigningPolicyLoader(ethicsDocumentDefinitions[kind].matter),
    mayKeep: async (db, ability, {subjectId}) => can(ability, 'edit', dutySubject, await dutyById(db, subjectId)),
    async correct(tx, entry, facts, deps) {
      const {duty, decisionId, previousDay} = await lockApproval(tx, entry)
      assertNotBefore(facts.doneOn, previousDay)
      if (isTooEarly(duty, kind, facts.doneOn)) throw invalidField('doneOn', 'ethics.problem.yearNotOver')
      await correctPriorPaperApproval(tx, deps, {...entry, decisionId}, facts)
    },
    async withdraw(tx, entry, reason, deps) {
      const {duty, decisionId} = await lockApproval(tx, entry)
      await withdrawPriorPaperApproval(tx, {...entry, decisionId}, reason)
      await setEthicsApprovalRequestId(tx, duty.id, kind, null, reason)
      await restoreSignedEthicsEdition(tx, deps, duty.id, kind)
    },
  }
}
