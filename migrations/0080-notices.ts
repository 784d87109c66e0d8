import {type AnyDatabase, createTable, day, id, json, version, word} from './columns.ts'

/** How somebody wants to be told, what he knows already, and the changes that nobody has been told of yet. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'notice_choice',
    {
      id: id({primary: true}),
      account_id: id({references: 'account.id'}),
      meeting: word(),
      decide: word(),
      returned: word(),
      asked: word(),
      deadline: word(),
      other: word(),
      version: version(),
    },
    {unique: {notice_choice_of_account: ['account_id']}},
  )
  await createTable(db, 'notice_told', {
    account_id: id({primary: true, references: 'account.id'}),
    known: json({nullable: true}),
    digest_on: day({nullable: true}),
  })
  await createTable(db, 'notice_change', {id: id({primary: true}), subject: word(), subject_id: id()})
}
