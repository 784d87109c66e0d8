import test from 'ava'
import {addMatterNote} from '#modules/damrongtham/matter/matter.actions.ts'
import {matters} from '#modules/damrongtham/matter/matter.store.ts'
import type {MatterTable} from '#modules/damrongtham/matter/tables.ts'
import {petitionerNotifications} from '#modules/damrongtham/notification/notification.store.ts'
import {readFileName, readWholeFile} from '#services/files'
import {runJobs} from '#services/jobs'
import {up} from '../../../migrations/0094-protect-petitioners.ts'
import {
  buildJpegWithMetadata,
  buildPdfWithMetadata,
  metadataAuthorName,
} from '../../support/formats/files-with-metadata.ts'
import {setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../support/modules/damrongtham/petitions.ts'
import {toUpload} from '../../support/services/uploads.ts'

const neighbour = {name: 'นายบุญมา แสงใส', address: null, phone: null, email: null}

test('the upgrade separates petitioners’ data in previously merged matters, and protects the files and letters of secret petitioners', async (t) => {
  const office = await setUpReferralOffice(t)
  const {deps, bySystem, matter, sorted} = office
  const {follow, rowOf} = await setUpPetitionPortals(t, office)
  // These functions write data as the earlier release did.
  const change = ({id}: {id: string}, changes: Partial<MatterTable>, verb: string) =>
    bySystem(async (tx) => matters.change(tx, await matters.locked(tx, id, null), changes, verb))
  const join = (one: {id: string}, {id}: {id: string}) => change(one, {state: 'joined', joinedToId: id}, 'joined')
  const tell = ({id}: {id: string}, text: string, stands: number) =>
    bySystem(async (tx) => {
      const noteId = await addMatterNote(tx, deps, await matters.locked(tx, id, null), {kind: 'told', words: text})
      await petitionerNotifications.add(
        tx,
        {matterId: id, noteId, what: stands ? 'result' : 'progress', way: 'phone', onDay: tx.today, stands},
        'told',
      )
    })

  const lead = await matter()
  const joined = await matter({urgent: 1}, neighbour)
  await tell(lead, 'ก่อนรวมเรื่อง', 0)
  await join(joined, lead)
  await tell(lead, 'ซ่อมให้นางบัวลาแล้ว', 1)

  const solved = await matter()
  const late = await matter({}, neighbour)
  await change(solved, {state: 'closed', outcome: 'solved', closedOn: '2027-01-05'}, 'closed')
  await join(late, solved)

  const withdrawn = await matter()
  const left = await matter({}, neighbour)
  await join(left, withdrawn)
  await change(withdrawn, {state: 'closed', outcome: 'withdrawn', closedOn: '2027-01-05'}, 'closed')

  const secret = await sorted({mayShare: 1})
  const link = await secret.sent({what: 'นางบัวลาแจ้งว่าถนนขาด'})
  await secret.put({petitionerKind: 'secret', mayShare: 0})
  const uploads = [
    {
      field: 'files',
      name: 'ไฟล์-1.pdf',
      bytes: buildPdfWithMetadata(`6 0 obj\n<</Type/Annot/Subtype/Text/T(${metadataAuthorName})>>\nendobj\n`),
    },
    {field: 'files', name: `${metadataAuthorName}.jpg`, bytes: buildJpegWithMetadata()},
  ].map(toUpload)
  await bySystem(async (tx) =>
    addMatterNote(tx, deps, await matters.locked(tx, secret.id, null), {kind: 'added', words: 'ภาพ', uploads}),
  )

  for (const _ of ['once', 'again after a stop']) {
    await up(deps.db as never)
    await deps.db.updateTable('job').set({runAt: '2000-01-01T00:00:00.000Z'}).execute()
    await runJobs(deps)
    t.like(await deps.db.selectFrom('job').selectAll().where('kind', 'like', '%protect%').execute(), [{state: 'done'}])
    await deps.db.deleteFrom('job').where('kind', 'like', '%protect%').execute()
    const page = await follow(joined.code)
    t.deepEqual(
      [page.told.map(({words: text}: {words: string}) => text), page.helped !== null],
      [['ซ่อมให้นาง[ปกปิด]แล้ว'], true],
    )
    t.is((await rowOf(lead.id)).urgent, 1)
    t.deepEqual([(await follow(late.code)).progress, (await follow(left.code)).progress], ['new', 'ours'])
    t.is((await link.row()).what, 'นาง[ปกปิด]แจ้งว่าถนนขาด')
    const files = await deps.db.selectFrom('file').selectAll().orderBy('id').execute()
    t.deepEqual(
      files.map(({subject}) => subject),
      ['Petitioner', 'Petitioner', 'MatterNote'],
    )
    for (const copy of files.slice(2))
      t.false(
        `${readFileName(deps, copy)}${Buffer.from(await readWholeFile(deps, copy.id))}`.includes(metadataAuthorName),
      )
  }
})
