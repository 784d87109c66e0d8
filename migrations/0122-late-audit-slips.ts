import {type AnyDatabase, addColumn, day, text} from './columns.ts'

/** Slips that are noticed after a plan was approved, a draft was issued or a report went up. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'risk_assessment', 'correcting_since', day({nullable: true}))
  await addColumn(db, 'engagement', 'draft_withdrawn_on', day({nullable: true}))
  await addColumn(db, 'working_paper', 'addenda', text({nullable: true}))
}
