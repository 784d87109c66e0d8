import {type AnyDatabase, addColumn, id} from './columns.ts'

/** The indicator of the year before from which one was copied. It is no foreign key: a draft may lose its indicators. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'indicator', 'previous_id', id({nullable: true}))
}
