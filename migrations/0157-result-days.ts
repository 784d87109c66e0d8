import {type AnyDatabase, addColumn, day, id, number} from './columns.ts'

/** The day that gives a result its year, and the unit of its record where another owes the act. A check fills them. */
export async function up(db: AnyDatabase) {
  for (const table of ['rule_result', 'rule_result_past', 'rule_result_of_day'])
    await addColumn(db, table, 'counts_on', day({nullable: true}))
  for (const table of ['rule_result_past', 'rule_result_of_day'])
    await addColumn(db, table, 'urgency', number({nullable: true}))
  await addColumn(db, 'rule_result', 'record_unit_id', id({nullable: true}))
}
