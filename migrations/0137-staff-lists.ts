import {type AnyDatabase, addColumn, createTable, id, instant, name, text, word} from './columns.ts'

/** An official's sex, the kind of a document, a unit's telephone, and lists of staff that are kept under a name. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'official', 'sex', word({nullable: true}))
  await addColumn(db, 'file', 'category', word({nullable: true}))
  await addColumn(db, 'unit', 'phone', word({nullable: true}))
  await createTable(
    db,
    'saved_list',
    {
      id: id({primary: true}),
      account_id: id({references: 'account.id'}),
      name: name(),
      query: text(),
      recorded_at: instant(),
    },
    {unique: {saved_list_by_name: ['account_id', 'name']}},
  )
}
