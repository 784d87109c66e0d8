import {type AnyDatabase, addColumn, text} from './columns.ts'

/** Adds the reason for a quality verdict that departs from the office's score bands. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'quality_assessment', 'verdict_reason', text({nullable: true}))
}
