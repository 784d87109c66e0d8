import {request} from 'node:http'
import test from 'ava'
import {
  createEngagementInState,
  createExternalPeer,
  setUpWorkingPaperOffice,
  workingPaperInput,
} from '../../../../support/modules/audit/working-papers.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'

const pdf = (text: string) => Buffer.concat([sampleFileBytes.pdf, Buffer.from(`% ${text}\n`)])
const file = (name: string, bytes: Buffer) => ({field: 'file', name, bytes})

test('evidence is stored with its hash, and a working paper rejects a file that it already has', async (t) => {
  const {auditor, paper, read} = await setUpWorkingPaperOffice(t)
  const first = await paper()
  const second = await paper()
  const bytes = pdf('ใบสำคัญ')
  t.is((await auditor.client.upload(`${first}/evidence`, {}, file('ใบสำคัญ.pdf', bytes))).status, 303)
  const [kept] = (await read(auditor, first)).evidence
  t.like(kept, {name: 'ใบสำคัญ.pdf', edition: 'ฉบับที่ 1'})
  t.is(kept.sha256.length, 64)
  t.is(kept.hash, kept.sha256.slice(0, 12))
  const again = await auditor.client.upload(`${first}/evidence`, {}, file('ชื่ออื่น.pdf', bytes))
  t.is(again.status, 422)
  t.regex(again.text, /แนบอยู่แล้วในกระดาษทำการ A-1/)
  t.is((await read(auditor, first)).evidence.length, 1)
  t.is((await auditor.client.upload(`${second}/evidence`, {}, file('x.pdf', sampleFileBytes.exe))).status, 422)
  t.is((await auditor.client.post(`${second}/evidence`, {})).status, 422, 'no file is told at the field')
})

