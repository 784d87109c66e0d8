// Declares the ethics plan and the yearly report as yearly documents, and begins or discards their amendments.

import {can, type Reader, type Tx} from '#core'
import {conflict} from '#lib'
import {buildYearlyPaperHandler, findOpenDecision, type YearlyDocument} from '#services/approvals'
import {type Day, fiscalYearStart} from '#thai'
import {duties, dutyById} from '../duty.store.ts'
import {type DutyTable, dutySubject} from '../duty.ts'
import {requireOpenDutyYear} from '../item/item.actions.ts'
import {ethicsTemplates} from './document.paper.ts'
import {assertEthicsDraft, readEthicsDocumentState} from './document-state.ts'
import {lockEthicsYear} from './ethics.actions.ts'
import {ethicsYears, findEthicsYear, readPlannedActivities, setEthicsApprovalRequestId} from './ethics.store.ts'
import {type EthicsDocumentKind, ethicsDocumentDefinitions} from './ethics.ts'
import {restoreSignedEthicsPlan} from './plan.actions.ts'

/** Returns the first date that a document may bear. The report covers a whole fiscal year. */
export const findFirstEthicsDay = ({fiscalYear}: DutyTable, kind: EthicsDocumentKind) =>
  kind === 'report' ? {day: fiscalYearStart(fiscalYear + 1), problem: 'ethics.problem.yearNotOver'} : null

/** Returns the message key that says why a draft cannot be proposed yet, or null if it can. */
export async function findEthicsSubmissionBlocker(db: Reader, duty: DutyTable, kind: EthicsDocumentKind, today: Day) {
  if (!(await findEthicsYear(db, duty.id))) return 'ethics.nameFirst'
  const first = findFirstEthicsDay(duty, kind)
  if (first && today < first.day) return first.problem
  if (kind === 'plan' && (await readPlannedActivities(db, duty.id)).length === 0) return 'ethics.problem.emptyPlan'
  return (await findOpenDecision(db, dutySubject, duty.id)) ? 'ethics.problem.waiting' : null
}

const defineYearlyDocument = (kind: EthicsDocumentKind): YearlyDocument<DutyTable> => ({
  subject: dutySubject,
  paperAct: ethicsDocumentDefinitions[kind].act,
  matterOf: () => ethicsDocumentDefinitions[kind].matter,
  templateOf: () => ethicsTemplates[kind],
  hasAmendmentDraft: true,
  firstDay: (duty) => findFirstEthicsDay(duty, kind),
  find: dutyById,
  async lock(tx, id, change) {
    if (change === 'proposed') return lockEthicsYear(tx, id)
    const duty = await duties.locked(tx, id, null)
    return change === 'approved' || change === 'returned' ? duty : requireOpenDutyYear(duty)
  },
  mayCorrect: async (db, ability, id) => can(ability, 'edit', dutySubject, await dutyById(db, id)),
  async assertReady(tx, duty) {
    await assertEthicsDraft(tx.db, duty.id, kind)
    const obstacle = await findEthicsSubmissionBlocker(tx.db, duty, kind, tx.today)
    if (obstacle) throw conflict(obstacle)
  },
  async recordChange(tx, {id}, change, {decisionId = null, reason}) {
    if (change === 'approved') await setEthicsApprovalRequestId(tx, id, kind, decisionId)
    if (change === 'reopened' || change === 'withdrawn')
      await setEthicsApprovalRequestId(tx, id, kind, null, reason ?? undefined)
  },
})

export const yearlyEthicsDocuments = {plan: defineYearlyDocument('plan'), report: defineYearlyDocument('report')}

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

export const buildEthicsApprovalOnPaperHandler = (kind: EthicsDocumentKind) =>
  buildYearlyPaperHandler(yearlyEthicsDocuments[kind], ethicsDocumentDefinitions[kind].label)
