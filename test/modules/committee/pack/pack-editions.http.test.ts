import {PDFDocument, PDFHexString} from '@cantoo/pdf-lib'
import test, {type ExecutionContext} from 'ava'
import {getDocumentProxy} from 'unpdf'
import {loadPackPageLabels, replacePackRevisions} from '#modules/committee/pack/pack.store.ts'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {buildPdfUpload, downloadBytes, downloadPdfPages, extractPdfPages} from '../../../support/formats/pdf.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  seatTestMember,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {
  attachItemEnclosures,
  secretItemPattern,
  setUpMeetingWithEnclosures,
} from '../../../support/modules/committee/packs.ts'
import {createApiClient} from '../../../support/services/tokens.ts'

const model = async (client: Client, path: string) => (await client.getJson(path)).json()
const idOf = (path: string) => path.split('/').at(-1) ?? ''
const plan = {heldOn: '25/1/2570', startsAt: '09:30', place: 'ห้อง'}
const notice = {letter: 'มห 0017/ว 13', sentOn: '15/1/2570', version: '1'}

async function read(client: Client, path: string) {
  const bytes = await downloadBytes(client, path)
  const pages = await extractPdfPages(bytes)
  const labels = (await (await getDocumentProxy(bytes)).getPageLabels()) ?? []
  const where = (words: string) => labels.filter((_, at) => pages[at]?.includes(words)).join(' ')
  return {labels: labels.join(' '), text: pages.join('\n'), where}
}

async function replace(t: ExecutionContext, secretary: Client, item: string, ...pages: string[]) {
  const [old] = (await model(secretary, item)).papers
  const file = {...(await buildPdfUpload('เอกสาร.pdf', ...pages)), field: 'file'}
  t.is((await secretary.upload(old.replace, {}, file)).status, 303)
}

test('after the invitation, pack pages keep their numbers and only changed pages need printing', async (t) => {
  const {deps, secretary, member, recused, meeting, first, secret, last, pack} = await setUpMeetingWithEnclosures(t)
  await runJobs(deps)
  await replace(t, secretary, first, 'หนึ่ง', 'สอง', 'สาม', 'สี่')
  await runJobs(deps)
  const [{id}] = (await model(secretary, first)).papers
  t.deepEqual((await loadPackPageLabels(deps.db, idOf(meeting))).get(id), ['4', '5', '5ก', '5ข'])
  const longer = await read(member.client, `${pack}?since=1`)
  t.is(longer.labels, 'i 1 4 5 5ก 5ข')
  t.regex(longer.text, /ใช้แทนหน้าเดิม: หน้า 1, 4–5\s+แทรกเพิ่ม: หน้า 5ก–5ข/)
  t.is((await model(secretary, secret)).copies.rows.length, 0, 'he got no secret page')
  t.is((await read(member.client, pack)).where('ปรับปรุงเมื่อจัดทำครั้งที่ 2'), '4 5 5ก 5ข')

  await replace(t, secretary, secret, 'พยานปากเอก')
  await postAcceptedForm(t, secretary, `${last}/withdrawal`, {reason: 'ยังไม่พร้อม', version: '1'})
  await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({part: '3', title: 'เรื่องแทรก'}))
  const [whole, without] = await Promise.all([read(member.client, pack), read(recused.client, pack)])
  t.is(whole.labels, '1 2 2ก 3 4 5 5ก 5ข 6 7')
  t.is(without.labels, '1 2 2ก 3 4 5 5ก 5ข 6')
  t.regex(whole.text, /เรื่องแทรก\s+2ก/)
  t.is(whole.where('ยกเลิกหน้า 8–9'), '1 7')
  t.false((await loadPackPageLabels(deps.db, idOf(meeting))).has(idOf(last)))

  const onPaper = `${pack}?member=${member.id}&since=2`
  t.notRegex((await read(recused.client, `${pack}?since=2`)).text, secretItemPattern)
  t.notRegex((await read(secretary, onPaper)).text, secretItemPattern, 'no copy is entered yet')
  const page = await postAcceptedForm(t, secretary, `${meeting}/pack/paper`, {memberId: member.id})
  const changes = await read(secretary, onPaper)
  t.regex(changes.text, /นำออก: หน้า 8–9, 10, 11/)
  t.is(changes.where(`ฉบับที่ 2 ${member.name}`), '7')
  await downloadBytes(secretary, `${pack}?member=${member.id}`)
  t.is((await model(secretary, page)).changes[0].href, onPaper)
  for (const since of ['0', '99', 'x', '1&since=2']) t.is((await secretary.get(`${pack}?since=${since}`)).status, 404)
})

