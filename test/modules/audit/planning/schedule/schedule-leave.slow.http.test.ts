import test from 'ava'
import {sql} from 'kysely'
import {newId} from '#lib'
import {listAuditorAbsences} from '#modules/audit/planning/schedule/schedule.store.ts'
import {
  formatsBeforeMigration0145,
  openReleasedDatabase,
  upgradeTestDatabase,
} from '../../../../support/releases/released.ts'

for (const format of formatsBeforeMigration0145)
  test.serial(
    `upgrading release ${format} moves auditors' leave to the personnel leave records, and keeps training in the schedule`,
    async (t) => {
      const db = await openReleasedDatabase(t, format)
      const {id: officialId} = await db.selectFrom('official').select('id').orderBy('id').executeTakeFirstOrThrow()
      const rows = ['vacation', 'sick', 'training', 'other-work'].map((kind, at) => ({
        ...{id: newId(), officialId, kind, fromDay: `2031-03-0${at + 1}`, toDay: `2031-03-0${at + 1}`},
        ...{note: at === 0 ? null : 'หมายเหตุ', recordedAt: '2026-10-01T02:00:00.000Z', recordedByName: 'ก', version: 2},
      }))
      await db.insertInto('auditorLeave').values(rows).execute()
      await upgradeTestDatabase(db)
      t.like(await listAuditorAbsences(db, [officialId], {fromDay: '2031-01-01', toDay: '2031-12-31'}), rows)
      const left = await sql<{kind: string}>`select distinct kind from auditor_leave order by kind`.execute(db)
      t.deepEqual(
        left.rows.map(({kind}) => kind),
        ['other-work', 'training'],
      )
      const moved = await db.selectFrom('officialLeave').selectAll().where('id', '=', rows[0]!.id).execute()
      t.like(moved, [{state: 'waiting', askedOn: '2026-10-01', decidedOn: null}])
    },
  )
