// Somebody who was called to a meeting and has no seat on its day any more is told that he need not come.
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

/** Those who had a seat when the notice went out, or were mailed the invitation, and have none on the meeting's day. */
export async function leaversOf(db: Reader, {id, committeeId, noticeSentOn, heldOn}: MeetingRow): Promise<Leaver[]> {
  if (noticeSentOn === null) return []
  const seats = await seatsOn(db, committeeId, heldOn)
  const called = (await seatsOn(db, committeeId, noticeSentOn)).filter(
    (before) => !seats.some((seat) => personOf(seat) === personOf(before)),
  )
  const mailed = (await mailsOf(db, id)).flatMap(({paper, state, accountId, recipient: name}) =>
    paper === 'invitation' && state !== 'withdrawn' && accountId !== null ? [{name, accountId}] : [],
  )
  // a member without an open account is known in his next term, and in a mail, only by his name
  const gone = [...called, ...mailed].filter(
    ({name, accountId}) => !seats.some((seat) => seat.name === name || (accountId && seat.accountId === accountId)),
  )
  return [...new Map(gone.map(({name, accountId}) => [accountId ?? name, {name, accountId}])).values()]
}

/**
 * The meeting's entry for a mail. A calendar obeys only a higher sequence than it has, and the meeting's version does
 * not change with a seat. So each release counts two: one for itself, one for an invitation that may follow it.
 */
export async function mailedEntry(db: Reader, id: string) {
  const entry = await meetingEntry(db, id)
  const releases = (await mailsOf(db, id)).filter(({paper}) => paper === releasePaper).length
  return entry && {...entry, sequence: (entry.sequence ?? 0) + 2 * releases}
}

/** It holds no more than the calendar entry that he has already, so it needs no permission of his. */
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

/** Asks the secretary to send the release, or the invitation again if a seat's end was taken back after it. */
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
