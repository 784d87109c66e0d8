import test from 'ava'
import {migrate} from '#core'
import {newId} from '#lib'
import {readMeetingSafeguards} from '#modules/committee/meeting/meeting.ts'
import {openReleasedDatabase} from '../../../support/releases/released.ts'

test('the upgrade keeps ticks, makes empty boxes unknown, and sends only pending leave to another approver', async (t) => {
  const db = await openReleasedDatabase(t, 5)
  const model = await db.selectFrom('officialLeave').selectAll().executeTakeFirstOrThrow()
  const rows = (
    [
      {kind: 'sick', state: 'approved', approver: 'head', hasCertificate: 1},
      {kind: 'sick', state: 'waiting', approver: 'head', hasCertificate: 0},
      {kind: 'paternity', state: 'waiting', approver: 'head', hasCertificate: 0},
      {kind: 'study', state: 'waiting', approver: 'governor', hasCertificate: 0},
      {kind: 'study', state: 'approved', approver: 'governor', hasCertificate: 0},
    ] as const
  ).map((row) => ({...model, ...row, id: newId()}))
  await db.insertInto('officialLeave').values(rows).execute()
  await db.updateTable('meeting').set({electronic: 1, electronicControls: '["identity"]'}).execute()
  await migrate(db)
  const upgraded = await db.selectFrom('officialLeave').selectAll().execute()
  t.deepEqual(
    rows.map(({id}) => upgraded.find((row) => row.id === id)).map((row) => [row?.hasCertificate, row?.approver]),
    [
      [1, 'head'],
      [null, 'head'],
      [null, 'governor'],
      [null, 'department'],
      [null, 'governor'],
    ],
  )
  const meeting = await db.selectFrom('meeting').selectAll().executeTakeFirstOrThrow()
  t.deepEqual(readMeetingSafeguards(meeting), {controls: ['identity'], missingControls: []})
})
