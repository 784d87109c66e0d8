// Gives people a seat, renews their terms and ends their membership.

import {assertUnchanged, type Reader, type Reasoned, type Translate, type Tx} from '#core'
import {conflict, invalidField, notFound, Refusal} from '#lib'
import {postAllowed} from '#modules/personnel'
import {accountIdOf} from '#services/accounts'
import {addDays, type Day, fullName} from '#thai'
import type {Consequence} from '#web'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {editableCommittee} from './committee.actions.ts'
import {kindOn} from './committee-kind.ts'
import type {MemberChange, MemberEnd, NewMember, TermRenewal} from './member.fields.ts'
import {seatsOf} from './member.store.ts'
import {type Seating, seatedOffice, sitsOn} from './member.ts'
import {settleAccess} from './member-access.actions.ts'
import {dropRepliesOf, firstAttended, members, officialToSeat} from './member-record.store.ts'
import {termEnd} from './standing.ts'

type Who = Pick<CommitteeMemberTable, 'officialId' | 'positionId' | 'office' | 'name' | 'post' | 'accountId'> & {
  ministry: string | null
}

const nobody: Who = {
  officialId: null,
  positionId: null,
  office: null,
  name: '',
  post: null,
  accountId: null,
  ministry: null,
}

/**
 * Resolves the form's input to the official, position or external person that fills the seat.
 * @throws Refusal invalid at the field that identifies the holder
 */
async function whoIs(tx: Tx, {way}: Seating, input: NewMember): Promise<Who> {
  if (way === 'official') return officialAt(tx, 'officialId', input.officialId)
  if (way === 'person') return {...nobody, ...(await named(tx, input))}
  const office = seatedOffice(input.positionId)
  if (office) return {...nobody, ...office}
  const post = await postAllowed(tx.db, tx.ability, 'seat', input.positionId ?? '')
  // The value can also be an official's ID, because the form lists people by name if their position is not in the
  // position register.
  return post ? {...nobody, positionId: post.id, name: post.title} : officialAt(tx, 'positionId', input.positionId)
}

async function officialAt(tx: Tx, field: string, id: string | null | undefined): Promise<Who> {
  const official = await officialToSeat(tx.db, tx.ability, id ?? '')
  if (!official) throw invalidField(field, 'form.choiceUnknown')
  return {...nobody, officialId: official.id, name: fullName(official), ministry: official.ministry}
}

/**
 * Resolves an external member and their sign-in account, if any.
 * @throws Refusal invalid at `accountName`
 */
async function named(tx: Tx, {name, post = null, inspector, accountName}: Partial<NewMember>) {
  const accountId = accountName ? await accountIdOf(tx.db, accountName.toLowerCase()) : null
  if (accountName && accountId === null) throw invalidField('accountName', 'committee.problem.noAccount')
  return {name: name ?? '', post, accountId, office: inspector ? ('inspector' as const) : null}
}

const detailsOf = ({fields, otherCommittees, localExecutive}: Partial<NewMember>) => ({
  fields: fields ? JSON.stringify(fields) : null,
  otherCommittees: otherCommittees ?? null,
  localExecutive: localExecutive ? Number(localExecutive === 'yes') : null,
})

const isSame = (seat: CommitteeMemberTable, who: Who): boolean =>
  seat.officialId === who.officialId &&
  seat.positionId === who.positionId &&
  (seat.officialId !== null || seat.positionId !== null || seat.name === who.name)

/**
 * Appoints someone to a seat from a date. Without an end date, a successor serves the rest of the predecessor's term,
 * and anyone else the full term set by law.
 * @throws Refusal invalid: the person is unknown or already a member, or the seat is occupied
 */
