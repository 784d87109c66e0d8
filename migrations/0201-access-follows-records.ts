import {type AnyDatabase, addColumn, flag} from './columns.ts'

/**
 * Ends the access that outlived its committee seat or its order. Two jobs then admit the rightful accounts, and update
 * whom the stored agenda items concern.
 */
export async function up(db: AnyDatabase) {
  await addColumn(db, 'recusal', 'lapsed', flag({nullable: true}))
  const now = new Date()
  const today = new Date(now.getTime() + 7 * 3_600_000).toISOString().slice(0, 10)
  await endMandatesOfRelinkedAccounts(db, today)
  if (!(await db.selectFrom('committee').select('id').limit(1).executeTakeFirst())) return
  await revokeGrantsWithoutSeat(db, now.toISOString(), today)
  await moveRecusalsToCorrectedAccounts(db)
  await plan(db, '01MAMB00000000000000002011', 'committee.follow-parties')
  await plan(db, '01MAMB00000000000000002012', 'committee.follow-seats')
}

const invalidateAbility = (db: AnyDatabase, accountId: string) =>
  db
    .updateTable('account')
    .set((row) => ({access_version: row('access_version', '+', 1)}))
    .where('id', '=', accountId)
    .execute()

async function endMandatesOfRelinkedAccounts(db: AnyDatabase, today: string) {
  const rows = await db
    .selectFrom('mandate')
    .innerJoin('account', 'account.id', 'mandate.account_id')
    .leftJoin('personnel_order_line as line', (join) =>
      join.onRef('line.order_id', '=', 'mandate.order_id').onRef('line.official_id', '=', 'account.official_id'),
    )
    .select(['mandate.id', 'mandate.account_id'])
    .where('mandate.order_id', 'is not', null)
    .where('line.id', 'is', null)
    .where((where) => where('mandate.ended_on', 'is', null).or('mandate.ended_on', '>', today))
    .where((where) => where('mandate.to_day', 'is', null).or('mandate.to_day', '>=', today))
    .execute()
  for (const {id, account_id} of rows) {
    await db.updateTable('mandate').set({ended_on: today}).where('id', '=', id).execute()
    await invalidateAbility(db, account_id)
  }
}

/** A seat supports a grant if it refers to it, and the grant's account is the seat's or its official's. */
async function revokeGrantsWithoutSeat(db: AnyDatabase, now: string, today: string) {
  const seats = await db
    .selectFrom('committee_member as seat')
    .innerJoin('role_grant', 'role_grant.id', 'seat.grant_id')
    .innerJoin('account', 'account.id', 'role_grant.account_id')
    .select(['seat.id', 'seat.grant_id', 'seat.account_id', 'seat.official_id'])
    .select(['account.id as holder_id', 'account.official_id as holder_official_id'])
    .execute()
  const supported = new Set<string>()
  for (const seat of seats)
    if (seat.official_id === null ? seat.account_id === seat.holder_id : seat.official_id === seat.holder_official_id)
      supported.add(seat.grant_id)
    else await db.updateTable('committee_member').set({grant_id: null}).where('id', '=', seat.id).execute()
  const grants = await db
    .selectFrom('role_grant')
    .select(['id', 'account_id', 'version'])
    .where('role', '=', 'committee-member')
    .where('revoked_at', 'is', null)
    .execute()
  for (const {id, account_id, version} of grants.filter(({id}) => !supported.has(id))) {
    const revoked = {revoked_at: now, ended_on: today, version: version + 1}
    await db.updateTable('role_grant').set(revoked).where('id', '=', id).execute()
    await invalidateAbility(db, account_id)
  }
}

/** An external member's recusals name the account that the seat had at the time. */
async function moveRecusalsToCorrectedAccounts(db: AnyDatabase) {
  const rows = await db
    .selectFrom('recusal')
    .innerJoin('committee_member as seat', 'seat.id', 'recusal.member_id')
    .select(['recusal.id', 'seat.account_id'])
    .where('seat.official_id', 'is', null)
    .where('seat.position_id', 'is', null)
    .where((where) => where('seat.office', 'is', null).or('seat.office', 'in', ['inspector', 'other']))
    .whereRef('seat.account_id', '<>', 'recusal.person_id')
    .execute()
  for (const {id, account_id} of rows)
    await db.updateTable('recusal').set({person_id: account_id}).where('id', '=', id).execute()
}

async function plan(db: AnyDatabase, id: string, kind: string) {
  const fresh = {state: 'waiting', payload: '{}', progress: 0, attempts: 0, created_at: new Date().toISOString()}
  await db.deleteFrom('job').where('id', '=', id).execute()
  await db
    .insertInto('job')
    // The job is long overdue, so that it runs before whatever else waits.
    .values({id, kind, run_at: '2020-01-01T00:00:00.000Z', ...fresh})
    .execute()
}