test('postponing a meeting changes only the cover of its document pack, and reprocessing an attachment creates a new version of the pack', async (t) => {
  const {deps, secretary, meeting, first, pack} = await setUpMeetingWithEnclosures(t)
  const [{id}] = (await model(secretary, first)).papers
  const rendition = deps.db.updateTable('fileRendition').where('fileId', '=', id)
  await rendition.set({outcome: 'other', pages: 0}).execute()
  await downloadBytes(secretary, pack)
  const later = {...plan, ...notice, heldOn: '28/1/2570', reason: 'ติดราชการ', version: '2'}
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, later)
  t.is((await read(secretary, `${pack}?since=1`)).labels, 'i 1')
  await rendition.set({outcome: 'pdf', pages: 2}).execute()
  t.is((await read(secretary, `${pack}?since=2`)).labels, 'i 1 2 3 3ก 3ข')
})

test('a draft pack is renumbered on every change, but page numbers are fixed as soon as the invitation is sent', async (t) => {
  const {deps, secretary, committeeId} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...plan})
  const labels = async () => (await read(secretary, `${meeting}/pack.pdf`)).labels
  await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput())
  t.is(await labels(), '1 2 3')
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({part: '3'}))
  t.is(await labels(), '1 2 3 4')
  t.is((await loadPackPageLabels(deps.db, idOf(meeting))).size, 0)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, notice)
  await attachItemEnclosures(t, secretary, item, await buildPdfUpload('เอกสาร.pdf', 'ก'))
  t.is(await labels(), '1 2 3 3ก 4')
})

test('sent minutes are included in the pack, filtered for each reader but with the same page numbers', async (t) => {
  const items = [
    agendaItemInput({title: 'การลงโทษ', secrecy: 'secret', parties: 'ปิติ ยินดี'}),
    agendaItemInput({title: 'แผนพัฒนา'}),
  ]
  const office = await setUpMeetingForToday(t, {items})
  const {deps, nobody, unitId, secretary, meeting, members, committeeId} = office
  const recused = members.find(({name}) => name.includes('ปิติ'))!
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const item of office.items) {
    await postAcceptedForm(t, secretary, `${item}/opening`)
    await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบตามที่เสนอ', version: '1'})
  }
  for (const step of ['ending', 'minutes']) await postAcceptedForm(t, secretary, `${meeting}/${step}`)
  const newcomer = await seatTestMember(deps, nobody, {committeeId, unitId, name: 'นายใหม่ มาแรง', capacity: 'elected'})
  const next = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...plan})
  await postAcceptedForm(t, secretary, `${next}/items`, agendaItemInput())
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  const pack = `${next}/pack.pdf`
  await runJobs(deps)
  t.is((await read(newcomer.client, pack)).labels, '1 2 3 4')

  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  await runJobs(deps)
  const [{href}] = (await model(secretary, next)).agenda[1].items
  t.deepEqual((await loadPackPageLabels(deps.db, idOf(next))).get(`minutes-${idOf(href)}`), ['3ก', '3ข', '3ค'])
  const whole = await read(newcomer.client, pack)
  const sought = ['ลงโทษ', `ฉบับที่ 1 ${newcomer.name}`, 'ลับ', 'แผนพัฒนา']
  t.deepEqual(sought.map(whole.where), ['3ข', '3ข', '1 3ข', '3ค'])
  t.deepEqual(sought.map((await read(recused.client, pack)).where), ['', '', '', '3ค'])

  const {secret: token} = await createApiClient(newcomer.client)
  const answer = await fetch(secretary.url + pack, {headers: {authorization: `Bearer ${token}`}})
  const text = (await extractPdfPages(await answer.bytes())).join()
  t.regex(text, /เรื่องที่ 4\.1 ไม่มีในเล่มนี้.*แผนพัฒนา/s)
  t.notRegex(text, secretItemPattern)

  const onPaper = ({id}: {id: string}) => read(secretary, `${pack}?member=${id}`)
  t.notRegex((await onPaper(newcomer)).text, secretItemPattern, 'no copy is entered yet')
  for (const {id} of [newcomer, recused]) await postAcceptedForm(t, secretary, `${next}/pack/paper`, {memberId: id})
  t.is((await onPaper(newcomer)).where(`ฉบับที่ 2 ${newcomer.name}`), '3ข')
  t.notRegex((await onPaper(recused)).text, secretItemPattern)
  t.is((await model(secretary, office.items[0]!)).copies.rows.length, 2)

  await deps.db.transaction().execute((db) => replacePackRevisions(db, idOf(next), []))
  t.is((await read(secretary, pack)).labels, '1 2 3 4 5 6 7')
  const marker = {sectionId: 'before-upgrade', labels: [], fingerprint: '0'.repeat(64), edition: 0}
  await deps.db.transaction().execute((db) => replacePackRevisions(db, idOf(next), [marker]))
  t.is((await read(secretary, pack)).labels, '1 2 3 3ก 3ข 3ค 4', 'it was invited before packs had minutes')
})

