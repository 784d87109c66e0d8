import {type AnyDatabase, addColumn, flag} from './columns.ts'

/** Marks a meeting from paper whose minutes hold secret matters. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'meeting', 'secret', flag({nullable: true}))
}
