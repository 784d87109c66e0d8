import test from 'ava'
import {transact} from '#core'
import {recordReferralEntry} from '#modules/damrongtham/link/entry.actions.ts'
import {referralLetterTemplate} from '#modules/damrongtham/link/letter.paper.ts'
import {referralEntryFields} from '#modules/damrongtham/link/link.fields.ts'
import {listDocumentEditions} from '#services/documents'
import {parseFields} from '#web'
import type {Client} from '../../../support/app.ts'
import {readWordXml} from '../../../support/formats/word.ts'
import {samplePetitioner} from '../../../support/modules/damrongtham/centre.ts'
import {submitAndConfirm} from '../../../support/modules/damrongtham/centre-corrections.ts'
import {referralLetterInput, setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {createTestPerson} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const labels = {words: 'ซ่อมถนนแล้ว'}
const fieldsOf = (html: string) => [...html.matchAll(/href="#f-(\w+)/g)].map(([, name]) => name)

test('letters are numbered on signing, without gaps or duplicates, and numbering restarts each year', async (t) => {
  const {officer, chief, on, sorted} = await setUpReferralOffice(t)
  const all = []
  for (let count = 0; count < 6; count += 1) all.push(await (await sorted()).proposed())
  const [givenUp, late, ...others] = all
  await givenUp?.act(officer, 'ended', labels)
  t.is((await givenUp?.paper())?.state, 'recalled')
  const ids = await Promise.all(others.slice(2).map(async (link) => (await link.paper()).id))
  for (const id of ids) await chief.get(`/decisions/${id}`)
  await Promise.all([chief.post('/decisions/signatures', {ids}), ...others.slice(0, 2).map((link) => link.sign())])
  t.deepEqual((await Promise.all(others.map(async ({row}) => (await row()).number))).sort(), [1, 2, 3, 4])
  on('2028-01-04')
  await late?.sign()
  t.like(await late?.row(), {year: 2571, number: 1})
})

test('a referral letter that the signer returned can be corrected, and a colleague can record that it was signed on paper', async (t) => {
  const {deps, head, officer, land, on, sorted} = await setUpReferralOffice(t)
  const link = await (await sorted()).proposed()
  await link.sign({outcome: 'return', returnTo: '0', words: 'ควรส่งที่ดิน'})
  t.like(await link.page(), {state: 'returned', notice: {text: 'ควรส่งที่ดิน'}})
  await link.act(officer, 'correct', {...referralLetterInput, agencyId: land, addressee: 'นายอำเภอดอนตาล'})
  t.regex((await link.row()).addressee, /ที่ดิน/)
  on('2027-01-19')
  const {id, version} = await link.paper()
  const signer = await deps.db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', '=', 'head-of-office')
    .execute()
  const pen = {signer: signer[0]?.accountId ?? '', signedOn: '18/1/2570', outcome: 'approve', version: String(version)}
  const record = (who: Client) =>
    who.upload(`/decisions/${id}/paper`, pen, {field: 'scan', name: 'a.pdf', bytes: sampleFileBytes.pdf})
  t.is((await officer.post(`/decisions/${id}/paper`, pen)).status, 422, 'its proposer needs the scan')
  t.is((await record(head)).status, 303)
  const late = await deps.db.selectFrom('signature').selectAll().where('subjectId', '=', id).execute()
  t.like(late, [{doneOn: '2027-01-18', recordedOn: '2027-01-19'}], 'auditors see that it was recorded a day later')
  t.like(await link.row(), {state: 'sent', sentOn: '2027-01-18', number: 1})
})

test('an agency can open only its own referrals, and neither the matter nor the history', async (t) => {
  const {as, contact, governor, district, land, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const link = await matter.sent()
  const others = [
    await as('centre-contact', land),
    await as('unit-head', land),
    await as('hr-head'),
    await as('auditor'),
  ]
  for (const who of others)
    for (const path of ['', '/print', '/answer']) t.is((await who.get(link.address + path)).status, 404)
  t.deepEqual((await others[0]?.getJson('/damrongtham/links?show=all'))?.json().items, [])
  t.is((await (await as('unit-head', district)).get(`${link.address}/answer`)).status, 200)
  t.is((await contact.get(matter.address)).status, 404)
  t.like(await link.page(contact), {allHistory: null, facts: [{label: 'หน่วยงาน'}]})
  t.is((await link.send(governor, 'answer', labels)).status, 403)
})

test('a referral letter shows the petitioner’s name only with consent, to the agency or an officer who unlocked it, and never stores it in plain text', async (t) => {
  const {deps, officer, governor, head, contact, on, sorted} = await setUpReferralOffice(t)
  const matter = await sorted({mayShare: 1})
  const link = await matter.sent()
  const reads = async (who: Client) => {
    const answers = [who.get(link.address), who.get(`${link.address}/print`), who.getJson(`${link.address}/print`)]
    return (await Promise.all(answers)).map(({text}) => text.includes('บัวลา'))
  }
  const nothing = [false, false, false]
  t.deepEqual(await reads(contact), [true, true, true])
  for (const who of [officer, governor]) t.deepEqual(await reads(who), nothing)
  const word = await fetch(`${contact.url}${link.address}/print?as=word`, {headers: {cookie: contact.cookie ?? ''}})
  t.regex(await readWordXml(new Uint8Array(await word.arrayBuffer())), /081-000-0012/)
  await link.act(officer, 'revealed', {words: 'พิมพ์ส่งไปรษณีย์'})
  t.deepEqual([await reads(officer), await reads(head)], [[false, true, true], nothing])
  on('2027-01-16')
  t.deepEqual(await reads(officer), nothing)
  await matter.put({mayShare: 0})
  t.deepEqual(await reads(contact), nothing)
  const tables = ['link', 'linkEntry', 'issuedPaper', 'decision', 'eventPayload'] as const
  const stored = await Promise.all(tables.map((table) => deps.db.selectFrom(table).selectAll().execute()))
  t.notRegex(JSON.stringify(stored), /บัวลา|081-000/)
})

test('without consent, only the head of the centre can disclose an informant’s name to an agency, with a reason, and never for a secret informant', async (t) => {
  const {head, officer, contact, sorted} = await setUpReferralOffice(t)
  const needed = {needed: 'ต้องรังวัดที่ดินของผู้ร้อง'}
  const one = await sorted()
  const other = await sorted()
  const secret = await sorted({petitionerKind: 'secret', mayShare: 1})
  t.is((await one.write(needed)).status, 403)
  t.regex((await contact.get(`${(await one.sent(needed, head)).address}/print`)).text, /บัวลา/)
  const blank = await other.sent()
  t.is((await blank.page(contact)).informant, null)
  t.is((await blank.send(officer, 'disclosed', labels)).status, 403)
  await blank.act(head, 'disclosed', labels)
  t.like(await blank.page(contact), {informant: [{value: samplePetitioner.name}], entries: {length: 0}})
  t.is((await secret.write(needed, head)).status, 422)
  const kept = await secret.sent()
  t.notRegex((await contact.get(`${kept.address}/print`)).text, /บัวลา/)
  t.is((await kept.send(head, 'disclosed', labels)).status, 409)
})

test('a referral is worded as a request to the seven bodies outside the governor’s authority, and as an order to all others', async (t) => {
  const {officer, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const exempt = [
    'สำนักพระราชวัง',
    'มณฑลทหารบกที่ 210',
    'ศาลจังหวัดมุกดาหาร',
    'สำนักงานอัยการจังหวัด',
    'สำนักตรวจเงินแผ่นดินจังหวัด',
    'สำนักงานคณะกรรมการการเลือกตั้ง',
    'สำนักงาน ป.ป.ช. ประจำจังหวัด',
  ]
  for (const outside of [...exempt, 'ร้านค้าศาลากลาง']) {
    const {text} = await officer.get(`${(await matter.proposed({outside})).address}/print`)
    t.is(text.includes('ขอความอนุเคราะห์'), exempt.includes(outside), outside)
  }
})

test('all errors in a referral or a report are shown at once, and a conflicting submission keeps its input', async (t) => {
  const {officer, contact, matter: unsorted, district, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const wrong = await matter.write({agencyId: '', title: '', what: 'นาง บัวลา  ผาสุข แจ้งว่า', spot: 'โทร 0810000012'})
  t.deepEqual(fieldsOf(wrong.text), ['agencyId', 'title', 'spot', 'what'])
  t.is(
    (await officer.post(`${(await unsorted()).address}/links/new`, {...referralLetterInput, agencyId: district}))
      .status,
    409,
  )
  const link = await matter.sent()
  t.deepEqual(fieldsOf((await matter.write()).text), ['agencyId'])
  t.deepEqual(fieldsOf((await link.send(officer, 'answer', {onDay: '14/1/2570'})).text), ['onDay', 'words'])
  t.deepEqual(fieldsOf((await link.send(officer, 'answer', {onDay: 'x'})).text), ['onDay', 'words'])
  await link.act(officer, 'answer', labels)
  const second = await link.send(contact, 'answer', {words: 'คำตอบที่สอง'})
  t.true(second.status === 409 && second.text.includes('คำตอบที่สอง'))
})

test('`recordReferralEntry` rejects an answer from a user with read-only access to the referral', async (t) => {
  const {deps, province, sorted} = await setUpReferralOffice(t)
  const {id} = await (await sorted()).sent()
  const {caller} = await createTestPerson(deps, {roles: ['governor'], unitId: province})
  const input = parseFields(referralEntryFields, labels)
  const answering = transact(deps, caller, (tx) =>
    recordReferralEntry(tx, deps, {id, name: 'answer', version: null}, input),
  )
  t.like(await t.throwsAsync(answering), {kind: 'forbidden'})
})

test('a read-only user cannot open a referral’s correction form', async (t) => {
  const {governor, sorted} = await setUpReferralOffice(t)
  const link = await (await sorted()).sent()
  t.is((await governor.get(link.address)).status, 200)
  t.is((await governor.get(`${link.address}/correct`)).status, 403)
})

test('a read-only user cannot open a referral’s answer form', async (t) => {
  const {governor, contact, sorted} = await setUpReferralOffice(t)
  const form = `${(await (await sorted()).sent()).address}/answer`
  t.deepEqual([(await contact.get(form)).status, (await governor.get(form)).status], [200, 403])
})

test('correcting the date of a signature on paper keeps the letter’s number and answer', async (t) => {
  const {deps, head, contact, on, sorted} = await setUpReferralOffice(t)
  const onScreen = await (await sorted()).sent()
  const link = await (await sorted()).proposed()
  on('2027-01-25')
  const {id, version} = await link.paper()
  const [chief] = await deps.db.selectFrom('roleGrant').selectAll().where('role', '=', 'head-of-office').execute()
  const pen = {signer: chief!.accountId, signedOn: '21/1/2570', outcome: 'approve', version: String(version)}
  await head.upload(`/decisions/${id}/paper`, pen, {field: 'scan', name: 'a.pdf', bytes: sampleFileBytes.pdf})
  on('2027-02-05')
  await link.act(contact, 'answer', {words: 'ซ่อมแล้ว'})
  on('2027-02-08')
  const before = await link.row()
  const findForm = async (of: typeof link) =>
    (await of.page(head)).otherWays.find(({href}: {href: string}) => href.startsWith('/signatures/'))?.href
  t.is(await findForm(onScreen), undefined)
  const form = await findForm(link)
  const correct = async (client: typeof head, doneOn: string) =>
    client.post(form, {doneOn, reason: 'พิมพ์ผิด', version: String((await link.paper()).version)})
  t.is((await correct(contact, '18/1/2570')).status, 404)
  for (const doneOn of ['1/1/2570', '6/2/2570', '9/2/2570'])
    t.deepEqual(fieldsOf((await correct(head, doneOn)).text), ['doneOn'], doneOn)
  await deps.db.updateTable('roleGrant').set({fromDay: '2027-01-18'}).where('id', '=', chief!.id).execute()
  t.regex((await correct(head, '17/1/2570')).text, /ไม่มีอำนาจลงนาม/)
  const countEditions = async () => (await listDocumentEditions(deps.db, referralLetterTemplate.name, before.id)).length
  const editions = await countEditions()
  t.regex(await submitAndConfirm(t, head, form, {doneOn: '18/1/2570'}), /2570/)
  t.is(await countEditions(), editions + 1)
  t.like(await link.row(), {state: 'answered', sentOn: '2027-01-18', letter: before.letter})
  t.true((await link.row()).countsFrom! < before.countsFrom!)
  t.like(await link.paper(), {state: 'approved', closedOn: '2027-01-18'})
  t.regex((await head.getJson(`${link.address}/print`)).json().date, /^18 /)
  const late = await deps.db.selectFrom('signature').select('doneOn').where('subjectId', '=', id).execute()
  t.true(late.some(({doneOn}) => doneOn === '2027-01-18'))

  const acting = {signer: 'นายสมหมาย มาใหม่', signerCapacity: 'acting-for', signerPost: 'นิติกร'}
  await submitAndConfirm(t, head, form, {...acting, doneOn: '19/1/2570'})
  t.is(await countEditions(), editions + 2, 'a new signer with a new date makes one edition')
  t.regex((await head.get(`${link.address}/print`)).text, /สมหมาย/)
})
