// Validates the proceedings form of a meeting for contradictions.
import {type Problem, pluckIds, Refusal} from '#lib'
import {field} from '#web'
import {buildFieldError} from '#web/fields'
import {isRecusalActive} from '../agenda/recusal.ts'
import {validateMeetingPlace} from '../meeting/meeting.actions.ts'
import {mayChallengedMemberStay} from '../meeting/procedure.ts'
import {buildVoteDecision} from '../resolution/decision.ts'
import {findPresider, getAttendanceAtTime, listParticipants} from '../room/sitting.ts'
import {listItemIdsInStatedOrder} from './missed-items.ts'
import type {ProceedingsAttendanceInput, ProceedingsInput, ProceedingsMeetingInput} from './proceedings.fields.ts'
import type {Proceedings} from './proceedings.store.ts'
import {hasResolution, wasItemConsidered} from './proceedings.ts'
import {
  type InterpretedProceedingsForm,
  type InterpretedProceedingsItem,
  interpretProceedingsForm,
} from './stated-meeting.ts'

/** Whether all fields of a row were parsed. A field that failed parsing is undefined, and already has its own error. */
const isComplete = (row: object) => !Object.values(row).includes(undefined)

/**
 * Converts a `Refusal` into errors on one item's fields. A refusal that names no field is shown at the item's outcome.
 */
export function toItemFieldProblems(itemId: string, error: unknown): Problem[] {
  if (!(error instanceof Refusal) || (error.kind !== 'invalid' && error.kind !== 'conflict')) throw error
  const problems = error.problems.length > 0 ? error.problems : [{field: 'outcome', message: error.reason}]
  return problems.map((problem) => ({...problem, field: field.rowField(problem.field, itemId)}))
}

function validateTimesAndPlace({opened, ended, place, electronic}: Partial<ProceedingsMeetingInput>): Problem[] {
  return [
    ...(opened && ended && ended <= opened ? [buildFieldError('ended', 'correction.problem.endsBefore')] : []),
    ...(place === undefined ? [] : validateMeetingPlace({place, electronic: electronic ?? false})),
  ]
}

function validateAttendance(
  member: ProceedingsAttendanceInput,
  {ended, electronic}: Partial<ProceedingsMeetingInput>,
  itemOrder: readonly string[],
): Problem[] {
  const {key, attendance, arrived, left, firstItem, lastItem} = member
  const at = (name: string, problem: string) =>
    buildFieldError(field.rowField(name, key), `proceedings.problem.${problem}`)
  if (attendance === 'absent') return []
  return [
    ...(attendance === 'online' && !electronic ? [at('attendance', 'notElectronic')] : []),
    ...(arrived && ended && arrived > ended ? [at('arrived', 'afterEnd')] : []),
    ...(left && ended && left > ended ? [at('left', 'afterEnd')] : []),
    ...(arrived && left && left < arrived ? [at('left', 'beforeArrival')] : []),
    ...(firstItem && arrived === null ? [at('arrived', 'timeNeeded')] : []),
    ...(lastItem && left === null ? [at('left', 'timeNeeded')] : []),
    ...(firstItem && lastItem && itemOrder.indexOf(lastItem) < itemOrder.indexOf(firstItem)
      ? [at('lastItem', 'beforeFirstItem')]
      : []),
  ]
}

function validatePresider({meeting, room, hours, hasFailed}: InterpretedProceedingsForm): Problem[] {
  if (!meeting || hasFailed) return []
  if (meeting.presider && !room.stays.some(({memberId}) => memberId === meeting.presider))
    return [buildFieldError('presider', 'proceedings.problem.presiderAbsent')]
  const presider = findPresider(listParticipants(getAttendanceAtTime(room, hours.openedAt), []), {
    presiderId: meeting.presider,
  })
  return presider ? [] : [buildFieldError('presider', 'proceedings.problem.noPresider')]
}

function validateVoters(
  {item, statement, participants, vote}: InterpretedProceedingsItem,
  proceedings: Proceedings,
): Problem[] {
  if (vote.way !== 'by-name') return []
  const {opponents, abstainers} = statement
  const nameOf = (id: string) => proceedings.seats.find((seat) => seat.id === id)?.name ?? ''
  const at = (name: string, key: string, id: string) =>
    buildFieldError(field.rowField(name, item.id), key, {name: nameOf(id)})
  const strangers = (name: string, ids: readonly string[]) =>
    ids.filter((id) => !pluckIds(participants).includes(id)).map((id) => at(name, 'resolution.problem.tookNoPart', id))
  return [
    ...strangers('opponents', opponents),
    ...strangers('abstainers', abstainers),
    ...abstainers
      .filter((id) => opponents.includes(id))
      .map((id) => at('abstainers', 'proceedings.problem.votedTwice', id)),
  ]
}

