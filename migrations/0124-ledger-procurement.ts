import {type AnyDatabase, addColumn, day, money, name, text} from './columns.ts'

const optional = {nullable: true} as const

/** What lists of procurement say beside the price, and ledgers that were confirmed by mistake. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'ledger_row', 'method', name(optional))
  await addColumn(db, 'ledger_row', 'status', name(optional))
  await addColumn(db, 'ledger_row', 'budget', money(optional))
  await addColumn(db, 'ledger_row', 'reference_price', money(optional))
  await addColumn(db, 'ledger_row', 'project_price', money(optional))
  await addColumn(db, 'ledger', 'withdrawn_on', day(optional))
  await addColumn(db, 'ledger', 'withdrawal_reason', text(optional))
}