export async function nameMember(tx: Tx, id: string, seating: Seating, input: NewMember): Promise<void> {
  const committee = await editableCommittee(tx, id)
  const who = await whoIs(tx, seating, input)
  const {fromDay} = input
  const seats = await seatsOf(tx.db, [id])
  const before = seats.find((seat) => seat.id === input.replacesId && seat.capacity === seating.capacity)
  if (input.replacesId !== null && !before) throw invalidField('replacesId', 'form.choiceUnknown')
  if (before && fromDay <= before.fromDay) throw invalidField('fromDay', 'committee.problem.beforeHisTerm')
  const sitting = seats.filter((seat) => seat.id !== before?.id && (sitsOn(seat, fromDay) || seat.fromDay > fromDay))
  const field = {official: 'officialId', post: 'positionId', person: 'name'}[seating.way]
  if (sitting.some((seat) => isSame(seat, who))) throw invalidField(field, 'committee.problem.memberAlready')
  if (seating.capacity === 'chair' && sitting.some(({capacity}) => capacity === 'chair'))
    throw invalidField('replacesId', 'committee.problem.chairTaken')
  const {ministry, ...known} = who
  const row = {
    committeeId: id,
    ...known,
    capacity: seating.capacity,
    ...detailsOf(input),
    ministry: seating.capacity === 'elected' ? (input.ministry ?? ministry) : null,
    replacesId: before?.id ?? null,
    letter: input.letter,
    fromDay,
    toDay: input.toDay ?? lastDayOf(committee, seating, before, fromDay),
  }
  if (before) await followed(tx, await members.locked(tx, before.id, null), fromDay)
  await members.add(tx, row, 'named', {unitId: committee.unitId, ...(before && {after: {replaces: before.name}})})
  await settleAccess(tx, committee)
}

/**
 * Returns the default end date of a member's term. Returns null for a seat without a term, such as an ex officio seat.
 */
function lastDayOf(
  {kind}: CommitteeTable,
  {way, capacity}: Seating,
  before: CommitteeMemberTable | undefined,
  from: Day,
) {
  const {termYears} = kindOn(kind, from)
  if (way === 'post' || termYears === null || ['chair', 'vice-chair', 'secretary'].includes(capacity)) return null
  return before?.toDay && before.toDay >= from ? before.toDay : termEnd(from, termYears)
}

/** Ends the predecessor's membership on the successor's start date, unless it ended earlier. */
async function followed(tx: Tx, seat: CommitteeMemberTable, on: Day): Promise<void> {
  if (seat.endedOn === null || seat.endedOn > on) await members.update(tx, seat, {endedOn: on})
}

/**
 * Locks a seat and checks its version.
 * @throws Refusal not-found; conflict: the seat has changed meanwhile
 */
async function seatSeen(tx: Tx, committeeId: string, id: string, version: number): Promise<CommitteeMemberTable> {
  const seat = await members.locked(tx, id, null, {committeeId})
  requireNotWithdrawn(seat)
  assertUnchanged(seat, version)
  return seat
}

/**
 * Locks a seat whose membership has not been ended.
 * @throws Refusal conflict: the membership has been ended
 */
async function standingSeat(tx: Tx, committeeId: string, id: string, version: number) {
  const seat = await seatSeen(tx, committeeId, id, version)
  if (seat.endedOn !== null) throw conflict('committee.problem.endedAlready')
  return seat
}

/**
 * Moves the predecessor's end date to the successor's corrected start date. This applies only to an end without a
 * reason, which the succession set automatically.
 */
async function movePredecessorsEnd(tx: Tx, seat: CommitteeMemberTable, fromDay: Day): Promise<void> {
  if (seat.replacesId === null || seat.fromDay === fromDay) return
  const predecessor = await members.locked(tx, seat.replacesId, null)
  if (predecessor.endedReason === null && fromDay > predecessor.fromDay)
    await members.update(tx, predecessor, {endedOn: fromDay})
}

export async function changeMember(
  tx: Tx,
  id: string,
  seatId: string,
  seating: Seating,
  input: MemberChange,
): Promise<void> {
  const committee = await editableCommittee(tx, id)
  const seat = await standingSeat(tx, id, seatId, input.version)
  const {letter, fromDay, ministry} = input
  const toDay = input.toDay ?? lastDayOf(committee, seating, undefined, fromDay)
  const changes = {
    ...(seating.way === 'person' ? await named(tx, input) : {}),
    ...detailsOf(input),
    ...(ministry ? {ministry} : {}),
    letter,
    fromDay,
    toDay,
  }
  await movePredecessorsEnd(tx, seat, fromDay)
  const who = {before: {member: seat.name}, after: {member: input.name ?? seat.name}}
  await members.change(tx, seat, changes, 'changed', {unitId: committee.unitId, ...who})
  await settleAccess(tx, committee)
}

/** Gives the holder of a seat another term and keeps the old one on record. @throws Refusal invalid at `fromDay` */
export async function renewMember(tx: Tx, id: string, seatId: string, input: TermRenewal): Promise<void> {
  const committee = await editableCommittee(tx, id)
  const seat = await standingSeat(tx, id, seatId, input.version)
  const {fromDay, letter} = input
  if (fromDay <= seat.fromDay) throw invalidField('fromDay', 'committee.problem.beforeHisTerm')
  const {termYears} = kindOn(committee.kind, fromDay)
  const toDay = input.toDay ?? (termYears === null ? null : termEnd(fromDay, termYears))
  await followed(tx, seat, fromDay)
  const row = {...seat, grantId: null, replacesId: seat.id, letter, fromDay, toDay}
  await members.add(tx, row, 'renewed', {unitId: committee.unitId})
  await settleAccess(tx, committee)
}

