// Photos and remarks that members of a committee of good governance add to a site visit.
import {type Caller, can, type Reader, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {
  findMembersUserMayRepresent,
  type MembersUserMayRepresent,
  resolveRepresentedMember,
} from '../committee/acting-member.ts'
import {loadCommitteeRef} from '../meeting/meeting.store.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {
  oversightProjects,
  oversightVisits,
  type VisitRemarkTable,
  visitRemarkSubject,
  visitRemarks,
} from './oversight.store.ts'
import {visitSubject} from './oversight.ts'
import type {OversightVisitTable} from './tables.ts'

type RemarkCaller = Pick<Caller, 'ability' | 'actor'>

/**
 * Returns the members in whose name the user may add a remark to a visit. Members on the visit's date count as well as
 * current ones, because their written remarks may reach the secretary after their term.
 */
export async function findEligibleRemarkAuthors(
  {db, today}: {db: Reader; today: Day},
  {ability, actor}: RemarkCaller,
  visit: OversightVisitTable,
): Promise<MembersUserMayRepresent | null> {
  const now = await listSeatsOnDate(db, visit.committeeId, today)
  const then = await listSeatsOnDate(db, visit.committeeId, visit.visitedOn)
  const seats = [...now, ...then.filter(({name}) => !now.some((seat) => seat.name === name))]
  return findMembersUserMayRepresent(seats, actor, can(ability, 'edit', visitSubject, visit))
}

export const canWithdrawVisitRemark = (
  {accountId}: VisitRemarkTable,
  visit: OversightVisitTable,
  reader: RemarkCaller,
): boolean =>
  can(reader.ability, 'edit', visitSubject, visit) || (accountId !== null && accountId === reader.actor.accountId)

/**
 * Locks a visit for a change to its remarks.
 * @throws Refusal not-found; conflict: the committee is closed
 */
async function lockVisitForRemark(tx: Tx, projectId: string, id: string): Promise<OversightVisitTable> {
  const {committeeId} = await oversightProjects.lockForUpdate(tx, projectId, 'read', null)
  const visit = await oversightVisits.locked(tx, id, null, {projectId})
  if ((await loadCommitteeRef(tx.db, committeeId)).closedOn !== null) throw conflict('committee.problem.isClosed')
  return visit
}

type NewRemark = {memberId: string | null; text: string | null; pictures: readonly Upload[]}

/**
 * Adds a member's remark and photos to a site visit.
 * @throws Refusal not-found, forbidden, conflict; invalid at `memberId` or `pictures`
 */
export async function addVisitRemark(
  tx: Tx,
  projectId: string,
  visitId: string,
  {memberId, text, pictures}: NewRemark,
) {
  const visit = await lockVisitForRemark(tx, projectId, visitId)
  const {unitId} = visit
  const {name: memberName, accountId} = resolveRepresentedMember(
    await findEligibleRemarkAuthors(tx, tx, visit),
    memberId,
  )
  const id = await visitRemarks.add(tx, {visitId, projectId, memberName, accountId, text}, 'remark-added', {unitId})
  for (const {name, content} of pictures)
    await storeFile(tx, {name, content, subject: visitRemarkSubject, subjectId: id, unitId, field: 'pictures'})
}

/** Deletes a remark with its photos. The caller must have checked the permission. */
export async function deleteVisitRemark(tx: Tx, remark: VisitRemarkTable, unitId: string): Promise<void> {
  for (const file of await filesOfRecord(tx.db, visitRemarkSubject, remark.id)) await removeFile(tx, file.id)
  await visitRemarks.remove(tx, remark, 'remark-withdrawn', {unitId})
}

/** Removes a remark with its photos. @throws Refusal not-found; forbidden: it is another member's */
export async function withdrawVisitRemark(tx: Tx, projectId: string, visitId: string, id: string): Promise<void> {
  const visit = await lockVisitForRemark(tx, projectId, visitId)
  const remark = await visitRemarks.locked(tx, id, null, {visitId})
  if (!canWithdrawVisitRemark(remark, visit, tx)) throw forbidden()
  await deleteVisitRemark(tx, remark, visit.unitId)
}
