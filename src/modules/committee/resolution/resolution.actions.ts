import type {Tx} from '#core'
import {conflict, idsOf, invalid, invalidField, newId, notFound, orNotFound, type Problem} from '#lib'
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
import {assertQuorum, assertUnconfirmed, openItemOf} from '../room/item-in-room.actions.ts'
import {roomOf} from '../room/room.actions.ts'
import {presiderOf, quorumIn, takingPart, tookPart} from '../room/sitting.ts'
import type {RecusalTable, ResolutionTable} from '../tables.ts'
import {checkedWording, minorityOf} from './decided.ts'
import {decidesPenalty, penaltyProblems, withPenalty} from './penalty.ts'
import type {DissentInput, VoteInput} from './resolution.fields.ts'
import {ballots, ballotsOf, insertBallots, resolutionOfItem, resolutions, tasksOf} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {redraftLetters} from './resolution-letter.actions.ts'
import {choicesIn, tallyOf} from './vote.ts'

/**
 * Records how the meeting decided the open item, and closes it.
 * @throws Refusal conflict: no quorum, nobody presides, or the item is not open; invalid: the votes do not add up
 */
export async function resolve(tx: Tx, meetingId: string, itemId: string, input: VoteInput): Promise<string> {
  const {row, room, item, recusals} = await openItemOf(tx, meetingId, itemId)
  assertQuorum(room, recusals)
  const quorum = quorumIn(room, recusals)
  const there = takingPart(room, recusals)
  const present = idsOf(there)
  const counted = tallyOf({...input, choices: choicesIn(input)}, present)
  const wrong = 'problems' in counted ? counted.problems : []
  const problems: Problem[] = wrong.map(({field, key, values = {}}) => ({field, message: {key, values}}))
  const carried = 'tally' in counted && !counted.tally.carried ? 0 : 1
  const hasPenalty = carried === 1 && decidesPenalty(item)
  if (input.text === null) problems.push({field: 'text', message: {key: 'form.required', values: {}}})
  else if (hasPenalty) problems.push(...penaltyProblems(input.text, input.penalty))
  if ('problems' in counted || input.text === null || problems.length > 0) throw invalid(problems)
  const text = hasPenalty ? withPenalty(input.text, input.penalty) : input.text
  const wording = checkedWording({text, carried, instead: input.instead}, item, input.penalty)
  if (!presiderOf(there, row)) throw conflict('room.problem.noPresider')
  const {tally} = counted
  const parties = await partiesOf(tx.db, [itemId])
  const conflicts = await conflictsFound(tx, there, parties)
  const resolution = {
    ...wording,
    itemId,
    meetingId,
    committeeId: row.committeeId,
    unitId: row.unitId,
    way: input.way,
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
  await shelveResolution(tx.db, row.heldOn, [text, input.instead ?? '', item.title, ...parties.map(({name}) => name)])
  if (input.way === 'by-name')
    await insertBallots(
      tx.db,
      [...choicesIn(input)].flatMap(([memberId, choice]) =>
        choice && present.includes(memberId) ? [{id: newId(), resolutionId: id, memberId, choice, reason: null}] : [],
      ),
    )
  await items.update(tx, item, {state: 'decided', closedAt: tx.now, resolution: text, presiderId: row.presiderId})
  return id
}

/** Counts members who stayed although challenged, with the closest ballot that allowed it. */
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
 * Records why an outvoted member dissents; the minutes name him with his reason (s.83).
 * @throws Refusal invalid at `memberId`: he took no part or was not outvoted, or all who were are already named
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
 * Takes back a dissent that was recorded by mistake. A vote by name stays as it was cast.
 * @throws Refusal conflict: the minutes that name him are confirmed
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

/** The owners that a task's form names. @throws Refusal invalid at `who`, `agencies` and `dueOn` */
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

/** Records who is to do what by when. @returns whether each is a known unit or official */
export async function addTask(tx: Tx, meetingId: string, itemId: string, input: SharedTask) {
  const {resolution} = await editableResolution(tx, meetingId, itemId)
  const owners = await checkedOwners(tx, resolution, input)
  const before = await tasksOf(tx.db, resolution.id)
  await giveTask(tx, {...resolution, ...input, resolutionId: resolution.id}, owners)
  await redraftLetters(tx, before)
  return owners.every(hasOwner)
}
