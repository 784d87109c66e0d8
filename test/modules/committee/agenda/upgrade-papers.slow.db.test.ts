import {createHash} from 'node:crypto'
import test from 'ava'
import type {Deps} from '#core'
import {hashPayload} from '#core'
import {newId} from '#lib'
import {filesOfRecord, readFileName, readWholeFile} from '#services/files'
import {runJobs, scheduleJob} from '#services/jobs'
import {serve} from '../../../support/app.ts'
import {buildTestPdf, downloadPdfPages} from '../../../support/formats/pdf.ts'
import {signedInClient} from '../../../support/people.ts'
import {
  formatsBeforeMigration0145,
  openReleasedDatabase,
  slowProvinceWideJobNames,
  upgradeTestDatabase,
} from '../../../support/releases/released.ts'
import {buildNamedPdfUpload, isTextStoredUnencrypted} from '../../../support/services/stored-files.ts'

/** Stores a file unencrypted, as the released version did. */
async function oldFile(
  db: Deps['db'],
  subject: string,
  subjectId: string,
  name: string,
  bytes: Buffer = buildNamedPdfUpload(name).bytes,
) {
  const id = newId()
  const at = new Date().toISOString()
  const content = {size: bytes.length, sha256: createHash('sha256').update(bytes).digest('hex'), chunks: 1, sealed: 0}
  const origin = {storedBy: null, storedByName: 'เลขานุการ', storedAt: at}
  const file = {id, name, mediaType: 'application/pdf', subject, subjectId, ...content, ...origin}
  await db
    .insertInto('file')
    .values({...file, unitId: null, expiresAt: null})
    .execute()
  await db.insertInto('fileChunk').values({fileId: id, position: 0, bytes}).execute()
  const payload = {eventId: newId(), salt: 'salt', body: JSON.stringify({after: {file: name}})}
  const event = {id: payload.eventId, at, actor: 'เลขานุการ', type: 'files.file.attached', subject, subjectId}
  await db
    .insertInto('event')
    .values({...event, payloadHash: hashPayload(payload.salt, payload.body)})
    .execute()
  await db.insertInto('eventPayload').values(payload).execute()
}

test.serial(
  'the upgrade encrypts the files of secret records and copies attachments to carried-over items',
  async (t) => {
    const db = await openReleasedDatabase(t, 2)
    const itemIn = (state: 'ended' | 'called') =>
      db
        .selectFrom('agendaItem')
        .selectAll()
        .where('meetingId', 'in', db.selectFrom('meeting').select('id').where('state', '=', state))
        .executeTakeFirstOrThrow()
    const add = async (state: 'ended' | 'called', carriedFrom: string | null, secrecy = 'open') => {
      const id = newId()
      const row = {...(await itemIn(state)), id, carriedFrom, secrecy, sourceSubject: null, sourceId: null}
      await db
        .insertInto('agendaItem')
        .values({...row, state: state === 'ended' ? 'deferred' : 'waiting'})
        .execute()
      return id
    }
    const first = await add('ended', null)
    const second = await add('ended', first)
    const third = await add('called', second)
    for (const name of ['แนวทาง 1.pdf', 'แนวทาง 2.pdf']) await oldFile(db, 'AgendaItem', first, name)
    await oldFile(db, 'AgendaItem', third, 'แนวทาง 2.pdf')
    const earlier = await add('ended', null)
    const secret = await add('called', earlier, 'secret')
    await oldFile(db, 'AgendaItem', earlier, 'ปกปิด วาระ.pdf')
    const orders = await db.selectFrom('personnelOrder').select('id').where('secret', '=', 0).limit(2).execute()
    const [secretOrder = '', openOrder = ''] = orders.map(({id}) => id)
    await db.updateTable('personnelOrder').set({secret: 1}).where('id', '=', secretOrder).execute()
    await oldFile(db, 'Order', secretOrder, 'ปกปิด คำสั่ง.pdf')
    await oldFile(db, 'Order', openOrder, 'คำสั่งทั่วไป.pdf')
    const offer = await db.selectFrom('agendaOffer').select('id').executeTakeFirstOrThrow()
    await db
      .updateTable('agendaOffer')
      .set({subject: 'Order', subjectId: secretOrder, secrecy: 'open'})
      .where('id', '=', offer.id)
      .execute()
    const paper = await db
      .selectFrom('decision')
      .select('id')
      .where('subject', 'like', 'Docket%')
      .executeTakeFirstOrThrow()
    await oldFile(db, 'Decision', paper.id, 'ปกปิด บันทึก.pdf')

    const deps = await upgradeTestDatabase(db, slowProvinceWideJobNames)
    const namesOf = async (id: string) =>
      (await filesOfRecord(db, 'AgendaItem', id)).map((file) => readFileName(deps, file)).sort()
    t.false(await isTextStoredUnencrypted(deps, 'ปกปิด'))
    t.true(await isTextStoredUnencrypted(deps, 'คำสั่งทั่วไป'))
    const offers = await db.selectFrom('agendaOffer').select('secrecy').where('id', '=', offer.id).execute()
    t.deepEqual(offers, [{secrecy: 'secret'}], 'its order became secret after it was offered')
    const ofTorts = await db.selectFrom('file').select('sealed').distinct().where('subject', '=', 'TortStep').execute()
    t.deepEqual(ofTorts, [{sealed: 1}])
    t.deepEqual(await namesOf(third), ['แนวทาง 1.pdf', 'แนวทาง 2.pdf'], 'one was attached again by hand')
    t.deepEqual(await namesOf(second), [], 'its meeting is over')
    const [copy] = await filesOfRecord(db, 'AgendaItem', secret)
    t.deepEqual(Buffer.from(await readWholeFile(deps, copy?.id ?? '')), buildNamedPdfUpload('ปกปิด วาระ.pdf').bytes)

    const fileEvents = () =>
      db.selectFrom('event').select('id').where('type', 'like', 'files.%').orderBy('id').execute()
    const before = await fileEvents()
    for (const kind of ['files.seal', 'committee.upgrade-papers'])
      await scheduleJob(db, {kind, runAt: deps.clock.now()})
    await runJobs(deps)
    t.deepEqual(await fileEvents(), before, 'done again, it changes nothing')
  },
)

for (const format of formatsBeforeMigration0145)
  test.serial(
    `after an upgrade from database format ${format}, items and enclosures are searchable and appear in the pack`,
    async (t) => {
      const db = await openReleasedDatabase(t, format)
      const item = await db.selectFrom('agendaItem').selectAll().where('secrecy', '=', 'open').executeTakeFirstOrThrow()
      await oldFile(db, 'AgendaItem', item.id, 'เดิม.pdf', await buildTestPdf(['ข้อความในเอกสารเดิม']))
      const deps = await upgradeTestDatabase(db, ['search.index'])
      const secretary = await signedInClient(deps, await serve(t, deps), 'secretary')
      for (const q of [item.title, 'ข้อความในเอกสารเดิม'])
        t.true((await secretary.getJson(`/search?q=${encodeURIComponent(q)}`)).text.includes(`/items/${item.id}`), q)
      t.regex((await downloadPdfPages(secretary, `/meetings/${item.meetingId}/pack.pdf`)).join(), /ข้อความในเอกสารเดิม/)
    },
  )
