import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {manualsPath} from '#modules/damrongtham/permission/permission.ts'
import {complaintCategories} from '#modules/integrity'
import {editDocumentWordingPath} from '#services/documents'
import {referralLetterInput, setUpReferralOffice} from '../../support/modules/damrongtham/links.ts'
import {setUpPetitionPortals} from '../../support/modules/damrongtham/petitions.ts'
import {createLetterEditingActions} from '../../support/modules/damrongtham/rewording.ts'
import {findTablesContaining} from '../../support/modules/privacy/remains.ts'
import {readPreviewHash, unescapeTemplateHtml} from '../../support/pages/html.ts'
import {deputyName, deputySignature, insertDeputyWithMandates} from '../../support/services/deputy.ts'
import {extractErrorFields} from '../../support/services/pen-office.ts'
import {
  findSignatureFormLink,
  listRemovableScans,
  type signatureScan,
  submitSignatureForm,
} from '../../support/services/signatures.ts'
import {chooseOtherSigner} from '../../support/services/signer-field.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../support/services/wording.ts'

const day = '15/1/2570'
const reason = 'ตามทะเบียน'
const december = (page: string) => `/damrongtham/reports/${page}?month=2026-12`

async function centre(t: ExecutionContext) {
  const office = await setUpReferralOffice(t)
  const {officer, governor, sorted} = office
  const {take} = await setUpPetitionPortals(t, office)
  const {linkOn} = createLetterEditingActions(t, officer, governor)
  const print = async (path: string) => (await fetchPrintedDocumentText(officer, path)).replace(/\s+/g, ' ')
  async function send(path: string, fields: object): Promise<string> {
    const answer = await officer.postJson(path, fields)
    t.true(answer.status < 300, answer.text)
    return answer.headers.get('location') ?? ''
  }
  async function notify(matter: {id: string; address: string}): Promise<string> {
    await take(matter, 'telling', {what: 'progress', way: 'letter', words: 'ส่งช่างไปแล้ว'})
    return /\/damrongtham\/matters\/\w+\/telling\/\w+\/print/.exec((await officer.get(matter.address)).text)?.[0] ?? ''
  }
  async function openDispute(firmName = 'หอพักริมโขง') {
    const dispute = `${(await sorted({nature: 'consumer'})).address}/consumer`
    await send(`${dispute}/sheet`, {firmName, goods: 'ห้องเช่า', damage: 'ไม่คืนเงินประกัน', wish: 'ขอเงินคืน'})
    return dispute
  }
  async function invite(dispute: string) {
    await send(`${dispute}/invitation`, {plannedOn: day, beginsAt: '9.30', venue: 'ห้องไกล่เกลี่ย'})
    return `${dispute}/papers/invitation?round=1`
  }
  const edit = async (editor: string, fields: object, status = 303) =>
    t.is((await submitEditedWording(officer, editor, (text) => text, fields)).status, status, editor)
  const editorOn = (page: string) => linkOn(page, '/wording')
  const sign = async (page: string, fields: Record<string, string>, files?: (typeof signatureScan)[]) =>
    submitSignatureForm(officer, await findSignatureFormLink(officer, page), fields, files)
  const listSigners = async (editor: string): Promise<{value: string; label: string}[]> =>
    (await officer.getJson(editor)).json().form.fields.signer?.options ?? []
  return {...office, take, print, send, notify, openDispute, invite, edit, editorOn, sign, listSigners}
}

