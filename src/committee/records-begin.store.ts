import {firstDaysIn, type RecordSource} from '../platform/settings/index.ts'

export const meetingRecords: RecordSource = {
  setting: 'records.committee',
  firstDays: (db) => firstDaysIn(db.selectFrom('meeting'), 'heldOn'),
}
