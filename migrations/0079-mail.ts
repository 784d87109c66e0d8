import {type AnyDatabase, bytes, createTable, flag, hash, id, instant, name, number, text, word} from './columns.ts'

/** The outbox, and the addresses that people have confirmed. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'mail',
    {
      id: id({primary: true}),
      account_id: id({nullable: true}),
      address: text({nullable: true}),
      sent_to: text({nullable: true}),
      once: hash({nullable: true}),
      about_subject: word({nullable: true}),
      about_id: id({nullable: true}),
      secret: flag(),
      state: word(),
      why: word({nullable: true}),
      answer: word({nullable: true}),
      attempts: number(),
      queued_at: instant(),
      due_at: instant(),
      give_up_at: instant(),
      useful_until: instant({nullable: true}),
      held_by: id({nullable: true}),
      ended_at: instant({nullable: true}),
    },
    {
      unique: {mail_once: ['once']},
      index: {mail_due: ['state', 'due_at'], mail_about: ['about_id'], mail_of_account: ['account_id', 'id']},
    },
  )
  await createTable(db, 'mail_piece', {mail_id: id(), place: number(), bytes: bytes()}, {primary: ['mail_id', 'place']})
  await createTable(
    db,
    'mail_address',
    {account_id: id({primary: true, references: 'account.id'}), address: name(), confirmed_at: instant()},
    {index: {mail_address_address: ['address']}},
  )
  await createTable(
    db,
    'mail_confirmation',
    {
      id: id({primary: true}),
      account_id: id({references: 'account.id'}),
      address: name(),
      token_hash: hash({nullable: true}),
      asked_at: instant(),
    },
    {index: {mail_confirmation_of_account: ['account_id', 'id']}},
  )
}
