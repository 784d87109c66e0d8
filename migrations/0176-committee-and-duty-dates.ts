import {type AnyDatabase, addColumn, day, text} from './columns.ts'

/** Adds facts that the rules need and that no form asked for. Existing rows stay without them. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'minutes', 'completed_on', day({nullable: true}))
  await addColumn(db, 'control_report', 'forms_sent', text({nullable: true}))
  await addColumn(db, 'duty_item', 'waived_on', day({nullable: true}))
  await addColumn(db, 'pmqa_assessment', 'first_submitted_on', day({nullable: true}))
}
