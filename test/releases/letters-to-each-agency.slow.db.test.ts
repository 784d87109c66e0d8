import test from 'ava'
import {CamelCasePlugin} from 'kysely'
import {migrate} from '#core'
import {newId} from '#lib'
import {openReleasedDatabase} from '../support/releases/released.ts'
import {releasedFormats} from '../support/releases/released-formats.ts'

for (const format of releasedFormats)
  test.serial(
    `after an upgrade from format ${format}, the letter to another agency notifies a finding only if its agency has replied`,
    async (t) => {
      const db = await openReleasedDatabase(t, format)
      const old = db.withoutPlugins().withPlugin(new CamelCasePlugin())
      const issued = await old
        .selectFrom('finding')
        .selectAll()
        .where('engagementId', 'is not', null)
        .where('issuedOn', 'is not', null)
        .where('state', 'in', ['issued', 'responded', 'in-progress'])
        .executeTakeFirstOrThrow()
      const districts = old.selectFrom('unit').select('id').where('kind', '=', 'district-office')
      const [silent, replying] = await districts.where('id', '<>', issued.agencyId).orderBy('id').execute()
      const copies = [
        {agencyId: silent?.id, respondedOn: null},
        {agencyId: replying?.id, respondedOn: issued.issuedOn},
        {agencyId: replying?.id, respondedOn: null},
        {agencyId: issued.agencyId, respondedOn: null},
      ].map(({agencyId = '', respondedOn}, at) => ({
        ...issued,
        ...('edition' in issued && {edition: null}),
        ...{id: newId(), number: 90 + at, state: 'issued' as const, verifiedOn: null, agencyId, respondedOn},
      }))
      await old.insertInto('finding').values(copies).execute()
      const listDrafts = () =>
        db.selectFrom('finding').select(['id', 'issuedOn']).where('state', '=', 'draft').execute()
      const before = new Set((await listDrafts()).map(({id}) => id))
      await migrate(db)
      t.deepEqual(
        (await listDrafts()).filter(({id}) => !before.has(id)).map((row) => ({...row})),
        [{id: copies[0]?.id, issuedOn: null}],
      )
    },
  )
