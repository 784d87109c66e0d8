import {type AnyDatabase, addColumn, day, id, json, text} from './columns.ts'

/** Entries of the centre that stay for their issued papers when they are withdrawn, and what a letter encloses. */
export async function up(db: AnyDatabase) {
  for (const table of ['telling', 'mediation', 'permission_delay'])
    await addColumn(db, table, 'withdrawn_on', day({nullable: true}))
  await addColumn(db, 'telling', 'copy_of_id', id({nullable: true}))
  await addColumn(db, 'link', 'enclosures', text({nullable: true}))
  await addColumn(db, 'link', 'enclosed_files', json({nullable: true}))
}
