import {firstDaysIn, type RecordSource} from '#services/settings'

/** Orders that were copied from paper reach back as far as one person's file, and no further. */
export const personnelRecords: RecordSource = {
  setting: 'records.personnel',
  firstDays: (db) => firstDaysIn(db.selectFrom('personnelOrder').where('origin', '=', 'own'), 'orderedOn'),
}
