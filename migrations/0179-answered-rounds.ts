import {type AnyDatabase, addColumn, day} from './columns.ts'

/** Adds the round that an act answers, as the date from which the round counts. Older rows name no round. */
export async function up(db: AnyDatabase) {
  for (const table of ['follow_up', 'source_reply', 'permission_delay'])
    await addColumn(db, table, 'round_counts_from', day({nullable: true}))
}
