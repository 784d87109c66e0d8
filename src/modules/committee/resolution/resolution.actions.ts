import type {Tx} from '#core'
import {conflict, invalid, invalidField, type Message, newId, notFound, orNotFound, pluckIds} from '#lib'
import {lockEditableAgendaItem} from '../agenda/agenda-item.actions.ts'
import {agendaItems, listAgendaItemParties} from '../agenda/agenda-item.store.ts'
import {listItemRecusals} from '../agenda/recusal.store.ts'
import {findInterestConflicts} from '../agenda/recusal-detection.ts'
import {assignTaskToOwners} from '../assignment/assignment.actions.ts'
import type {MultiOwnerTaskInput} from '../assignment/assignment.fields.ts'
import {isOwnerKnownUnitOrOfficial} from '../assignment/assignment.ts'
import {createTaskOwnersResolver, type TaskOwner} from '../assignment/owner.ts'
import {indexResolutionTexts} from '../register/search.store.ts'
import {
  assertMinutesUnconfirmed,
  assertQuorum,
  ensureItemUnderDiscussion,
  pickElectedPresiderId,
} from '../room/item-in-room.actions.ts'
import {lockMeetingWithAttendance} from '../room/room.actions.ts'
import {
  attendanceDuringItem,
  calculateRoomQuorum,
  findOpenItemPresider,
  listClosedItemParticipants,
  listParticipants,
  type RoomAttendance,
} from '../room/sitting.ts'
import type {AgendaItemTable, MeetingTable, RecusalTable, ResolutionTable} from '../tables.ts'
import {buildVoteDecision, type VoteDecision} from './decision.ts'
import type {DissentInput, VoteInput} from './resolution.fields.ts'
import {resolutionDateOrder} from './resolution.invariants.ts'
import {
  ballots,
  findAgendaItemResolution,
  insertBallots,
  listResolutionBallots,
  resolutions,
} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {acknowledgementResolutionText, canAddTaskToNotedItem, getMinorityVote} from './resolution-wording.ts'

/**
 * Records how the meeting decided the open item, and closes it.
 * @throws Refusal conflict: no quorum, nobody presides, or the item is not open; invalid: the votes do not add up
 */
export async function recordAgendaItemResolution(
  tx: Tx,
  meetingId: string,
  itemId: string,
  input: VoteInput,
): Promise<string> {
  const {row, room, item, recusals} = await ensureItemUnderDiscussion(tx, meetingId, itemId)
  assertQuorum(room, recusals)
  const participants = listParticipants(room, recusals)
  const decision = buildVoteDecision(item, input, pluckIds(participants))
  if (!findOpenItemPresider(participants, item, row)) throw conflict('room.problem.noPresider')
  const id = await addResolution(tx, {row, room, item, recusals}, decision)
  const presiderId = pickElectedPresiderId(participants, item, row)
  await agendaItems.update(tx, item, {
    state: 'decided',
    closedAt: tx.now,
    resolution: decision.wording.text,
    presiderId,
  })
  return id
}

type Deliberation = {row: MeetingTable; room: RoomAttendance; item: AgendaItemTable; recusals: readonly RecusalTable[]}

