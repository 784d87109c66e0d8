import {type AnyDatabase, addColumn, text} from './columns.ts'

/** Adds the text of the main findings to the annual audit report. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'annual_audit_report', 'main_findings', text({nullable: true}))
}
