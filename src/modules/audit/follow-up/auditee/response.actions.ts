import {can, type Tx} from '#core'
import {conflict, invalidField, notFound, orNotFound} from '#lib'
import {type Attached, attachAll, filesOfRecord, removeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {answerFiles, editionOf} from '../finding/answer/answer.ts'
import {findings} from '../finding/finding.store.ts'
import {saveFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {answers, type FindingRow, findingFor, followUpsOf, responsesOf} from '../finding/follow-up/follow-up.store.ts'
import {agencyFiles, isFollowedUp, isUnderWay} from '../finding/follow-up/follow-up.ts'
import type {FindingResponseTable, FindingTable} from '../finding/tables.ts'
import type {ResponseInput} from './response.fields.ts'
import {currentOf} from './response.ts'

type FindingToAnswer = {seen: FindingRow; finding: FindingTable}

/** An issued finding of the actor's own agency, locked. @throws Refusal not-found, forbidden; conflict: it is closed */
async function requestedFinding(tx: Tx, id: string, action: 'answer' | 'confirm'): Promise<FindingToAnswer> {
  const seen = orNotFound(await findingFor(tx.db, tx.ability, 'answer', id))
  tx.require(action, 'Finding', seen)
  const finding = await findings.locked(tx, id, null)
  if (!isFollowedUp(finding)) throw conflict('auditee.problem.findingOver')
  return {seen, finding}
}

/**
 * A confirmed answer is part of the report, so it is fixed once the report has gone up. A first answer to an
 * edition is never too late.
 */
export const mayAnswerAnew = (
  {state, reportSubmittedOn}: Pick<FindingRow, 'state' | 'reportSubmittedOn'>,
  confirmed: boolean,
): boolean => !confirmed || state === 'issued' || reportSubmittedOn === null

/**
 * Prepares an answer, or corrects it before it is confirmed. The head of the agency can confirm it in the same step.
 * @throws Refusal conflict: changed or amended meanwhile, or the report with the confirmed answer has gone up; invalid
 * at `files`
 */
export async function giveResponse(
  tx: Tx,
  id: string,
  {confirm, version, edition, ...input}: ResponseInput,
  uploads: readonly Upload[] = [],
): Promise<Attached> {
  const {seen, finding} = await requestedFinding(tx, id, 'answer')
  if (confirm) tx.require('confirm', 'Finding', seen)
  if (input.actionDueOn !== null && input.actionDueOn < tx.today)
    throw invalidField('actionDueOn', 'auditee.problem.dayPast')
  const all = await responsesOf(tx.db, id)
  const {waiting, confirmed} = currentOf(all)
  if (edition !== undefined && edition !== editionOf(finding)) throw conflict('answer.problem.amended')
  if ((waiting?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (!mayAnswerAnew(seen, confirmed !== null)) throw conflict('auditee.problem.reportOut')
  const payload = {
    ...input,
    edition: finding.edition,
    givenBy: tx.actor.accountId,
    givenByName: tx.actor.name,
    givenOn: tx.today,
    ...notReturned,
  }
  const {unitId} = finding
  if (waiting) await answers.change(tx, waiting, payload, 'response-changed', {unitId})
  const answerId = waiting?.id ?? (await answers.add(tx, {...payload, findingId: id}, 'response-prepared', {unitId}))
  const earlier = all.map((row) => row.id)
  const attached = await attachAll(tx, uploads, {subject: answerFiles, subjectId: answerId, unitId, earlier})
  if (confirm) await makeOfficial(tx, finding, await answers.locked(tx, answerId, null))
  return attached
}

/** Takes a file out of an answer that is not confirmed. Whoever read the answer before reads it again to confirm it. */
export async function removeFromResponse(tx: Tx, id: string, fileId: string): Promise<void> {
  const {finding} = await requestedFinding(tx, id, 'answer')
  const {waiting} = currentOf(await responsesOf(tx.db, id))
  if (!waiting) throw conflict('answer.problem.confirmed')
  if (!(await filesOfRecord(tx.db, answerFiles, waiting.id)).some((file) => file.id === fileId)) throw notFound()
  await removeFile(tx, fileId)
  await answers.change(tx, waiting, {}, 'response-changed', {unitId: finding.unitId})
}

const notReturned = {returnedByName: null, returnedOn: null, returnedWords: null}

/** Makes the response the official answer of the agency. */
async function makeOfficial(tx: Tx, finding: FindingTable, response: FindingResponseTable): Promise<void> {
  const payload = await answers.update(tx, response, {confirmedByName: tx.actor.name, confirmedOn: tx.today})
  const respondedOn = finding.respondedOn ?? tx.today
  const changes: Partial<FindingTable> = finding.state === 'issued' ? {state: 'responded', respondedOn} : {respondedOn}
  const {stance, givenByName} = response
  await findings.change(tx, finding, changes, 'response-confirmed', {after: {...payload.after, stance, givenByName}})
}

/** @throws Refusal conflict: nothing to confirm, or changed since it was read */
async function waitingResponse(tx: Tx, id: string, version: number): Promise<FindingResponseTable> {
  const {waiting} = currentOf(await responsesOf(tx.db, id))
  if (!waiting || waiting.returnedOn !== null) throw conflict('auditee.problem.nothingToConfirm')
  if (waiting.version !== version) throw conflict('refusal.changed')
  return waiting
}

/** Confirms the response in the name of the agency; only its head may. @throws Refusal forbidden, conflict */
export async function confirmResponse(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const {seen, finding} = await requestedFinding(tx, id, 'confirm')
  const waiting = await waitingResponse(tx, id, version)
  if (!mayAnswerAnew(seen, finding.respondedOn !== null)) throw conflict('auditee.problem.reportOut')
  await makeOfficial(tx, finding, waiting)
}

/**
 * Returns the response to be corrected, with a reason; only the head of the agency may.
 * @throws Refusal forbidden, conflict
 */
export async function returnResponse(
  tx: Tx,
  id: string,
  {words: text, version}: {words: string; version: number},
): Promise<void> {
  const {finding} = await requestedFinding(tx, id, 'confirm')
  const waiting = await waitingResponse(tx, id, version)
  const returned = {returnedByName: tx.actor.name, returnedOn: tx.today, returnedWords: text}
  await answers.change(tx, waiting, returned, 'response-returned', {unitId: finding.unitId, reason: text})
}

// The head of an agency confirms that a finding is put right, as its contact reported, or returns the report.

/** @throws Refusal not-found, forbidden; conflict: nothing waits for the head, or it changed since it was read */
async function findingDone(tx: Tx, id: string, version: number): Promise<FindingTable> {
  const {finding} = await requestedFinding(tx, id, 'confirm')
  if (finding.doneAwaitsHeadOn === null) throw conflict('auditee.problem.noCompletion')
  if (finding.version !== version) throw conflict('refusal.changed')
  return finding
}

/** Says in the name of the agency that the finding is put right, so that an auditor is asked to check. */
export async function confirmCompletion(tx: Tx, id: string, {version}: {version: number}): Promise<void> {
  const finding = await findingDone(tx, id, version)
  const confirmed = {percent: 100, doneReportedOn: tx.today, doneAwaitsHeadOn: null}
  await saveFollowUp(tx, finding, 'done-confirmed', {onDay: tx.today, words: ''}, confirmed)
}

/** Returns the report with a reason, which stays within the agency. */
export async function returnCompletion(
  tx: Tx,
  id: string,
  {words: text, version}: {words: string; version: number},
): Promise<void> {
  const finding = await findingDone(tx, id, version)
  await saveFollowUp(tx, finding, 'done-returned', {onDay: tx.today, words: text}, {doneAwaitsHeadOn: null})
}

/** A finding whose answer has been confirmed, so that the agency can work on it. @throws Refusal conflict */
async function findingUnderWay(tx: Tx, id: string) {
  const {finding} = await requestedFinding(tx, id, 'answer')
  if (!isUnderWay(finding)) throw conflict('auditee.problem.answerFirst')
  return finding
}

/**
 * What a report of progress changes. Only the head of the agency can say in its name that the finding is put right; what
 * its contact reports as such waits for him.
 */
function changesBy({ability, today}: Tx, finding: FindingTable, percent: number): Partial<FindingTable> {
  if (percent < 100) return {percent, doneReportedOn: null, doneAwaitsHeadOn: null}
  if (can(ability, 'confirm', 'Finding', finding))
    return {percent, doneReportedOn: finding.doneReportedOn ?? today, doneAwaitsHeadOn: null}
  // after his confirmation, a contact only adds to it
  return finding.doneReportedOn === null ? {doneAwaitsHeadOn: today} : {}
}

/**
 * Reports progress, with evidence. At 100 percent, an auditor is asked to check once the head of the agency stands by it.
 * @throws Refusal conflict: not answered yet, or verified already; invalid at `files`
 */
export async function reportProgress(
  tx: Tx,
  id: string,
  {words: text, percent}: {words: string; percent: number},
  uploads: readonly Upload[],
): Promise<Attached> {
  const finding = await findingUnderWay(tx, id)
  if (finding.verifiedOn !== null) throw conflict('auditee.problem.verifiedAlready')
  const earlier = (await followUpsOf(tx.db, id)).map((row) => row.id)
  const row = await saveFollowUp(
    tx,
    finding,
    'progress',
    {onDay: tx.today, words: text, percent},
    {state: 'in-progress', ...changesBy(tx, finding, percent)},
  )
  return attachAll(tx, uploads, {subject: agencyFiles, subjectId: row, unitId: finding.unitId, earlier})
}

/**
 * Asks for an extension.
 * @throws Refusal invalid at `newDueOn`: not later than the due date; conflict: asked already
 */
export async function askExtension(
  tx: Tx,
  id: string,
  {newDueOn, words: text}: {newDueOn: Day; words: string},
): Promise<void> {
  const finding = await findingUnderWay(tx, id)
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
