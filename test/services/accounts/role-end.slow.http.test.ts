import test from 'ava'
import {migrate} from '#core'
import {openReleasedDatabase} from '../../support/releases/released.ts'

test('the upgrade sets a revoked role’s end date from its revocation date, or from the official’s departure if that caused the revocation', async (t) => {
  const db = await openReleasedDatabase(t, 3)
  const grants = await db
    .selectFrom('roleGrant')
    .innerJoin('account', 'account.id', 'roleGrant.accountId')
    .select(['roleGrant.id', 'officialId'])
    .where('officialId', 'is not', null)
    .limit(3)
    .execute()
  const instants = ['2026-12-01T18:00:00.000Z', '2026-01-05T04:00:00.000Z', '2026-12-03T03:00:00.000Z'] as const
  for (const [at, {id}] of grants.entries()) {
    const days = {fromDay: '2025-10-01', grantedAt: '2026-01-05T03:00:00.000Z', revokedAt: instants[at]!}
    await db.updateTable('roleGrant').set(days).where('id', '=', id).execute()
  }
  const leaving = {status: 'พ้นจากราชการ', validFrom: '2026-10-01', recordedAt: instants[2]} as const
  await db
    .updateTable('officialStatus')
    .set(leaving)
    .where('officialId', '=', grants[2]?.officialId ?? '')
    .execute()
  await migrate(db)
  const ends = await db.selectFrom('roleGrant').select(['id', 'endedOn']).execute()
  t.deepEqual(
    grants.map(({id}) => ends.find((each) => each.id === id)?.endedOn),
    ['2026-12-02', '2025-10-01', '2026-10-01'],
  )
})
