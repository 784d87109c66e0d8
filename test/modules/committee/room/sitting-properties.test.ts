import test from 'ava'
import {isRecusalActive} from '#modules/committee/agenda/recusal.ts'
import {mayChallengedMemberStay} from '#modules/committee/meeting/procedure.ts'
import type {Seat} from '#modules/committee/meeting/seat.store.ts'
import {tallyVote, type Vote} from '#modules/committee/resolution/vote.ts'
import {calculateRoomQuorum, findPresider, listParticipants} from '#modules/committee/room/sitting.ts'
import type {AttendanceTable, RecusalTable} from '#modules/committee/tables.ts'

/** Random numbers that are the same in every run. */
function dice(seed: number) {
  let state = seed
  return (sides: number) => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) & 0x7fffffff
    return Math.floor((state / 0x80000000) * sides)
  }
}

/** What one member did, as an observer in the room would note it. */
type Noted = {
  id: string
  secretary: boolean
  there: boolean
  concerned: boolean
  challenged: number | null
  says: number
}

/**
 * A reference implementation that decides whether a motion passes, independently of the production code. It applies
 * sections 13 to 16 and 79 to 82 of the Administrative Procedure Act. Returns null if there is no quorum.
 */
function readByTheAct(people: readonly Noted[], recalled: boolean, chairSays: 'for' | 'against'): boolean | null {
  const members = people.filter(({secretary}) => !secretary)
  // Section 15: a challenged member stays only if two thirds of the other members agree.
  const stays = ({challenged}: Noted) => challenged === null || 3 * challenged - 2 * (members.length - 1) >= 0
  const mayDecide = members.filter((each) => !each.concerned && stays(each))
  const decide = mayDecide.filter(({there}) => there)
  // Section 79: the quorum is half of the eligible members, or one third in a reconvened meeting.
  const missing = mayDecide.length - decide.length
  if (decide.length === 0 || missing > decide.length * (recalled ? 2 : 1)) return null
  let balance = 0
  for (const {says} of decide) balance += says === 0 ? 1 : says === 1 ? -1 : 0
  // Section 82: the chair's casting vote decides a tie.
  return balance === 0 ? chairSays === 'for' : balance > 0
}

const seatOf = ({id, secretary}: Noted): Seat => ({
  id,
  committeeId: 'c',
  capacity: secretary ? 'secretary' : id === '0' ? 'chair' : 'member',
  name: id,
  post: null,
  officialId: null,
  accountId: null,
  counts: !secretary,
})

const recusalOf = ({id, challenged}: Noted, members: number): RecusalTable => ({
  id,
  itemId: 'i',
  memberId: id,
  personId: id,
  ground: 'kin',
  way: challenged === null ? 'found' : 'challenged',
  note: null,
  keepVotesFor: challenged,
  keepVotesOf: challenged === null ? null : members - 1,
  kept: challenged !== null && mayChallengedMemberStay(challenged, members - 1) ? 1 : 0,
  liftedAt: null,
  declaredBy: null,
  recordedAt: '',
  recordedByName: '',
})

const stayOf = ({id}: Noted, leftAt: string | null): AttendanceTable => ({
  id: `${id}${leftAt ?? ''}`,
  meetingId: 'm',
  memberId: id,
  arrivedAt: '1',
  leftAt,
  substitute: null,
  version: 1,
})

test('for any attendance, recusals and votes, the outcome of a motion follows sections 13-16 and 79-82 of the Administrative Procedure Act', (t) => {
  const roll = dice(2539)
  const seen = {none: 0, carried: 0, lost: 0, ties: 0}
  for (let round = 0; round < 20_000; round++) {
    const size = 2 + roll(11)
    // At most one member is challenged, and all other members vote on the challenge.
    const challenged = roll(3) === 0 ? roll(size) : -1
    const people = Array.from({length: size + 1}, (_, at): Noted => {
      const secretary = at === size
      return {
        id: String(at),
        secretary,
        there: roll(4) > 0,
        concerned: at !== challenged && !secretary && roll(6) === 0,
        challenged: at === challenged ? roll(size) : null,
        says: roll(3),
      }
    })
    const recalled = roll(4) === 0
    const chairSays = roll(2) === 0 ? 'for' : 'against'
    const expected = readByTheAct(people, recalled, chairSays)

    const recusals = people
      .filter((each) => each.concerned || each.challenged !== null)
      .map((each) => recusalOf(each, size))
    const stays = people.flatMap((each) => (each.there ? [stayOf(each, '2'), stayOf(each, null)] : [stayOf(each, '2')]))
    const room = {seats: people.map(seatOf), stays, recalled}
    const quorum = calculateRoomQuorum(room, recusals)
    const there = listParticipants(room, recusals)
    const about = JSON.stringify({people, recalled})
    t.is(quorum.holds, expected !== null, about)
    t.is(there.length, quorum.present, about)
    t.false(
      there.some(({id}) => recusals.some((each) => each.memberId === id && isRecusalActive(each))),
      about,
    )
    if (expected === null) {
      seen.none += 1
      continue
    }
    const textOf = (id: string) => (['for', 'against', 'abstain'] as const)[people[Number(id)]?.says ?? 2] ?? null
    const choices = new Map(people.map(({id}) => [id, textOf(id)]))
    const present = there.map(({id}) => id)
    const vote: Vote = {way: 'by-name', for: null, against: null, casting: null, choices}
    const first = tallyVote(vote, present)
    const silent = present.every((id) => textOf(id) === 'abstain')
    if (silent) {
      t.true('problems' in first, about)
      continue
    }
    const tied = 'problems' in first
    if (tied) seen.ties += 1
    const last = tied ? tallyVote({...vote, casting: chairSays}, present) : first
    t.is('tally' in last && last.tally.carried, expected, about)
    if (!tied) t.true('problems' in tallyVote({...vote, casting: chairSays}, present), 'a casting vote without a tie')
    seen[expected ? 'carried' : 'lost'] += 1
    const presider = findPresider(there, {presiderId: null})
    t.is(presider?.id ?? null, present.includes('0') ? '0' : null, about)
  }
  for (const [what, count] of Object.entries(seen)) t.true(count > 500, `${what}: ${count}`)
})
