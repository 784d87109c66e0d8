import {type AnyDatabase, addColumn, createIndex, flag, name} from './columns.ts'

/** Of those who are no longer here, some serve elsewhere. The order of such a move names the other office. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'official', 'is_elsewhere', flag({nullable: true}))
  await addColumn(db, 'official_status', 'is_elsewhere', flag({nullable: true}))
  await addColumn(db, 'personnel_order_line', 'other_office', name({nullable: true}))
  await createIndex(db, 'official', 'official_elsewhere', ['is_elsewhere', 'id'])
  await createIndex(db, 'official_status', 'official_status_elsewhere', ['is_elsewhere', 'official_id'])
}
