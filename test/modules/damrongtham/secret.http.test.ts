import test, {type ExecutionContext} from 'ava'
import {disposableMatters} from '#modules/damrongtham/disposal/matters.store.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import type {Client} from '../../support/app.ts'
import {
  buildJpegWithMetadata,
  buildPdfWithMetadata,
  metadataAuthorName,
} from '../../support/formats/files-with-metadata.ts'
import {referralLetterInput, setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {namedPetitionerInput, setUpPetitionPortals} from '../../support/modules/damrongtham/petitions.ts'
import {postDocketCorrection} from '../../support/modules/integrity/docket-corrections.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'

const kham = {name: 'นางคำมี ทองดี', address: '45/2 หมู่ 3 บ้านนาทดลอง', phone: '081-000-0045', email: null}
const commented = {
  field: 'files',
  name: `${metadataAuthorName}.pdf`,
  bytes: buildPdfWithMetadata(`6 0 obj\n<</Type/Annot/Subtype/Text/T(${metadataAuthorName})>>\nendobj\n`),
}
const photo = {field: 'files', name: `${metadataAuthorName}.jpg`, bytes: buildJpegWithMetadata()}

async function centre(t: ExecutionContext) {
  const links = await setUpReferralOffice(t)
  const office = {...links, ...(await setUpPetitionPortals(t, links))}
  /**
   * Returns the text of a petition's page and of every file that the page links to, as the user `who` receives them.
   */
  async function reachedBy(who: Client, path: string): Promise<string> {
    const {text} = await who.get(path)
    const files = await Promise.all([...new Set(text.match(/\/files\/\w+/g))].map((href) => who.get(href)))
    return [text, ...files.map((file) => file.text)].join()
  }
  const sealed = () => office.deps.db.selectFrom('file').selectAll().where('subject', '=', 'Petitioner').execute()
  async function secret() {
    const one = await office.matter({petitionerKind: 'secret'}, kham)
    await one.put({state: 'ours'})
    return one
  }
  const write = ({address: path}: {address: string}, fields: object) =>
    office.officer.postJson(`${path}/links/new`, {...referralLetterInput, agencyId: office.district, ...fields})
  return {...office, reachedBy, sealed, secret, write}
}

test('a file that may identify an anonymous petitioner is available only to the head, after stating a reason', async (t) => {
  const {send, officer, head, governor, reachedBy, sealed} = await centre(t)
  const {visitor, reference, address} = await send()
  await visitor.upload('/tell/follow/files', {reference}, [commented, photo])
  for (const who of [officer, head, governor]) t.false((await reachedBy(who, address)).includes(metadataAuthorName))
  t.regex((await officer.get(address)).text, /ไฟล์-2\.jpg/)
  const [{id} = {id: ''}] = await sealed()
  const href = `${address}/reveal/files/${id}`
  const statuses = async (who: Client) => [(await who.get(`/files/${id}`)).status, (await who.get(href)).status]
  t.deepEqual(await statuses(head), [404, 403])
  t.is((await officer.post(`${address}/reveal`, {reason: 'ดูไฟล์'})).status, 409)
  t.true((await head.post(`${address}/reveal`, {reason: 'ดูไฟล์'})).text.includes(href))
  t.deepEqual(
    [await statuses(head), await statuses(officer)],
    [
      [404, 200],
      [404, 403],
    ],
  )
  const other = await send({what: 'อื่น', ...namedPetitionerInput})
  await head.post(`${other.address}/reveal`, {reason: 'ดูไฟล์'})
  t.is((await head.get(`${other.address}/reveal/files/${id}`)).status, 404)
})

test('a secret petitioner can have access restricted to an upload that identifies them, and a named petitioner’s uploads are not restricted', async (t) => {
  const {send, sealed} = await centre(t)
  const named = await send(namedPetitionerInput)
  await named.visitor.upload('/tell/follow/files', {reference: named.reference}, commented)
  t.is((await sealed()).length, 0)
  const {visitor, reference} = await send({...namedPetitionerInput, petitionerKind: 'secret'})
  await visitor.upload('/tell/follow/files', {reference, showsWriter: 'yes'}, photo)
  t.is((await sealed()).length, 1)
})

test('files that the centre uploads for a secret petitioner are stripped of metadata or restricted, even if secrecy is requested later', async (t) => {
  const {officer, deps, reachedBy, take} = await centre(t)
  const entry = {what: 'ฝายแตก', channel: 'จดหมาย', nature: 'complaint', name: kham.name}
  for (const petitionerKind of ['secret', 'person']) {
    await officer.upload('/damrongtham/matters/new', {...entry, petitionerKind}, [commented, photo])
    const {id} = await deps.db.selectFrom('matter').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
    if (petitionerKind === 'person') await take({id}, 'contact', {petitionerKind: 'secret', reason: 'ผู้ร้องขอ'})
    const reached = await reachedBy(officer, `/damrongtham/matters/${id}`)
    t.deepEqual([reached.includes(metadataAuthorName), /ไฟล์-2\.jpg/.test(reached)], [false, true], petitionerKind)
  }
})

test('files that may identify the petitioner stay restricted when the petition is handed over to HR', async (t) => {
  const {send, take, deps} = await centre(t)
  const one = await send()
  await one.visitor.upload('/tell/follow/files', {reference: one.reference, showsWriter: 'yes'}, photo)
  await take(one, 'handover', {category: 'corruption', against: 'ปลัดอำเภอ'})
  t.deepEqual(await deps.db.selectFrom('file').select('subject').execute(), [{subject: 'Complainant'}])
})

test('destroying a petition also deletes the restricted files that may identify its petitioner', async (t) => {
  const {send, sealed, bySystem} = await centre(t)
  const {id, visitor, reference} = await send()
  await visitor.upload('/tell/follow/files', {reference}, commented)
  t.is((await sealed()).length, 1)
  await bySystem((tx) => disposableMatters.destroy(tx, id))
  t.deepEqual(await sealed(), [])
})

test('a referral containing a secret petitioner’s first name, surname, phone or house number is rejected, and the error quotes the match', async (t) => {
  const {secret, write} = await centre(t)
  const one = await secret()
  for (const what of ['ดิฉันนางคำมี อยู่บ้านนาทดลอง', 'ครอบครัวทองดีเดือดร้อน', 'โทร +๖๖ ๘๑ ๐๐๐ ๐๐๔๕', 'บ้านเลขที่ ๔๕/๒ น้ำท่วม'])
    t.deepEqual(listInvalidFields(await write(one, {what})), ['what'], what)
  t.regex((await write(one, {what: 'ป้าคำมีแจ้ง'})).text, /“คำมี”/)
  t.deepEqual(listInvalidFields(await write(one, {what: 'ดิฉันนางคำมี', namesake: 'yes'})), ['what'])
  const ordinary = {what: 'ทองคำมีราคา นายสม ทองดี ปิดทางน้ำ', spot: 'ฝายบ้านนาทดลอง'}
  t.deepEqual(listInvalidFields(await write(one, ordinary)), ['what'])
  t.is((await write(one, {...ordinary, namesake: 'yes'})).status, 201)
})

test('a referral requires confirmation if a secret petitioner’s first name appears without a title in running text', async (t) => {
  const {secret, sorted, write} = await centre(t)
  const one = await secret()
  const what = 'ที่นาที่คำมีทำกินถูกบุกรุก'
  t.deepEqual(listInvalidFields(await write(one, {what})), ['what'])
  t.is((await write(one, {what, namesake: 'yes'})).status, 201)
  t.is((await write(await secret(), {what: 'ทองคำมีราคา'})).status, 201)
  t.is((await write(await sorted(), {what: 'ที่นาที่บัวลาทำกินถูกบุกรุก'})).status, 201, 'she is not secret')
})

test('neither a referral nor a message to the agency can name the secret petitioner of a merged matter', async (t) => {
  const {secret, sorted, take, write, officer} = await centre(t)
  const lead = await sorted()
  await take(lead, 'joining', {ids: [(await secret()).id]})
  t.deepEqual(listInvalidFields(await write(lead, {what: 'นางคำมีแจ้ง'})), ['what'])
  const link = await lead.sent()
  for (const words of ['นางคำมีได้น้ำแล้ว', 'ยายคำมี กลับไปเลย', 'จ่ายน้ำให้คำมีแล้ว', 'Mrs Thongdee has water'])
    t.is((await link.send(officer, 'ended', {words})).status, 422, words)
  t.is((await link.send(officer, 'ended', {words: 'ผู้ร้องได้น้ำแล้ว ทองคำมีราคา'})).status, 303)
})

test('the petitioner’s name is redacted from a sent referral when they ask for secrecy', async (t) => {
  const {sorted, take, contact} = await centre(t)
  const one = await sorted({mayShare: 1})
  const link = await one.sent({what: 'นางบัวลาแจ้งว่าถนนขาด'})
  await take(one, 'contact', {petitionerKind: 'secret', reason: 'ผู้ร้องขอ'})
  const {text} = await contact.get(link.address)
  t.deepEqual([/บัวลา/.test(text), /แจ้งว่าถนนขาด/.test(text)], [false, true])
})

test('a consumer dispute form is rejected if it names a secret buyer, because the business and the subcommittee read it', async (t) => {
  const {secret, officer} = await centre(t)
  const one = await secret()
  await one.put({nature: 'consumer'})
  const sheet = {firmName: 'ร้านปุ๋ย', goods: 'ปุ๋ย', damage: 'นางคำมีเสียเงิน', wish: 'คืนเงิน'}
  t.deepEqual(listInvalidFields(await officer.postJson(`${one.address}/consumer/sheet`, sheet)), ['damage'])
})

test('a secret petitioner’s name is redacted from a sent referral when their matter is merged into its matter', async (t) => {
  const {secret, sorted, take, contact} = await centre(t)
  const lead = await sorted()
  const link = await lead.sent({what: 'นางคำมีแจ้งว่าถนนขาด'})
  t.regex((await contact.get(link.address)).text, /คำมี/)
  await take(lead, 'joining', {ids: [(await secret()).id]})
  const {text} = await contact.get(link.address)
  t.deepEqual([/คำมี/.test(text), /แจ้งว่าถนนขาด/.test(text)], [false, true])
})

test('a corrected message to the agency cannot name a secret petitioner', async (t) => {
  const {secret, sorted, take, officer, deps} = await centre(t)
  const lead = await sorted()
  await take(lead, 'joining', {ids: [(await secret()).id]})
  const link = await lead.sent()
  await link.send(officer, 'ended', {words: 'ได้น้ำแล้ว'})
  const {id} = await deps.db.selectFrom('linkEntry').select('id').where('kind', '=', 'ended').executeTakeFirstOrThrow()
  const correct = (words: string) => postDocketCorrection(officer, `${link.address}/entries/${id}/correction`, {words})
  t.deepEqual(listInvalidFields(await correct('นางคำมีได้น้ำแล้ว')), ['words'])
  t.is((await correct('ราษฎรได้น้ำแล้ว')).status, 200)
})

test('no text of a consumer dispute sheet names a secret buyer, even if secrecy is requested later', async (t) => {
  const {matter, secret, take, officer, deps} = await centre(t)
  const [one, later] = [await secret(), await matter({}, kham)]
  for (const each of [one, later]) await each.put({state: 'ours', nature: 'consumer'})
  const sheet = {firmName: 'ร้านปุ๋ย', goods: 'ปุ๋ย', damage: 'เสียเงิน', wish: 'คืนเงิน', evidence: 'ใบเสร็จของนางคำมี'}
  t.deepEqual(listInvalidFields(await officer.postJson(`${one.address}/consumer/sheet`, sheet)), ['evidence'])
  t.is((await postDocketCorrection(officer, `${later.address}/consumer/sheet`, sheet)).status, 200)
  await take(later, 'contact', {petitionerKind: 'secret', reason: 'ผู้ร้องขอ'})
  t.deepEqual(await deps.db.selectFrom('consumerDispute').select('evidence').execute(), [
    {evidence: 'ใบเสร็จของนาง[ปกปิด]'},
  ])
})

test('a referral cannot name a secret petitioner in English, but can use their name as an everyday word', async (t) => {
  const {matter, write} = await centre(t)
  const one = await matter({petitionerKind: 'secret'}, {...kham, name: 'mrs Malee Long'})
  await one.put({state: 'ours'})
  for (const what of ['My name is malee', 'Mrs Long has no water'])
    t.deepEqual(listInvalidFields(await write(one, {what})), ['what'], what)
  t.is((await write(one, {what: 'No water for a long time'})).status, 201)
})

test('files on an officer’s note lose their metadata if the petitioner is secret, or asks for secrecy later', async (t) => {
  const {officer, governor, matter, reachedBy, take} = await centre(t)
  for (const [petitionerKind, asksLater, isNamed] of [
    ['secret', false, false],
    ['person', true, false],
    ['person', false, true],
  ] as const) {
    const one = await matter({petitionerKind}, kham)
    t.is((await officer.upload(`${one.address}/noting`, {words: 'ผู้ร้องส่งภาพมา'}, [commented, photo])).status, 303)
    if (asksLater) await take(one, 'contact', {petitionerKind: 'secret', reason: 'ผู้ร้องขอ'})
    const reached = await reachedBy(governor, one.address)
    t.deepEqual([reached.includes(metadataAuthorName), /ไฟล์-2\.jpg/.test(reached)], [isNamed, !isNamed])
  }
})

test('the upgrade cleans the files that earlier releases stored on notes about a secret petitioner', async (t) => {
  const {deps, officer, governor, matter, reachedBy} = await centre(t)
  const one = await matter({}, kham)
  await officer.upload(`${one.address}/noting`, {words: 'ผู้ร้องส่งภาพมา'}, photo)
  await one.put({petitionerKind: 'secret'})
  t.true((await reachedBy(governor, one.address)).includes(metadataAuthorName))
  await scheduleJob(deps.db, {kind: 'damrongtham.protect-note-files'})
  await runJobs(deps)
  const reached = await reachedBy(governor, one.address)
  t.deepEqual([reached.includes(metadataAuthorName), /ไฟล์-1\.jpg/.test(reached)], [false, true])
})

test('a note or a site visit that names the petitioner is rejected at the field', async (t) => {
  const {officer, secret} = await centre(t)
  const {address} = await secret()
  const visit = {visitedOn: '14/1/2570', place: 'ฝายท้ายบ้าน', visitors: 'นิติกร'}
  const send = (text: string) =>
    Promise.all([
      officer.postJson(`${address}/noting`, {words: text}),
      officer.postJson(`${address}/visits/new`, {...visit, found: text}),
    ])
  for (const text of ['พบนางคำมี ทองดี แล้ว', 'โทร 0810000045'])
    t.deepEqual((await send(text)).map(listInvalidFields), [['words'], ['found']], text)
  for (const {status} of await send('พบผู้ร้องและนายสม ใจงาม แล้ว')) t.true(status < 300)
})

test('a reason is stored in the audit trail without the petitioner’s name and telephone number', async (t) => {
  const {deps, officer, secret, take} = await centre(t)
  const one = await secret()
  t.is((await officer.post(`${one.address}/reveal`, {reason: 'โทรแจ้งนางคำมี ทองดี ที่ 081-000-0045'})).status, 200)
  await take(one, 'contact', {petitionerKind: 'secret', phone: '082-000-0099', reason: 'แก้ 0810000045 เป็น 0820000099'})
  const payloads = JSON.stringify(await deps.db.selectFrom('eventPayload').select('body').execute())
  t.notRegex(payloads, /คำมี|ทองดี|000-?0045|000-?0099/)
  t.regex(payloads, /โทรแจ้ง.*ปกปิด.*แก้ .*ปกปิด/)
})

test('a note on a case cannot use a secret petitioner’s first name as a name', async (t) => {
  const {secret, officer} = await centre(t)
  const {address} = await secret()
  const note = (words: string) => officer.postJson(`${address}/noting`, {words})
  t.deepEqual(listInvalidFields(await note('ยายคำมี มาติดต่ออีกครั้ง')), ['words'])
  t.deepEqual(listInvalidFields(await note('นายสม ทองดี ว่าทองคำมีราคา')), [])
})