for (const [title, orders, signature] of [
  ['the governor without a mandate', [], /ขอแสดงความนับถือ \(ผู้ทดสอบ \w+\) ผู้ว่าราชการจังหวัด/],
  ['a delegated deputy', [{kind: 'delegated', matters: ['centre-letters']}], deputySignature('delegated').join(' ')],
  ['an acting deputy', [{kind: 'acting-for'}], deputySignature('acting-for').join(' ')],
] satisfies [string, Parameters<typeof insertDeputyWithMandates>[1][], RegExp | string][])
  test(`every letter of the centre names ${title}, as a draft and in the archive`, async (t) => {
    const {deps, officer, sorted, matter, print, send, notify, openDispute, invite, night} = await centre(t)
    await insertDeputyWithMandates(deps, ...orders)
    async function assertSigned(path: string, letters = 1) {
      const text = await print(path)
      t.is(text.split(signature).length - 1, letters, `${path}: ${text}`)
    }
    await assertSigned(await notify(await sorted()))

    const dispute = await openDispute()
    await send(`${dispute}/evidence`, {evidenceWanted: 'สัญญาเช่า', evidenceAskedOn: day})
    await assertSigned(`${dispute}/papers/evidence`)
    await assertSigned(await invite(dispute), 2)
    await send(`${dispute}/record`, {heldOn: day, result: 'failed', present: 'สองฝ่าย'})
    await send(`${dispute}/referral`, {opinion: 'ควรคืนเงิน', referredOn: day})
    await assertSigned(`${dispute}/papers/referral`, 2)

    const manual = {title: 'ค้าของเก่า', agency: 'ปกครองจังหวัด', steps: 'ยื่น', papers: 'คำขอ', days: '5', fee: '0'}
    const applicant = {applicant: 'นายคำพอง ใจตรง', contact: '089-000-0077', papers: ['คำขอ'], receivedOn: '4/1/2570'}
    const request = await send(`${await send(`${manualsPath}/new`, manual)}/request`, applicant)
    await send(`${request}/delay`, {why: 'รอตรวจสถานที่', explainedOn: day})
    await assertSigned(`${request}/papers/delay?round=1`, 2)
    await send(`${request}/decision`, {decision: 'granted', decidedOn: day})
    await send(`${request}/telling`, {toldOn: day})
    await assertSigned(`${request}/papers/result`)

    await matter({receivedOn: '2026-12-01'})
    await assertSigned(december('letter'))
    const seen = readPreviewHash(await officer.get(december('sending')))
    t.is((await officer.post(december('sending'), {version: '0', seen})).status, 303)
    await assertSigned(december('letter'))
    t.regex(await print(december('memo')), /\(ผู้ทดสอบ \w+\) หัวหน้าสำนักงานจังหวัด/)

    const link = await (await sorted()).sent()
    t.regex(await print(`${link.address}/print`), /\(ผู้ทดสอบ \w+\) หัวหน้าสำนักงานจังหวัด/)
    await assertSigned(`${link.address}/reminders/next`)
    await night('2027-02-26')
    await assertSigned(`${link.address}/reminders/1`)
    await assertSigned(`${link.address}/reminders/1?number=blank`)
  })

