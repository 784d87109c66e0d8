import {firstDaysIn, type RecordSource} from '#services/settings'

export const meetingRecords: RecordSource = {
  setting: 'records.committee',
  firstDays: (db) => firstDaysIn(db.selectFrom('meeting'), 'heldOn'),
}
