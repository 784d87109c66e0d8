import {type AnyDatabase, addColumn, json, number} from './columns.ts'

/** What was known when a form was decided or a total saved, vacation in totals, and whom a statement does not cover. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'official_leave', 'as_signed', json({nullable: true}))
  await addColumn(db, 'official_leave_total', 'forms_included', json({nullable: true}))
  await addColumn(db, 'official_leave_total', 'vacation_halves', number({nullable: true}))
  await addColumn(db, 'leave_statement', 'maker_ids', json({nullable: true}))
}