test('the signer and the head that were chosen for a draft reach the issued reminder and the issued report', async (t) => {
  const {deps, officer, sorted, matter, print, edit, editorOn, listSigners, night} = await centre(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  await matter({receivedOn: '2026-12-01'})
  const link = await (await sorted()).sent()
  const reminder = editDocumentWordingPath('link-reminder', link.id)
  const signerId = (await listSigners(reminder)).find(({value}) => value !== deputyId)?.value
  for (const editor of [reminder, await editorOn(december('letter'))])
    await edit(editor, {signer: signerId, copies: 'ปลัดจังหวัด'})
  await edit(editDocumentWordingPath('link-reminder', (await (await sorted()).sent()).id), {signer: deputyId})
  t.is((await officer.getJson(december('sending'))).json().form.fields.signer.value, signerId)
  const seen = readPreviewHash(await officer.get(december('sending')))
  t.is((await officer.post(december('sending'), {version: '0', seen, signer: 'governor.nobody'})).status, 422)
  t.is((await officer.post(december('sending'), {version: '0', seen})).status, 303)
  await night('2027-02-26')
  await edit(reminder, {signer: deputyId, copies: 'คลังจังหวัด'})
  for (const path of [december('letter'), `${link.address}/reminders/1`, `${link.address}/reminders/1?number=blank`]) {
    const text = await print(path)
    t.true(text.includes('สำเนาส่ง ปลัดจังหวัด'), path)
    t.false(text.includes(deputyName), path)
  }
})

test('a mediation invitation is addressed to a person or a position, and both addressees can be changed', async (t) => {
  const {print, openDispute, invite, edit, editorOn} = await centre(t)
  for (const [firm, to] of [
    ['บริษัท โขง จำกัด', 'กรรมการผู้จัดการ บริษัท โขง จำกัด'],
    ['หจก. โขง', 'หุ้นส่วนผู้จัดการ หจก. โขง'],
    ['นายโขง ค้าขาย', 'นายโขง ค้าขาย'],
  ])
    t.true((await print(await invite(await openDispute(firm)))).includes(`เรียน ${to} `), firm)
  const invitation = await invite(await openDispute())
  t.regex(await print(invitation), /เรียน เจ้าของหรือผู้จัดการ หอพักริมโขง .*เรียน ผู้ร้อง เรื่องที่/)
  const editor = await editorOn(invitation)
  await edit(editor, {'to-2': 'นางบัวลา ผาสุข'}, 422)
  await edit(editor, {to: 'นายสมชาย เจ้าของหอ', 'to-2': 'ผู้รับมอบอำนาจของผู้บริโภค'})
  await edit(editor, {'copies-2': 'ทนายความ'})
  t.regex(await print(invitation), /เรียน นายสมชาย เจ้าของหอ .*เรียน ผู้รับมอบอำนาจของผู้บริโภค .*สำเนาส่ง ทนายความ/)
})

test('the mailing copy of a letter keeps the archived signer, and the address below the addressee', async (t) => {
  const {deps, officer, sorted, print, notify, edit, editorOn} = await centre(t)
  const letter = await notify(await sorted())
  await edit(await editorOn(letter), {references: 'คำร้องของท่าน'})
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const copy = letter.replace('/print', '/copy')
  await officer.post(copy, {reason: 'จ่าหน้าซอง'})
  const text = await print(copy)
  t.regex(text, /เรื่อง .* เรียน นางบัวลา ผาสุข ที่อยู่ 12 หมู่ 3 อ้างถึง คำร้องของท่าน/)
  t.false(text.includes(deputyName))
})

test('a deputy whom a matter concerns, or who acts for a governor whom it concerns, is not offered as its signer', async (t) => {
  for (const [concern, kind] of [
    [{named: ['head-of-office'], accused: deputyName}, 'acting-for'],
    [{named: ['head-of-office', 'governor']}, 'acting-for'],
  ] as const) {
    const {deps, sorted, take, print, notify, edit, editorOn, listSigners} = await centre(t)
    const signerId = await insertDeputyWithMandates(deps, {kind})
    const matter = await sorted()
    await take(matter, 'concern', {...concern, named: [...concern.named]})
    const letter = await notify(matter)
    t.false((await print(letter)).includes(deputyName), kind)
    const editor = await editorOn(letter)
    t.false(JSON.stringify(await listSigners(editor)).includes(deputyName))
    await edit(editor, {signer: signerId}, 422)
  }
})

test('a referral’s typed head changes its draft code, is shown to the signer, and can be redacted', async (t) => {
  const {sorted, officer, head, chief, contact, district, print, edit} = await centre(t)
  const matter = await sorted()
  const link = await matter.proposed({asDraft: 'on'})
  const editor = editDocumentWordingPath('service-link', link.id)
  const readCode = async () => /รหัสร่าง (\w+)/.exec(await print(`${link.address}/print`))?.[1]
  await edit(editor, {})
  const code = await readCode()
  const copies = 'นายบุญมา ข้างบ้าน'
  await edit(editor, {copies, to: 'ผู้รับอื่น'})
  t.not(await readCode(), code)
  await link.act(officer, 'correct', {...referralLetterInput, agencyId: district})
  for (const page of [link.address, `/decisions/${(await link.paper()).id}/print`])
    t.true((await chief.get(page)).text.includes(copies), page)
  await link.sign()
  t.regex(await print(`${link.address}/print`), new RegExp(`เรียน นายอำเภอดอนตาล .*สำเนาส่ง ${copies}`))
  t.is((await head.post(`${matter.address}/hiding`, {phrases: copies, reason: 'เจ้าตัวขอ'})).status, 303)
  for (const page of ['', '/print', '/print?edition=1'])
    t.false((await contact.get(link.address + page)).text.includes(copies), page)
})

test('a handover to HR erases the typed heads of a matter’s letters', async (t) => {
  const {deps, as, sorted, take, notify, edit, editorOn} = await centre(t)
  const matter = await sorted()
  const copies = 'นายบุญมา ข้างบ้าน'
  await edit(await editorOn(await notify(matter)), {copies})
  await as('hr-head')
  await take(matter, 'handover', {against: 'เจ้าหน้าที่', category: complaintCategories[0]})
  t.deepEqual(await findTablesContaining(deps, copies), ['issued_paper'])
})

test('an invitation that an earlier release archived keeps its addressee and its signer when it is numbered', async (t) => {
  const {deps, print, openDispute, invite, sign} = await centre(t)
  const invitation = await invite(await openDispute())
  const row = await deps.db.selectFrom('issuedPaper').selectAll().executeTakeFirstOrThrow()
  const {signature: _lines, signerName: _name, signer: _position, ...earlier} = JSON.parse(row.model)
  earlier.leaves[0].to = 'หอพักริมโขง'
  await deps.db
    .insertInto('issuedPaper')
    .values({...row, id: newId(), edition: 2, model: JSON.stringify(earlier)})
    .execute()
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  t.is((await sign(invitation, {paperNumber: 'มห 0017.1/901', doneOn: day})).status, 303)
  const text = await print(invitation)
  t.regex(text, /\/901.* เรียน หอพักริมโขง /)
  t.false(text.includes(deputyName))
})

test('a date outside the acting order stops the recorded signer at the field, and another signer raises no question', async (t) => {
  const {deps, officer, print, openDispute, invite, sign} = await centre(t)
  await insertDeputyWithMandates(deps, {kind: 'acting-for', fromDay: '2027-01-15', toDay: '2027-01-18'})
  const dispute = await openDispute()
  await deps.db.updateTable('matter').set({receivedOn: '2027-01-04'}).execute()
  const invitation = await invite(dispute)
  const path = await findSignatureFormLink(officer, invitation)
  const {lead, form} = (await officer.getJson(path)).json()
  t.regex(lead, /ไกล่เกลี่ย.*15 มกราคม/)
  const input = {paperNumber: 'มห 0017.1/901', doneOn: '14/1/2570', reason, confirmed: 'none'}
  const refused = await sign(invitation, {...input, signer: form.fields.signer.value})
  t.is(refused.status, 422)
  t.regex(refused.text, /href="#f-signer-0">[^<]*ไม่มีอำนาจลงนามเอกสารนี้/)
  t.true(refused.text.includes('type="radio"'))
  const other = form.fields.signer.options.find(({label}: {label: string}) => !label.includes(deputyName))
  t.is((await sign(invitation, {...input, signer: other.value})).status, 303)
  t.notRegex(await print(invitation), /รักษาราชการแทน/)
})

test('numbering a letter asks if its record has changed the text since the letter was issued', async (t) => {
  const {deps, openDispute, invite, sign} = await centre(t)
  const invitation = await invite(await openDispute())
  await deps.db.updateTable('mediation').set({venue: 'ห้องอื่น'}).execute()
  const input = {paperNumber: 'มห 0017.1/901', doneOn: day}
  t.regex((await sign(invitation, {...input, confirmed: 'none'})).text, /เปลี่ยนไปจากฉบับที่พิมพ์/)
  t.is((await sign(invitation, input)).status, 303)
})

test('the signer of a reminder that the nightly job issued can be corrected, and the next reminder keeps the usual one', async (t) => {
  const {deps, officer, sorted, print, sign, night} = await centre(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const link = await (await sorted()).sent()
  await night('2027-02-26')
  const reminder = `${link.address}/reminders/1`
  const path = await findSignatureFormLink(officer, reminder)
  const {options} = (await officer.getJson(path)).json().form.fields.signer
  const signerId = options.find(({value}: {value: string}) => ![deputyId, 'recorded'].includes(value)).value
  const input = {signer: signerId, paperNumber: 'มห 0017.1/902', doneOn: '26/2/2570', reason, confirmed: 'none'}
  t.is((await sign(reminder, input)).status, 303)
  t.false((await print(reminder)).includes(deputyName))
  t.true((await print(`${link.address}/reminders/next`)).includes(deputyName))
})

test('the form of a signed reminder does not offer a deputy whose delegation ended before the reminder', async (t) => {
  const {deps, officer, sorted, night} = await centre(t)
  await insertDeputyWithMandates(deps, {kind: 'delegated', toDay: '2027-01-31'})
  const link = await (await sorted()).sent()
  await night('2027-02-26')
  const {status, text} = await officer.get(await findSignatureFormLink(officer, `${link.address}/reminders/1`))
  t.is(status, 200)
  t.false(text.includes(deputyName))
})

test('a pending referral names the signer for whom its request was last printed', async (t) => {
  const {deps, sorted, print} = await centre(t)
  await insertDeputyWithMandates(deps, {kind: 'acting-for'})
  await deps.db.updateTable('mandate').set({office: 'head-of-office'}).execute()
  const link = await (await sorted()).proposed()
  t.true((await print(`${link.address}/print`)).includes(deputyName))
  const chief = deps.db.selectFrom('roleGrant').select('accountId').where('role', '=', 'head-of-office')
  await print(`/decisions/${(await link.paper()).id}/print?signer=${(await chief.executeTakeFirstOrThrow()).accountId}`)
  t.false((await print(`${link.address}/print`)).includes(deputyName))
})

test('a referral’s draft does not deny a delegation that was recorded for a deputy', async (t) => {
  const {deps, officer, sorted} = await centre(t)
  await insertDeputyWithMandates(deps, {kind: 'delegated'})
  const link = await (await sorted()).proposed()
  t.regex((await officer.get(`${link.address}/print`)).text, /การมอบอำนาจให้ผู้อื่นไม่ทำให้ผู้ลงนามหนังสือส่งต่อเปลี่ยนไป/)
})

test('the unchanged clean copies of the monthly report raise no question when it is issued', async (t) => {
  const {officer, matter, print} = await centre(t)
  await matter({receivedOn: '2026-12-01'})
  for (const page of ['memo', 'letter']) await print(`${december(page)}&copy=clean`)
  const {text} = await officer.post(december('sending'), {version: '0', confirmed: 'none'})
  t.notRegex(text, /เปลี่ยนไปจากฉบับที่พิมพ์/)
})

test('each letter of a pair can have its own number, which can be added or corrected alone', async (t) => {
  const {print, send, openDispute, invite, sign} = await centre(t)
  const listNumbers = async (path: string) => (await print(path)).match(/มห 7\d/g)
  const dispute = await openDispute()
  const invitation = await invite(dispute)
  const record = async (path: string, fields: Record<string, string>) => t.is((await sign(path, fields)).status, 303)
  await record(invitation, {paperNumber: 'มห 71'})
  t.deepEqual(
    await listNumbers(invitation),
    ['มห 71', 'มห 71'],
    'one number serves both letters until there is a second',
  )
  const same = {paperNumber: 'มห 71', secondLetter: 'มห 71', reason, confirmed: 'none'}
  t.regex((await sign(invitation, same)).text, /ใช้เลขที่ มห 71 แล้ว/)
  await record(invitation, {secondLetter: 'มห 72'})
  await record(invitation, {paperNumber: 'มห 70', reason})
  t.deepEqual(await listNumbers(invitation), ['มห 70', 'มห 72'])

  await send(`${dispute}/record`, {heldOn: day, result: 'failed', present: 'สองฝ่าย'})
  await send(`${dispute}/referral`, {opinion: 'ควรคืนเงิน', referredOn: day, letter: 'มห 73', secondLetter: 'มห 74'})
  const referral = `${dispute}/papers/referral`
  t.deepEqual(await listNumbers(referral), ['มห 73', 'มห 74'])
  const taken = {...same, paperNumber: 'มห 72', secondLetter: 'มห 74'}
  t.regex((await sign(referral, taken)).text, /ใช้เลขที่ มห 72 แล้ว/)

  const manual = {title: 'ค้าของเก่า', agency: 'ปกครองจังหวัด', steps: 'ยื่น', papers: 'คำขอ', days: '5', fee: '0'}
  const applicant = {applicant: 'นายคำพอง ใจตรง', contact: '089-000-0077', papers: ['คำขอ'], receivedOn: '4/1/2570'}
  const request = await send(`${await send(`${manualsPath}/new`, manual)}/request`, applicant)
  await send(`${request}/delay`, {why: 'รอตรวจสถานที่', explainedOn: day, letter: 'มห 75', secondLetter: 'มห 76'})
  t.deepEqual(await listNumbers(`${request}/papers/delay?round=1`), ['มห 75', 'มห 76'])
})

test('each letter of a pair has its own scan, which survives a corrected number and has the readers of the first', async (t) => {
  const {officer, governor, contact, openDispute, invite, sign} = await centre(t)
  const dispute = await openDispute()
  const invitation = await invite(dispute)
  const pdf = (field: string, text: string) => ({
    field,
    name: 'ก.pdf',
    bytes: Buffer.from(`%PDF-1.4\n% ${text}\n%%EOF`),
  })
  const open = (who = officer) =>
    Array.fromAsync(['', '&letter=2'], async (query) => {
      const {status, text} = await who.get(`${invitation}&as=scan${query}`)
      return status === 200 ? /% (\w+)/.exec(text)?.[1] : 'refused'
    })
  t.is((await sign(invitation, {}, [pdf('secondScan', 'wrong')])).status, 303)
  t.is((await sign(invitation, {paperNumber: 'มห 71'}, [pdf('scans', 'first')])).status, 303, 'nothing is replaced')
  t.deepEqual(extractErrorFields(await sign(invitation, {}, [pdf('secondScan', 'second')])), ['reason'])
  t.is((await sign(invitation, {reason}, [pdf('secondScan', 'second')])).status, 303)
  t.deepEqual(await open(), ['refused', 'refused'], 'the letters name the petitioner')
  await officer.post(dispute.replace('/consumer', '/reveal'), {reason: 'ตรวจต้นฉบับ'})
  t.deepEqual(await open(), ['first', 'second'])
  t.is((await sign(invitation, {paperNumber: 'มห 70', secondLetter: 'มห 72', reason})).status, 303)
  t.deepEqual(await open(), ['first', 'second'])
  t.regex(unescapeTemplateHtml((await officer.get(invitation)).text), /as=scan&letter=2/)
  for (const who of [governor, contact]) t.deepEqual(await open(who), ['refused', 'refused'])

  const [, second = ''] = await listRemovableScans(officer, await findSignatureFormLink(officer, invitation))
  t.is((await sign(invitation, {wrongScans: second, reason})).status, 303)
  t.deepEqual(await open(), ['first', 'refused'])
})

test('the date of a recorded reminder can be corrected alone, and its number stays', async (t) => {
  const {deps, sorted, print, sign, night} = await centre(t)
  const reminder = `${(await (await sorted()).sent()).address}/reminders/1`
  await night('2027-02-26')
  const readEntry = () =>
    deps.db.selectFrom('linkEntry').select(['letter', 'onDay']).where('kind', '=', 'reminder').executeTakeFirst()
  const before = await readEntry()
  await night('2027-02-27')
  await deps.db.deleteFrom('checkPending').execute()
  t.is((await sign(reminder, {doneOn: '27/2/2570', reason})).status, 303)
  const marks = await deps.db.selectFrom('checkPending').select('subjectId').execute()
  t.true(
    marks.some(({subjectId}) => subjectId && reminder.includes(subjectId)),
    'the referral is rechecked',
  )
  t.deepEqual(await readEntry(), {letter: before?.letter, onDay: '2027-02-27'})
  t.regex(await print(reminder), /27 กุมภาพันธ์ 2570/)
})

test('every form that issues a letter of the centre preselects its signer, and archives another who is chosen', async (t) => {
  const {deps, officer, sorted, take, print, send, openDispute} = await centre(t)
  const deputyId = await insertDeputyWithMandates(deps, {kind: 'delegated'})
  async function issue(record: string, step: string, fields: object, paper = step) {
    const signer = await chooseOtherSigner(t, officer, `${record}/${step}`)
    t.not(signer, deputyId)
    await send(`${record}/${step}`, {...fields, signer})
    t.regex(await print(`${record}/papers/${paper}`), /ขอแสดงความนับถือ \(ผู้ทดสอบ \w+\) ผู้ว่าราชการจังหวัด/, step)
  }
  const dispute = await openDispute()
  await issue(dispute, 'evidence', {evidenceWanted: 'สัญญาเช่า', evidenceAskedOn: day})
  await issue(dispute, 'invitation', {plannedOn: day, beginsAt: '9.30', venue: 'ห้องไกล่เกลี่ย'}, 'invitation?round=1')
  await send(`${dispute}/record`, {heldOn: day, result: 'failed', present: 'สองฝ่าย'})
  await issue(dispute, 'referral', {opinion: 'ควรคืนเงิน', referredOn: day})

  const manual = {title: 'ค้าของเก่า', agency: 'ปกครองจังหวัด', steps: 'ยื่น', papers: 'คำขอ', days: '5', fee: '0'}
  const applicant = {applicant: 'นายคำพอง ใจตรง', contact: '089-000-0077', papers: ['คำขอ'], receivedOn: '4/1/2570'}
  const request = await send(`${await send(`${manualsPath}/new`, manual)}/request`, applicant)
  await issue(request, 'delay', {why: 'รอตรวจสถานที่', explainedOn: day}, 'delay?round=1')
  await send(`${request}/decision`, {decision: 'granted', decidedOn: day})
  await issue(request, 'telling', {toldOn: day}, 'result')

  const matter = await sorted()
  const signer = await chooseOtherSigner(t, officer, `${matter.address}/telling`)
  await take(matter, 'telling', {what: 'progress', way: 'letter', words: 'ส่งช่างไปแล้ว', signer})
  const {id} = await deps.db
    .selectFrom('telling')
    .select('id')
    .where('matterId', '=', matter.id)
    .executeTakeFirstOrThrow()
  t.regex(await print(`${matter.address}/telling/${id}/print`), /ขอแสดงความนับถือ \(ผู้ทดสอบ \w+\) ผู้ว่าราชการจังหวัด/)
})
