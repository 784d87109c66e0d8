// Each generated meeting is recorded twice: live on the room page, and a week later on the proceedings page.
import assert from 'node:assert/strict'
import test, {type ExecutionContext} from 'ava'
import * as fc from 'fast-check'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {agendaItemInput} from '../../../support/modules/committee/meetings.ts'
import {
  absentFromItemInput,
  createProceedingsFormActions,
  type ProceedingsFields,
  proceedingsRowInput,
  readProceedingsDefaults,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'
import {getPropertyTestRunCount} from '../../../support/property-runs.ts'

const agenda = ['3', '3', '4', '4', '5'].map((part, index) => agendaItemInput({part, title: `เรื่อง ${index + 1}`}))
const positions = [...agenda.keys()]
const everybody = [0, 1, 2, 3, 4, 5]

/**
 * Indexes of the members who may be absent. Members 2, 3 and 4 always attend, so that the quorum holds and a presider
 * can be chosen.
 */
const mayMiss = [0, 1, 5]

const meetings = fc.record({
  order: fc.shuffledSubarray(positions, {minLength: 3}),
  typingOrder: fc.shuffledSubarray(positions, {minLength: positions.length}),
  absent: fc.subarray(mayMiss, {maxLength: 2}),
  lastMember: fc.constantFrom('stays', 'comesLate', 'leavesEarly'),
  isLastCutOff: fc.boolean(),
  items: fc.array(
    fc.record({
      outcome: fc.constantFrom('noted', 'resolved', 'show', 'by-name', 'deferred'),
      missing: fc.array(fc.constantFrom('there', 'there', 'out', 'kin'), {minLength: 2, maxLength: 2}),
      discussion: fc.constantFrom('', 'ที่ประชุมอภิปราย'),
    }),
    {minLength: agenda.length, maxLength: agenda.length},
  ),
})
type Meeting = typeof meetings extends fc.Arbitrary<infer Value> ? Value : never

/**
 * Lists what happened during each agenda item, in the order in which the items were discussed. The member at index 3
 * presides if the chair (index 0) and the vice-chair (index 1) are absent.
 */
function courseOf({order, absent, lastMember, isLastCutOff, items}: Meeting) {
  const came = everybody.filter((member) => !absent.includes(member))
  return order.map((position, turn) => {
    const {outcome = 'noted', missing = [], discussion = ''} = items[position] ?? {}
    const isLast = turn === order.length - 1
    const isFifthAway = lastMember === (turn === 0 ? 'comesLate' : isLast ? 'leavesEarly' : '')
    const out = came.filter((member) => missing[member] === 'out' || (member === 5 && isFifthAway))
    const recused = came.filter((member) => missing[member] === 'kin')
    const voters = came.filter((member) => !out.includes(member) && !recused.includes(member))
    const needsPresider = !voters.includes(0) && !voters.includes(1)
    return {
      position,
      outcome: isLast && isLastCutOff ? 'unfinished' : outcome,
      discussion,
      out,
      recused,
      voters,
      needsPresider,
    }
  })
}

async function recordLive(t: ExecutionContext, meeting: Meeting) {
  const office = await setUpMeetingWithManualClock(t, agenda, 0)
  const {members, items, at, post, member} = office
  const {absent, lastMember} = meeting
  const inRoom = new Set(
    everybody.filter((each) => !absent.includes(each) && !(each === 5 && lastMember === 'comesLate')),
  )
  for (const each of inRoom) await member('arrivals', each)
  const move = async (each: number, isThere: boolean) => {
    if (inRoom.has(each) === isThere || absent.includes(each)) return
    await member(isThere ? 'arrivals' : 'departures', each)
    inRoom[isThere ? 'add' : 'delete'](each)
  }
  if (absent.includes(0) && absent.includes(1)) await member('presider', 3)
  await post(`${office.meeting}/opening`)
  for (const [turn, {position, outcome, discussion, out, recused, voters, needsPresider}] of courseOf(
    meeting,
  ).entries()) {
    const item = items[position]
    at(`10:0${turn}`)
    // Move members in and out of the room as planned for this agenda item. If the meeting ends with the item
    // unfinished, those who left stay out.
    for (const each of mayMiss) await move(each, !out.includes(each))
    for (const each of recused)
      await post(`${item}/recusals`, {memberId: members[each]?.id, way: 'declared', ground: 'kin'})
    await post(`${item}/opening`)
    if (needsPresider) await member('presider', 3)
    if (discussion) await post(`${item}/discussion`, {discussion, was: ''})
    const choices = voters.map((each) => [`choice-${members[each]?.id}`, each === 4 ? 'against' : 'for'])
    const vote = {way: outcome === 'resolved' ? 'assent' : outcome, text: 'เห็นชอบ', for: '2', against: '1'}
    if (outcome === 'noted' || outcome === 'deferred') await post(`${item}/closing`, {as: outcome})
    else if (outcome !== 'unfinished') await post(`${item}/resolution`, {...vote, ...Object.fromEntries(choices)})
    if (outcome !== 'unfinished') for (const each of [0, 1]) await move(each, true)
  }
  at('11:45')
  for (const step of ['ending', 'minutes']) await post(`${office.meeting}/${step}`)
  return office
}

/** Records the meeting afterwards through the proceedings draft, entering the items one by one in random order. */
async function typeLater(t: ExecutionContext, meeting: Meeting) {
  const office = await setUpUnrecordedPastMeeting(t, agenda)
  const {secretary, members, items, post, record} = office
  const course = courseOf(meeting)
  const last = course.at(-1)
  const leftAt = `10:0${course.length - 1}`
  const saveDraft = async (typed: ProceedingsFields) =>
    post(`${office.meeting}/proceedings/draft`, {
      ...(await readProceedingsDefaults(secretary, office.meeting)),
      ...typed,
    })
  for (const position of meeting.typingOrder) {
    const item = items[position]
    const taken = course.find((each) => each.position === position)
    if (!taken) {
      await saveDraft(proceedingsRowInput(item, {outcome: 'skipped'}))
      continue
    }
    const {outcome, discussion, out, recused, needsPresider} = taken
    const isVoted = outcome === 'show' || outcome === 'by-name'
    const own = proceedingsRowInput(item, {
      ...{outcome: isVoted ? 'voted' : outcome, discussion, order: String(course.indexOf(taken) + 1), text: 'เห็นชอบ'},
      ...(isVoted && {way: outcome, for: '2', against: '1', opponents: [members[4]?.id ?? '']}),
      presider: needsPresider ? (members[3]?.id ?? '') : '',
    })
    const absences = [
      ...out.map((each) => absentFromItemInput(item, members[each], 'out')),
      ...recused.map((each) => absentFromItemInput(item, members[each], 'kin')),
    ]
    await saveDraft(Object.assign(own, ...absences))
  }
  const attendance = everybody.map((each) =>
    proceedingsRowInput(members[each]?.id, {
      attendance: meeting.absent.includes(each) ? 'absent' : 'room',
      arrived: each === 5 && meeting.lastMember === 'comesLate' ? '10.01' : '',
      left: last?.out.includes(each) && (each === 5 || last.outcome === 'unfinished') ? leftAt : '',
    }),
  )
  const presider = meeting.absent.includes(0) && meeting.absent.includes(1) ? members[3]?.id : ''
  await record(Object.assign({opened: '09.30', ended: '11.45', presider}, ...attendance))
  return office
}

const withoutIds = (document: unknown) =>
  JSON.parse(JSON.stringify(document, (key, value) => (/^(itemId|edit)$/.test(key) ? undefined : value)))

test('a meeting has the same minutes whether it was recorded live or typed later in any order', async (t) => {
  await fc.assert(
    fc.property(meetings, async (meeting) => {
      const live = await recordLive(t, meeting)
      const minutes = withoutIds(await live.minutes())
      // Submitting the page of a live meeting unchanged must not change its minutes.
      await createProceedingsFormActions(t, live).record({})
      assert.deepEqual(withoutIds(await live.minutes()), minutes)
      // On a database server, setting up the second office deletes the first one.
      const later = await typeLater(t, meeting)
      assert.deepEqual(withoutIds(await later.minutes()), minutes)
    }),
    {numRuns: getPropertyTestRunCount(8), endOnFailure: true},
  )
})
