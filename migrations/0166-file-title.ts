import {type AnyDatabase, addColumn, text} from './columns.ts'

/** An enclosure can have a title, and keeps its number. Those that are stored already go by their names. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'file', 'title', text({nullable: true}))
  await addColumn(db, 'agenda_item', 'enclosure_gaps', text({nullable: true}))
}
