// Proposes and amends the ethics plan and the yearly report, and corrects their approval from paper.
import {can, type Deps, type Reader, type Tx} from '#core'
import {conflict, invalidField} from '#lib'
import {
  type approvalFields,
  approvalPower,
  correctEarlierApproval,
  openDecision,
  propose,
  type Routing,
  withdrawEarlierApproval,
} from '#services/approvals'
import {markFromPaper, type PaperAct, withdrawMarks} from '#services/from-paper'
import {type Day, fiscalYearEnd} from '#thai'
import type {Input} from '#web'
import {duties, dutyById} from '../duty.store.ts'
import {type DutyTable, dutySubject} from '../duty.ts'
import {whileOpen} from '../item/item.actions.ts'
import {assertDraft, readDocumentState} from './document-state.ts'
import {lockEthicsYear} from './ethics.actions.ts'
import {ethicsYearOf, readPlannedActivities, setApprovedRequest} from './ethics.store.ts'
import {type DocumentKind, ethicsDocuments} from './ethics.ts'

const isTooEarly = ({fiscalYear}: DutyTable, kind: DocumentKind, day: Day) =>
  kind === 'report' && day <= fiscalYearEnd(fiscalYear)

/** Returns the message key that says why a draft cannot be proposed yet, or null if it can. */
export async function findProposalObstacle(db: Reader, duty: DutyTable, kind: DocumentKind, today: Day) {
  if (!(await ethicsYearOf(db, duty.id))) return 'ethics.nameFirst'
  if (isTooEarly(duty, kind, today)) return 'ethics.problem.yearNotOver'
  if (kind === 'plan' && (await readPlannedActivities(db, duty.id)).length === 0) return 'ethics.problem.emptyPlan'
  return (await openDecision(db, dutySubject, duty.id)) ? 'ethics.problem.waiting' : null
}

/** `earlier` is the paper on which the document was signed already. */
type Proposal = Routing & {earlier?: Input<typeof approvalFields>}

/** @returns the request's id. @throws Refusal */
export async function proposeDocument(tx: Tx, deps: Deps, dutyId: string, kind: DocumentKind, input: Proposal) {
  const {matter, act} = ethicsDocuments[kind]
  const duty = await lockEthicsYear(tx, dutyId)
  await assertDraft(tx.db, dutyId, kind)
  const obstacle = await findProposalObstacle(tx.db, duty, kind, tx.today)
  if (obstacle) throw conflict(obstacle)
  if (input.earlier) {
    if (isTooEarly(duty, kind, input.earlier.doneOn)) throw invalidField('doneOn', 'ethics.problem.yearNotOver')
    await markFromPaper(tx, deps, act, {subjectId: dutyId, unitId: duty.unitId}, input.earlier)
  }
  return propose(tx, deps, {...input, matter, subjectId: dutyId})
}

/** Makes an approved document a draft again. The signed text stays as an earlier edition. */
export async function amendDocument(tx: Tx, dutyId: string, kind: DocumentKind, reason: string): Promise<void> {
  await lockEthicsYear(tx, dutyId)
  if ((await readDocumentState(tx.db, dutyId, kind)).state !== 'approved') throw conflict('ethics.problem.notApproved')
  await withdrawMarks(tx, {subject: dutySubject, id: dutyId, act: ethicsDocuments[kind].act}, reason)
  await setApprovedRequest(tx, dutyId, kind, null, reason)
}

export function definePaperApproval(kind: DocumentKind): PaperAct {
  async function lockApproval(tx: Tx, dutyId: string) {
    const duty = whileOpen(await duties.locked(tx, dutyId, null))
    const {request} = await readDocumentState(tx.db, dutyId, kind)
    if (!request) throw conflict('ethics.problem.notApproved')
    return {duty, decisionId: request.id}
  }
  return {
    label: ethicsDocuments[kind].label,
    subject: dutySubject,
    power: approvalPower(ethicsDocuments[kind].matter),
    mayKeep: async (db, ability, {subjectId}) => can(ability, 'edit', dutySubject, await dutyById(db, subjectId)),
    async correct(tx, entry, facts, deps) {
      const {duty, decisionId} = await lockApproval(tx, entry.subjectId)
      if (isTooEarly(duty, kind, facts.doneOn)) throw invalidField('doneOn', 'ethics.problem.yearNotOver')
      await correctEarlierApproval(tx, deps, {...entry, decisionId}, facts)
    },
    async withdraw(tx, entry, reason) {
      const {duty, decisionId} = await lockApproval(tx, entry.subjectId)
      await withdrawEarlierApproval(tx, {...entry, decisionId}, reason)
      await setApprovedRequest(tx, duty.id, kind, null, reason)
    },
  }
}
