import {type AnyDatabase, addColumn, name} from './columns.ts'

/** Lets a finding have a category from the office's list. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'finding', 'category', name({nullable: true}))
}
