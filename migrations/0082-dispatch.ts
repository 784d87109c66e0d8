import {type AnyDatabase, createTable, id, instant, name, number, text, word} from './columns.ts'

/** Papers that went out by mail, and who wants the Monday page by mail. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'dispatch',
    {
      id: id({primary: true}),
      subject: word(),
      subject_id: id(),
      unit_id: id(),
      href: name(),
      paper: word(),
      label: name(),
      edition: number(),
      recipient: text(),
      account_id: id({nullable: true, references: 'account.id'}),
      state: word(),
      sender_id: id({references: 'account.id'}),
      recorded_at: instant(),
      recorded_by_name: name(),
    },
    {index: {dispatch_by_record: ['subject_id'], dispatch_by_state: ['state', 'sender_id']}},
  )
  await createTable(db, 'monday_wish', {account_id: id({primary: true, references: 'account.id'})})
}
