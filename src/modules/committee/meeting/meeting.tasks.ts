import type {Task, TaskLoader} from '#services/tasks'
import {listMeetingReplies, listUpcomingMeetings} from './meeting.store.ts'
import {isInquiryCommittee, meetingPath, meetingRoomPath} from './meeting.ts'
import {canEditMeeting} from './meeting-reading.ts'
import {listSeatsOnDate} from './seat.store.ts'

const maxUpcomingMeetings = 5

/**
 * Lists the user's tasks for upcoming meetings. A member is asked to reply to the notice, and then gets a link to the
 * meeting until it is over. A secretary sees the upcoming meeting, and gets a link to the meeting room on its date.
 */
export const meetingTasks: TaskLoader = async ({db, clock}, {ability, actor}) => {
  const today = clock.today()
  const rows = (await listUpcomingMeetings(db, ability, today, maxUpcomingMeetings)).filter(
    ({state}) => state !== 'draft',
  )
  const found = await Promise.all(
    rows.map((row) => Promise.all([listSeatsOnDate(db, row.committeeId, row.heldOn), listMeetingReplies(db, row.id)])),
  )
  const tasks: Task[] = []
  for (const [at, row] of rows.entries()) {
    const [seats = [], replies = []] = found[at] ?? []
    const about = {key: 'meeting.tile.about', values: {committee: row.committeeName, day: row.heldOn}}
    const canEdit = canEditMeeting(row, {ability})
    const unlisted = isInquiryCommittee(row)
    const isRunning = row.state === 'open' && row.heldOn === today
    if (row.heldOn === today && canEdit)
      tasks.push({
        label: {key: 'meeting.tile.today'},
        about,
        kind: 'meeting',
        dueOn: today,
        hasCalendarEntry: true,
        href: meetingRoomPath(row.id),
        unlisted,
        isRunning,
      })
    const own = seats.find(({accountId}) => accountId === actor.accountId)
    if (!own?.counts && !(canEdit ? row.heldOn > today : own && isRunning)) continue
    const reply = replies.find(({memberId}) => memberId === own?.id)
    const needsReply = own?.counts && row.state === 'called' && !reply
    const coming = reply && reply.answer !== 'attends' ? 'declined' : 'next'
    // `latest` must change whenever the meeting is rescheduled, even by only an hour, so it uses the row's version
    // number. After the meeting notice is sent, only a postponement or a correction increments that number.
    const latest = String(row.version).padStart(6, '0')
    tasks.push({
      label: {key: `meeting.tile.${needsReply ? 'answer' : coming}`},
      about,
      kind: coming === 'declined' && !isRunning ? 'standing' : 'meeting',
      dueOn: row.heldOn,
      hasCalendarEntry: true,
      href: `${meetingPath(row.id)}${needsReply ? '#reply' : isRunning ? '/now?to=item' : ''}`,
      isRunning,
      ...(needsReply ? {notice: 'meeting', latest, unlisted} : {tone: 'neutral'}),
    })
  }
  return tasks
}
