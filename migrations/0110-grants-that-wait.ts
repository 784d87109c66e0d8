import {type AnyDatabase, createIndex} from './columns.ts'

/** Today asks for the few grants that await a second person or were revoked lately, and went through all of them. */
export async function up(db: AnyDatabase) {
  await createIndex(db, 'role_grant', 'role_grant_unconfirmed', ['awaits_second', 'confirmed_at'])
  await createIndex(db, 'role_grant', 'role_grant_by_revocation', ['revoked_at'])
}
