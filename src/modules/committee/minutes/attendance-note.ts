// A late arrival or an early departure is stated once, in the minutes' attendance list. A temporary absence is noted
// under the agenda item that the member missed.
import {translator} from '#core'
import {bangkokDateTime} from '#thai'
import type {FullMeetingData} from '../meeting/meeting-file.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {
  attendanceDuringItem,
  listParticipants,
  sortByDiscussionOrder,
  summarizeMemberAttendance,
} from '../room/sitting.ts'

/** Formats a timestamp as official documents write the time: 09.30 น. */
export const formatOfficialTime = (instant: string): string =>
  `${bangkokDateTime(instant).slice(11).replace(':', '.')} น.`

/** Finds the items that a member missed by arriving late or by leaving early, and the first and last item attended. */
function findAttendanceSpan(file: FullMeetingData, seat: Seat) {
  const {row, stays, items} = file
  const attendance = summarizeMemberAttendance(stays, seat.id, row)
  const taken = seat.counts ? sortByDiscussionOrder(items).filter(({state}) => state !== 'withdrawn') : []
  const attended = taken.filter((item) => {
    const room = attendanceDuringItem(file, {...item, closedAt: item.closedAt ?? row.endedAt})
    return listParticipants(room, []).some(({id}) => id === seat.id)
  })
  const first = attended[0]
  const last = attended.at(-1)
  const before = attendance.cameLateAt ? taken.slice(0, first && taken.indexOf(first)) : []
  const after = attendance.leftEarlyAt ? taken.slice(last ? taken.indexOf(last) + 1 : 0) : []
  return {...attendance, first, last, before, after}
}

/** Lists the items for which the attendance list already says that the member was not there. */
export function listItemsOutsideAttendance(file: FullMeetingData, seat: Seat) {
  const {before, after} = findAttendanceSpan(file, seat)
  return [...before, ...after]
}

/** Builds the note in the attendance list that a member attended online, arrived late or left early. */
export function buildAttendanceNote(file: FullMeetingData, seat: Seat): string {
  const {row, numbers} = file
  const when = (at: string) =>
    at <= (row.openedAt ?? '') ? 'ก่อนเริ่มประชุม' : row.hours ? 'ระหว่างการประชุม' : `เวลา ${formatOfficialTime(at)}`
  const {isOnline, cameLateAt, leftEarlyAt, first, last, before, after} = findAttendanceSpan(file, seat)
  return [
    isOnline && translator('th')('meeting.online'),
    cameLateAt && `เข้าห้องประชุม${when(cameLateAt)}`,
    first && before.length > 0 && `ตั้งแต่เรื่องที่ ${numbers.get(first.id)}`,
    leftEarlyAt && `ออกจากห้องประชุม${when(leftEarlyAt)}`,
    last && after.length > 0 && `หลังจบเรื่องที่ ${numbers.get(last.id)}`,
    !first && before.length + after.length > 0 && 'ไม่ได้ร่วมพิจารณาเรื่องใด',
  ]
    .filter(Boolean)
    .join(' ')
}
