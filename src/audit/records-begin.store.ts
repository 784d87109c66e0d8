import {firstDaysIn, type RecordSource} from '../platform/settings/index.ts'

export const auditRecords: RecordSource = {
  setting: 'records.audit',
  firstDays: async (db) => [
    ...(await firstDaysIn(db.selectFrom('annualAuditPlan'), 'approvedOn')),
    ...(await firstDaysIn(db.selectFrom('engagement'), 'notifiedOn')),
  ],
}
