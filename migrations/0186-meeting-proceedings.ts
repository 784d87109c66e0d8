import {type AnyDatabase, addColumn, createTable, flag, id, number, text} from './columns.ts'

/** What a secretary states about a held meeting, the draft that is saved while she types, and an online meeting's link. */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'agenda_item', 'order_taken', number({nullable: true}))
  await addColumn(db, 'agenda_item', 'absentees', text({nullable: true}))
  await addColumn(db, 'attendance', 'online', flag({nullable: true}))
  await addColumn(db, 'meeting', 'link', text({nullable: true}))
  await createTable(
    db,
    'proceedings_draft',
    {id: id({primary: true}), meeting_id: id({references: 'meeting.id'}), account_id: id(), values_sealed: text()},
    {unique: {proceedings_draft_of_account: ['meeting_id', 'account_id']}},
  )
}
