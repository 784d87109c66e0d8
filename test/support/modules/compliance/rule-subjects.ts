import type {Deps} from '#core'
import {newId} from '#lib'
import type {EngagementTable} from '#modules/audit/fieldwork/engagement/tables.ts'
import type {FindingTable} from '#modules/audit/follow-up/finding/tables.ts'
import type {AuditRecordMetadataColumns} from '#modules/audit/tables.ts'

export const testRecordedByColumns: AuditRecordMetadataColumns = {
  recordedAt: '2026-10-01T02:00:00.000Z',
  recordedByName: 'ผู้ทดสอบ',
}

/** The audit unit, its province, and the audited agency. */
export type AuditUnitIds = {unitId: string; provinceId: string; agencyId: string}

let lastNumber = 0

/** Inserts an engagement, by default in fieldwork, and returns its id. */
export async function insertTestEngagement(
  deps: Deps,
  place: AuditUnitIds,
  own: Partial<EngagementTable> = {},
): Promise<string> {
  const row: EngagementTable = {
    id: newId(),
    ...place,
    fiscalYear: 2570,
    number: ++lastNumber,
    title: 'ตรวจสอบถนน',
    kind: 'compliance',
    planId: null,
    planItemId: null,
    specialReason: null,
    specialLetter: null,
    specialDueOn: null,
    personDays: 10,
    state: 'fieldwork',
    scope: 'ปีงบประมาณ 2569',
    criteria: null,
    risks: null,
    conclusion: null,
    askedBy: null,
    askedOn: null,
    answer: null,
    notifiedOn: '2026-10-15',
    noticeLetter: 'ว 1',
    programmeApprovedOn: '2026-10-20',
    startedOn: '2026-11-02',
    fieldworkEndedOn: null,
    draftIssuedOn: null,
    draftWithdrawnOn: null,
    responseDueOn: null,
    reportSubmittedOn: null,
    reportDecidedOn: null,
    closedOn: null,
    cancelledOn: null,
    cancelReason: null,
    atReport: null,
    endedOn: null,
    destroyedOn: null,
    ...testRecordedByColumns,
    version: 1,
    ...own,
  }
  await deps.db.insertInto('engagement').values(row).execute()
  return row.id
}

/** Inserts a finding, by default complete and issued on 1 December 2569, and returns its id. */
export async function insertTestFinding(
  deps: Deps,
  place: AuditUnitIds,
  own: Partial<FindingTable> = {},
): Promise<string> {
  const row = {
    id: newId(),
    ...place,
    source: 'engagement',
    number: ++lastNumber,
    title: 'ไม่ตรวจรับพัสดุ',
    criteria: 'ระเบียบ',
    conditionFound: 'ไม่มีใบตรวจรับ',
    cause: 'ไม่มีผู้รับผิดชอบ',
    effect: 'รับของไม่ครบ',
    recommendation: 'ตั้งกรรมการตรวจรับ',
    severity: 'สูง',
    owner: 'หัวหน้าฝ่ายพัสดุ',
    dueOn: '2027-01-31',
    state: 'issued',
    issuedOn: '2026-12-01',
    closureVerified: 0,
    ...{percent: null, doneAwaitsHeadOn: null, doneReportedOn: null, extensionAskedOn: null, verifiedOn: null},
    ...testRecordedByColumns,
    version: 1,
    ...own,
  }
  await deps.db
    .insertInto('finding')
    .values(row as FindingTable)
    .execute()
  return row.id
}