/**
 * Ends a membership after `lastDay`, keeping the member's votes and signatures. Calling this again corrects the date,
 * until the member has a successor.
 * @throws Refusal invalid at `lastDay`; conflict: the member has a successor
 */
export async function endMember(
  tx: Tx,
  id: string,
  seatId: string,
  {lastDay, reason, version}: MemberEnd,
): Promise<void> {
  const committee = await editableCommittee(tx, id)
  const seat = await seatSeen(tx, id, seatId, version)
  const isFollowed = (await seatsOf(tx.db, [id])).some(({replacesId}) => replacesId === seat.id)
  if (isFollowed) throw conflict('committee.problem.endedAlready')
  if (lastDay < seat.fromDay) throw invalidField('lastDay', 'committee.problem.endsBeforeItBegins')
  const payload = {unitId: committee.unitId, after: {member: seat.name, toDay: lastDay}, reason}
  await members.change(tx, seat, {endedOn: addDays(lastDay, 1), endedReason: reason}, 'ended', payload)
  await settleAccess(tx, committee)
}

function requireNotWithdrawn({fromDay, endedOn}: CommitteeMemberTable): void {
  if (endedOn === fromDay) throw notFound()
}

/**
 * Withdraws a membership that was entered by mistake. The row is kept, so that recusals still apply if the person is
 * appointed again, and secret copies must still be returned.
 * @throws Refusal conflict: the member has attended a meeting
 */
export const memberWithdrawal = members.withdrawal({
  parent: editableCommittee,
  guard: (_, seat) => requireNotWithdrawn(seat),
  async apply(tx, seat, {reason}: Reasoned, {parent: committee}) {
    const meeting = await firstAttended(tx.db, seat.id)
    if (meeting) throw new Refusal('conflict', {key: 'committee.problem.attended', values: meeting})
    const seats = await seatsOf(tx.db, [committee.id])
    const predecessor = seats.find((each) => each.id === seat.replacesId)
    const successor = seats.find(({replacesId}) => replacesId === seat.id)
    // Restores the predecessor's membership if this succession ended it automatically, which leaves no reason.
    if (predecessor?.endedReason === null) await members.update(tx, predecessor, {endedOn: seat.endedOn})
    if (successor) await members.update(tx, successor, {replacesId: seat.replacesId})
    await dropRepliesOf(tx.db, seat.id)
    const payload = {unitId: committee.unitId, before: {member: seat.name}, reason}
    await members.change(tx, seat, {endedOn: seat.fromDay, endedReason: reason, replacesId: null}, 'withdrawn', payload)
    await settleAccess(tx, committee)
  },
})

/**
 * Undoes the end of a membership.
 * @throws Refusal conflict: the membership has not ended, the seat has been filled since, or the person has another
 * seat
 */
export const endWithdrawal = members.withdrawal({
  parent: editableCommittee,
  guard: (_, seat) => requireNotWithdrawn(seat),
  async apply(tx, seat, {reason}: Reasoned, {parent: committee}) {
    const {endedOn} = seat
    if (endedOn === null) throw conflict('committee.problem.notEnded')
    const later = (await seatsOf(tx.db, [committee.id])).filter(
      (other) => other.endedOn === null || other.endedOn > endedOn,
    )
    const isInTheWay = (other: CommitteeMemberTable) =>
      other.replacesId === seat.id || isSame(other, seat) || (seat.capacity === 'chair' && other.capacity === 'chair')
    if (later.some(isInTheWay)) throw conflict('committee.problem.filledSince')
    const payload = {unitId: committee.unitId, after: {member: seat.name}, reason}
    await members.change(tx, seat, {endedOn: null, endedReason: null}, 'resumed', payload)
    await settleAccess(tx, committee)
  },
})

export async function predecessorsLastDay(
  db: Reader,
  seat: CommitteeMemberTable,
  t: Translate,
): Promise<Consequence[]> {
  const predecessors = (await seatsOf(db, [seat.committeeId])).filter(({id}) => id === seat.replacesId)
  return predecessors.map(({name, endedOn}) => ({
    label: `${name} · ${t('committee.lastDay')}`,
    value: endedOn && t('meeting.onDay', {day: addDays(endedOn, -1)}),
  }))
}
