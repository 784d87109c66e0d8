import {type AnyDatabase, addColumn, day} from './columns.ts'

/** Adds the dates on which a consumer's notices and the notice of a data breach were complete. Older rows have none. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'consumer_dispute', 'notices_told_on', day({nullable: true}))
  await addColumn(db, 'data_breach', 'completed_on', day({nullable: true}))
}
