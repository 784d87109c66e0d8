import {type AnyDatabase, dropColumn, dropIndex} from './columns.ts'

/** Drops the tables and columns whose signatures are now in the table `signature`. */
export async function up(db: AnyDatabase) {
  await dropIndex(db, 'decision_step', 'decision_step_by_signer')
  for (const column of [
    'signed_by_name',
    'capacity',
    'mandate_id',
    'signature',
    'signed_on',
    'on_paper',
    'recorded_at',
    'recorded_by_name',
  ])
    await dropColumn(db, 'decision_step', column)
  for (const table of ['paper_record', 'signed_original']) await db.schema.dropTable(table).ifExists().execute()
}