test('replaced evidence is kept as an earlier version, and the sign-off shows that it covered that version', async (t) => {
  const {auditor, chief, paper, sign, review, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  await auditor.client.upload(`${path}/evidence`, {}, file('ก.pdf', pdf('เดิม')))
  const [old] = (await read(auditor, path)).evidence
  await sign(auditor, path)
  await review(chief, path)
  const at = `${path}/evidence/${old.id}`
  t.is((await auditor.client.post(`${at}/removal`)).status, 409, 'a signature rests on it')
  t.is((await auditor.client.upload(`${at}/replacement`, {}, file('ข.pdf', pdf('ใหม่')))).status, 303)
  const page = await read(auditor, path)
  t.is(page.badge.label, 'ร่าง', 'what was signed is not what stands there')
  t.like(page.evidence[0], {name: 'ข.pdf', edition: 'ฉบับที่ 2'})
  t.like(page.evidence[0].earlier[0], {name: 'ก.pdf', sha256: old.sha256})
  for (const {content} of page.signatures) t.is(content.evidence[0].sha256, old.sha256)
  t.is((await auditor.client.get(old.href)).status, 200, 'the old content is still there')
  t.is((await auditor.client.upload(`${at}/replacement`, {}, file('ค.pdf', pdf('อีก')))).status, 409, 'once')
  t.is((await auditor.client.post(`${path}/evidence/${page.evidence[0].id}/removal`)).status, 303)
  t.like((await read(auditor, path)).evidence[0], {name: 'ก.pdf'}, 'it stands again')
})

test('downloading evidence is recorded in the audit trail, and requires permission to read the working paper', async (t) => {
  const {deps, auditor, chief, staff, engagementId, paper, read, id} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  await auditor.client.upload(`${path}/evidence`, {}, file('ก.pdf', pdf('หลักฐาน')))
  const {href} = (await read(auditor, path)).evidence[0]
  const outsider = await createExternalPeer(deps, engagementId, chief.client)
  t.is((await outsider.client.get(href)).status, 200)
  const taken = await deps.db.selectFrom('event').select('actor').where('type', '=', 'files.file.downloaded').execute()
  t.is(taken.length, 1)
  const head = await staff('unit-head', 'คลัง', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')})
  t.is((await head.client.get(href)).status, 404)
})

test('an interrupted upload of a large evidence file stores nothing and can be retried', async (t) => {
  const {deps, auditor, paper, read} = await setUpWorkingPaperOffice(t)
  const path = await paper()
  const {url} = auditor.client
  const head =
    '--line\r\nContent-Disposition: form-data; name="file"; filename="a.pdf"\r\nContent-Type: application/pdf\r\n\r\n'
  const counts = async () => ({
    files: (await deps.db.selectFrom('file').select('id').execute()).length,
    chunks: (await deps.db.selectFrom('fileChunk').select('fileId').execute()).length,
    evidence: (await deps.db.selectFrom('evidence').select('id').execute()).length,
    version: (await read(auditor, path)).version,
  })
  const before = await counts()
  await new Promise<void>((resolve) => {
    const sent = request(`${url}${path}/evidence`, {
      method: 'POST',
      headers: {
        origin: url,
        cookie: auditor.cookie,
        'content-type': 'multipart/form-data; boundary=line',
        'content-length': 25 * 1024 * 1024,
      },
    })
    sent.on('error', () => resolve())
    sent.write(head)
    sent.write(Buffer.concat([sampleFileBytes.pdf, Buffer.alloc(12 * 1024 * 1024, 32)]), () =>
      sent.destroy(new Error('broken')),
    )
  })
  t.deepEqual(await counts(), before)
  const whole = Buffer.concat([sampleFileBytes.pdf, Buffer.alloc(24 * 1024 * 1024, 32)])
  t.is(
    (await auditor.client.upload(`${path}/evidence`, {}, file('a.pdf', whole))).status,
    303,
    'and it can be sent again',
  )
  t.is((await read(auditor, path)).evidence.length, 1)
})

test('a file of another working paper is added without a copy, and replacing it there leaves this paper signed', async (t) => {
  const {deps, auditor, chief, unit, id, paper, sign, review, read} = await setUpWorkingPaperOffice(t)
  const [first, second] = [await paper(), await paper()]
  await auditor.client.upload(`${first}/evidence`, {}, file('ก.pdf', pdf('เดิม')))
  const form = (await read(auditor, second)).useSent
  const [option] = (await read(auditor, form)).form.fields.reused.options
  t.like(option, {label: 'ก.pdf', help: 'เป็นหลักฐานของกระดาษทำการ A-1'})
  const other = await createEngagementInState(deps, unit, id('สำนักงานที่ดินจังหวัดมุกดาหาร'), 'fieldwork')
  const foreign = await chief.client.post(`/audit/engagements/${other}/papers`, {
    ...workingPaperInput,
    reference: 'A-1',
  })
  t.is((await chief.client.post(`${foreign.location}/evidence/sent`, {reused: option.value})).status, 422)
  t.is((await auditor.client.post(form, {reused: option.value})).status, 303)
  t.is((await auditor.client.post(form, {reused: option.value})).status, 422, 'once')
  t.is((await deps.db.selectFrom('file').select('id').execute()).length, 1)
  await sign(auditor, second)
  await review(chief, second)
  const signed = await read(auditor, second)
  t.is(signed.signatures.length, 2)

  const [{replace, href}] = (await read(auditor, first)).evidence
  t.regex((await read(auditor, replace)).lead, /กระดาษทำการ A-2 ยังใช้ไฟล์เดิม/)
  t.is((await auditor.client.upload(replace, {}, file('ข.pdf', pdf('ใหม่')))).status, 303)
  const {badge, evidence, signatures} = signed
  t.like(await read(auditor, second), {badge, evidence, signatures})
  t.is(evidence[0].href, href)
})

test('a shared file outlives the paper that first had it, and is deleted when the last paper removes it', async (t) => {
  const {deps, auditor, chief, engagementId, paper, read} = await setUpWorkingPaperOffice(t)
  const [first, second] = [await paper(), await paper()]
  for (const each of [first, second]) await auditor.client.upload(`${each}/evidence`, {}, file('ก.pdf', pdf('ร่วม')))
  const files = () => deps.db.selectFrom('file').select('id').execute()
  t.is((await files()).length, 1)
  const remove = async (path: string) => auditor.client.post((await read(auditor, path)).evidence[0].removal.action)
  t.is((await remove(first)).status, 303)
  t.is((await auditor.client.post(`${first}/removal`)).status, 303)
  const peer = await createExternalPeer(deps, engagementId, chief.client)
  t.regex((await peer.client.get((await read(auditor, second)).evidence[0].href)).text, /% ร่วม/)
  t.is((await remove(second)).status, 303)
  t.deepEqual(await files(), [])
})
