import {firstDaysIn, type RecordSource} from '../platform/settings/index.ts'

export const centreRecords: RecordSource = {
  setting: 'records.centre',
  firstDays: (db) => firstDaysIn(db.selectFrom('matter'), 'receivedOn'),
}
