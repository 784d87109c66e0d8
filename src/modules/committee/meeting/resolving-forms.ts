// Finds the form on which a user can fix an unmet compliance rule about a meeting or its minutes.
import {can, type Reader} from '#core'
import type {FormToFixBreach, FormToFixBreachContext} from '#core/rules'
import {listPossibleMinutesConfirmationMeetings} from '../minutes/minutes.store.ts'
import {minutesCompletionPath, minutesPath, minutesSubject} from '../minutes/minutes.ts'
import {proceedingsPath} from '../proceedings/proceedings.ts'
import {isMeetingFromPaper, meetingPath, wasRecordedLiveAtMeeting} from './meeting.ts'
import {type HeldMeeting, listHeldMeetings, loadPresentOrExcusedMembers} from './meeting-facts.store.ts'
import {listSeatsOnDate} from './seat.store.ts'

export const minutesFormRuleId = 'prime-minister/minutes-form-11'
export const minutesConfirmationRuleId = 'prime-minister/minutes-confirmed-next-meeting'

async function completionForm(db: Reader, meeting: HeldMeeting, fact: string): Promise<FormToFixBreach> {
  const {id, minutesState} = meeting
  if (fact === 'minutesCompletedOn') return minutesCompletionPath(id)
  if (minutesState === 'confirmed') return null
  if (!wasRecordedLiveAtMeeting(meeting, meeting.endedAt)) return proceedingsPath(id)
  if (minutesState === null) return minutesCompletionPath(id)
  const accounted = (await loadPresentOrExcusedMembers(db, [id])).get(id)
  const absent = (await listSeatsOnDate(db, meeting.committeeId, meeting.heldOn)).find(
    (seat) => seat.counts && !accounted?.has(seat.id),
  )
  return absent ? `${meetingPath(id)}/members/${absent.id}/reply` : proceedingsPath(id)
}

/**
 * Returns the link to the next step in getting a meeting's minutes confirmed. Draft minutes link to their own page,
 * which has the button for sending them.
 */
async function confirmationForm(db: Reader, meeting: HeldMeeting): Promise<FormToFixBreach> {
  const {id, minutesState} = meeting
  if (minutesState === null) return minutesCompletionPath(id)
  if (minutesState === 'confirmed') return null
  if (minutesState !== 'sent') return `${minutesPath(id)}#page-actions`
  return (await listPossibleMinutesConfirmationMeetings(db, meeting)).length > 0
    ? `${minutesPath(id)}/confirmation`
    : {waitsFor: 'meeting'}
}

export async function findFormToFixMeetingBreach(
  id: string,
  fact: string,
  {deps: {db}, caller, ruleId}: FormToFixBreachContext,
): Promise<FormToFixBreach> {
  const [meeting] = await listHeldMeetings(db, {ids: [id]})
  if (!meeting || isMeetingFromPaper(meeting)) return null
  const isAllowed = can(caller.ability, 'edit', minutesSubject, {unitId: meeting.unitId})
  const offer = (form: FormToFixBreach) => (typeof form === 'string' ? {href: form, isAllowed} : form)
  switch (ruleId) {
    case minutesFormRuleId:
      return offer(await completionForm(db, meeting, fact))
    case minutesConfirmationRuleId:
      return offer(await confirmationForm(db, meeting))
    case 'prime-minister/electronic-meeting-controls':
      return `${meetingPath(id)}/controls`
    case 'administrative-procedure/quorum-half':
      return meeting.minutesState === 'confirmed' ? null : proceedingsPath(id)
    default:
      return null
  }
}
