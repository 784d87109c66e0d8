import {assertUnchanged, type Reasoned, type Tx} from '#core'
import {conflict, invalid, invalidField, orNotFound, type Problem} from '#lib'
import {type Attached, attachAll} from '#services/files'
import {removeScans} from '#services/from-paper'
import type {Upload} from '#web'
import type {WrongFiles} from '../../wrong-files-form.ts'
import {engagementFor} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {isOver} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {assertNotEvidence} from '../paper/evidence.store.ts'
import {requireTeam} from '../team/team.ts'
import type {ByHand, RequestsInput} from './document-request.fields.ts'
import {requests, visibleRequest} from './document-request.store.ts'
import {linesOf, requestSubject} from './document-request.ts'

/**
 * Locks the engagement and checks that the actor, as a team member, may request documents.
 * @throws Refusal not-found, forbidden; conflict: the engagement has ended, or the agency has not been notified yet
 */
async function askingOf(tx: Tx, engagementId: string): Promise<EngagementTable> {
  const engagement = await engagementFor(tx, engagementId, 'read', null)
  tx.require('ask', requestSubject, {unitId: engagement.unitId})
  await requireTeam(tx, engagement)
  if (engagement.notifiedOn === null) throw conflict('auditee.problem.notNotified')
  return engagement
}

/**
 * Creates one document request for each line of `what`.
 * @returns the number of requests
 */
export async function askForDocuments(tx: Tx, engagementId: string, params: RequestsInput): Promise<number> {
  const {agencyId, unitId, provinceId, notifiedOn} = await askingOf(tx, engagementId)
  const {what, letter, askedOn, dueOn} = params
  const problems: Problem[] = []
  if (askedOn > tx.today) problems.push({field: 'askedOn', message: {key: 'audit.problem.notYet'}})
  if (notifiedOn !== null && askedOn < notifiedOn)
    problems.push({field: 'askedOn', message: {key: 'auditee.problem.beforeNotice', values: {day: notifiedOn}}})
  if (problems.length > 0) throw invalid(problems)
  const lines = linesOf(what)
  const shared = {letter, askedOn, dueOn, agencyId, engagementId, unitId, provinceId}
  await requests.addAll(
    tx,
    lines.map((line) => ({what: line, ...shared})),
    'asked',
  )
  return lines.length
}

/**
 * Locks a pending document request.
 * @throws Refusal not-found; conflict: the request has changed meanwhile, or is withdrawn or delivered
 */
async function openRequest(tx: Tx, engagementId: string, id: string, version: number | null) {
  await askingOf(tx, engagementId)
  const row = await requests.locked(tx, id, null, {engagementId})
  if (row.withdrawnReason !== null) throw conflict('auditee.problem.withdrawn')
  if (row.deliveredOn !== null) throw conflict('auditee.problem.delivered')
  if (version !== null) assertUnchanged(row, version)
  return row
}

export const requestWithdrawal = requests.withdrawal({
  lockEntry: openRequest,
  apply: (tx, row, {reason}: Reasoned) => requests.change(tx, row, {withdrawnReason: reason}, 'withdrawn', {reason}),
})

/** Records documents that came by hand or by letter. @throws Refusal invalid at `deliveredOn` */
export async function recordDelivery(tx: Tx, engagementId: string, id: string, {version, ...input}: ByHand) {
  const row = await openRequest(tx, engagementId, id, version)
  const {deliveredOn, deliveredByName, note} = input
  if (deliveredOn > tx.today) throw invalidField('deliveredOn', 'audit.problem.notYet')
  if (deliveredOn < row.askedOn) throw invalidField('deliveredOn', 'auditee.problem.beforeAsked', {day: row.askedOn})
  await requests.change(tx, row, {deliveredOn, deliveredByName, deliveryNote: note}, 'delivery-recorded')
}

/**
 * Saves the files and note that an agency delivers for a request, either all or none. The agency can add more until the
 * engagement ends.
 * @throws Refusal not-found; invalid: there is neither a note nor a file, or a file is not accepted; conflict: the
 * request is withdrawn, or the engagement has ended
 */
export async function deliver(
  tx: Tx,
  id: string,
  {note}: {note: string | null},
  uploads: readonly Upload[],
): Promise<Attached> {
  const seen = orNotFound(await visibleRequest(tx.db, tx.ability, id, 'deliver'))
  tx.require('deliver', requestSubject, seen)
  const engagement = await engagements.locked(tx, seen.engagementId, null)
  const row = await requests.locked(tx, id, null)
  if (isOver(engagement)) throw conflict('engagement.problem.over')
  if (row.withdrawnReason !== null) throw conflict('auditee.problem.withdrawn')
  if (uploads.length === 0 && note === null) throw invalidField('files', 'auditee.problem.nothingSent')
  const attached = await attachAll(tx, uploads, {subject: requestSubject, subjectId: id, unitId: row.unitId})
  if (attached.kept === 0 && note === null)
    throw invalidField('files', 'auditee.problem.allRepeated', {names: attached.repeated.join(', ')})
  const first = row.deliveredOn === null
  const changes = {
    deliveryNote: [row.deliveryNote, note].filter(Boolean).join('\n') || null,
    ...(first ? {deliveredOn: tx.today, deliveredByName: tx.actor.name} : {}),
  }
  await requests.change(tx, row, changes, first ? 'delivered' : 'added-to', {after: {files: attached.kept}})
  return attached
}

/**
 * Withdraws a recorded delivery, so that the request is pending again and can itself be withdrawn. The agency's files
 * stay attached.
 */
export const deliveryWithdrawal = requests.withdrawal({
  parent: askingOf,
  of: 'engagementId',
  async apply(tx, row, {reason}: Reasoned) {
    const waiting = {deliveredOn: null, deliveredByName: null, deliveryNote: null}
    await requests.change(tx, row, waiting, 'delivery-withdrawn', {reason})
  },
})

/**
 * Removes files that were delivered by mistake. The delivery and its date stay recorded, and `deliveryWithdrawal`
 * withdraws those.
 */
export async function removeDeliveredFiles(tx: Tx, engagementId: string, id: string, input: WrongFiles) {
  await askingOf(tx, engagementId)
  await requests.locked(tx, id, null, {engagementId})
  await assertNotEvidence(tx.db, input.wrongScans)
  await removeScans(tx, requestSubject, id, input)
}
