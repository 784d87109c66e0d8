import {type AnyDatabase, addColumn, day, money, number} from './columns.ts'

/** Adds the closing balance that the signed copy of a periodic report states. Earlier copies have none. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'signed_original', 'closing_on', day({nullable: true}))
  await addColumn(db, 'signed_original', 'closing_count', number({nullable: true}))
  await addColumn(db, 'signed_original', 'closing_amount', money({nullable: true}))
}
