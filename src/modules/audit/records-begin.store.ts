import {listEarliestDates, type RecordKeepingStartSource} from '#services/settings'

export const earliestAuditDatesSource: RecordKeepingStartSource = {
  setting: 'records.audit',
  firstDays: async (db) => [
    ...(await listEarliestDates(db.selectFrom('annualAuditPlan'), 'approvedOn')),
    ...(await listEarliestDates(db.selectFrom('engagement'), 'notifiedOn')),
  ],
}
