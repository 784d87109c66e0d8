import {listEarliestDates, type RecordSource} from '#services/settings'

/**
 * Determines when the personnel records begin, from the province's own orders. Orders copied from paper are ignored,
 * because they extend only one person's history.
 */
export const personnelRecords: RecordSource = {
  setting: 'records.personnel',
  firstDays: (db) => listEarliestDates(db.selectFrom('personnelOrder').where('origin', '=', 'own'), 'orderedOn'),
}
