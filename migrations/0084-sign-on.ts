import {type AnyDatabase, createTable, flag, hash, id, instant, word} from './columns.ts'

/** Who an account's owner is at a provider of OpenID Connect. */
export async function up(db: AnyDatabase) {
  await createTable(
    db,
    'sign_on_link',
    {
      id: id({primary: true}),
      account_id: id({references: 'account.id'}),
      issuer_hash: hash(),
      subject_hash: hash({nullable: true}),
      found_by: word(),
      proven: flag(),
      linked_at: instant(),
    },
    {unique: {sign_on_link_account: ['account_id', 'issuer_hash'], sign_on_link_subject: ['subject_hash']}},
  )
}
