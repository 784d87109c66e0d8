// Records the outcome of one agenda item from the proceedings form. It calls the same actions as the live meeting page
// and its corrections.
import {type Deps, hasChangedFields, type Tx} from '#core'
import {pluckIds} from '#lib'
import {invalidateAllAbilities} from '#services/accounts'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {markAgendaItemWithdrawn} from '../agenda/agenda-item.actions.ts'
import {agendaItems} from '../agenda/agenda-item.store.ts'
import {carryOverAgendaItems} from '../agenda/carry-over.ts'
import {listItemRecusals, recusals} from '../agenda/recusal.store.ts'
import {getSeatHolderPersonId, isRecusalActive} from '../agenda/recusal.ts'
import {assertResolutionUnused, correctVote} from '../correction/correction.actions.ts'
import {replaceBallots} from '../correction/correction.store.ts'
import {recountVotersWithInterestConflict, recuseFromLaterItems} from '../correction/item-correction.actions.ts'
import {undoItemCarryOver} from '../correction/reopening.actions.ts'
import {removeResolutionWithTasks} from '../from-paper/past-resolution.actions.ts'
import {findNextMeeting} from '../meeting/meeting.store.ts'
import {confirmMinutesByResolution} from '../minutes/minutes.actions.ts'
import {buildVoteDecision, type VoteDecision} from '../resolution/decision.ts'
import {addResolution, summarizeChallengeBallots} from '../resolution/resolution.actions.ts'
import {isDeferredAtMeetingEnd} from '../room/sitting.ts'
import type {AgendaItemState, MeetingTable, ResolutionTable} from '../tables.ts'
import {listChallengesWhereMemberStayed} from './challenges.ts'
import type {Proceedings} from './proceedings.store.ts'
import {getRecordedAgendaItemOutcome, hasResolution, wasItemConsidered} from './proceedings.ts'
import {recordedItemAttendance} from './recorded-values.ts'
import type {InterpretedProceedingsItem} from './stated-meeting.ts'

/**
 * The submitted changes to one item. `row` is the meeting with its submitted times, and `before` is what was recorded
 * until now.
 */
type ItemChange = InterpretedProceedingsItem & {
  row: MeetingTable
  before: Proceedings
  orderTaken: number | null
  reason: string | undefined
}

/**
 * Records or corrects an item's outcome, with its recusals, discussion and resolution.
 * @throws Refusal conflict: a letter, an order, a case or a later meeting depends on the recorded outcome
 */
export async function recordItemOutcome(tx: Tx, deps: Deps, change: ItemChange): Promise<void> {
  const {item, statement, row, before, reason} = change
  const {outcome} = statement
  const state = stateForOutcome(change)
  const resolution = before.resolutions.find(({itemId}) => itemId === item.id)
  if (resolution && !hasResolution(outcome)) {
    await assertResolutionUnused(tx.db, {item, resolution})
    await replaceBallots(tx.db, resolution.id, new Map())
    await removeResolutionWithTasks(tx, resolution, reason)
  }
  if (item.state === 'deferred' && state !== 'deferred') await undoItemCarryOver(tx, item, before.seats, reason)
  if (wasItemConsidered(outcome)) {
    await recordRecusals(tx, change)
    await recordChallenges(tx, change)
  }
  await recordItemProgress(tx, change, state)

  const updated = await agendaItems.locked(tx, item.id, null)
  if (outcome === 'withdrawn') await markAgendaItemWithdrawn(tx, updated, {reason})
  const next = state === 'deferred' && item.state !== 'deferred' && (await findNextMeeting(tx.db, row))
  if (next) await carryOverAgendaItems(tx, next, [updated])
  if (!hasResolution(outcome)) return
  const decision = buildVoteDecision(item, change.vote, pluckIds(change.participants))
  if (resolution) await correctResolution(tx, {...change, item: updated}, resolution, decision)
  else await addFirstResolution(tx, deps, {...change, item: updated}, decision)
}

