import {type AnyDatabase, addColumn, day, text} from './columns.ts'

/** Stores which particulars the report of a gift lacked, and when they were supplied. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'gift', 'items_missing', text({nullable: true}))
  await addColumn(db, 'gift', 'completed_on', day({nullable: true}))
}
