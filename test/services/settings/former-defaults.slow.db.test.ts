import test from 'ava'
import {migrate} from '#core'
import {newId} from '#lib'
import {readSetting, requireLetterNumberPrefix} from '#services/settings'
import {up} from '../../../migrations/0111-former-defaults.ts'
import {formatsBeforeMigration0145, openReleasedDatabase} from '../../support/releases/released.ts'

for (const format of formatsBeforeMigration0145)
  test.serial(
    `an installation upgraded from format ${format} keeps the former defaults, except where it set its own values`,
    async (t) => {
      const db = await openReleasedDatabase(t, format)
      const own = {settingKey: 'centre.letterPrefix', value: '"ยส 0017.1"', fromDay: '2027-02-01', toDay: null}
      const by = {setBy: null, setByName: 'ผู้ดูแลระบบ', setAt: '2027-01-15T03:00:00.000Z', reason: null}
      await db
        .insertInto('setting')
        .values({id: newId(), version: 1, ...own, ...by})
        .execute()
      await migrate(db)
      // Run the migration again, as would happen after an interruption.
      await up(db)
      t.is(await requireLetterNumberPrefix(db, '2027-01-31'), 'มห 0017.1')
      t.is(await requireLetterNumberPrefix(db, '2027-02-01'), 'ยส 0017.1')
      t.is((await readSetting(db, 'centre.places', '2020-01-01')).length, 7)
    },
  )
