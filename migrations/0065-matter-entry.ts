import {type AnyDatabase, createIndex, createTable, id} from './columns.ts'

/** The forms that became matters, by the id they were sent with: however late one comes again, it is known. */
export async function up(db: AnyDatabase) {
  await createTable(db, 'matter_entry', {id: id({primary: true}), matter_id: id({references: 'matter.id'})})
  await createIndex(db, 'matter', 'matter_by_about', ['about_id'])
  await createIndex(db, 'matter', 'matter_by_year', ['fiscal_year', 'id'])
}
