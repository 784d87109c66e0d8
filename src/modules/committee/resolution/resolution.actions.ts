import type {Tx} from '#core'
import {conflict, idsOf, invalid, invalidField, newId, notFound, orNotFound} from '#lib'
import {problemAt} from '#web/fields'
import {editableItem} from '../agenda/agenda-item.actions.ts'
import {items, partiesOf} from '../agenda/agenda-item.store.ts'
import {recusalsOf} from '../agenda/recusal.store.ts'
import {conflictsFound} from '../agenda/recusal-finding.ts'
import {giveTask} from '../assignment/assignment.actions.ts'
import type {SharedTask} from '../assignment/assignment.fields.ts'
import {hasOwner} from '../assignment/assignment.ts'
import {ownersFinder, type TaskOwner} from '../assignment/owner.ts'
import {shelveResolution} from '../register/search.store.ts'
import {assertQuorum, assertUnconfirmed, chosenPresider, openItemOf} from '../room/item-in-room.actions.ts'
import {roomOf} from '../room/room.actions.ts'
import {presiderOver, quorumIn, type Room, roomDuring, takingPart, tookPart} from '../room/sitting.ts'
import type {AgendaItemTable, MeetingTable, RecusalTable, ResolutionTable} from '../tables.ts'
import {minorityOf, notedWording, takesTaskWhenNoted} from './decided.ts'
import {checkedDecision, type Decision} from './decision.ts'
import type {DissentInput, VoteInput} from './resolution.fields.ts'
import {ballots, ballotsOf, insertBallots, resolutionOfItem, resolutions, tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {redraftLetters} from './resolution-letter.actions.ts'

/**
 * Records how the meeting decided the open item, and closes it.
 * @throws Refusal conflict: no quorum, nobody presides, or the item is not open; invalid: the votes do not add up
 */
export async function resolve(tx: Tx, meetingId: string, itemId: string, input: VoteInput): Promise<string> {
  const {row, room, item, recusals} = await openItemOf(tx, meetingId, itemId)
  assertQuorum(room, recusals)
  const there = takingPart(room, recusals)
  const decision = checkedDecision(item, input, idsOf(there))
  if (!presiderOver(there, item, row)) throw conflict('room.problem.noPresider')
  const id = await addResolution(tx, {row, room, item, recusals}, decision)
  const presiderId = chosenPresider(there, item, row)
  await items.update(tx, item, {state: 'decided', closedAt: tx.now, resolution: decision.wording.text, presiderId})
  return id
}

type Deliberation = {row: MeetingTable; room: Room; item: AgendaItemTable; recusals: readonly RecusalTable[]}

/** Stores a resolution with its votes. `room` is the attendance during the item. The caller must close the item. */
export async function addResolution(
  tx: Tx,
  {row, room, item, recusals}: Deliberation,
  {way, tally, wording, choices}: Decision,
): Promise<string> {
  const quorum = quorumIn(room, recusals)
  const there = takingPart(room, recusals)
  const present = idsOf(there)
  const parties = await partiesOf(tx.db, [item.id])
  const conflicts = await conflictsFound(tx, there, parties)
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
    ...letStay(recusals, present),
    resolvedOn: row.heldOn,
  }
  const id = await resolutions.add(tx, 'edit', resolution, 'taken')
  await shelveResolution(tx.db, row.heldOn, [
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
 * Counts the challenged members who were allowed to stay, and returns the counts of the narrowest ballot that allowed
 * it.
 */
export function letStay(recusals: readonly RecusalTable[], present: readonly string[]) {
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
  const {room} = await roomOf(tx, meetingId)
  const item = await editableItem(tx, meetingId, itemId, null)
  const resolution = orNotFound(await resolutionOfItem(tx.db, tx.ability, itemId))
  tx.require('edit', resolutionSubject, resolution)
  return {room, item, resolution}
}

/**
 * Records why an outvoted member dissents. The minutes give the member's name and reason (s.83).
 * @throws Refusal invalid at `memberId`: the member took no part or was not outvoted, or all outvoted members are
 * already named
 */
export async function recordDissent(tx: Tx, meetingId: string, itemId: string, input: DissentInput) {
  const {room, item, resolution} = await editableResolution(tx, meetingId, itemId)
  await assertUnconfirmed(tx, meetingId)
  const seat = room.seats.find(({id, counts}) => counts && id === input.memberId)
  if (!seat) throw invalidField('memberId', 'form.choiceRequired')
  if (!tookPart(room, item, await recusalsOf(tx.db, [itemId])).some(({id}) => id === seat.id))
    throw invalidField('memberId', 'resolution.problem.tookNoPart', {name: seat.name})
  const cast = await ballotsOf(tx.db, resolution.id)
  const own = cast.find(({memberId}) => memberId === seat.id)
  const {choice, count} = minorityOf(resolution)
  if (own ? own.choice !== choice : resolution.way === 'by-name')
    throw invalidField('memberId', 'resolution.problem.notAgainst', {name: seat.name})
  const {reason} = input
  const payload = {after: {name: seat.name}, reason, unitId: resolution.unitId}
  if (own) await ballots.change(tx, own, {reason}, 'dissented', payload)
  else {
    if (cast.filter((each) => each.choice === choice).length >= count)
      throw invalidField('memberId', 'resolution.problem.allNamed', {count})
    const ballot = {resolutionId: resolution.id, memberId: seat.id, choice, reason}
    await ballots.add(tx, ballot, 'dissented', payload)
  }
}

/**
 * Removes a dissent that was recorded by mistake. In a roll-call vote, the member's vote itself remains.
 * @throws Refusal conflict: the minutes are confirmed
 */
export async function removeDissent(tx: Tx, meetingId: string, itemId: string, ballotId: string): Promise<void> {
  const {room, resolution} = await editableResolution(tx, meetingId, itemId)
  await assertUnconfirmed(tx, meetingId)
  const ballot = (await ballotsOf(tx.db, resolution.id)).find(({id, reason}) => id === ballotId && reason !== null)
  if (!ballot) throw notFound()
  const name = room.seats.find(({id}) => id === ballot.memberId)?.name ?? ''
  const payload = {before: {name, reason: ballot.reason}, unitId: resolution.unitId}
  if (resolution.way === 'by-name') await ballots.change(tx, ballot, {reason: null}, 'dissent-removed', payload)
  else await ballots.remove(tx, ballot, 'dissent-removed', payload)
}

/**
 * Validates a task's form and returns the owners that it names.
 * @throws Refusal invalid at `who`, `agencies` and `dueOn`
 */
export async function checkedOwners(
  tx: Tx,
  {unitId, resolvedOn}: ResolutionTable,
  {who, agencies, dueOn}: SharedTask,
  current: readonly TaskOwner[] = [],
) {
  const {owners, problems} = await (await ownersFinder(tx.db, unitId, current))(who, agencies)
  if (dueOn !== null && dueOn < resolvedOn)
    problems.push(problemAt('dueOn', 'resolution.problem.dueBefore', {day: resolvedOn}))
  if (problems.length > 0) throw invalid(problems)
  return owners
}

/**
 * Gives a noted item a resolution which says that the meeting took note, because every task must belong to a
 * resolution.
 */
async function storeNotingAsResolution(tx: Tx, meetingId: string, itemId: string): Promise<void> {
  const {row, room} = await roomOf(tx, meetingId)
  const item = await editableItem(tx, meetingId, itemId, null)
  if (!takesTaskWhenNoted(item)) return
  const noting = {
    way: 'assent',
    choices: [],
    for: null,
    against: null,
    casting: null,
    instead: null,
    penalty: null,
  } satisfies Partial<VoteInput>
  const decision = checkedDecision(item, {...noting, text: notedWording}, [])
  await addResolution(
    tx,
    {row, room: roomDuring(room, item), item, recusals: await recusalsOf(tx.db, [itemId])},
    decision,
  )
  await items.update(tx, item, {state: 'decided', resolution: notedWording})
}

/**
 * Adds a task to an item's resolution.
 * @returns whether every owner is a known unit or official
 */
export async function addTask(tx: Tx, meetingId: string, itemId: string, input: SharedTask) {
  await storeNotingAsResolution(tx, meetingId, itemId)
  const {resolution} = await editableResolution(tx, meetingId, itemId)
  const owners = await checkedOwners(tx, resolution, input)
  const before = await tasksOf(tx.db, resolution.id)
  await giveTask(tx, {...resolution, ...input, resolutionId: resolution.id}, owners)
  await redraftLetters(tx, before)
  return owners.every(hasOwner)
}
