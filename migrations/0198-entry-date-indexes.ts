import {type AnyDatabase, createIndex, dropIndex} from './columns.ts'

/** Indexes with which lists and vacancies leave out the officials whose entry date is still to come. */
export async function up(db: AnyDatabase) {
  await createIndex(db, 'official', 'official_by_entry', ['entered_on'])
  await createIndex(db, 'official', 'official_holding_post', ['position_id', 'status', 'entered_on'])
  await dropIndex(db, 'official', 'official_by_post')
}
