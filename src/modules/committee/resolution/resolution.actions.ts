import type {z} from 'zod'
import type {Work} from '#core'
import {conflict, invalid, invalidField, newId, notFound, type Problem} from '#lib'
import {itemKept} from '../agenda/agenda-item.actions.ts'
import {items, partiesOf} from '../agenda/agenda-item.store.ts'
import {recusalsOf} from '../agenda/recusal.store.ts'
import {conflictsFound} from '../agenda/recusal-finding.ts'
import {shelveResolution} from '../register/search.store.ts'
import {assertQuorum, assertUnconfirmed, openItemOf} from '../room/item-in-room.actions.ts'
import {roomOf} from '../room/room.actions.ts'
import {presiderOf, quorumIn, takingPart, tookPart} from '../room/sitting.ts'
import type {RecusalTable} from '../tables.ts'
import {decidesPenalty, penaltyProblems, withPenalty} from './penalty.ts'
import {ballots, ballotsOf, insertBallots, resolutionOfItem, resolutions, tasks} from './resolution.store.ts'
import {choicesIn, type dissentForm, resolutionSubject, type taskForm, type VoteInput} from './resolution.ts'
import {tallyOf} from './vote.ts'

/**
 * Records how the meeting decided the open item, and closes it.
 * @throws Refusal conflict: no quorum, nobody presides, or the item is not open; invalid: the votes do not add up
 */
export async function resolve(work: Work, meetingId: string, itemId: string, given: VoteInput): Promise<string> {
  const {row, room, item, recusals} = await openItemOf(work, meetingId, itemId)
  assertQuorum(room, recusals)
  const quorum = quorumIn(room, recusals)
  const there = takingPart(room, recusals)
  const present = there.map(({id}) => id)
  const counted = tallyOf({...given, choices: choicesIn(given)}, present)
  const wrong = 'problems' in counted ? counted.problems : []
  const problems: Problem[] = wrong.map(({field, key, values = {}}) => ({field, message: {key, values}}))
  if (given.text === null) problems.push({field: 'text', message: {key: 'form.required', values: {}}})
  else if (decidesPenalty(item)) problems.push(...penaltyProblems(given.text, given.penalty))
  if ('problems' in counted || given.text === null || problems.length > 0) throw invalid(problems)
  const text = decidesPenalty(item) ? withPenalty(given.text, given.penalty) : given.text
  if (!presiderOf(there, row)) throw conflict('room.problem.noPresider')
  const {tally} = counted
  const parties = await partiesOf(work.db, [itemId])
  const conflicts = await conflictsFound(work, there, parties)
  const resolution = {
    text,
    itemId,
    meetingId,
    committeeId: row.committeeId,
    unitId: row.unitId,
    way: given.way,
    members: room.seats.filter(({counts}) => counts).length,
    entitled: quorum.entitled,
    present: quorum.present,
    votesFor: tally.for,
    votesAgainst: tally.against,
    abstained: tally.abstained,
    casting: tally.casting,
    carried: tally.carried ? 1 : 0,
    conflicted: conflicts.filter(({memberId}) => !recusals.some((each) => each.memberId === memberId)).length,
    ...letStay(recusals, present),
    resolvedOn: work.today,
  }
  const id = await resolutions.add(work, 'keep', resolution, 'taken')
  await shelveResolution(work.db, work.today, [text, item.title, ...parties.map(({name}) => name)])
  if (given.way === 'by-name')
    await insertBallots(
      work.db,
      [...choicesIn(given)].flatMap(([memberId, choice]) =>
        choice && present.includes(memberId) ? [{id: newId(), resolutionId: id, memberId, choice, reason: null}] : [],
      ),
    )
  await items.update(work, item, {state: 'decided', closedAt: work.now, resolution: text})
  return id
}

/** Counts members who stayed although challenged, with the closest ballot that allowed it. */
function letStay(recusals: readonly RecusalTable[], present: readonly string[]) {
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

async function resolutionKept(work: Work, meetingId: string, itemId: string) {
  const {room} = await roomOf(work, meetingId)
  const item = await itemKept(work, meetingId, itemId, null)
  const resolution = await resolutionOfItem(work.db, work.ability, itemId)
  if (!resolution) throw notFound()
  work.require('keep', resolutionSubject, resolution)
  return {room, item, resolution}
}

/**
 * Records why a member voted against; the minutes name him with his reason (s.83).
 * @throws Refusal invalid at `memberId`: he took no part or did not vote against, or all who did are already named
 */
export async function recordDissent(
  work: Work,
  meetingId: string,
  itemId: string,
  given: z.output<typeof dissentForm>,
) {
  const {room, item, resolution} = await resolutionKept(work, meetingId, itemId)
  await assertUnconfirmed(work, meetingId)
  const seat = room.seats.find(({id, counts}) => counts && id === given.memberId)
  if (!seat) throw invalidField('memberId', 'form.choiceRequired')
  if (!tookPart(room, item, await recusalsOf(work.db, [itemId])).some(({id}) => id === seat.id))
    throw invalidField('memberId', 'resolution.problem.tookNoPart', {name: seat.name})
  const cast = await ballotsOf(work.db, resolution.id)
  const own = cast.find(({memberId}) => memberId === seat.id)
  if (own ? own.choice !== 'against' : resolution.way === 'by-name')
    throw invalidField('memberId', 'resolution.problem.notAgainst', {name: seat.name})
  const {reason} = given
  const said = {after: {name: seat.name}, reason, unitId: resolution.unitId}
  if (own) await ballots.change(work, own, {reason}, 'dissented', said)
  else {
    if (cast.length >= resolution.votesAgainst)
      throw invalidField('memberId', 'resolution.problem.allNamed', {count: resolution.votesAgainst})
    const ballot = {resolutionId: resolution.id, memberId: seat.id, choice: 'against', reason} as const
    await ballots.add(work, ballot, 'dissented', said)
  }
}

/**
 * Takes back a dissent that was recorded by mistake. A vote by name stays as it was cast.
 * @throws Refusal conflict: the minutes that name him are confirmed
 */
export async function removeDissent(work: Work, meetingId: string, itemId: string, ballotId: string): Promise<void> {
  const {room, resolution} = await resolutionKept(work, meetingId, itemId)
  await assertUnconfirmed(work, meetingId)
  const ballot = (await ballotsOf(work.db, resolution.id)).find(({id, reason}) => id === ballotId && reason !== null)
  if (!ballot) throw notFound()
  const name = room.seats.find(({id}) => id === ballot.memberId)?.name ?? ''
  const said = {before: {name, reason: ballot.reason}, unitId: resolution.unitId}
  if (resolution.way === 'by-name') await ballots.change(work, ballot, {reason: null}, 'dissent-removed', said)
  else await ballots.remove(work, ballot, 'dissent-removed', said)
}

/** Records who is to do what by when. */
export async function addTask(work: Work, meetingId: string, itemId: string, given: z.output<typeof taskForm>) {
  const {resolution} = await resolutionKept(work, meetingId, itemId)
  if (given.dueOn !== null && given.dueOn < resolution.resolvedOn)
    throw invalidField('dueOn', 'resolution.problem.dueBefore', {day: resolution.resolvedOn})
  const {id: resolutionId, committeeId, unitId} = resolution
  await tasks.add(work, {...given, resolutionId, committeeId, unitId, itemId}, 'task-given')
}
