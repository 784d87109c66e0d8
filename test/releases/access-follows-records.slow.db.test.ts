import test from 'ava'
import {migrate} from '#core'
import {newId} from '#lib'
import {openReleasedDatabase, upgradeTestDatabase} from '../support/releases/released.ts'
import {listFormatsBeforeMigration} from '../support/releases/released-formats.ts'

for (const format of listFormatsBeforeMigration('0201'))
  test.serial(`an upgrade from format ${format} moves access to a seat’s corrected account`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const seats = db.selectFrom('committeeMember').select(['id', 'committeeId', 'accountId'])
    const seat = await seats.where('grantId', 'is not', null).orderBy('id').executeTakeFirstOrThrow()
    const listReaders = async () => {
      const grants = db.selectFrom('roleGrant').select('accountId').where('scopeId', '=', seat.committeeId)
      return new Set((await grants.where('revokedAt', 'is', null).execute()).map(({accountId}) => accountId))
    }
    const before = await listReaders()
    const accounts = db.selectFrom('account').selectAll().where('id', '=', seat.accountId)
    const wrong = await accounts.executeTakeFirstOrThrow()
    const accountId = newId()
    await db
      .insertInto('account')
      .values({...wrong, id: accountId, accountName: 'rightful', officialId: null})
      .execute()
    const external = {officialId: null, positionId: null, office: null, accountId}
    await db.updateTable('committeeMember').set(external).where('id', '=', seat.id).execute()
    const mandates = () => db.selectFrom('mandate').select(['id', 'endedOn']).orderBy('id').execute()
    const running = (await db.selectFrom('mandate').selectAll().orderBy('id').execute()).map(({id, endedOn}) => ({
      id,
      endedOn,
    }))
    await migrate(db)
    t.deepEqual(await listReaders(), before.difference(new Set([wrong.id])))
    t.deepEqual(await mandates(), running)
    await upgradeTestDatabase(db)
    const after = await listReaders()
    t.deepEqual([after.has(wrong.id), after.has(accountId)], [false, true])
    const jobs = db.selectFrom('job').select('state').where('kind', '=', 'committee.follow-parties')
    t.deepEqual(await jobs.execute(), [{state: 'done'}])
  })
