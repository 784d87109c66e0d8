import test from 'ava'
import {translator} from '#core'
import {newId, pluckIds} from '#lib'
import {matterPageSize} from '#modules/damrongtham/list/list.ts'
import {loadPetitioner} from '#modules/damrongtham/matter/matter.store.ts'
import {decryptPetitionerIdentity} from '#modules/damrongtham/matter/petitioner.ts'
import {hashReceiptCode} from '#services/portal'
import {buildPdfUpload} from '../../../support/formats/pdf.ts'
import {samplePetitioner, setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {answerAll, createApiClient, readAllPages} from '../../../support/services/tokens.ts'

const list = '/damrongtham/matters'
const entry = `${list}/new`
const what = 'ไฟทางดับทั้งซอย'
const petitioner = /บัวลา|081-000-0012|12 หมู่ 3/

test('a program lists the matters of the page in its order, and filters by a label or by a topic that is no longer offered', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  const old = await matter({topic: 'หัวข้อที่เลิกใช้', district: null, subdistrict: null})
  await old.put({state: 'ours'})
  for (let count = 0; count < matterPageSize; count++) await matter()
  const program = await createApiClient(officer)
  const pages = await readAllPages(program, list)
  const onPage = pluckIds((await officer.getJson(list)).json().items).map((id) => ({id}))
  t.like(pages, {length: 2, 0: {items: onPage}, 1: {items: [{id: old.id}]}})
  t.like((await program.get(`${list}?countBy=state`)).json().counts.lines, [
    {keys: ['state.new'], label: 'รอคัดกรอง', count: matterPageSize},
    {keys: ['state.ours'], label: 'ศูนย์ดำเนินการ', count: 1},
  ])
  const label = translator('en')('matter.state.ours')
  for (const query of ['topic=หัวข้อที่เลิกใช้', 'district=-', 'state=ours', `state=${label}`, 'q=1/2570'])
    t.deepEqual(pluckIds((await program.get(`${list}?${query}`)).json().items), [old.id], query)
  t.regex((await program.get(`${list}?topic=ถนน น้ำ และไฟฟา`)).json().error.fields.topic, /ถนน น้ำ และไฟฟ้า/)
  t.is((await program.get(`${list}?person=บัวลา`)).status, 422)
})

test('a program reads a matter with its referrals but without its petitioner, and an agency’s program reads no matter', async (t) => {
  const {officer, contact, sorted} = await setUpReferralOffice(t)
  const matter = await sorted({mayShare: 1})
  const referral = await matter.sent()
  t.regex((await contact.getJson(referral.address)).text, petitioner)
  const {text, json} = await (await createApiClient(officer)).get(matter.address)
  t.like(json(), {state: 'sent', what: (await matter.page()).what, referrals: {length: 1, 0: {state: 'sent'}}})
  t.notRegex(text, petitioner)
  t.is((await (await createApiClient(contact)).get(matter.address)).status, 404)
})

test('of a matter that was handed over to HR, only the centre’s program gets the number and dates', async (t) => {
  const {officer, governor, matter} = await setUpDamrongthamCentre(t)
  const {address, put} = await matter({spot: 'หน้าวัด'})
  const [centre, above] = [await createApiClient(officer), await createApiClient(governor)]
  const content = /ถนน|ดอนตาล|ป่าไร่|หน้าวัด|มาด้วยตนเอง/
  t.regex((await above.get(address)).text, content)
  await put({state: 'handed-over'})
  t.is((await above.get(address)).status, 404)
  t.like((await centre.get(address)).json(), {number: '1/2570', state: 'handed-over', receivedOn: '2027-01-04'})
  for (const path of [address, list, `${list}?countBy=topic,district`])
    t.notRegex((await centre.get(path)).text, content, path)
})

test('a program registers a matter with its petitioner and files, and gets the receipt code once', async (t) => {
  const {deps, officer, governor, matter} = await setUpDamrongthamCentre(t)
  await matter()
  const program = await createApiClient(officer)
  const {name, phone, address} = samplePetitioner
  const fields = {what, name, phone, address, submission: newId()}
  t.is((await (await createApiClient(governor)).postJson(entry, fields)).status, 404)
  const first = await program.postJson(entry, fields)
  const {id, href, code} = first.json()
  t.like(first.json(), {number: '2/2570', receivedOn: '2027-01-15', href: first.location})
  t.notRegex(first.text, petitioner)
  const stored = await loadPetitioner(deps.db, id)
  t.deepEqual(decryptPetitionerIdentity(deps.keys, stored), samplePetitioner)
  t.is(stored.receiptHash, hashReceiptCode(deps.keys, code))
  t.like((await program.get(href)).json(), {title: what, nature: 'complaint', channel: 'มาด้วยตนเอง'})
  t.like((await program.postJson(entry, fields)).json(), {id, number: '2/2570', code: null})

  const withFile = await program.upload(entry, {what, name: 'นายคำ ดี'}, [await buildPdfUpload('คำร้อง.pdf', 'คำร้อง')])
  t.is((await officer.getJson(withFile.json().href)).json().files.length, 1)
})

test('a program gets the checks and questions of the form for a new matter, and nothing is saved until they pass', async (t) => {
  const {officer} = await setUpDamrongthamCentre(t)
  const program = await createApiClient(officer)
  const refused = async (fields: object) => Object.keys((await program.postJson(entry, fields)).json().error.fields)
  t.deepEqual(await refused({what, nam: 'นางบัวลา'}), ['nam'])
  t.deepEqual(await refused({what, topic: 'ไม่มีหัวข้อนี้'}), ['topic'])
  t.deepEqual(await refused({what, replyWay: 'phone', about: '9/2570'}), ['phone', 'about'])
  const late = {what, receivedOn: '2024-01-15'}
  const asked = await program.postJson(entry, late)
  t.deepEqual([asked.status, (await program.get(list)).json().total], [409, 0])
  t.is((await program.postJson(entry, {...late, answers: answerAll(asked)})).json().number, '1/2567')
})

test('a program gets the receipt for a matter that concerns its own account, but cannot read the matter', async (t) => {
  const {head, officer} = await setUpDamrongthamCentre(t)
  const program = await createApiClient(head)
  const {href, number} = (await program.postJson(entry, {what, named: ['centre-head']})).json()
  t.is(number, '1/2570')
  t.deepEqual([(await program.get(href)).status, (await program.get(list)).json().items], [404, []])
  t.is((await (await createApiClient(officer)).get(href)).status, 200)
})
