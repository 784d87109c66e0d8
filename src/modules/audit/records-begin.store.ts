import {firstDaysIn, type RecordSource} from '#services/settings'

export const auditRecords: RecordSource = {
  setting: 'records.audit',
  firstDays: async (db) => [
    ...(await firstDaysIn(db.selectFrom('annualAuditPlan'), 'approvedOn')),
    ...(await firstDaysIn(db.selectFrom('engagement'), 'notifiedOn')),
  ],
}
