import {type AnyDatabase, addColumn, text} from './columns.ts'

/** An enclosure can have a title. Those that are stored already go by their names. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'file', 'title', text({nullable: true}))
}
