// The release email, which notifies an invited member whose seat ends before the meeting that they need not attend.
import {type Deps, type Reader, translator} from '#core'
import {deliveriesOf, dispatchPath, type Outgoing} from '#services/dispatch'
import {hasMail} from '#services/mail'
import type {ReadTasks, Task} from '#services/tasks'
import {personOf} from '../agenda/recusal.ts'
import {documentHead} from './agenda.paper.ts'
import {meetingEntry} from './meeting.calendar.ts'
import type {MeetingRow} from './meeting.store.ts'
import {isInquiry, meetingPath, meetingSubject} from './meeting.ts'
import {meetingName} from './meeting-reading.ts'
import {mailsOfComingMeetings, seatsOn} from './seat.store.ts'

export const releasePaper = 'release'

const thai = translator('th')

type Leaver = {name: string; accountId: string | null}

const mailsOf = (db: Reader, id: string) => deliveriesOf(db, {subject: meetingSubject, id})

/**
 * Lists the people who had a seat when the notice was sent, or were emailed the invitation, but have no seat on the
 * meeting's date.
 */
export async function leaversOf(db: Reader, {id, committeeId, noticeSentOn, heldOn}: MeetingRow): Promise<Leaver[]> {
  if (noticeSentOn === null) return []
  const seats = await seatsOn(db, committeeId, heldOn)
  const called = (await seatsOn(db, committeeId, noticeSentOn)).filter(
    (before) => !seats.some((seat) => personOf(seat) === personOf(before)),
  )
  const mailed = (await mailsOf(db, id)).flatMap(({paper, state, accountId, recipient: name}) =>
    paper === 'invitation' && state !== 'withdrawn' && accountId !== null ? [{name, accountId}] : [],
  )
  // A member without an active account can be matched to a later term, or to an email, only by name.
  const gone = [...called, ...mailed].filter(
    ({name, accountId}) => !seats.some((seat) => seat.name === name || (accountId && seat.accountId === accountId)),
  )
  return [...new Map(gone.map(({name, accountId}) => [accountId ?? name, {name, accountId}])).values()]
}

/**
 * Builds the meeting's calendar entry for an email. Calendar apps accept an update only if its sequence number is
 * higher, and the meeting's version does not change when a seat does. So each release email adds two: one for itself,
 * and one for an invitation that may follow.
 */
export async function mailedEntry(db: Reader, id: string) {
  const entry = await meetingEntry(db, id)
  const releases = (await mailsOf(db, id)).filter(({paper}) => paper === releasePaper).length
  return entry && {...entry, sequence: (entry.sequence ?? 0) + 2 * releases}
}

/**
 * Builds the email that tells former members they need not attend, or null if there are none. It contains no more than
 * the calendar entry they already have, so their permissions are not checked.
 */
export async function releaseOf({db}: Deps, row: MeetingRow): Promise<Outgoing | null> {
  if (row.state !== 'called' && row.state !== 'cancelled') return null
  const leavers = await leaversOf(db, row)
  if (leavers.length === 0) return null
  const label = thai('seatEnd.paper')
  return {
    name: releasePaper,
    label,
    edition: 1,
    unitId: row.unitId,
    back: meetingPath(row.id),
    help: 'seatEnd.help',
    recipients: async () => leavers,
    async contentFor() {
      const entry = await mailedEntry(db, row.id)
      if (!entry) return null
      const {note: _, ...bare} = entry
      return {
        subject: isInquiry(row) ? label : `${label} ${meetingName(row, thai)}`,
        text: `${documentHead(row).when}\n${thai('seatEnd.text')}`,
        enclosures: [],
        entry: {...bare, status: 'cancelled', sequence: entry.sequence + 1},
        discreet: isInquiry(row),
      }
    },
  }
}

/**
 * Lists tasks that ask the secretary to tell a former member not to attend, or to resend the invitation if that
 * member's seat was restored afterwards.
 */
export const leaverTasks: ReadTasks = async (deps, {ability}) => {
  if (!hasMail(deps)) return []
  const mails = await mailsOfComingMeetings(deps.db, ability, deps.clock.today())
  const tasks: Task[] = []
  for (const [id, own] of Map.groupBy(mails, (mail) => mail.id)) {
    const [row] = own
    if (!row) continue
    const {committee, number, year} = row
    const seated = new Set((await seatsOn(deps.db, row.committeeId, row.heldOn)).map(({accountId}) => accountId))
    const last = new Map(own.map(({accountId, paper}) => [accountId, paper]))
    const due = [...last].flatMap(([accountId, paper]) => {
      if (paper === releasePaper) return seated.has(accountId) && row.state === 'called' ? ['invitation'] : []
      return paper === 'invitation' && !seated.has(accountId) ? [releasePaper] : []
    })
    for (const paper of new Set(due))
      tasks.push({
        label: {key: `seatEnd.task.${paper}`},
        about: {key: 'meeting.named', values: {committee, number, year}},
        href: dispatchPath({subject: meetingSubject, id}, paper),
        unlisted: isInquiry(row),
      })
  }
  return tasks
}