/** Stores a resolution with its votes. `room` is the attendance during the item. The caller must close the item. */
export async function addResolution(
  tx: Tx,
  {row, room, item, recusals}: Deliberation,
  {way, tally, wording, choices}: VoteDecision,
): Promise<string> {
  const quorum = calculateRoomQuorum(room, recusals)
  const participants = listParticipants(room, recusals)
  const present = pluckIds(participants)
  const parties = await listAgendaItemParties(tx.db, [item.id])
  const conflicts = await findInterestConflicts(tx, participants, parties)
  const resolution = {
    ...wording,
    itemId: item.id,
    meetingId: row.id,
    committeeId: row.committeeId,
    unitId: row.unitId,
    way,
    members: room.seats.filter(({counts}) => counts).length,
    entitled: quorum.entitled,
    present: quorum.present,
    votesFor: tally.for,
    votesAgainst: tally.against,
    abstained: tally.abstained,
    casting: tally.casting,
    conflicted: conflicts.filter(({memberId}) => !recusals.some((each) => each.memberId === memberId)).length,
    ...summarizeChallengeBallots(recusals, present),
    resolvedOn: row.heldOn,
  }
  const id = await resolutions.add(tx, 'edit', resolution, 'taken')
  await indexResolutionTexts(tx.db, row.heldOn, [
    wording.text,
    wording.instead ?? '',
    item.title,
    ...parties.map(({name}) => name),
  ])
  if (way === 'by-name')
    await insertBallots(
      tx.db,
      [...choices].flatMap(([memberId, choice]) =>
        choice && present.includes(memberId) ? [{id: newId(), resolutionId: id, memberId, choice, reason: null}] : [],
      ),
    )
  return id
}

/**
 * Counts the members whose impartiality was challenged but whom a secret ballot allowed to stay. Also returns the vote
 * counts of the closest such ballot.
 */
export function summarizeChallengeBallots(recusals: readonly RecusalTable[], present: readonly string[]) {
  const stayed = recusals.filter(
    ({way, kept, liftedAt, memberId}) =>
      way === 'challenged' && kept === 1 && liftedAt === null && present.includes(memberId),
  )
  const share = ({keepVotesFor, keepVotesOf}: RecusalTable) => (keepVotesFor ?? 0) / (keepVotesOf ?? 1)
  const closest = stayed.toSorted((a, b) => share(a) - share(b))[0]
  return {
    challengedPresent: stayed.length,
    keepVotesFor: closest?.keepVotesFor ?? null,
    unchallenged: closest?.keepVotesOf ?? null,
  }
}

async function editableResolution(tx: Tx, meetingId: string, itemId: string) {
  const {room} = await lockMeetingWithAttendance(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, itemId, null)
  const resolution = orNotFound(await findAgendaItemResolution(tx.db, tx.ability, itemId))
  tx.require('edit', resolutionSubject, resolution)
  return {room, item, resolution}
}

/** Says why a participant cannot be named as dissenting, or returns null if the participant can. */
export function findDissentProblem(
  resolution: ResolutionTable,
  cast: readonly {memberId: string; choice: string}[],
  {id, name}: {id: string; name: string},
): Message | null {
  const own = cast.find(({memberId}) => memberId === id)
  const {choice, count} = getMinorityVote(resolution)
  if (own ? own.choice !== choice : resolution.way === 'by-name')
    return {key: 'resolution.problem.notAgainst', values: {name}}
  const areAllNamed = cast.filter((each) => each.choice === choice).length >= count
  return !own && areAllNamed ? {key: 'resolution.problem.allNamed', values: {count}} : null
}

/**
 * Records why an outvoted member dissents. The minutes give the member's name and reason (s.83). A null reason
 * states that the member gave none.
 * @throws Refusal invalid at `memberId`: the member took no part or was not outvoted, or all outvoted members are
 * already named
 */
export async function recordDissent(tx: Tx, meetingId: string, itemId: string, input: DissentInput) {
  const {room, item, resolution} = await editableResolution(tx, meetingId, itemId)
  await assertMinutesUnconfirmed(tx, meetingId)
  const seat = room.seats.find(({id, counts}) => counts && id === input.memberId)
  if (!seat) throw invalidField('memberId', 'form.choiceRequired')
  if (!listClosedItemParticipants(room, item, await listItemRecusals(tx.db, [itemId])).some(({id}) => id === seat.id))
    throw invalidField('memberId', 'resolution.problem.tookNoPart', {name: seat.name})
  const cast = await listResolutionBallots(tx.db, resolution.id)
  const own = cast.find(({memberId}) => memberId === seat.id)
  const problem = findDissentProblem(resolution, cast, seat)
  if (problem) throw invalidField('memberId', problem.key, problem.values)
  const {choice} = getMinorityVote(resolution)
  const {reason} = input
  const withoutReason = reason === null ? 1 : null
  const payload = {after: {name: seat.name}, ...(reason !== null && {reason}), unitId: resolution.unitId}
  if (own) await ballots.change(tx, own, {reason, withoutReason}, 'dissented', payload)
  else {
    const ballot = {resolutionId: resolution.id, memberId: seat.id, choice, reason, withoutReason}
    await ballots.add(tx, ballot, 'dissented', payload)
  }
}

