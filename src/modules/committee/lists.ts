import type {List} from '#services/lists'
import {assignmentList} from './assignment/assignment.list.ts'
import {attendanceList} from './attendance/attendance.list.ts'
import {committeeList} from './committee/committee.list.ts'
import {seatList} from './committee/seat.list.ts'
import {meetingList} from './meeting/meeting.list.ts'
import {offerList} from './offer/offer.list.ts'
import {oversightProjectList} from './oversight/oversight.list.ts'
import {resolutionList} from './register/resolution.list.ts'
import {resolutionTaskList} from './register/task.list.ts'

export const lists: List[] = [
  committeeList,
  seatList,
  meetingList,
  attendanceList,
  resolutionList,
  resolutionTaskList,
  assignmentList,
  offerList,
  oversightProjectList,
]
