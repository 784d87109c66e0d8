import {type AnyDatabase, addColumn, allowNull, number, word} from './columns.ts'

/** The way of combining results is a term of the indicator, and a result that is not due yet has no score. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'indicator', 'roll_up', word({nullable: true}))
  await allowNull(db, 'indicator_result', 'score', number())
}
