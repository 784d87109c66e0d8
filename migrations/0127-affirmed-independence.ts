import {type AnyDatabase, addColumn, day} from './columns.ts'

/** The day on which a member of a team affirmed that nothing impairs him. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'engagement_member', 'affirmed_on', day({nullable: true}))
}
