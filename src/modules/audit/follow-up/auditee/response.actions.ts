import {can, type Tx} from '#core'
import {conflict, invalidField, notFound, orNotFound} from '#lib'
import {type AttachResult, attachUploads, filesOfRecord, removeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {findingVersionNumber, responseFilesSubject} from '../finding/answer/answer.ts'
import {findings} from '../finding/finding.store.ts'
import {saveFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {
  type FollowUpFindingRow,
  findingResponses,
  findPermittedFinding,
  listFindingFollowUps,
  listFindingResponses,
} from '../finding/follow-up/follow-up.store.ts'
import {
  isCorrectiveActionUnderWay,
  isFindingInFollowUp,
  progressReportFilesSubject,
} from '../finding/follow-up/follow-up.ts'
import type {FindingResponseTable, FindingTable} from '../finding/tables.ts'
import type {ResponseInput} from './response.fields.ts'
import {findCurrentResponses} from './response.ts'

type FindingToAnswer = {seen: FollowUpFindingRow; finding: FindingTable}

/** An issued finding of the actor's own agency, locked. @throws Refusal not-found, forbidden; conflict: it is closed */
async function lockAgencyFinding(tx: Tx, id: string, action: 'answer' | 'confirm'): Promise<FindingToAnswer> {
  const seen = orNotFound(await findPermittedFinding(tx.db, tx.ability, 'answer', id))
  tx.require(action, 'Finding', seen)
  const finding = await findings.locked(tx, id, null)
  if (!isFindingInFollowUp(finding)) throw conflict('auditee.problem.findingOver')
  return {seen, finding}
}

/**
 * Returns whether the agency may submit a response to a finding now. Once the audit report is submitted, a confirmed
 * response cannot be replaced, because the report quotes it. The agency may always give a first response, including to
 * an amended finding.
 */
export const canSubmitFindingResponse = (
  {state, reportSubmittedOn}: Pick<FollowUpFindingRow, 'state' | 'reportSubmittedOn'>,
  confirmed: boolean,
): boolean => !confirmed || state === 'issued' || reportSubmittedOn === null

/**
 * Saves the agency's response to a finding, or corrects it before it is confirmed. The agency's head can confirm it in
 * the same step.
 * @throws Refusal conflict: the response or finding has changed meanwhile, or the report with the confirmed response
 * has been submitted; invalid at `files`
 */
export async function saveFindingResponse(
  tx: Tx,
  id: string,
  {confirm, version, edition, ...input}: ResponseInput,
  uploads: readonly Upload[] = [],
): Promise<AttachResult> {
  const {seen, finding} = await lockAgencyFinding(tx, id, 'answer')
  if (confirm) tx.require('confirm', 'Finding', seen)
  if (input.actionDueOn !== null && input.actionDueOn < tx.today)
    throw invalidField('actionDueOn', 'auditee.problem.dayPast')
  const all = await listFindingResponses(tx.db, id)
  const {waiting, confirmed} = findCurrentResponses(all)
  if (edition !== undefined && edition !== findingVersionNumber(finding)) throw conflict('answer.problem.amended')
  if ((waiting?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (!canSubmitFindingResponse(seen, confirmed !== null)) throw conflict('auditee.problem.reportOut')
  const payload = {
    ...input,
    edition: finding.edition,
    givenBy: tx.actor.accountId,
    givenByName: tx.actor.name,
    givenOn: tx.today,
    ...notReturned,
  }
  const {unitId} = finding
  if (waiting) await findingResponses.change(tx, waiting, payload, 'response-changed', {unitId})
  const answerId =
    waiting?.id ?? (await findingResponses.add(tx, {...payload, findingId: id}, 'response-prepared', {unitId}))
  const earlier = all.map((row) => row.id)
  const attached = await attachUploads(tx, uploads, {
    subject: responseFilesSubject,
    subjectId: answerId,
    unitId,
    earlier,
  })
  if (confirm) await markResponseConfirmed(tx, finding, await findingResponses.locked(tx, answerId, null))
  return attached
}

/**
 * Removes a file from an unconfirmed response. This changes the response's version, so the agency's head must reload it
 * before confirming.
 */
export async function removeResponseFile(tx: Tx, id: string, fileId: string): Promise<void> {
  const {finding} = await lockAgencyFinding(tx, id, 'answer')
  const {waiting} = findCurrentResponses(await listFindingResponses(tx.db, id))
  if (!waiting) throw conflict('answer.problem.confirmed')
  if (!(await filesOfRecord(tx.db, responseFilesSubject, waiting.id)).some((file) => file.id === fileId))
    throw notFound()
  await removeFile(tx, fileId)
  await findingResponses.change(tx, waiting, {}, 'response-changed', {unitId: finding.unitId})
}

const notReturned = {returnedByName: null, returnedOn: null, returnedWords: null}

/** Makes the response the official answer of the agency. */
async function markResponseConfirmed(tx: Tx, finding: FindingTable, response: FindingResponseTable): Promise<void> {
  const payload = await findingResponses.update(tx, response, {confirmedByName: tx.actor.name, confirmedOn: tx.today})
  const respondedOn = finding.respondedOn ?? tx.today
  const changes: Partial<FindingTable> = finding.state === 'issued' ? {state: 'responded', respondedOn} : {respondedOn}
  const {stance, givenByName} = response
  await findings.change(tx, finding, changes, 'response-confirmed', {after: {...payload.after, stance, givenByName}})
}

/**
 * Loads the response that awaits the head's confirmation.
 * @throws Refusal conflict: there is none, or it has changed since it was read
 */
async function waitingResponse(tx: Tx, id: string, version: number): Promise<FindingResponseTable> {
  const {waiting} = findCurrentResponses(await listFindingResponses(tx.db, id))
  if (!waiting || waiting.returnedOn !== null) throw conflict('auditee.problem.nothingToConfirm')
  if (waiting.version !== version) throw conflict('refusal.changed')
  return waiting
}

/** Confirms the response in the name of the agency; only its head may. @throws Refusal forbidden, conflict */
export async function confirmResponse(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const {seen, finding} = await lockAgencyFinding(tx, id, 'confirm')
  const waiting = await waitingResponse(tx, id, version)
  if (!canSubmitFindingResponse(seen, finding.respondedOn !== null)) throw conflict('auditee.problem.reportOut')
  await markResponseConfirmed(tx, finding, waiting)
}

/**
 * Sends an agency's draft response to a finding back for correction, with a reason. Only the head of the agency may do
 * so.
 * @throws Refusal forbidden, conflict
 */
export async function returnResponse(
  tx: Tx,
  id: string,
  {words: text, version}: {words: string; version: number},
): Promise<void> {
  const {finding} = await lockAgencyFinding(tx, id, 'confirm')
  const waiting = await waitingResponse(tx, id, version)
  const returned = {returnedByName: tx.actor.name, returnedOn: tx.today, returnedWords: text}
  await findingResponses.change(tx, waiting, returned, 'response-returned', {unitId: finding.unitId, reason: text})
}

/**
 * Locks a finding whose reported completion awaits the agency head's confirmation.
 * @throws Refusal not-found, forbidden; conflict: no completion is waiting, or the finding has changed since it was
 * read
 */
async function lockCompletedFinding(tx: Tx, id: string, version: number): Promise<FindingTable> {
  const {finding} = await lockAgencyFinding(tx, id, 'confirm')
  if (finding.doneAwaitsHeadOn === null) throw conflict('auditee.problem.noCompletion')
  if (finding.version !== version) throw conflict('refusal.changed')
  return finding
}

/**
 * Confirms on the agency's behalf that the corrective action is complete, so that the auditors are asked to verify it.
 */
export async function confirmCorrectiveActionComplete(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const finding = await lockCompletedFinding(tx, id, version)
  const confirmed = {percent: 100, doneReportedOn: tx.today, doneAwaitsHeadOn: null}
  await saveFollowUp(tx, finding, 'done-confirmed', {onDay: tx.today, words: ''}, confirmed)
}

/** Returns a reported completion to the agency's contact, with a reason that only the agency can read. */
export async function rejectReportedCompletion(
  tx: Tx,
  id: string,
  {words: text, version}: {words: string; version: number},
): Promise<void> {
  const finding = await lockCompletedFinding(tx, id, version)
  await saveFollowUp(tx, finding, 'done-returned', {onDay: tx.today, words: text}, {doneAwaitsHeadOn: null})
}

/**
 * Locks a finding whose response is confirmed, so that the agency can report on its corrective action.
 * @throws Refusal conflict
 */
async function lockRespondedFinding(tx: Tx, id: string) {
  const {finding} = await lockAgencyFinding(tx, id, 'answer')
  if (!isCorrectiveActionUnderWay(finding)) throw conflict('auditee.problem.answerFirst')
  return finding
}

/**
 * Returns the columns that an agency's progress report changes on a finding. Only the agency's head can declare the
 * corrective action complete. If the agency's contact person reports 100 per cent, the finding is marked as awaiting
 * the head's confirmation.
 */
function progressChanges({ability, today}: Tx, finding: FindingTable, percent: number): Partial<FindingTable> {
  if (percent < 100) return {percent, doneReportedOn: null, doneAwaitsHeadOn: null}
  if (can(ability, 'confirm', 'Finding', finding))
    return {percent, doneReportedOn: finding.doneReportedOn ?? today, doneAwaitsHeadOn: null}
  // When an agency's contact person reports the action as complete, the agency's head must confirm it. Do not ask again
  // if the head has already confirmed an earlier report.
  return finding.doneReportedOn === null ? {doneAwaitsHeadOn: today} : {}
}

/**
 * Records the agency's progress on a finding, with evidence. At 100 per cent, the auditors are asked to verify once the
 * agency's head has confirmed.
 * @throws Refusal conflict: the agency has not responded yet, or the finding is already verified; invalid at `files`
 */
export async function reportFindingProgress(
  tx: Tx,
  id: string,
  {words: text, percent}: {words: string; percent: number},
  uploads: readonly Upload[],
): Promise<AttachResult> {
  const finding = await lockRespondedFinding(tx, id)
  if (finding.verifiedOn !== null) throw conflict('auditee.problem.verifiedAlready')
  const earlier = (await listFindingFollowUps(tx.db, id)).map((row) => row.id)
  const row = await saveFollowUp(
    tx,
    finding,
    'progress',
    {onDay: tx.today, words: text, percent},
    {state: 'in-progress', ...progressChanges(tx, finding, percent)},
  )
  return attachUploads(tx, uploads, {
    subject: progressReportFilesSubject,
    subjectId: row,
    unitId: finding.unitId,
    earlier,
  })
}

/**
 * Requests an extension of a finding's due date.
 * @throws Refusal invalid at `newDueOn`: it is not later than the current due date; conflict: a request is already
 * pending
 */
export async function requestFindingExtension(
  tx: Tx,
  id: string,
  {newDueOn, words: text}: {newDueOn: Day; words: string},
): Promise<void> {
  const finding = await lockRespondedFinding(tx, id)
  if (finding.extensionAskedOn !== null) throw conflict('auditee.problem.askedAlready')
  if (finding.dueOn !== null && newDueOn <= finding.dueOn)
    throw invalidField('newDueOn', 'followUp.problem.notLater', {day: finding.dueOn})
  if (newDueOn <= tx.today) throw invalidField('newDueOn', 'auditee.problem.dayPast')
  await saveFollowUp(
    tx,
    finding,
    'extension-asked',
    {onDay: tx.today, words: text, newDueOn},
    {extensionAskedOn: tx.today},
  )
}
