import {type AnyDatabase, addColumn, flag} from './columns.ts'

/**
 * Columns for a stated 'no', where an empty field used to be read as one. Stored rows get null, which means that nobody
 * has answered.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'annual_audit_plan', 'without_risk_assessment', flag({nullable: true}))
  await addColumn(db, 'ballot', 'without_reason', flag({nullable: true}))
  await addColumn(db, 'data_breach', 'is_notice_complete', flag({nullable: true}))
  await addColumn(db, 'official', 'no_disciplinary_case', flag({nullable: true}))
  await addColumn(db, 'official_circumstance_past', 'no_disciplinary_case', flag({nullable: true}))
}