/**
 * Maps the outcome entered for an agenda item to the item's new status. A skipped item is normally deferred. Skipped
 * announcements and confirmations of minutes stay `waiting` instead, just as they do at the end of a meeting that is
 * recorded live.
 */
function stateForOutcome({item, statement: {outcome}}: ItemChange): AgendaItemState {
  if (hasResolution(outcome)) return 'decided'
  if (outcome === 'noted') return 'noted'
  if (outcome === 'withdrawn') return 'waiting'
  return outcome === 'skipped' && !isDeferredAtMeetingEnd({...item, state: 'waiting'}) ? 'waiting' : 'deferred'
}

const eventVerbs: Partial<Record<AgendaItemState, string>> = {
  noted: 'taken-note-of',
  deferred: 'deferred',
  decided: 'opened',
}

/** Stores the item's state, its place in the order, its absentees and its discussion. */
async function recordItemProgress(tx: Tx, change: ItemChange, state: AgendaItemState): Promise<void> {
  const {item, statement, row, before, reason, absentees, presiderId, orderTaken} = change
  const {outcome, discussion} = statement
  const isCutOff = outcome === 'unfinished' || outcome === 'skipped'
  const course = wasItemConsidered(outcome)
    ? {openedAt: row.openedAt, orderTaken, absentees: JSON.stringify(absentees), presiderId}
    : {openedAt: null, orderTaken: null, absentees: null, presiderId: null}
  const closedAt = state === 'waiting' ? null : isCutOff ? row.endedAt : row.openedAt
  const changes = {...course, state, closedAt, discussion, ...(state !== 'decided' && {resolution: null})}
  if (!hasChangedFields(item, changes)) return

  const namesOf = (ids: readonly string[]) =>
    before.seats.flatMap(({id, name, counts}) => (counts && ids.includes(id) ? name : [])).join(', ') || null
  const was = {discussion: item.discussion, absentees: namesOf(recordedItemAttendance(before, item).absentees)}
  const is = {discussion, absentees: namesOf(wasItemConsidered(outcome) ? absentees : [])}
  const changed = (['discussion', 'absentees'] as const).filter((name) => was[name] !== is[name])
  const pick = (values: typeof was) => Object.fromEntries(changed.map((name) => [name, values[name]]))
  const isSameOutcome =
    state === item.state &&
    (state !== 'deferred' || outcome === getRecordedAgendaItemOutcome(item, undefined, before.row))
  const isSameOrder = !item.orderTaken || item.orderTaken === course.orderTaken
  const current = await agendaItems.locked(tx, item.id, null)
  // If only the item's timestamps changed, because the meeting's start or end was corrected, no audit trail event is
  // recorded for the item.
  if (isSameOutcome && isSameOrder && changed.length === 0) await agendaItems.update(tx, current, changes)
  else {
    const verb = isSameOutcome ? 'changed' : (eventVerbs[state] ?? 'reopened')
    await agendaItems.change(tx, current, changes, verb, {before: pick(was), after: pick(is), ...(reason && {reason})})
  }
}

