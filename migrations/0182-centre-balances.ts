import {type AnyDatabase, addColumn, number, text} from './columns.ts'

/** Adds what the centre needs to compare a report's opening balance with the last closing balance that it sent. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'centre_report', 'opening_difference', text({nullable: true}))
  await addColumn(db, 'centre_paper_report', 'closing_balance', number({nullable: true}))
}
