// The compliance duties on how often a committee must meet. Periods that start before the office's records begin are
// not checked.
import type {Reader} from '#core'
import type {FormToFixBreachContext} from '#core/rules'
import {type DutyPeriodData, defineCalendarDuty} from '#modules/compliance'
import {committeesPath} from './committee/committee.ts'
import {meetingsPath, pastMeetingPath} from './meeting/meeting.ts'

const facts = {
  periodEndsOn: {type: 'date', plan: true, label: {th: 'วันสิ้นรอบ', en: 'last day of the period'}},
  meetingsHeld: {type: 'int', ofEntries: true, label: {th: 'จำนวนครั้งที่ประชุม', en: 'meetings held'}},
} as const

const meetingDutyBase = {
  record: 'Committee',
  action: 'edit',
  keeper: 'committee-secretary',
  hears: ['Meeting'],
  rows: (db: Reader, id: string) =>
    db
      .selectFrom('meeting')
      .select(['id', 'heldOn as day'])
      .where('committeeId', '=', id)
      .where('state', 'in', ['open', 'ended'])
      .execute(),
  facts({startsOn, endsOn, beginsOn, rows, day}: DutyPeriodData<{id: string; day: string}>) {
    const meetings = rows.filter((row) => startsOn <= row.day && row.day <= endsOn && row.day <= day)
    return startsOn < beginsOn ? null : {periodEndsOn: endsOn, meetingsHeld: meetings.length}
  },
  href: () => committeesPath,
  // Once the period in which the committee had to meet is over, planning a new meeting cannot fix the breach. The user
  // is sent instead to the form for entering a meeting that was held but never recorded.
  form: ({endsOn}: {endsOn: string}, _fact: string, {deps}: FormToFixBreachContext) =>
    endsOn < deps.clock.today() ? pastMeetingPath : `${meetingsPath}/new`,
} as const

export const calendarDuties = [
  defineCalendarDuty({
    ...meetingDutyBase,
    rule: 'comptroller-general/audit-committee-meets',
    months: 3,
    owedBy: {committee: 'audit'},
    subject: {name: 'committee-quarter', label: {th: 'การประชุมรายไตรมาส', en: 'meetings of a quarter'}, facts},
    task: 'calendarDuty.task.auditCommittee',
  }),
  defineCalendarDuty({
    ...meetingDutyBase,
    rule: 'prime-minister/good-governance-meets',
    owedBy: {committee: 'good-governance'},
    subject: {name: 'committee-year', label: {th: 'การประชุมในรอบปี', en: 'meetings of a year'}, facts},
    task: 'calendarDuty.task.goodGovernance',
  }),
]
