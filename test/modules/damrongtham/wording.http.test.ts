import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {disposableMatters} from '#modules/damrongtham/disposal/matters.store.ts'
import {manualsPath} from '#modules/damrongtham/permission/permission.ts'
import {complaintCategories} from '#modules/integrity'
import {verifyTrail} from '#services/seals'
import {referralLetterInput, setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../support/modules/damrongtham/petitions.ts'
import {addedLetterSentence, createLetterEditingActions} from '../../support/modules/damrongtham/rewording.ts'
import {findTablesContaining} from '../../support/modules/privacy/remains.ts'
import {readPreviewHash} from '../../support/pages/html.ts'
import {buildNamedPdfUpload} from '../../support/services/stored-files.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

async function centre(t: ExecutionContext) {
  const office = await setUpReferralOffice(t)
  const {officer, governor} = office
  const {take} = await setUpPetitionPortals(t, office)
  async function notify(matter: {id: string; address: string}): Promise<string> {
    await take(matter, 'telling', {what: 'progress', way: 'letter', words: 'ส่งช่างไปแล้ว'})
    return /\/damrongtham\/matters\/\w+\/telling\/\w+\/print/.exec((await officer.get(matter.address)).text)?.[0] ?? ''
  }
  async function send(path: string, fields: object): Promise<string> {
    const answer = await officer.postJson(path, fields)
    t.true(answer.status < 300, answer.text)
    return answer.headers.get('location') ?? ''
  }
  return {...office, ...createLetterEditingActions(t, officer, governor), take, notify, send}
}

test('a referral, its memorandum and its reminder can be reworded, and later redaction also covers the edited text', async (t) => {
  const {sorted, addSentence, officer, head, chief, contact, district, night} = await centre(t)
  const matter = await sorted()
  const link = await matter.proposed({asDraft: 'on'})
  const editor = await addSentence(link.address, 'service-link/')
  t.is((await submitEditedWording(officer, editor, (text) => `${text} นางบัวลา ผาสุข`)).status, 422)
  await addSentence(link.address, 'service-link-request/')
  await link.act(officer, 'correct', {...referralLetterInput, agencyId: district})
  t.is((await officer.get(editor)).status, 409)
  t.true((await link.paper()).content.includes(addedLetterSentence))
  t.is((await link.page(chief)).text.reworded.closing, addedLetterSentence)
  await link.sign()
  await addSentence(link.address, 'link-reminder/')
  t.true((await fetchPrintedDocumentText(officer, `${link.address}/reminders/next`)).includes(addedLetterSentence))
  await night('2027-02-26')
  const pages = ['', '/print', '/print?edition=1', '/reminders/1'].map((page) => link.address + page)
  for (const page of pages) t.true((await fetchPrintedDocumentText(contact, page)).includes(addedLetterSentence), page)
  t.is((await head.post(`${matter.address}/hiding`, {phrases: addedLetterSentence, reason: 'เจ้าตัวขอ'})).status, 303)
  for (const page of pages) t.false((await fetchPrintedDocumentText(contact, page)).includes(addedLetterSentence), page)
})

test('redaction covers text that was typed into the head of a letter', async (t) => {
  const {sorted, addSentence, officer, head} = await centre(t)
  const matter = await sorted()
  const editor = await addSentence((await matter.proposed({asDraft: 'on'})).address, 'service-link/')
  t.is((await submitEditedWording(officer, editor, String, {copies: 'ร้านข้างวัด'})).status, 303)
  t.is((await head.post(`${matter.address}/hiding`, {phrases: 'ร้านข้างวัด', reason: 'เจ้าตัวขอ'})).status, 303)
  t.false((await officer.get(editor)).text.includes('ร้านข้างวัด'))
})

test('a letter says that it is signed on the governor’s behalf only if a recorded delegation to the Chief of the Provincial Office covers it', async (t) => {
  const {deps, sorted, notify, officer, province} = await centre(t)
  const {db} = deps
  async function signedForGovernor() {
    const matter = await sorted()
    const pages = [`${(await matter.sent()).address}/print`, await notify(matter)]
    return Promise.all(
      pages.map(async (page) => (await fetchPrintedDocumentText(officer, page)).includes('ปฏิบัติราชการแทน')),
    )
  }
  const newLetter = async () => fetchPrintedDocumentText(officer, `${(await (await sorted()).sent()).address}/print`)
  t.deepEqual(await signedForGovernor(), [false, false])
  t.regex(await newLetter(), /\(ศดธ\.\)\/\d+\s*สำนักงานจังหวัด/)
  const chief = await db
    .selectFrom('roleGrant')
    .select('accountId')
    .where('role', '=', 'head-of-office')
    .executeTakeFirstOrThrow()
  const order = {orderNumber: '1/2569', orderedOn: '2026-01-01', fromDay: '2026-01-01', position: 'หัวหน้าสำนักงานจังหวัด'}
  const recorded = {recordedByName: 'ทดสอบ', recordedAt: deps.clock.now(), awaitsSecond: 0, version: 1}
  const scope = {unitId: province, agencies: JSON.stringify([province]), matters: '["service-link"]'}
  await db
    .insertInto('mandate')
    .values({id: newId(), kind: 'delegated', office: 'governor', ...chief, ...order, ...recorded, ...scope})
    .execute()
  t.deepEqual(await signedForGovernor(), [true, false])
  t.regex(await newLetter(), /\(ศดธ\.\)\/\d+\s*ศาลากลางจังหวัด/)
  await db.updateTable('mandate').set({matters: null}).execute()
  t.deepEqual(await signedForGovernor(), [true, true])
})

test('the scan of a letter to a petitioner opens only after the identity is unlocked; a handover to HR moves the scan but not the letter', async (t) => {
  const {deps, sorted, notify, rewordAndNumber, take, as, bySystem, officer, head, governor} = await centre(t)
  const matter = await sorted()
  const print = await notify(matter)
  await rewordAndNumber(print)
  const opens = () =>
    Promise.all([officer, head, governor].map(async (who) => (await who.get(`${print}?as=scan`)).status))
  t.deepEqual(await opens(), [404, 404, 404])
  const copy = print.replace('/print', '/copy')
  for (const who of [officer, head]) await who.post(copy, {reason: 'จ่าหน้าซอง'})
  t.true((await fetchPrintedDocumentText(officer, copy)).includes(addedLetterSentence))
  t.deepEqual(await opens(), [200, 200, 404])
  await head.post(`${matter.address}/hiding`, {phrases: 'ส่งช่าง', reason: 'เจ้าตัวขอ'})
  t.deepEqual(await opens(), [404, 200, 404])

  await as('hr-head')
  await take(matter, 'handover', {against: 'เจ้าหน้าที่', category: complaintCategories[0]})
  t.deepEqual(await findTablesContaining(deps, addedLetterSentence), ['issued_paper'])
  for (const who of [officer, head, governor]) t.is((await who.get(print)).status, 404)
  const files = await deps.db.selectFrom('file').select('subject').execute()
  t.deepEqual(
    files.map(({subject}) => subject === 'IssuedPaper'),
    [false],
  )
  await bySystem((tx) => disposableMatters.destroy(tx, matter.id))
  t.deepEqual(await findTablesContaining(deps, addedLetterSentence), [])
  t.deepEqual((await verifyTrail(deps)).problems, [])
})

test('each letter of a consumer dispute and of a permit application can be reworded and then numbered', async (t) => {
  const {sorted, send, rewordAndNumber, officer} = await centre(t)
  const day = '15/1/2570'
  const dispute = `${(await sorted({nature: 'consumer'})).address}/consumer`
  await send(`${dispute}/sheet`, {firmName: 'ร้านโขง', goods: 'ตู้เย็น', damage: 'ไม่เย็น', wish: 'ขอเงินคืน'})
  await send(`${dispute}/evidence`, {evidenceWanted: 'ใบรับประกัน', evidenceAskedOn: day})
  await rewordAndNumber(`${dispute}/papers/evidence`)
  await send(`${dispute}/invitation`, {plannedOn: day, beginsAt: '9.30', venue: 'ห้องไกล่เกลี่ย'})
  await rewordAndNumber(`${dispute}/papers/invitation?round=1`)
  await send(`${dispute}/record`, {heldOn: day, result: 'failed', present: 'สองฝ่าย'})
  await send(`${dispute}/referral`, {opinion: 'ควรคืนเงิน', referredOn: day})
  await rewordAndNumber(`${dispute}/papers/referral`)

  const manual = {title: 'ค้าของเก่า', agency: 'ปกครองจังหวัด', steps: 'ยื่น', papers: 'คำขอ', days: '5', fee: '0'}
  const applicant = {applicant: 'นายคำพอง ใจตรง', contact: '089-000-0077', papers: ['คำขอ'], receivedOn: '4/1/2570'}
  const request = await send(`${await send(`${manualsPath}/new`, manual)}/request`, applicant)
  const current = await send(`${await send(`${manualsPath}/new`, manual)}/request`, {...applicant, receivedOn: day})
  t.regex(await fetchPrintedDocumentText(officer, `${current}/papers/note`), /ประกาศเมื่อ 15 มกราคม/)
  t.notRegex(
    await fetchPrintedDocumentText(officer, `${request}/papers/note`),
    /ประกาศเมื่อ/,
    'the manual is newer than the request',
  )
  await send(`${request}/delay`, {why: 'รอตรวจสถานที่', explainedOn: day})
  await rewordAndNumber(`${request}/papers/delay?round=1`)
  await send(`${request}/decision`, {decision: 'granted', decidedOn: day})
  await send(`${request}/telling`, {toldOn: day})
  await rewordAndNumber(`${request}/papers/result`)
})

test('a draft monthly report can be reworded, and recording it as sent stores the signed letter’s number, date and scan', async (t) => {
  const {matter, addSentence, officer, governor} = await centre(t)
  await matter({receivedOn: '2026-12-01'})
  const december = (page: string) => `/damrongtham/reports/${page}?month=2026-12`
  for (const kind of ['memo', 'letter']) {
    await addSentence(december('sending'), `centre-report-${kind}/`)
    t.true((await fetchPrintedDocumentText(officer, december(kind))).includes(addedLetterSentence))
  }
  const seen = readPreviewHash(await officer.get(december('sending')))
  const send = (sentOn: string) =>
    officer.upload(
      december('sending'),
      {letterNumber: 'มห 0017.1/1450', sentOn, version: '0', seen},
      buildNamedPdfUpload('a.pdf', 'scan'),
    )
  t.deepEqual([(await send('30/12/2569')).status, (await send('14/1/2570')).status], [422, 303])
  t.true((await fetchPrintedDocumentText(governor, december('memo'))).includes(addedLetterSentence))
  t.regex(
    await fetchPrintedDocumentText(governor, december('letter')),
    new RegExp(`/1450.*14 มกราคม.*${addedLetterSentence}`, 's'),
  )
  t.regex((await governor.get(`${december('letter')}&as=scan`)).text, /^%PDF/)
})
