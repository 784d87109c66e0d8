// ใบลงชื่อผู้มาประชุม: the attendance sheet, with a line for each person called to the meeting.
import {translator} from '#core'
import {prependSpaceIfAbbreviated} from '../committee/committee.ts'
import type {MeetingReplyTable} from '../tables.ts'
import {buildMeetingHeading} from './agenda.paper.ts'
import type {MeetingRow} from './meeting.store.ts'
import {meetingPath} from './meeting.ts'
import type {Seat} from './seat.store.ts'

const thai = translator('th')

type AttendanceSheetData = {row: MeetingRow; seats: readonly Seat[]; replies: readonly MeetingReplyTable[]}

export function buildAttendanceSheet({row, seats, replies}: AttendanceSheetData) {
  const substituteOf = (seat: Seat) => replies.find(({memberId}) => memberId === seat.id)?.substitute ?? null
  const seatList = (heading: string, own: Seat[]) => ({
    heading,
    items: own.map((seat, at) => {
      const substitute = substituteOf(seat)
      return {
        place: at + 1,
        name: substitute ? `${substitute} แทน ${seat.name}` : seat.name,
        capacity: thai(`committee.capacity.${seat.capacity}`),
      }
    }),
  })
  return {
    title: `ใบลงชื่อผู้มาประชุม${prependSpaceIfAbbreviated(row.committeeName)}`,
    crumbs: [],
    back: meetingPath(row.id),
    ...buildMeetingHeading(row),
    groups: [
      seatList(
        'ผู้มาประชุม',
        seats.filter(({counts}) => counts),
      ),
      seatList(
        'ผู้เข้าร่วมประชุม',
        seats.filter(({counts}) => !counts),
      ),
    ].filter(({items}) => items.length > 0),
  }
}
