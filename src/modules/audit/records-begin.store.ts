import {listEarliestDates, type RecordSource} from '#services/settings'

export const auditRecordsStartSource: RecordSource = {
  setting: 'records.audit',
  firstDays: async (db) => [
    ...(await listEarliestDates(db.selectFrom('annualAuditPlan'), 'approvedOn')),
    ...(await listEarliestDates(db.selectFrom('engagement'), 'notifiedOn')),
  ],
}
