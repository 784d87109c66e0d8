import {type AnyDatabase, addColumn, day, word} from './columns.ts'

/** The day to which the notice for an ordination counts, and why somebody who is back need not wait for vacation. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'official_leave', 'ceremony_on', day({nullable: true}))
  await addColumn(db, 'official_leave', 'returned_from', word({nullable: true}))
}
