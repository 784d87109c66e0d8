import {type AnyDatabase, addColumn, id, text, word} from './columns.ts'

/** What followed a lost motion, who was chosen to preside over an item, guests, and hours that are not the real ones. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'resolution', 'instead', text({nullable: true}))
  await addColumn(db, 'agenda_item', 'presider_id', id({nullable: true}))
  await addColumn(db, 'minutes', 'guests', text({nullable: true}))
  await addColumn(db, 'meeting', 'hours', word({nullable: true}))
}
