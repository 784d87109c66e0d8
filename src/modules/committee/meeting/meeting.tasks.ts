import type {ReadTasks, Task} from '#services/tasks'
import {nextMeetings, repliesOf} from './meeting.store.ts'
import {isInquiry, meetingPath, roomPath} from './meeting.ts'
import {mayEdit} from './meeting-reading.ts'
import {seatsOn} from './seat.store.ts'

const looksAt = 5

/**
 * Lists the user's tasks for upcoming meetings. A member is asked to reply to the notice, and then gets a link to the
 * meeting until it is over. A secretary sees the upcoming meeting, and gets a link to the meeting room on its date.
 */
export const meetingTasks: ReadTasks = async ({db, clock}, {ability, actor}) => {
  const today = clock.today()
  const rows = (await nextMeetings(db, ability, today, looksAt)).filter(({state}) => state !== 'draft')
  const found = await Promise.all(
    rows.map((row) => Promise.all([seatsOn(db, row.committeeId, row.heldOn), repliesOf(db, row.id)])),
  )
  const tasks: Task[] = []
  for (const [at, row] of rows.entries()) {
    const [seats = [], replies = []] = found[at] ?? []
    const about = {key: 'meeting.tile.about', values: {committee: row.committeeName, day: row.heldOn}}
    const keeps = mayEdit(row, {ability})
    const unlisted = isInquiry(row)
    const isRunning = row.state === 'open' && row.heldOn === today
    if (row.heldOn === today && keeps)
      tasks.push({
        label: {key: 'meeting.tile.today'},
        about,
        kind: 'meeting',
        dueOn: today,
        hasCalendarEntry: true,
        href: roomPath(row.id),
        unlisted,
        isRunning,
      })
    const own = seats.find(({accountId}) => accountId === actor.accountId)
    if (!own?.counts && !(keeps ? row.heldOn > today : own && isRunning)) continue
    const reply = replies.find(({memberId}) => memberId === own?.id)
    const asks = own?.counts && row.state === 'called' && !reply
    const coming = reply && reply.answer !== 'attends' ? 'declined' : 'next'
    // After the notice is sent, only a postponement or a correction raises the meeting's version. So the version
    // identifies each rescheduling, even one by an hour.
    const latest = String(row.version).padStart(6, '0')
    tasks.push({
      label: {key: `meeting.tile.${asks ? 'answer' : coming}`},
      about,
      kind: coming === 'declined' && !isRunning ? 'standing' : 'meeting',
      dueOn: row.heldOn,
      hasCalendarEntry: true,
      href: `${meetingPath(row.id)}${asks ? '#reply' : isRunning ? '/now?to=item' : ''}`,
      isRunning,
      ...(asks ? {notice: 'meeting', latest, unlisted} : {tone: 'neutral', icon: 'calendar'}),
    })
  }
  return tasks
}
