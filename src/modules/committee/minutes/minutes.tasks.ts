import type {RuleSubject} from '#core/rules'
import type {TaskLoader} from '#services/tasks'
import {isInquiryCommittee} from '../meeting/meeting.ts'
import {listHeldMeetings} from '../meeting/meeting-facts.store.ts'
import {minutesConfirmationRuleId, minutesFormRuleId} from '../meeting/resolving-forms.ts'
import {listSeatsOnDate} from '../meeting/seat.store.ts'
import {proceedingsPath} from '../proceedings/proceedings.ts'
import {listPendingAdoptions} from './adoption.store.ts'
import {listMinutesAwaitingAnswer, listMinutesAwaitingRemark, listUnnotedMinutesUpdates} from './minutes.store.ts'
import {minutesPath} from './minutes.ts'

const deadlineLabels: Record<string, string> = {
  [minutesFormRuleId]: 'minutes.task.complete',
  [minutesConfirmationRuleId]: 'minutes.task.confirm',
}

/** Words the deadlines for completing a meeting's minutes and for having them confirmed. */
export const wordMinutesDeadline: RuleSubject['deadlineTask'] = async ({ruleId, subjectId}, {db}) => {
  const key = deadlineLabels[ruleId]
  const [meeting] = await listHeldMeetings(db, {ids: [subjectId]})
  if (!meeting) return {}
  const {committeeName: committee, number, year} = meeting
  return {
    ...(key && {label: {key}}),
    about: {key: 'meeting.named', values: {committee, number, year}},
    unlisted: isInquiryCommittee(meeting),
  }
}

/** Gives the secretary a task for minutes that have unanswered remarks. */
export const unansweredRemarkTasks: TaskLoader = async ({db}, {ability}) => {
  return (await listMinutesAwaitingAnswer(db, ability)).map(({meetingId, ...values}) => ({
    label: {key: 'minutes.remarkTile'},
    about: {key: 'meeting.named', values},
    href: `${minutesPath(meetingId)}#remarks`,
  }))
}

/** Gives the secretary a task to correct and lock minutes that a later meeting has adopted. */
export const pendingAdoptionTasks: TaskLoader = async ({db}, {ability}) =>
  (await listPendingAdoptions(db, ability)).map((row) => ({
    label: {key: 'minutes.confirmation.left'},
    about: {key: 'meeting.named', values: {committee: row.committeeName, number: row.number, year: row.year}},
    href: proceedingsPath(row.meetingId),
    cameOn: row.heldOn,
    unlisted: isInquiryCommittee(row),
  }))

/** Tells the secretary that minutes which the members already have were updated from the meeting's records. */
export const updatedMinutesTasks: TaskLoader = async ({db}, {ability}) =>
  (await listUnnotedMinutesUpdates(db, ability)).map((row) => ({
    label: {key: 'minutes.task.updated'},
    about: {key: 'meeting.named', values: {committee: row.committeeName, number: row.number, year: row.year}},
    href: `${minutesPath(row.meetingId)}#updated`,
    unlisted: isInquiryCommittee(row),
  }))

/** Gives a member a task to review sent minutes, until the member has made a remark. */
export const minutesReviewTasks: TaskLoader = async ({db}, {ability, actor}) => {
  const {accountId} = actor
  const waiting = await listMinutesAwaitingRemark(db, ability, accountId)
  const seats = await Promise.all(waiting.map(({committeeId, heldOn}) => listSeatsOnDate(db, committeeId, heldOn)))
  return waiting.flatMap(({meetingId, committeeId: _, heldOn: __, ...values}, at) => {
    // Only people who were members on the meeting's date may make remarks.
    if (!seats[at]?.some((seat) => seat.accountId === accountId)) return []
    return [{label: {key: 'minutes.tile'}, about: {key: 'meeting.named', values}, href: minutesPath(meetingId)}]
  })
}
