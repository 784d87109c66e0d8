// Writes agreements directly into the tables, to test pages that only read them.

import type {Deps} from '#core'
import {newId} from '#lib'
import type {AgreementTable, IndicatorResultTable, IndicatorTable} from '#modules/performance/tables.ts'

const recorded = {recordedAt: '2026-10-01T02:00:00.000Z', recordedByName: 'ผู้ทดสอบ'}

type Db = Pick<Deps, 'db'>

/**
 * Inserts an agreement, by default the province's signed agreement for fiscal year 2570.
 * @returns The agreement's id.
 */
export async function insertTestAgreement(
  {db}: Db,
  unitId: string,
  more: Partial<AgreementTable> = {},
): Promise<string> {
  const row: AgreementTable = {
    id: newId(),
    framework: 'ministry',
    level: 'province',
    fiscalYear: 2570,
    unitId,
    officialId: null,
    makerName: 'นายผู้ว่า เมืองมุก',
    makerPost: 'ผู้ว่าราชการจังหวัดมุกดาหาร',
    receiverName: 'ปลัดกระทรวงมหาดไทย',
    receiverPost: 'ปลัดกระทรวงมหาดไทย',
    scale: '1-5',
    periods: '[3,6,9,12]',
    state: 'signed',
    edition: 1,
    makerSignedOn: '2026-10-01',
    receiverSignedOn: '2026-10-01',
    signedOn: '2026-10-01',
    decisionId: null,
    ...recorded,
    version: 1,
    ...more,
  }
  await db.insertInto('agreement').values(row).execute()
  return row.id
}

/**
 * Inserts an indicator, by default with targets rising from 60 to 100.
 * @returns The indicator's id.
 */
export async function insertTestIndicator(
  {db}: Db,
  agreementId: string,
  more: Partial<IndicatorTable> & {number: number},
): Promise<string> {
  const row: IndicatorTable = {
    id: newId(),
    agreementId,
    parentId: null,
    previousId: null,
    name: `ร้อยละของงานที่ ${more.number}`,
    weight: 2500,
    measure: 'ร้อยละ',
    direction: 'rising',
    targets: '[600000,700000,800000,900000,1000000]',
    periodTargets: null,
    fraction: null,
    rollUp: null,
    dataSource: null,
    evidence: null,
    ownerOfficialId: null,
    ...recorded,
    version: 1,
    ...more,
  }
  await db.insertInto('indicator').values(row).execute()
  return row.id
}

/**
 * Inserts an indicator's result and a submitted report for its period. `value` and `score` are in their stored units.
 */
export async function insertTestIndicatorResult(
  {db}: Db,
  of: Pick<IndicatorResultTable, 'indicatorId' | 'agreementId' | 'period' | 'value' | 'score'>,
): Promise<void> {
  const {agreementId, period} = of
  await db.deleteFrom('agreementReport').where('agreementId', '=', agreementId).where('period', '=', period).execute()
  await db
    .insertInto('agreementReport')
    .values({id: newId(), agreementId, period, endsOn: '2026-12-31', sentOn: '2027-01-05', ...recorded, version: 1})
    .execute()
  await db
    .insertInto('indicatorResult')
    .values({id: newId(), ...of, note: null, ...recorded, version: 1})
    .execute()
}
