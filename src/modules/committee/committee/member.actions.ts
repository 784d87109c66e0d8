// Gives people a seat, renews their terms and ends their membership.

import {assertVersionUnchanged, type Reader, type ReasonOnlyInput, type Translate, type Tx} from '#core'
import {conflict, invalid, invalidField, notFound, orNotFound} from '#lib'
import {findPermittedPosition} from '#modules/personnel'
import {findOpenAccountId, invalidateAbility} from '#services/accounts'
import {addDays, type Day, fullName} from '#thai'
import type {LabelledDerivedValue} from '#web'
import type {CommitteeMemberTable, CommitteeTable} from '../tables.ts'
import {lockEditableCommittee} from './committee.actions.ts'
import {committeeSeatOrder} from './committee.invariants.ts'
import {committeeRequirementsOn} from './committee-kind.ts'
import {loadCommitteesWithSeats} from './committee-seats.store.ts'
import type {MemberChange, MembershipEndInput, NewMember, TermRenewal} from './member.fields.ts'
import {listCommitteeSeats} from './member.store.ts'
import {deriveSeatAppointmentType, findExOfficioOffice, isSameSeatHolder, type SeatAppointmentType} from './member.ts'
import {syncCommitteeAccess} from './member-access.actions.ts'
import {committeeMembers, deleteMemberReplies, findSeatCandidate, setSeatRecusalPerson} from './member-record.store.ts'
import {calculateTermEndDate, endSucceededSeats, type SeatTerm} from './seat-status.ts'

type SeatHolder = Pick<CommitteeMemberTable, 'officialId' | 'positionId' | 'office' | 'name' | 'post' | 'accountId'> & {
  ministry: string | null
}

