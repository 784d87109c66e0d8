import {type AnyDatabase, addColumn, text} from './columns.ts'

/** The reason with which a personnel order opens. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'personnel_order', 'preamble', text({nullable: true}))
}
