import {type AnyDatabase, addColumn, day, text} from './columns.ts'

/** The date and the opinion of the screening committee, which may have met outside Mukda. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'appraisal_round', 'screened_on', day({nullable: true}))
  await addColumn(db, 'appraisal_round', 'screening', text({nullable: true}))
}
