import {type AnyDatabase, addColumn, allowNull, day, id} from './columns.ts'

/** The days of two papers that had only their day of typing, and gifts reported on paper by people without an account. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'ethics_year', 'named_on', day({nullable: true}))
  await addColumn(db, 'development_year', 'approved_on', day({nullable: true}))
  await allowNull(db, 'gift', 'account_id', id())
}
