import {type AnyDatabase, addColumn, createIndex, dropIndex, flag} from './columns.ts'

/** A probation may be extended twice. Until now only one extension could be recorded. */
export async function up(db: AnyDatabase) {
  const column = 'probation_extended_again'
  for (const table of ['official', 'official_circumstance_past']) {
    await addColumn(db, table, column, flag({nullable: true}))
    await db
      .updateTable(table)
      .set({[column]: 0})
      .where(column, 'is', null)
      .execute()
  }
  // the first page counts probations from this index alone
  const probation = ['on_probation_since', 'probation_evaluations', 'probation_extended', column]
  await dropIndex(db, 'official', 'official_on_probation')
  await createIndex(db, 'official', 'official_on_probation', [
    ...probation,
    'unit_id',
    'personnel_type',
    'status',
    'id',
  ])
}
