import {type AnyDatabase, addColumn, day} from './columns.ts'

/** Rounds of appraisals and breaches of personal data can be destroyed. */
export async function up(db: AnyDatabase) {
  for (const table of ['appraisal_round', 'data_breach'])
    await addColumn(db, table, 'destroyed_on', day({nullable: true}))
}
