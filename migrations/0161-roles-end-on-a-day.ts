import {type AnyDatabase, addColumn, createIndex, day} from './columns.ts'

const bangkokDay = (instant: string) => new Date(Date.parse(instant) + 7 * 3_600_000).toISOString().slice(0, 10)

/**
 * A revoked role was held until its revocation, or until the day of the move or leaving that was entered with it. One
 * that was refused, or taken back by hand on the day it was given, was a mistake.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'role_grant', 'ended_on', day({nullable: true}))
  await addColumn(db, 'account', 'closed_on', day({nullable: true}))
  await createIndex(db, 'role_grant', 'role_grant_by_last_day', ['to_day'])
  await createIndex(db, 'role_grant', 'role_grant_by_role', ['role'])
  const closed = db.selectFrom('account').select(['id', 'closed_at as at']).where('closed_at', 'is not', null)
  for (const {id, at} of await closed.execute())
    await db
      .updateTable('account')
      .set({closed_on: bangkokDay(at)})
      .where('id', '=', id)
      .execute()
  const revoked = await db
    .selectFrom('role_grant')
    .innerJoin('account', 'account.id', 'role_grant.account_id')
    .select(['role_grant.id as id', 'official_id as official', 'from_day as start'])
    .select(['granted_at as granted', 'revoked_at as at'])
    .where('revoked_at', 'is not', null)
    .execute()
  for (const {id, official, start, granted, at} of revoked) {
    const revokedOn = bangkokDay(at)
    const entryIn = (table: string) =>
      db
        .selectFrom(table)
        .select('valid_from as since')
        .where((where) => where.and({official_id: official ?? '', recorded_at: at}))
        .where('valid_from', '<=', revokedOn)
        .orderBy('valid_from', 'desc')
        .executeTakeFirst()
    const cause = (await entryIn('official_status')) ?? (await entryIn('official_posting'))
    const refusal = await db
      .selectFrom('event')
      .select('id')
      .where((where) => where.and({subject: 'RoleGrant', subject_id: id, type: 'identity.role-grant.refused'}))
      .executeTakeFirst()
    const endedOn = cause?.since ?? (refusal || bangkokDay(granted) === revokedOn ? start : revokedOn)
    await db.updateTable('role_grant').set({ended_on: endedOn}).where('id', '=', id).execute()
  }
}