for (const isSecret of [false, true])
  test(`the scan of paper minutes ${isSecret ? 'that contain secret matters is left out of' : 'without secret matters is included in'} the next meeting’s document pack`, async (t) => {
    const {secretary, members, committeeId} = await setUpCommitteeWithMembers(t)
    const paper = {
      committeeId,
      number: '3',
      doneOn: '8/1/2570',
      signer: members[0]!.name,
      ...(isSecret && {secret: 'on'}),
    }
    const scan = {...(await buildPdfUpload('รายงาน.pdf', 'ข้อความในกระดาษ')), field: 'scans'}
    t.is((await secretary.upload('/meetings/from-paper', paper, scan)).status, 303)
    const next = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...plan})
    await postAcceptedForm(t, secretary, `${next}/notice`, notice)
    const text = (await downloadPdfPages(members[1]!.client, `${next}/pack.pdf`)).join()
    t.is(text.includes('ข้อความในกระดาษ'), !isSecret)
    t.is(text.includes('ไม่อยู่ในเล่มนี้'), isSecret)
  })

test('withdrawing an enclosure does not renumber the later enclosures, and its number is not reused', async (t) => {
  const {secretary, first, pack} = await setUpMeetingWithEnclosures(t)
  const papers = async () => (await model(secretary, first)).papers
  const add = async (name: string) => secretary.upload(`${first}/papers`, {}, await buildPdfUpload(`${name}.pdf`, name))
  for (const name of ['ข', 'ค']) await add(name)
  await downloadBytes(secretary, pack)
  for (const at of [1, 0])
    await postAcceptedForm(t, secretary, `${first}/papers/${(await papers())[at].id}/removal`, {})
  t.is((await read(secretary, `${pack}?since=3`)).labels, 'i 1 2 3')
  await add('ง')
  t.like(await papers(), [{title: '4.1-3 ค'}, {title: '4.1-4 ง'}])
})

test('the on-screen viewer shows a PDF form with its field values rendered, as the pack does', async (t) => {
  const {secretary, member, first} = await setUpMeetingWithEnclosures(t)
  const pdf = await PDFDocument.create()
  const field = {Subtype: 'Widget', FT: 'Tx', Rect: [50, 50, 250, 80], V: PDFHexString.fromText('๑๒,๕๐๐ บาท')}
  pdf.addPage().node.addAnnot(pdf.context.register(pdf.context.obj(field)))
  await secretary.upload(`${first}/papers`, {}, {field: 'files', name: 'ก.pdf', bytes: Buffer.from(await pdf.save())})
  const [plain, form] = (await model(member.client, first)).papers
  t.is(plain.pdf, plain.href)
  t.regex((await read(member.client, form.pdf)).text, /๑๒,๕๐๐ บาท/)
})

test('the changed pages include an item for a member whose recusal was lifted, and for nobody else', async (t) => {
  const {deps, secretary, member, recused, first, last, pack} = await setUpMeetingWithEnclosures(t)
  await runJobs(deps)
  await postAcceptedForm(t, secretary, `${first}/recusals`, {memberId: recused.id, way: 'declared', ground: 'kin'})
  t.notRegex((await read(recused.client, pack)).text, /ตารางน้ำหนักคะแนน/)
  const {id} = await deps.db
    .selectFrom('recusal')
    .select('id')
    .where('itemId', '=', idOf(first))
    .executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${first}/recusals/${id}/lifting`, {})
  await replace(t, secretary, last, 'รายชื่อใหม่')
  await runJobs(deps)
  const item = /รอบการประเมินสิ้นสุดเดือนมีนาคม.*ตารางน้ำหนักคะแนน/s
  t.regex((await read(recused.client, `${pack}?since=1`)).text, item)
  t.regex((await read(secretary, `${pack}?member=${recused.id}&since=1`)).text, item)
  t.notRegex((await read(member.client, `${pack}?since=1`)).text, /ตารางน้ำหนักคะแนน/)
})
