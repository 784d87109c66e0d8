import {type AnyDatabase, addColumn, createIndex, day, dropIndex, id, name} from './columns.ts'

const nullable = {nullable: true} as const

/** What a list asks of each docket, so that the long rows of those it passes over are not read. */
const asked = ['case_on', 'desk', 'state', 'unit_id']

/** A docket opens only to accounts that its keeper has admitted. Lists of dockets are in the order of receipt. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'docket_duty', 'rested_on', day(nullable))
  await addColumn(db, 'docket_duty', 'letter', name(nullable))
  await addColumn(db, 'accused', 'account_id', id(nullable))
  await createIndex(db, 'accused', 'accused_by_account', ['account_id'])
  await createIndex(db, 'docket_duty', 'docket_duty_by_end', ['ended_on', 'account_id', 'rested_on'])
  await createIndex(db, 'docket', 'docket_in_order', ['received_on', 'id', ...asked, 'closed_on'])
  await createIndex(db, 'docket', 'docket_open_in_order', ['closed_on', 'received_on', 'id', ...asked])
  for (const index of ['docket_by_receipt', 'docket_by_end']) await dropIndex(db, 'docket', index)
}
