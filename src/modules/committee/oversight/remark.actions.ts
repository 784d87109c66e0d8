// Photos and remarks that members of a committee of good governance add to a site visit.
import {type Caller, can, type Reader, type Tx} from '#core'
import {conflict, forbidden} from '#lib'
import {filesOfRecord, removeFile, storeFile} from '#services/files'
import type {Day} from '#thai'
import type {Upload} from '#web'
import {type Acting, actingAmong, memberActing} from '../committee/acting-member.ts'
import {committeeOf} from '../meeting/meeting.store.ts'
import {seatsOn} from '../meeting/seat.store.ts'
import {projects, remarkSubject, remarks, type VisitRemarkTable, visits} from './oversight.store.ts'
import {visitSubject} from './oversight.ts'
import type {OversightVisitTable} from './tables.ts'

type Reading = Pick<Caller, 'ability' | 'actor'>

/**
 * Returns the members in whose name the user may add a remark to a visit. Members on the visit's date count as well as
 * current ones, because their written remarks may reach the secretary after their term.
 */
export async function remarkersOn(
  {db, today}: {db: Reader; today: Day},
  {ability, actor}: Reading,
  visit: OversightVisitTable,
): Promise<Acting | null> {
  const now = await seatsOn(db, visit.committeeId, today)
  const then = await seatsOn(db, visit.committeeId, visit.visitedOn)
  const seats = [...now, ...then.filter(({name}) => !now.some((seat) => seat.name === name))]
  return actingAmong(seats, actor, can(ability, 'edit', visitSubject, visit))
}

export const mayTakeBack = ({accountId}: VisitRemarkTable, visit: OversightVisitTable, reader: Reading): boolean =>
  can(reader.ability, 'edit', visitSubject, visit) || (accountId !== null && accountId === reader.actor.accountId)

/**
 * Locks a visit for a change to its remarks.
 * @throws Refusal not-found; conflict: the committee is closed
 */
async function openVisit(tx: Tx, projectId: string, id: string): Promise<OversightVisitTable> {
  const {committeeId} = await projects.lockForUpdate(tx, projectId, 'read', null)
  const visit = await visits.locked(tx, id, null, {projectId})
  if ((await committeeOf(tx.db, committeeId)).closedOn !== null) throw conflict('committee.problem.isClosed')
  return visit
}

type NewRemark = {memberId: string | null; text: string | null; pictures: readonly Upload[]}

/**
 * Adds a member's remark and photos to a site visit.
 * @throws Refusal not-found, forbidden, conflict; invalid at `memberId` or `pictures`
 */
export async function addRemark(tx: Tx, projectId: string, visitId: string, {memberId, text, pictures}: NewRemark) {
  const visit = await openVisit(tx, projectId, visitId)
  const {unitId} = visit
  const {name: memberName, accountId} = memberActing(await remarkersOn(tx, tx, visit), memberId)
  const id = await remarks.add(tx, {visitId, projectId, memberName, accountId, text}, 'remark-added', {unitId})
  for (const {name, bytes} of pictures)
    await storeFile(tx, {name, bytes, subject: remarkSubject, subjectId: id, unitId, field: 'pictures'})
}

/** Deletes a remark with its photos. The caller must have checked the permission. */
export async function dropRemark(tx: Tx, remark: VisitRemarkTable, unitId: string): Promise<void> {
  for (const file of await filesOfRecord(tx.db, remarkSubject, remark.id)) await removeFile(tx, file.id)
  await remarks.remove(tx, remark, 'remark-withdrawn', {unitId})
}

/** Removes a remark with its photos. @throws Refusal not-found; forbidden: it is another member's */
export async function takeRemarkBack(tx: Tx, projectId: string, visitId: string, id: string): Promise<void> {
  const visit = await openVisit(tx, projectId, visitId)
  const remark = await remarks.locked(tx, id, null, {visitId})
  if (!mayTakeBack(remark, visit, tx)) throw forbidden()
  await dropRemark(tx, remark, visit.unitId)
}
