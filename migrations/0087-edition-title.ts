import {type AnyDatabase, addColumn, name} from './columns.ts'

/** The title under which an edition was published. One that has none is shown under its item's. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'disclosure', 'title', name({nullable: true}))
}