const emptyHolder: SeatHolder = {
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
async function resolveSeatHolder(tx: Tx, {way}: SeatAppointmentType, input: NewMember): Promise<SeatHolder> {
  if (way === 'official') return resolveOfficial(tx, 'officialId', input.officialId)
  if (way === 'person') return {...emptyHolder, ...(await resolveExternalMember(tx, input))}
  const office = findExOfficioOffice(input.positionId)
  if (office) return {...emptyHolder, ...office}
  const post = await findPermittedPosition(tx.db, tx.ability, 'seat', input.positionId ?? '')
  // The value can also be an official's ID, because the form lists people by name if their position is not in the
  // position register.
  return post
    ? {...emptyHolder, positionId: post.id, name: post.title}
    : resolveOfficial(tx, 'positionId', input.positionId)
}

async function resolveOfficial(tx: Tx, field: string, id: string | null | undefined): Promise<SeatHolder> {
  const official = await findSeatCandidate(tx.db, tx.ability, id ?? '')
  if (!official) throw invalidField(field, 'form.choiceUnknown')
  return {...emptyHolder, officialId: official.id, name: fullName(official), ministry: official.ministry}
}

/**
 * Resolves an external member and their sign-in account, if any.
 * @throws Refusal invalid at `accountName`
 */
async function resolveExternalMember(tx: Tx, {name, post = null, inspector, accountName}: Partial<NewMember>) {
  const accountId = accountName ? await findOpenAccountId(tx.db, accountName.toLowerCase()) : null
  if (accountName && accountId === null) throw invalidField('accountName', 'committee.problem.noAccount')
  const office: SeatHolder['office'] = inspector ? 'inspector' : inspector === false ? 'other' : null
  return {name: name ?? '', post, accountId, office}
}

const toDetailColumns = ({fields, otherCommittees, localExecutive}: Partial<NewMember>) => ({
  fields: fields ? JSON.stringify(fields) : null,
  otherCommittees: otherCommittees ?? null,
  localExecutive: localExecutive ? Number(localExecutive === 'yes') : null,
})

type NewSeat = Omit<SeatTerm, 'id' | 'endedOn'> & Pick<CommitteeMemberTable, 'positionId'>

/**
 * Checks an appointment before it is written, so that a form or a sheet with several members shows the error in its row.
 * @throws Refusal invalid, at `holderField` if the person is already a member
 */
async function assertSeatFits(tx: Tx, committeeId: string, seat: NewSeat, holderField: string): Promise<void> {
  const before = orNotFound((await loadCommitteesWithSeats(tx.db, [committeeId]))[0])
  const seats = endSucceededSeats([...before.seats, {...seat, id: '', endedOn: null}])
  const problems = committeeSeatOrder.listProblems(tx.today, {...before, seats}, before)
  if (problems.length > 0)
    throw invalid(problems.map((each) => (each.field === 'name' ? {...each, field: holderField} : each)))
}

/**
 * Appoints someone to a seat from a date. Without an end date, a successor serves the rest of the predecessor's term,
 * and anyone else the full term set by law.
 * @throws Refusal invalid: the person is unknown or already a member, or the seat is occupied
 */
export async function appointCommitteeMember(
  tx: Tx,
  id: string,
  seating: SeatAppointmentType,
  input: NewMember,
): Promise<void> {
  const committee = await lockEditableCommittee(tx, id)
  const who = await resolveSeatHolder(tx, seating, input)
  const {fromDay} = input
  const seats = await listCommitteeSeats(tx.db, [id])
  const before = seats.find((seat) => seat.id === input.replacesId && seat.capacity === seating.capacity)
  if (input.replacesId !== null && !before) throw invalidField('replacesId', 'form.choiceUnknown')
  const {ministry, ...known} = who
  const row = {
    committeeId: id,
    ...known,
    capacity: seating.capacity,
    ...toDetailColumns(input),
    ministry: seating.capacity === 'elected' ? (input.ministry ?? ministry) : null,
    replacesId: before?.id ?? null,
    letter: input.letter,
    fromDay,
    toDay: input.toDay ?? defaultTermEnd(committee, seating, before, fromDay),
  }
  await assertSeatFits(tx, id, row, {official: 'officialId', post: 'positionId', person: 'name'}[seating.way])
  if (before) await endPredecessor(tx, await committeeMembers.locked(tx, before.id, null), fromDay)
  await committeeMembers.add(tx, row, 'named', {
    unitId: committee.unitId,
    ...(before && {after: {replaces: before.name}}),
  })
  await syncCommitteeAccess(tx, committee)
}

/**
 * Returns the default end date of a member's term. Returns null for a seat without a term, such as an ex officio seat.
 */
function defaultTermEnd(
  {kind}: CommitteeTable,
  {way, capacity}: SeatAppointmentType,
  before: CommitteeMemberTable | undefined,
  from: Day,
) {
  const {termYears} = committeeRequirementsOn(kind, from)
  if (way === 'post' || termYears === null || ['chair', 'vice-chair', 'secretary'].includes(capacity)) return null
  return before?.toDay && before.toDay >= from ? before.toDay : calculateTermEndDate(from, termYears)
}

/** Ends the predecessor's membership on the successor's start date, unless it ended earlier. */
async function endPredecessor(tx: Tx, seat: CommitteeMemberTable, on: Day): Promise<void> {
  if (seat.endedOn === null || seat.endedOn > on) await committeeMembers.update(tx, seat, {endedOn: on})
}

/**
 * Locks a seat and checks its version.
 * @throws Refusal not-found; conflict: the seat has changed meanwhile
 */
async function lockSeat(tx: Tx, committeeId: string, id: string, version: number): Promise<CommitteeMemberTable> {
  const seat = await committeeMembers.locked(tx, id, null, {committeeId})
  requireNotWithdrawn(seat)
  assertVersionUnchanged(seat, version)
  return seat
}

/**
 * When a successor's start date is corrected, moves the predecessor's end date to match. This is done only if the end
 * date was set automatically by appointing the successor. Such an end has no stored reason, unlike one that a user
 * entered.
 */
async function movePredecessorsEnd(tx: Tx, seat: CommitteeMemberTable, fromDay: Day): Promise<void> {
  if (seat.replacesId === null || seat.fromDay === fromDay) return
  const predecessor = await committeeMembers.locked(tx, seat.replacesId, null)
  if (predecessor.endedReason === null && fromDay > predecessor.fromDay)
    await committeeMembers.update(tx, predecessor, {endedOn: fromDay})
}

/**
 * Applies an external member's correction to the other terms of the same person. Renewals get the name and the account.
 * Earlier terms get the account, because one of them may still be running. The member's recusals move to the account.
 */
async function correctOtherTerms(
  tx: Tx,
  seat: CommitteeMemberTable,
  {name, accountId}: Pick<SeatHolder, 'name' | 'accountId'>,
): Promise<void> {
  const terms = (await listCommitteeSeats(tx.db, [seat.committeeId])).filter(
    (each) =>
      deriveSeatAppointmentType(each).way === 'person' &&
      each.accountId === seat.accountId &&
      isSameSeatHolder(each, seat),
  )
  const findEarlierTerm = ({replacesId}: CommitteeMemberTable) => terms.find(({id}) => id === replacesId)
  const findLaterTerm = ({id}: CommitteeMemberTable) => terms.find(({replacesId}) => replacesId === id)
  const isMoved = accountId !== seat.accountId
  async function correct({id}: CommitteeMemberTable, changes: Partial<Pick<SeatHolder, 'name' | 'accountId'>>) {
    await committeeMembers.update(tx, await committeeMembers.locked(tx, id, null), changes)
    if (isMoved) await setSeatRecusalPerson(tx.db, id, accountId ?? id)
  }
  if (isMoved || name !== seat.name)
    for (let term = findLaterTerm(seat); term; term = findLaterTerm(term)) await correct(term, {name, accountId})
  if (!isMoved) return
  await setSeatRecusalPerson(tx.db, seat.id, accountId ?? seat.id)
  for (let term = findEarlierTerm(seat); term; term = findEarlierTerm(term)) await correct(term, {accountId})
}

/**
 * Corrects a seat. This is possible up to its last day, even if its end or its successor has been entered.
 * @throws Refusal invalid at `fromDay`; conflict: the membership is over
 */
export async function changeMember(
  tx: Tx,
  id: string,
  seatId: string,
  seating: SeatAppointmentType,
  input: MemberChange,
): Promise<void> {
  const committee = await lockEditableCommittee(tx, id)
  const seat = await lockSeat(tx, id, seatId, input.version)
  const {letter, fromDay, ministry} = input
  if (seat.endedOn !== null && seat.endedOn <= tx.today) throw conflict('committee.problem.endedAlready')
  if (seat.endedOn !== null && seat.endedOn <= fromDay)
    throw invalidField('fromDay', 'committee.problem.endsBeforeItBegins')
  const toDay = input.toDay ?? defaultTermEnd(committee, seating, undefined, fromDay)
  const external = seating.way === 'person' ? await resolveExternalMember(tx, input) : null
  const changes = {
    ...external,
    ...toDetailColumns(input),
    ...(ministry ? {ministry} : {}),
    letter,
    fromDay,
    toDay,
  }
  await movePredecessorsEnd(tx, seat, fromDay)
  if (external) await correctOtherTerms(tx, seat, external)
  // A corrected name may be the name of somebody whom an agenda item concerns.
  if (external?.accountId) await invalidateAbility(tx.db, external.accountId)
  const who = {before: {member: seat.name}, after: {member: input.name ?? seat.name}}
  await committeeMembers.change(tx, seat, changes, 'changed', {unitId: committee.unitId, ...who})
  await syncCommitteeAccess(tx, committee)
}

/** Gives the holder of a seat another term and keeps the old one on record. @throws Refusal invalid at `fromDay` */
export async function renewMember(tx: Tx, id: string, seatId: string, input: TermRenewal): Promise<void> {
  const committee = await lockEditableCommittee(tx, id)
  const seat = await lockSeat(tx, id, seatId, input.version)
  if (seat.endedOn !== null) throw conflict('committee.problem.endedAlready')
  const {fromDay, letter} = input
  const {termYears} = committeeRequirementsOn(committee.kind, fromDay)
  const toDay = input.toDay ?? (termYears === null ? null : calculateTermEndDate(fromDay, termYears))
  const row = {...seat, grantId: null, replacesId: seat.id, letter, fromDay, toDay}
  await assertSeatFits(tx, id, row, 'fromDay')
  await endPredecessor(tx, seat, fromDay)
  await committeeMembers.add(tx, row, 'renewed', {unitId: committee.unitId})
  await syncCommitteeAccess(tx, committee)
}

/**
 * Ends a membership after `lastDay`, keeping the member's votes and signatures. Calling this again corrects the date,
 * until the member has a successor.
 * @throws Refusal invalid at `lastDay`; conflict: the member has a successor
 */
export async function endCommitteeMembership(
  tx: Tx,
  id: string,
  seatId: string,
  {lastDay, reason, version}: MembershipEndInput,
): Promise<void> {
  const committee = await lockEditableCommittee(tx, id)
  const seat = await lockSeat(tx, id, seatId, version)
  const isFollowed = (await listCommitteeSeats(tx.db, [id])).some(({replacesId}) => replacesId === seat.id)
  if (isFollowed) throw conflict('committee.problem.endedAlready')
  if (lastDay < seat.fromDay) throw invalidField('lastDay', 'committee.problem.endsBeforeItBegins')
  const payload = {unitId: committee.unitId, after: {member: seat.name, toDay: lastDay}, reason}
  await committeeMembers.change(tx, seat, {endedOn: addDays(lastDay, 1), endedReason: reason}, 'ended', payload)
  await syncCommitteeAccess(tx, committee)
}

function requireNotWithdrawn({fromDay, endedOn}: CommitteeMemberTable): void {
  if (endedOn === fromDay) throw notFound()
}

/**
 * Withdraws a committee membership that was entered by mistake. The database row is kept for two reasons: the person's
 * recusals must still apply after a new appointment, and copies of secret documents issued to the person must still be
 * returned.
 * @throws Refusal conflict: the member has attended a meeting
 */
export const memberWithdrawal = committeeMembers.withdrawal({
  parent: lockEditableCommittee,
  guard: (_, seat) => requireNotWithdrawn(seat),
  async apply(tx, seat, {reason}: ReasonOnlyInput, {parent: committee}) {
    const seats = await listCommitteeSeats(tx.db, [committee.id])
    const predecessor = seats.find((each) => each.id === seat.replacesId)
    const successor = seats.find(({replacesId}) => replacesId === seat.id)
    // Restores the predecessor's membership if it was ended automatically by the appointment that is being withdrawn.
    // An automatic end is recognised by having no `endedReason`.
    if (predecessor?.endedReason === null) await committeeMembers.update(tx, predecessor, {endedOn: seat.endedOn})
    if (successor) await committeeMembers.update(tx, successor, {replacesId: seat.replacesId})
    await deleteMemberReplies(tx.db, seat.id)
    const payload = {unitId: committee.unitId, before: {member: seat.name}, reason}
    await committeeMembers.change(
      tx,
      seat,
      {endedOn: seat.fromDay, endedReason: reason, replacesId: null},
      'withdrawn',
      payload,
    )
    await syncCommitteeAccess(tx, committee)
  },
})

/**
 * Undoes the end of a membership.
 * @throws Refusal conflict: the membership has not ended, the seat has been filled since, or the person has another
 * seat
 */
export const membershipEndWithdrawal = committeeMembers.withdrawal({
  parent: lockEditableCommittee,
  guard: (_, seat) => requireNotWithdrawn(seat),
  async apply(tx, seat, {reason}: ReasonOnlyInput, {parent: committee}) {
    if (seat.endedOn === null) throw conflict('committee.problem.notEnded')
    if ((await listCommitteeSeats(tx.db, [committee.id])).some(({replacesId}) => replacesId === seat.id))
      throw conflict('committee.problem.filledSince')
    const payload = {unitId: committee.unitId, after: {member: seat.name}, reason}
    await committeeMembers.change(tx, seat, {endedOn: null, endedReason: null}, 'resumed', payload)
    await syncCommitteeAccess(tx, committee)
  },
})

export async function describePredecessorMembershipEnd(
  db: Reader,
  seat: CommitteeMemberTable,
  t: Translate,
): Promise<LabelledDerivedValue[]> {
  const predecessors = (await listCommitteeSeats(db, [seat.committeeId])).filter(({id}) => id === seat.replacesId)
  return predecessors.map(({name, endedOn}) => ({
    label: `${name} · ${t('committee.lastDay')}`,
    value: endedOn && t('meeting.onDay', {day: addDays(endedOn, -1)}),
  }))
}
