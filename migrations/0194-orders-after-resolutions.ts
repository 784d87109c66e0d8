import {type AnyDatabase, addColumn, createIndex, word} from './columns.ts'

/** The type of personnel order that a resolution needs. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'resolution', 'order_kind', word({nullable: true}))
  await createIndex(db, 'resolution', 'resolution_by_order_kind', ['order_kind'])
}
