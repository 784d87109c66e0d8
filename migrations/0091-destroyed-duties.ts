import {type AnyDatabase, addColumn, createTable, day, id, number, word} from './columns.ts'

/** What is left of a duty's year that was destroyed, and of records that are deleted whole. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'duty', 'destroyed_on', day({nullable: true}))
  await createTable(
    db,
    'deleted_record',
    {
      id: id({primary: true}),
      subject: word(),
      unit_id: id({references: 'unit.id'}),
      fiscal_year: number({nullable: true}),
      destroyed_on: day(),
    },
    {index: {deleted_record_of_year: ['subject', 'fiscal_year']}},
  )
}
