// The release email, which notifies an invited member whose seat ends before the meeting that they need not attend.
import {type Deps, type Reader, translator} from '#core'
import {dispatchPath, listRecordDeliveries, type OutgoingDocument} from '#services/dispatch'
import {isMailEnabled} from '#services/mail'
import type {Task, TaskLoader} from '#services/tasks'
import {getSeatHolderPersonId} from '../agenda/recusal.ts'
import {buildMeetingHeading} from './agenda.paper.ts'
import {findMeetingCalendarEntry} from './meeting.calendar.ts'
import type {MeetingRow} from './meeting.store.ts'
import {isInquiryCommittee, meetingPath, meetingSubject} from './meeting.ts'
import {formatMeetingName} from './meeting-reading.ts'
import {listSeatsOnDate, listUpcomingMeetingMails} from './seat.store.ts'

export const invitationWithdrawnMailName = 'release'

const thai = translator('th')

type Leaver = {name: string; accountId: string | null}

const listMeetingMails = (db: Reader, id: string) => listRecordDeliveries(db, {subject: meetingSubject, id})

/**
 * Lists the people who had a seat when the notice was sent, or were emailed the invitation, but have no seat on the
 * meeting's date.
 */
export async function listDepartedInvitees(
  db: Reader,
  {id, committeeId, noticeSentOn, heldOn}: MeetingRow,
): Promise<Leaver[]> {
  if (noticeSentOn === null) return []
  const seats = await listSeatsOnDate(db, committeeId, heldOn)
  const called = (await listSeatsOnDate(db, committeeId, noticeSentOn)).filter(
    (before) => !seats.some((seat) => getSeatHolderPersonId(seat) === getSeatHolderPersonId(before)),
  )
  const mailed = (await listMeetingMails(db, id)).flatMap(({paper, state, accountId, recipient: name}) =>
    paper === 'invitation' && state !== 'withdrawn' && accountId !== null ? [{name, accountId}] : [],
  )
  // Find the invited people who no longer have a seat. Match by name as well as by account. A member without an active
  // account can be recognised only by name, for example after their term is renewed.
  const gone = [...called, ...mailed].filter(
    ({name, accountId}) => !seats.some((seat) => seat.name === name || (accountId && seat.accountId === accountId)),
  )
  return [...new Map(gone.map(({name, accountId}) => [accountId ?? name, {name, accountId}])).values()]
}

/**
 * Builds the calendar entry that is attached to emails about a meeting. Calendar apps ignore an update unless its
 * sequence number has increased. That number is based on the meeting's version, which stays the same when a member
 * leaves the committee. So add two for each email that withdrew an invitation: one for the withdrawal, and one for a
 * possible new invitation.
 */
export async function buildMailCalendarEntry(db: Reader, id: string) {
  const entry = await findMeetingCalendarEntry(db, id)
  const releases = (await listMeetingMails(db, id)).filter(({paper}) => paper === invitationWithdrawnMailName).length
  return entry && {...entry, sequence: (entry.sequence ?? 0) + 2 * releases}
}

/**
 * Builds the email that tells former members they need not attend, or null if there are none. It contains no more than
 * the calendar entry they already have, so their permissions are not checked.
 */
export async function buildInvitationWithdrawnMail({db}: Deps, row: MeetingRow): Promise<OutgoingDocument | null> {
  if (row.state !== 'called' && row.state !== 'cancelled') return null
  const leavers = await listDepartedInvitees(db, row)
  if (leavers.length === 0) return null
  const label = thai('seatEnd.paper')
  return {
    name: invitationWithdrawnMailName,
    label,
    edition: 1,
    unitId: row.unitId,
    back: meetingPath(row.id),
    help: 'seatEnd.help',
    recipients: async () => leavers,
    async contentFor() {
      const entry = await buildMailCalendarEntry(db, row.id)
      if (!entry) return null
      const {note: _, ...bare} = entry
      return {
        subject: isInquiryCommittee(row) ? label : `${label} ${formatMeetingName(row, thai)}`,
        text: `${buildMeetingHeading(row).when}\n${thai('seatEnd.text')}`,
        enclosures: [],
        entry: {...bare, status: 'cancelled', sequence: entry.sequence + 1},
        discreet: isInquiryCommittee(row),
      }
    },
  }
}

/**
 * Lists tasks that ask the secretary to tell a former member not to attend, or to resend the invitation if that
 * member's seat was restored afterwards.
 */
export const loadFormerMemberNoticeTasks: TaskLoader = async (deps, {ability}) => {
  if (!isMailEnabled(deps)) return []
  const mails = await listUpcomingMeetingMails(deps.db, ability, deps.clock.today())
  const tasks: Task[] = []
  for (const [id, own] of Map.groupBy(mails, (mail) => mail.id)) {
    const [row] = own
    if (!row) continue
    const {committee, number, year} = row
    const seated = new Set(
      (await listSeatsOnDate(deps.db, row.committeeId, row.heldOn)).map(({accountId}) => accountId),
    )
    const last = new Map(own.map(({accountId, paper}) => [accountId, paper]))
    const due = [...last].flatMap(([accountId, paper]) => {
      if (paper === invitationWithdrawnMailName)
        return seated.has(accountId) && row.state === 'called' ? ['invitation'] : []
      return paper === 'invitation' && !seated.has(accountId) ? [invitationWithdrawnMailName] : []
    })
    for (const paper of new Set(due))
      tasks.push({
        label: {key: `seatEnd.task.${paper}`},
        about: {key: 'meeting.named', values: {committee, number, year}},
        href: dispatchPath({subject: meetingSubject, id}, paper),
        unlisted: isInquiryCommittee(row),
      })
  }
  return tasks
}
