import {type AnyDatabase, name, text, widenColumn} from './columns.ts'

/** The name of a purchase often exceeds 255 characters, and its end tells two purchases apart. */
export async function up(db: AnyDatabase) {
  await widenColumn(db, 'ledger_row', 'description', name({nullable: true}), text({nullable: true}))
}