/**
 * Removes a dissent that was recorded by mistake. In a roll-call vote, the member's vote itself remains.
 * @throws Refusal conflict: the minutes are confirmed
 */
export async function removeDissent(tx: Tx, meetingId: string, itemId: string, ballotId: string): Promise<void> {
  const {room, resolution} = await editableResolution(tx, meetingId, itemId)
  await assertMinutesUnconfirmed(tx, meetingId)
  const ballot = (await listResolutionBallots(tx.db, resolution.id)).find(
    ({id, reason, withoutReason}) => id === ballotId && (reason !== null || withoutReason),
  )
  if (!ballot) throw notFound()
  const name = room.seats.find(({id}) => id === ballot.memberId)?.name ?? ''
  const payload = {before: {name, reason: ballot.reason}, unitId: resolution.unitId}
  if (resolution.way === 'by-name')
    await ballots.change(tx, ballot, {reason: null, withoutReason: null}, 'dissent-removed', payload)
  else await ballots.remove(tx, ballot, 'dissent-removed', payload)
}

/**
 * Validates a task's form and returns the owners that it names.
 * @throws Refusal invalid at `who`, `agencies` and `dueOn`
 */
export async function resolveTaskOwners(
  tx: Tx,
  {unitId, resolvedOn}: ResolutionTable,
  {who, agencies, dueOn}: MultiOwnerTaskInput,
  current: readonly TaskOwner[] = [],
) {
  const {owners, problems} = await (await createTaskOwnersResolver(tx.db, unitId, current))(who, agencies)
  problems.push(...resolutionDateOrder.listProblems(tx.today, {resolvedOn, tasks: [{dueOn}]}))
  if (problems.length > 0) throw invalid(problems)
  return owners
}

/**
 * Creates a placeholder resolution ('the meeting took note') for an agenda item that was closed without a decision.
 * This is needed before assigning a task, because every task must belong to a resolution.
 */
async function storeNotingAsResolution(tx: Tx, meetingId: string, itemId: string): Promise<void> {
  const {row, room} = await lockMeetingWithAttendance(tx, meetingId)
  const item = await lockEditableAgendaItem(tx, meetingId, itemId, null)
  if (!canAddTaskToNotedItem(item)) return
  const noting = {
    way: 'assent',
    choices: [],
    for: null,
    against: null,
    abstained: null,
    casting: null,
    instead: null,
    penalty: null,
  } satisfies Partial<VoteInput>
  const decision = buildVoteDecision(item, {...noting, text: acknowledgementResolutionText}, [])
  await addResolution(
    tx,
    {row, room: attendanceDuringItem(room, item), item, recusals: await listItemRecusals(tx.db, [itemId])},
    decision,
  )
  await agendaItems.update(tx, item, {state: 'decided', resolution: acknowledgementResolutionText})
}

/**
 * Adds a task to an item's resolution.
 * @returns whether every owner is a known unit or official
 */
export async function addResolutionTask(tx: Tx, meetingId: string, itemId: string, input: MultiOwnerTaskInput) {
  await storeNotingAsResolution(tx, meetingId, itemId)
  const {resolution} = await editableResolution(tx, meetingId, itemId)
  const owners = await resolveTaskOwners(tx, resolution, input)
  await assignTaskToOwners(tx, {...resolution, ...input, resolutionId: resolution.id}, owners)
  return owners.every(isOwnerKnownUnitOrOfficial)
}
