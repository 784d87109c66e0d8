import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'

/**
 * Determines the date from which Mukda's personnel records cover the province, using the earliest orders drafted in
 * Mukda. Orders entered from paper are ignored, because an old order may have been entered for just one person's
 * history.
 */
export const personnelRecordsStartDateSource: RecordKeepingStartSource = {
  setting: 'records.personnel',
  firstDays: (db) => listEarliestDates(db.selectFrom('personnelOrder').where('origin', '=', 'own'), 'orderedOn'),
}
