import {assertVersionUnchanged, type Reader, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalidField, orNotFound} from '#lib'
import {type AttachResult, attachUploads} from '#services/files'
import {removeScans} from '#services/signatures'
import type {Upload} from '#web'
import type {MistakenFileRemovalInput} from '../../wrong-files-form.ts'
import {listAuditedAgencies} from '../agency/engagement-agency.store.ts'
import {lockOpenEngagement} from '../engagement/engagement.actions.ts'
import {engagements} from '../engagement/engagement.store.ts'
import {isEngagementClosedOrCancelled} from '../engagement/engagement.ts'
import type {EngagementTable} from '../engagement/tables.ts'
import {assertFilesNotUsedAsEvidence} from '../paper/evidence.store.ts'
import {requireTeamMember} from '../team/team.ts'
import type {DocumentRequestsInput, HandDeliveryInput} from './document-request.fields.ts'
import {documentRequests, visibleDocumentRequest} from './document-request.store.ts'
import {documentRequestSubject, splitRequestLines} from './document-request.ts'

/**
 * Locks the engagement and checks that the actor, as a team member, may request documents.
 * @throws Refusal not-found, forbidden; conflict: the engagement has ended, or the agency has not been notified yet
 */
async function lockEngagementForRequests(tx: Tx, engagementId: string): Promise<EngagementTable> {
  const engagement = await lockOpenEngagement(tx, engagementId, 'read', null)
  tx.require('ask', documentRequestSubject, {unitId: engagement.unitId})
  await requireTeamMember(tx, engagement)
  if (engagement.notifiedOn === null) throw conflict('auditee.problem.notNotified')
  return engagement
}

/** Documents are requested from the audited agencies that have been notified. */
export const listRequestableAgencies = async (db: Reader, engagementId: string) =>
  (await listAuditedAgencies(db, engagementId)).filter(({notifiedOn}) => notifiedOn)

/**
 * Creates one document request for each line of `what`. In a round, each agency of `agencyIds` gets all of them.
 * @returns the number of requests
 */
export async function requestDocuments(tx: Tx, engagementId: string, params: DocumentRequestsInput): Promise<number> {
  const {unitId, provinceId} = await lockEngagementForRequests(tx, engagementId)
  const {what, letter, askedOn, dueOn, agencyIds = []} = params
  if (askedOn > tx.today) throw invalidField('askedOn', 'audit.problem.notYet')
  const notified = await listRequestableAgencies(tx.db, engagementId)
  const agencies = notified.filter(({agencyId}) => notified.length === 1 || agencyIds.includes(agencyId))
  if (agencies.length === 0) throw invalidField('agencyIds', 'form.required')
  const shared = {letter, askedOn, dueOn, engagementId, unitId, provinceId}
  const rows = agencies.flatMap(({agencyId}) =>
    splitRequestLines(what).map((line) => ({what: line, agencyId, ...shared})),
  )
  await documentRequests.addAll(tx, rows, 'asked')
  return rows.length
}

/**
 * Locks a pending document request.
 * @throws Refusal not-found; conflict: the request has changed meanwhile, or is withdrawn or delivered
 */
async function lockPendingRequest(tx: Tx, engagementId: string, id: string, version: number | null) {
  await lockEngagementForRequests(tx, engagementId)
  const row = await documentRequests.locked(tx, id, null, {engagementId})
  if (row.withdrawnReason !== null) throw conflict('auditee.problem.withdrawn')
  if (row.deliveredOn !== null) throw conflict('auditee.problem.delivered')
  if (version !== null) assertVersionUnchanged(row, version)
  return row
}

export const documentRequestWithdrawal = documentRequests.withdrawal({
  lockEntry: lockPendingRequest,
  apply: (tx, row, {reason}: ReasonOnlyInput) =>
    documentRequests.change(tx, row, {withdrawnReason: reason}, 'withdrawn', {reason}),
})

/** Records documents that came by hand or by letter. @throws Refusal invalid at `deliveredOn` */
export async function recordDelivery(tx: Tx, engagementId: string, id: string, {version, ...input}: HandDeliveryInput) {
  const row = await lockPendingRequest(tx, engagementId, id, version)
  const {deliveredOn, deliveredByName, note} = input
  if (deliveredOn > tx.today) throw invalidField('deliveredOn', 'audit.problem.notYet')
  await documentRequests.change(tx, row, {deliveredOn, deliveredByName, deliveryNote: note}, 'delivery-recorded')
}

/**
 * Saves the files and note that an agency delivers for a request, either all or none. The agency can add more until the
 * engagement ends.
 * @throws Refusal not-found; invalid: there is neither a note nor a file, or a file is not accepted; conflict: the
 * request is withdrawn, or the engagement has ended
 */
export async function deliverRequestedDocuments(
  tx: Tx,
  id: string,
  {note}: {note: string | null},
  uploads: readonly Upload[],
): Promise<AttachResult> {
  const seen = orNotFound(await visibleDocumentRequest(tx.db, tx.ability, id, 'deliver'))
  tx.require('deliver', documentRequestSubject, seen)
  const engagement = await engagements.locked(tx, seen.engagementId, null)
  const row = await documentRequests.locked(tx, id, null)
  if (isEngagementClosedOrCancelled(engagement)) throw conflict('engagement.problem.over')
  if (row.withdrawnReason !== null) throw conflict('auditee.problem.withdrawn')
  if (uploads.length === 0 && note === null) throw invalidField('files', 'auditee.problem.nothingSent')
  const attached = await attachUploads(tx, uploads, {
    subject: documentRequestSubject,
    subjectId: id,
    unitId: row.unitId,
  })
  if (attached.kept === 0 && note === null)
    throw invalidField('files', 'auditee.problem.allRepeated', {names: attached.repeated.join(', ')})
  const first = row.deliveredOn === null
  const changes = {
    deliveryNote: [row.deliveryNote, note].filter(Boolean).join('\n') || null,
    ...(first ? {deliveredOn: tx.today, deliveredByName: tx.actor.name} : {}),
  }
  await documentRequests.change(tx, row, changes, first ? 'delivered' : 'added-to', {after: {files: attached.kept}})
  return attached
}

/**
 * Undoes the record that an agency delivered the requested documents. The request becomes pending again, and auditors
 * can then also withdraw the request. Any files that the agency sent stay attached.
 */
export const deliveryWithdrawal = documentRequests.withdrawal({
  parent: lockEngagementForRequests,
  of: 'engagementId',
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const waiting = {deliveredOn: null, deliveredByName: null, deliveryNote: null}
    await documentRequests.change(tx, row, waiting, 'delivery-withdrawn', {reason})
  },
})

/**
 * Removes files that were delivered by mistake. The delivery and its date stay recorded, and `deliveryWithdrawal`
 * withdraws those.
 */
export async function removeDeliveredFiles(tx: Tx, engagementId: string, id: string, input: MistakenFileRemovalInput) {
  await lockEngagementForRequests(tx, engagementId)
  await documentRequests.locked(tx, id, null, {engagementId})
  await assertFilesNotUsedAsEvidence(tx.db, input.wrongScans)
  await removeScans(tx, documentRequestSubject, id, input)
}
