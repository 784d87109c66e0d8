import test from 'ava'
import {migrate} from '#core'
import {filesOfRecords, listPublishedFiles} from '#services/files'
import {openReleasedDatabase, upgradeTestDatabase} from '../support/releases/released.ts'
import {lastReleasedFormat, releasedFormats} from '../support/releases/released-formats.ts'

for (const format of releasedFormats)
  test.serial(`after an upgrade from format ${format}, every published file has a public copy`, async (t) => {
    const {db} = await upgradeTestDatabase(await openReleasedDatabase(t, format))
    const editions = await db.selectFrom('disclosure').select('evidenceId').where('state', '=', 'standing').execute()
    const files = await filesOfRecords(
      db,
      'DutyEvidence',
      editions.flatMap(({evidenceId}) => evidenceId ?? []),
    )
    t.is((await listPublishedFiles(db, files)).length, files.length)
    if (format === lastReleasedFormat) t.true(files.length > 0)
  })

test.serial(
  'an upgrade discards the converted pages of a pack, unless they were sent for a meeting that is over',
  async (t) => {
    const db = await openReleasedDatabase(t, 6)
    const enclosures = db
      .selectFrom('file')
      .innerJoin('agendaItem', 'agendaItem.id', 'file.subjectId')
      .innerJoin('meeting', 'meeting.id', 'agendaItem.meetingId')
      .select(['file.id', 'meetingId'])
      .where('replacedBy', 'is', null)
    const [first] = await enclosures.where('meeting.state', '=', 'called').execute()
    const {id = '', meetingId = ''} = first ?? {}
    const cases = [
      [{state: 'called'}, {outcome: 'waiting', pages: 3}],
      [{state: 'cancelled'}, {outcome: 'converted', pages: 3}],
      [{state: 'draft', noticeSentOn: null}, undefined],
    ] as const
    for (const [meeting, expected] of cases) {
      const copy = await openReleasedDatabase(t, 6)
      await copy.updateTable('meeting').set(meeting).where('id', '=', meetingId).execute()
      await copy.deleteFrom('fileRendition').where('fileId', '=', id).execute()
      await copy.insertInto('fileRendition').values({fileId: id, outcome: 'converted', pages: 3, chunks: 1}).execute()
      await migrate(copy)
      const rendition = copy.selectFrom('fileRendition').select(['outcome', 'pages']).where('fileId', '=', id)
      t.deepEqual(await rendition.executeTakeFirst(), expected, meeting.state)
      const jobs = copy
        .selectFrom('job')
        .select('id')
        .where('kind', '=', 'committee.read-enclosures')
        .where('state', '=', 'waiting')
      if (meeting.state !== 'cancelled') t.truthy(await jobs.executeTakeFirst())
    }
  },
)