/**
 * Validates the secret ballots on whether members whose impartiality was challenged may stay. A ballot that is already
 * stored is not validated again, because the member may have left the room after the ballot.
 */
function validateChallenges(
  {item, challenges, participants}: InterpretedProceedingsItem,
  {recusals}: Proceedings,
): Problem[] {
  return challenges.flatMap(({key, seat, challengeGround, keepVotesFor: votes, unchallenged, recorded}, index) => {
    const at = (name: string, message: string, values = {}) => [
      buildFieldError(field.rowField(name, key), message, values),
    ]
    if (seat && challenges.slice(0, index).some(({challenged}) => challenged === seat.id))
      return at('challenged', 'proceedings.problem.challengedTwice')
    if (recorded) return []
    if (!seat || challengeGround === null || votes === null)
      return [
        ...(seat ? [] : at('challenged', 'form.required')),
        ...(challengeGround === null ? at('challengeGround', 'form.required') : []),
        ...(votes === null ? at('keepVotesFor', 'form.required') : []),
      ]
    if (!pluckIds(participants).includes(seat.id)) return at('challenged', 'proceedings.problem.presiderAway')
    const own = recusals.filter((each) => each.itemId === item.id && each.memberId === seat.id && isRecusalActive(each))
    if (own.some(({way, ground}) => way === 'found' && ground === 'party'))
      return at('challenged', 'room.problem.concernsHim', {name: seat.name})
    const present = participants.length - 1
    if (votes > present) return at('keepVotesFor', 'room.problem.moreVotesThanMembers', {votes, present})
    if (mayChallengedMemberStay(votes, unchallenged)) return []
    return at('keepVotesFor', 'proceedings.problem.ballotLost', {unchallenged})
  })
}

/**
 * Validates what was entered for one agenda item. `hasPresider` is false if the meeting as a whole has no valid
 * presiding member. That error is reported once for the meeting, so it is not repeated here.
 */
function validateItem(stated: InterpretedProceedingsItem, proceedings: Proceedings, hasPresider: boolean): Problem[] {
  const {item, statement, participants, presider, vote} = stated
  const at = (name: string, key: string) => buildFieldError(field.rowField(name, item.id), key)
  if (!wasItemConsidered(statement.outcome))
    return statement.discussion === null ? [] : [at('outcome', 'proceedings.problem.wasDiscussed')]
  if (participants.length === 0) return [at('outcome', 'proceedings.problem.nobodyTookPart')]
  const problems = validateChallenges(stated, proceedings)
  if (statement.presider !== null && statement.presider !== presider?.id)
    problems.push(at('presider', presider ? 'room.problem.chairThere' : 'proceedings.problem.presiderAway'))
  else if (!presider && hasPresider && hasResolution(statement.outcome))
    problems.push(at('presider', 'proceedings.problem.noItemPresider'))
  if (!hasResolution(statement.outcome)) return problems
  try {
    buildVoteDecision(item, vote, pluckIds(participants))
  } catch (error) {
    problems.push(...toItemFieldProblems(item.id, error))
  }
  return [...problems, ...validateVoters(stated, proceedings)]
}

/** Validates the proceedings form, and returns every problem that can be found even while other fields are invalid. */
export function validateProceedings(input: Partial<ProceedingsInput>, proceedings: Proceedings): Problem[] {
  const {meeting: meetings = [], members = [], items = [], away = [], challenges = []} = input
  const [meeting] = meetings
  const itemOrder = listItemIdsInStatedOrder(proceedings, items)
  const problems = meeting
    ? [...validateTimesAndPlace(meeting), ...members.flatMap((each) => validateAttendance(each, meeting, itemOrder))]
    : []
  for (const {key, answer} of input.confirmsMinutes ? (input.answers ?? []) : [])
    if (answer === null) problems.push(buildFieldError(field.rowField('answer', key), 'form.required'))
  // Checking votes requires complete attendance. It does not require the times, so invalid times are replaced by
  // placeholders.
  if (members.some(({attendance}) => !attendance)) return problems
  const hasHours = !meeting || (Boolean(meeting.opened) && meeting.ended > meeting.opened)
  const stated = interpretProceedingsForm(proceedings, {
    meeting: meetings.map((each) => (hasHours ? each : {...each, opened: '00:00', ended: '23:59'})),
    members,
    items: items.filter(isComplete),
    itemTexts: [],
    minutesTexts: [],
    away,
    challenges: challenges.filter(isComplete),
    reason: null,
    answers: [],
    confirmsMinutes: false,
  })
  const aboutPresider = hasHours ? validatePresider(stated) : []
  const aboutItems = stated.items.flatMap((each) => validateItem(each, proceedings, aboutPresider.length === 0))
  return [...problems, ...aboutPresider, ...aboutItems]
}
