import {type AnyDatabase, addColumn, createIndex, day, flag, id, json} from './columns.ts'

/** What an order was signed with, and what has to be amended because the records say otherwise. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'decision', 'differences', json({nullable: true}))
  await addColumn(db, 'decision', 'to_amend_since', day({nullable: true}))
  await createIndex(db, 'decision', 'decision_to_amend', ['to_amend_since'])
  await addColumn(db, 'personnel_order', 'folder_id', id({nullable: true}))
  await addColumn(db, 'personnel_order', 'terms', json({nullable: true}))
  await addColumn(db, 'personnel_order_line', 'eve', json({nullable: true}))
  await addColumn(db, 'official_salary', 'line_id', id({nullable: true}))
  await addColumn(db, 'official_posting', 'line_id', id({nullable: true}))
  await addColumn(db, 'salary_round', 'sent_orders', json({nullable: true}))
  await addColumn(db, 'salary_line', 'to_amend', flag({nullable: true}))
  await createIndex(db, 'salary_line', 'salary_line_to_amend', ['to_amend'])
}
