import test from 'ava'
import {migrate} from '#core'
import {listEngagementAgencies} from '#modules/audit/fieldwork/agency/engagement-agency.store.ts'
import {openReleasedDatabase} from '../../../../support/releases/released.ts'
import {listFormatsBeforeMigration} from '../../../../support/releases/released-formats.ts'

for (const format of listFormatsBeforeMigration('0218'))
  test(`upgrading from database format ${format} gives each audit its agency, and notifies no agency that only had a finding`, async (t) => {
    const db = await openReleasedDatabase(t, format)
    const closed = db.selectFrom('finding').select(['id', 'engagementId']).where('state', '=', 'closed')
    const finding = await closed.where('engagementId', 'is not', null).executeTakeFirstOrThrow()
    const audits = await db.selectFrom('engagement').select(['id', 'agencyId', 'notifiedOn']).execute()
    const districts = await db.selectFrom('unit').select('id').where('kind', '=', 'district-office').execute()
    const other = districts.find(({id}) => audits.every(({agencyId}) => agencyId !== id))?.id ?? ''
    await db.updateTable('finding').set({agencyId: other}).where('id', '=', finding.id).execute()

    await migrate(db)

    for (const {id, agencyId, notifiedOn} of audits)
      t.deepEqual(
        (await listEngagementAgencies(db, id)).map((it) => [it.id, it.agencyId, it.isAudited, it.notifiedOn]),
        [[id, agencyId, 1, notifiedOn], ...(id === finding.engagementId ? [[finding.id, other, 0, null]] : [])],
      )
  })
