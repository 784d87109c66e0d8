import {sql} from 'kysely'
import {type AnyDatabase, addColumn, number} from './columns.ts'

const formerlyAppendOnly = ['auditor_acknowledgement', 'independence_confirmation']

/**
 * Stores the fiscal year that a yearly act is for. Existing rows state no year. Acknowledgements and confirmations now
 * have a typed date, so they must be correctable. The audit trail keeps their former values.
 */
export async function up(db: AnyDatabase) {
  for (const table of [...formerlyAppendOnly, 'auditor_training', 'audit_charter_review'])
    await addColumn(db, table, 'fiscal_year', number({nullable: true}))
  for (const table of formerlyAppendOnly)
    for (const verb of ['update', 'delete', 'replace'])
      await sql.raw(`drop trigger if exists ${table}_no_${verb}`).execute(db)
}
