import type {Work} from '#core'
import {conflict, invalidField, notFound} from '#lib'
import {type Attached, attachAll, filesOfRecord, removeFile} from '#services/files'
import type {Upload} from '#web'
import {answerFiles, editionOf} from '../finding/answer/answer.ts'
import {findings} from '../finding/finding.store.ts'
import {answers, type FindingRow, findingFor, responsesOf} from '../finding/follow-up/follow-up.store.ts'
import {isFollowedUp} from '../finding/follow-up/follow-up.ts'
import type {FindingResponseTable, FindingTable} from '../finding/tables.ts'
import {currentOf, type ResponseGiven} from './response.ts'

export type Asked = {seen: FindingRow; finding: FindingTable}

/** An issued finding of the actor's own agency, locked. @throws Refusal not-found, forbidden; conflict: it is closed */
export async function findingAsked(work: Work, id: string, action: 'answer' | 'confirm'): Promise<Asked> {
  const seen = await findingFor(work.db, work.ability, 'answer', id)
  if (!seen) throw notFound()
  work.require(action, 'Finding', seen)
  const finding = await findings.locked(work, id, null)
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
  work: Work,
  id: string,
  {confirm, version, edition, ...given}: ResponseGiven,
  uploads: readonly Upload[] = [],
): Promise<Attached> {
  const {seen, finding} = await findingAsked(work, id, 'answer')
  if (confirm) work.require('confirm', 'Finding', seen)
  if (given.actionDueOn !== null && given.actionDueOn < work.today)
    throw invalidField('actionDueOn', 'auditee.problem.dayPast')
  const all = await responsesOf(work.db, id)
  const {waiting, confirmed} = currentOf(all)
  if (edition !== undefined && edition !== editionOf(finding)) throw conflict('answer.problem.amended')
  if ((waiting?.version ?? 0) !== version) throw conflict('refusal.changed')
  if (!mayAnswerAnew(seen, confirmed !== null)) throw conflict('auditee.problem.reportOut')
  const said = {
    ...given,
    edition: finding.edition,
    givenBy: work.actor.accountId,
    givenByName: work.actor.name,
    givenOn: work.today,
    ...notReturned,
  }
  const {unitId} = finding
  if (waiting) await answers.change(work, waiting, said, 'response-changed', {unitId})
  const answerId = waiting?.id ?? (await answers.add(work, {...said, findingId: id}, 'response-prepared', {unitId}))
  const earlier = all.map((row) => row.id)
  const attached = await attachAll(work, uploads, {subject: answerFiles, subjectId: answerId, unitId, earlier})
  if (confirm) await makeOfficial(work, finding, await answers.locked(work, answerId, null))
  return attached
}

/** Takes a file out of an answer that is not confirmed. Whoever read the answer before reads it again to confirm it. */
export async function removeFromResponse(work: Work, id: string, fileId: string): Promise<void> {
  const {finding} = await findingAsked(work, id, 'answer')
  const {waiting} = currentOf(await responsesOf(work.db, id))
  if (!waiting) throw conflict('answer.problem.confirmed')
  if (!(await filesOfRecord(work.db, answerFiles, waiting.id)).some((file) => file.id === fileId)) throw notFound()
  await removeFile(work, fileId)
  await answers.change(work, waiting, {}, 'response-changed', {unitId: finding.unitId})
}

const notReturned = {returnedByName: null, returnedOn: null, returnedWords: null}

/** Makes the response the official answer of the agency. */
async function makeOfficial(work: Work, finding: FindingTable, response: FindingResponseTable): Promise<void> {
  const said = await answers.update(work, response, {confirmedByName: work.actor.name, confirmedOn: work.today})
  const respondedOn = finding.respondedOn ?? work.today
  const changes: Partial<FindingTable> = finding.state === 'issued' ? {state: 'responded', respondedOn} : {respondedOn}
  const {stance, givenByName} = response
  await findings.change(work, finding, changes, 'response-confirmed', {after: {...said.after, stance, givenByName}})
}

/** @throws Refusal conflict: nothing to confirm, or changed since it was read */
async function waitingResponse(work: Work, id: string, version: number): Promise<FindingResponseTable> {
  const {waiting} = currentOf(await responsesOf(work.db, id))
  if (!waiting || waiting.returnedOn !== null) throw conflict('auditee.problem.nothingToConfirm')
  if (waiting.version !== version) throw conflict('refusal.changed')
  return waiting
}

/** Confirms the response in the name of the agency; only its head may. @throws Refusal forbidden, conflict */
export async function confirmResponse(work: Work, id: string, {version}: {version: number}): Promise<void> {
  const {seen, finding} = await findingAsked(work, id, 'confirm')
  const waiting = await waitingResponse(work, id, version)
  if (!mayAnswerAnew(seen, finding.respondedOn !== null)) throw conflict('auditee.problem.reportOut')
  await makeOfficial(work, finding, waiting)
}

/**
 * Returns the response to be corrected, with a reason; only the head of the agency may.
 * @throws Refusal forbidden, conflict
 */
export async function returnResponse(
  work: Work,
  id: string,
  {words, version}: {words: string; version: number},
): Promise<void> {
  const {finding} = await findingAsked(work, id, 'confirm')
  const waiting = await waitingResponse(work, id, version)
  const returned = {returnedByName: work.actor.name, returnedOn: work.today, returnedWords: words}
  await answers.change(work, waiting, returned, 'response-returned', {unitId: finding.unitId, reason: words})
}