async function recordRecusals(tx: Tx, {item, recused, participants, before, reason}: ItemChange): Promise<void> {
  const recorded = before.recusals.filter((each) => each.itemId === item.id && isRecusalActive(each))
  const named = (name: string) => ({unitId: item.unitId, after: {name}, ...(reason && {reason})})
  let hasChanged = false
  for (const {seat, ground} of recused) {
    const recusal = recorded.find(({memberId}) => memberId === seat.id)
    if (recusal?.ground === ground) continue
    const declared = {
      itemId: item.id,
      memberId: seat.id,
      personId: getSeatHolderPersonId(seat),
      way: 'declared',
      kept: 0,
    } as const
    if (recusal) await recusals.change(tx, recusal, {ground}, 'recused', named(seat.name))
    else await recusals.add(tx, {...declared, ground}, 'recused', named(seat.name))
    hasChanged = true
  }
  for (const {id, name} of participants)
    for (const recusal of recorded.filter(({memberId}) => memberId === id)) {
      // The form says that a recused member took part, so the recusal must go. It is normally marked as lifted, meaning
      // that the member was allowed to take part. If Mukda found the conflict of interest in the personnel records, it
      // is deleted instead, so that the participation is reported as a breach.
      if (recusal.way === 'found') await recusals.remove(tx, recusal, 'recusal-lifted', named(name))
      else await recusals.change(tx, recusal, {liftedAt: tx.now}, 'recusal-lifted', named(name))
      hasChanged = true
    }
  if (!hasChanged) return
  await recuseFromLaterItems(tx, item)
  await invalidateAllAbilities(tx)
}

/**
 * Stores the secret ballots in which the committee let a member take part in an item despite a challenge to their
 * impartiality. A corrected ballot replaces the recorded one.
 */
async function recordChallenges(tx: Tx, {item, challenges, before, reason}: ItemChange): Promise<void> {
  const named = (memberId: string) => ({
    unitId: item.unitId,
    after: {name: before.seats.find(({id}) => id === memberId)?.name ?? ''},
    ...(reason && {reason}),
  })
  for (const recusal of listChallengesWhereMemberStayed(before, item.id))
    if (!challenges.some(({recorded}) => recorded?.id === recusal.id))
      await recusals.remove(tx, recusal, 'recusal-lifted', named(recusal.memberId))
  for (const {seat, challengeGround: ground, keepVotesFor, unchallenged, recorded} of challenges) {
    if (recorded || !seat || ground === null) continue
    const member = {itemId: item.id, memberId: seat.id, personId: getSeatHolderPersonId(seat)}
    const ballot = {way: 'challenged', ground, keepVotesFor, keepVotesOf: unchallenged, kept: 1} as const
    await recusals.add(tx, {...member, ...ballot}, 'kept-after-challenge', named(seat.id))
  }
}

async function addFirstResolution(
  tx: Tx,
  deps: Deps,
  {row, room, item, statement}: ItemChange,
  decision: VoteDecision,
) {
  const subjectId = await addResolution(
    tx,
    {row, room, item, recusals: await listItemRecusals(tx.db, [item.id])},
    decision,
  )
  await agendaItems.update(tx, item, {resolution: decision.wording.text})
  await logBackdatedActionForAuditors(tx, deps, 'resolution-taken', {subjectId, unitId: row.unitId}, row.heldOn)
  await confirmMinutesByResolution(tx, deps, {
    meetingId: row.id,
    itemId: item.id,
    corrected: statement.corrected,
    answers: new Map(),
  })
}

async function correctResolution(tx: Tx, change: ItemChange, resolution: ResolutionTable, decision: VoteDecision) {
  const {row, room, item, vote, quorum, participants, before, reason} = change
  const {way, tally, wording, choices} = decision
  const counts = {votesFor: tally.for, votesAgainst: tally.against, abstained: tally.abstained, casting: tally.casting}
  const ballots = before.ballots.filter(({resolutionId}) => resolutionId === resolution.id)
  const hasOtherVoters = ballots.some(
    ({memberId, choice}) =>
      !pluckIds(participants).includes(memberId) || (way === 'by-name' && choices.get(memberId) !== choice),
  )
  const stayed = summarizeChallengeBallots(await listItemRecusals(tx.db, [item.id]), pluckIds(participants))
  if (
    hasOtherVoters ||
    hasChangedFields(resolution, stayed) ||
    hasChangedFields(resolution, {way, ...wording, ...counts, present: quorum.present, entitled: quorum.entitled})
  )
    await correctVote(tx, row.id, item.id, {...vote, ...wording, reason, version: item.version})
  await recountVotersWithInterestConflict(tx, room, item, reason)
}
