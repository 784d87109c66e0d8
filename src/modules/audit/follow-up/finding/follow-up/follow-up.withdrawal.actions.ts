// Withdraws an auditor's follow-up step and recalculates the finding's status from the remaining steps. Also removes
// files that were attached by mistake.

import type {Reader, Tx} from '#core'
import {conflict, invalidField, notFound, pluckIds} from '#lib'
import {filesOfRecords, removeFile} from '#services/files'
import {withdrawPaperEntries} from '#services/signatures'
import type {Day} from '#thai'
import {assertFilesNotUsedAsEvidence} from '../../../fieldwork/paper/evidence.store.ts'
import type {MistakenFileRemovalInput} from '../../../wrong-files-form.ts'
import {isResponseConfirmed, responseFilesSubject} from '../answer/answer.ts'
import {findings} from '../finding.store.ts'
import {withdrawStepReceipts} from '../receipt/receipt.actions.ts'
import type {FindingTable, FollowUpKind, FollowUpTable} from '../tables.ts'
import {assertAuditorIndependentOfFinding, lockFindingForFollowUp} from './follow-up.actions.ts'
import {
  followUps,
  hasAgencyEvidence,
  listEffectiveFollowUps,
  listFindingFollowUps,
  listFindingResponses,
} from './follow-up.store.ts'
import {
  deriveCompletionDates,
  findLatestDueDateEntry,
  followUpWithdrawalPermissions,
  isFindingInFollowUp,
  progressReportFilesSubject,
  verificationFilesSubject,
} from './follow-up.ts'

type Steps = readonly FollowUpTable[]

const lastOf = (steps: Steps, ...kinds: FollowUpKind[]) => steps.findLast(({kind}) => kinds.includes(kind))

function deriveLastFollowUpDate(steps: Steps) {
  const looks = steps.filter(({kind}) => ['followed-up', 'verified', 'not-verified'].includes(kind))
  return {
    lastFollowedUpOn:
      looks
        .map(({onDay}) => onDay)
        .sort()
        .at(-1) ?? null,
  }
}

function deriveCompletion(steps: Steps, {percent}: FindingTable) {
  const {verifiedOn, doneReportedOn: doneOn} = deriveCompletionDates(steps)
  // The finding's `percent` reaches 100 only after the agency's head has confirmed the completion.
  if (percent === 100) return {verifiedOn, doneReportedOn: doneOn}
  return {verifiedOn, doneAwaitsHeadOn: verifiedOn === null ? doneOn : null}
}

function derivePendingExtension(steps: Steps) {
  const last = lastOf(steps, 'extension-asked', 'extension-granted', 'extension-refused', 'closed')
  return {extensionAskedOn: last?.kind === 'extension-asked' ? last.onDay : null}
}

type Withdrawal = {reason: string; dueOn: Day | null}

/**
 * Withdraws an auditor's follow-up step, and the receipt that was entered with it.
 * @throws Refusal not-found, forbidden; conflict: the finding's closure may depend on the step; invalid at `dueOn`
 */
export const followUpWithdrawal = followUps.withdrawal({
  parent: (tx, id, version) => lockFindingForFollowUp(tx, id, 'follow-up', version),
  version: 'parent',
  async apply(tx, {id: stepId, findingId}, input: Withdrawal, {parent: finding}) {
    const steps = await listEffectiveFollowUps(tx.db, findingId)
    const step = steps.find((each) => each.id === stepId)
    const action = step && followUpWithdrawalPermissions[step.kind]
    if (!step || !action) throw notFound()
    tx.require(action, 'Finding', finding)
    if (action !== 'follow-up' && !isFindingInFollowUp(finding)) throw conflict('auditCorrection.problem.reopenFirst')
    if (action === 'verify') await assertAuditorIndependentOfFinding(tx, finding)
    const {reason, dueOn} = input
    const others = steps.filter((each) => each !== step)
    const before = findLatestDueDateEntry(others)
    const ordered = before?.kind === 'ordered' ? before.newDueOn : null
    if (dueOn && ordered && dueOn !== ordered) throw invalidField('dueOn', 'followUp.problem.ordered', {day: ordered})
    if (dueOn && !ordered && (dueOn < (finding.issuedOn ?? '') || dueOn >= (step.newDueOn ?? '')))
      throw invalidField('dueOn', 'auditCorrection.problem.earlierDue')
    const changes = {
      ...(action === 'extend' ? derivePendingExtension(others) : deriveLastFollowUpDate(others)),
      ...(action === 'verify' && deriveCompletion(others, finding)),
      ...(findLatestDueDateEntry(steps) === step && {dueOn}),
    }
    const {accountId, officialId} = tx.actor
    const kind = 'step-withdrawn'
    const withdrawal = {findingId, withdrawsId: stepId, onDay: tx.today, words: reason, accountId, officialId}
    await followUps.insert(tx, {...withdrawal, kind})
    const event = {before: {onDay: step.onDay, words: step.words}, reason}
    await findings.change(tx, finding, changes, kind, event)
    await withdrawStepReceipts(tx, step, reason)
    await withdrawPaperEntries(tx, {subject: 'Finding', id: findingId, partId: stepId}, reason)
  },
})

/**
 * Lists the files that the agency sent for a finding. Files of an unconfirmed response are excluded, because they are
 * still internal to the agency.
 */
export const listFindingFilesFromAgency = async (db: Reader, id: string) => [
  ...(await filesOfRecords(
    db,
    responseFilesSubject,
    pluckIds((await listFindingResponses(db, id)).filter(isResponseConfirmed)),
  )),
  ...(await filesOfRecords(db, progressReportFilesSubject, pluckIds(await listFindingFollowUps(db, id)))),
]

async function isVerdictSupported(db: Reader, id: string): Promise<boolean> {
  const verdict = (await listEffectiveFollowUps(db, id)).filter(({kind}) => kind === 'verified').slice(-1)
  return (await filesOfRecords(db, verificationFilesSubject, pluckIds(verdict))).length > 0 || hasAgencyEvidence(db, id)
}

/**
 * Deletes files that an agency attached to a finding by mistake.
 * @throws Refusal invalid at `wrongScans` if a file is not one of the agency's; conflict if the finding's verification
 * would be left without evidence
 */
export async function removeAgencyFiles(
  tx: Tx,
  id: string,
  {wrongScans, reason}: MistakenFileRemovalInput,
  version: number,
) {
  const finding = await lockFindingForFollowUp(tx, id, 'follow-up', version)
  const own = pluckIds(await listFindingFilesFromAgency(tx.db, id))
  if (!wrongScans.every((fileId) => own.includes(fileId))) throw invalidField('wrongScans', 'form.choiceUnknown')
  await assertFilesNotUsedAsEvidence(tx.db, wrongScans)
  for (const fileId of wrongScans) await removeFile(tx, fileId, reason)
  if (finding.verifiedOn && !(await isVerdictSupported(tx.db, id)))
    throw conflict('auditCorrection.problem.lastEvidence')
  // Record the removal on the finding too, because the files' own events belong to responses and steps, which have no
  // visible history.
  findings.tell(tx, finding, 'agency-files-removed', {reason})
}
