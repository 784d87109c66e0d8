import test from 'ava'
import {buildAuditUnitWorkSummary, loadAuditUnitWorkRecords} from '#modules/audit'
import {findingConformanceChecks} from '#modules/quality/readiness/finding-collectors.ts'
import {readWordXml} from '../../../../../support/formats/word.ts'
import {
  buildTextUpload,
  disagreeingResponse,
  fetchPageText,
  setUpFindingResponses,
} from '../../../../../support/modules/audit/answers.ts'
import {
  acknowledgeDecisionInput,
  extractFormErrors,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../../support/modules/audit/audit-plans.ts'
import {findingResponseInput} from '../../../../../support/modules/audit/follow-up.ts'
import {sampleFileBytes} from '../../../../../support/services/files.ts'

const bare = (text: string) => text.replace(/<[^>]+>|[\s\u200b\u2060]/g, '')

test('the report shows the auditee’s response and the auditors’ reply under each finding, on screen, in print and in Word', async (t) => {
  const office = await setUpFindingResponses(t)
  const {governor, report, answers} = office
  const [agreed = '', disputed = ''] = await office.several('เรื่องหนึ่ง', 'เรื่องสอง', 'เรื่องสาม')
  await answers(agreed)
  await answers(disputed, disagreeingResponse, 'หนังสืออำเภอ.txt')
  await office.replies(disputed)
  t.regex(await fetchPageText(governor, `${report}/print`), /ข้อตรวจพบที่ 3: ยังไม่ได้ชี้แจง/, 'it still has time')
  await office.bring({responseDueOn: '2027-01-14'})
  const paper = await office.sendsUp()
  const word = await fetch(`${governor.client.url}${report}/print?as=word`, {headers: {cookie: governor.cookie}})
  const forms = {
    page: await fetchPageText(governor, paper),
    slip: await fetchPageText(governor, `${paper}/print`),
    print: await fetchPageText(governor, `${report}/print`),
    word: await readWordXml(new Uint8Array(await word.arrayBuffer())),
  }
  const inOrder = [
    'หน่วยรับตรวจไม่เห็นด้วย 1 ข้อ (ข้อที่ 2)',
    'ข้อตรวจพบที่ 1 เรื่องหนึ่ง',
    'ข้อตรวจพบที่ 1: เห็นด้วย',
    'เรียกใบสำคัญครบแล้ว',
    '28 กุมภาพันธ์ พ.ศ. 2570',
    'ข้อตรวจพบที่ 2 เรื่องสอง',
    'ข้อตรวจพบที่ 2: ไม่เห็นด้วย',
    'ใบสำคัญมีครบ เก็บไว้ที่อำเภอ',
    'หนังสืออำเภอ.txt',
    'ตรวจที่อำเภอแล้วไม่พบใบสำคัญ',
    'ข้อตรวจพบที่ 3 เรื่องสาม',
    'ข้อตรวจพบที่ 3: ไม่ได้ชี้แจง',
    '14 มกราคม พ.ศ. 2570',
  ]
  for (const [form, text] of Object.entries(forms)) {
    let rest = bare(text)
    for (const each of inOrder) {
      t.true(rest.includes(bare(each)), `${form}: ${each}`)
      rest = rest.slice(rest.indexOf(bare(each)))
    }
  }
})

test('an auditee’s objection blocks the report until the auditors reply, and the auditee can read the reply', async (t) => {
  const office = await setUpFindingResponses(t)
  const {auditor, chief, contact, governor, report, blocks} = office
  const id = await office.issued()
  const reply = `/audit/findings/${id}/reply`
  await postAndAssertAccepted(t, contact, `/audits/findings/${id}/response`, disagreeingResponse)
  t.is((await auditor.client.get(reply)).status, 409, 'its head has not confirmed it')
  await postAndAssertAccepted(t, office.head, `/audits/findings/${id}/confirmation`, {version: '1'})
  t.regex(await blocks(), /ยังไม่ได้ตอบคำชี้แจง/)
  t.is((await chief.client.post(`${report}/proposal`, {route: 'governor', note: ''})).status, 409)
  t.is((await governor.client.get(reply)).status, 403)
  const {hidden, form} = await readPageJson(auditor, reply)
  await office.answers(id, {...disagreeingResponse, reasons: 'เหตุผลใหม่'})
  const late = await auditor.client.post(reply, {reply: 'ตอบของเก่า', answer: hidden[0].value, version: form.version})
  t.is(late.status, 409)
  t.regex(late.text, /ส่งคำชี้แจงใหม่แล้ว.*เหตุผลใหม่.*ตอบของเก่า/s)
  await office.replies(id, '<b>คงข้อตรวจพบ</b>')
  t.is(await blocks(), '')
  t.regex((await contact.client.get(`/audits/findings/${id}`)).text, /&lt;b&gt;คงข้อตรวจพบ/)
  t.regex(await fetchPageText(contact, '/audits'), /ผู้ตรวจสอบตอบคำชี้แจงเมื่อ/)
  await office.sendsUp()
  const now = await readPageJson(auditor, reply)
  const changed = await auditor.client.post(reply, {
    reply: 'อื่น',
    answer: now.hidden[0].value,
    version: now.form.version,
  })
  t.regex(extractFormErrors(changed.text), /อยู่ในรายงานที่เสนอแล้ว/)
})

test('a response that arrives after the report was submitted is shown beside the report and does not change it', async (t) => {
  const office = await setUpFindingResponses(t)
  const {governor, report} = office
  const id = await office.issued()
  await office.bring({responseDueOn: '2027-01-14'})
  const paper = await office.sendsUp()
  const {document} = await readPageJson(governor, paper)
  t.notRegex(await fetchPageText(governor, paper), /ไม่อยู่ในรายงาน/)
  await office.answers(id, disagreeingResponse)
  await office.replies(id)
  t.regex(await fetchPageText(governor, paper), /คำชี้แจงที่ไม่อยู่ในรายงาน.*ไม่เห็นด้วย.*เก็บไว้ที่อำเภอ.*ตรวจที่อำเภอแล้ว/)
  t.deepEqual((await readPageJson(governor, paper)).document, document)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, acknowledgeDecisionInput)
  t.regex(await fetchPageText(governor, `${report}/print`), /มีคำชี้แจงที่ไม่อยู่ในรายงานนี้: ไม่เห็นด้วย/)
  t.deepEqual((await readPageJson(governor, `${report}/print`)).document, document)
})

test('the quality assessment counts an auditee’s objection as reported only if the report included it', async (t) => {
  const office = await setUpFindingResponses(t)
  const {db} = office.deps
  const id = await office.issued()
  await office.answers(id, disagreeingResponse)
  await office.replies(id)
  await office.sendsUp()
  const seen = async () => {
    const conduct = buildAuditUnitWorkSummary(
      await loadAuditUnitWorkRecords(db, office.unit, '2026-10-01', '2027-01-15'),
      '2026-10-01',
      '2027-01-15',
    )
    return findingConformanceChecks.disagreementReported({conduct} as never)
  }
  t.like(await seen(), {shows: [{id}]})
  // Simulates a report from the time before reports included the auditee's responses.
  await db.updateTable('findingResponse').set({reportedOn: null, confirmedOn: '2027-01-12'}).execute()
  t.like(await seen(), {against: [{id}]})
})

test('a response’s attachments become visible to the auditors when it is confirmed, and can then no longer be removed', async (t) => {
  const {issued, auditor, governor, contact, head, stranger} = await setUpFindingResponses(t)
  const id = await issued()
  const path = `/audits/findings/${id}`
  const program = {field: 'files', name: 'ก.pdf', bytes: sampleFileBytes.exe}
  const refused = await contact.client.upload(`${path}/response`, findingResponseInput(), [
    buildTextUpload('หนึ่ง.txt'),
    program,
  ])
  t.is(refused.status, 422)
  t.regex(refused.text, /เรียกใบสำคัญครบแล้ว/)
  t.is((await readPageJson(contact, path)).waiting, null, 'nothing of it stays')
  await contact.client.upload(`${path}/response`, findingResponseInput(), [
    buildTextUpload('หนึ่ง.txt'),
    buildTextUpload('ผิด.txt'),
  ])
  const {waiting, removals} = await readPageJson(head, path)
  const [kept, wrong] = waiting.files
  const opens = (href: string) =>
    Promise.all([head, auditor, governor, stranger].map(async ({client}) => (await client.get(href)).status))
  t.deepEqual(await opens(kept.href), [200, 404, 404, 404])
  t.notRegex((await auditor.client.get('/trail')).text, /หนึ่ง\.txt/)
  await postAndAssertAccepted(t, contact, removals[1].action)
  t.is((await head.client.get(wrong.href)).status, 404)
  t.is((await head.client.post(`${path}/confirmation`, {version: '1'})).status, 409, 'it is not what he read')
  await postAndAssertAccepted(t, head, `${path}/confirmation`, {version: '2'})
  t.deepEqual(await opens(kept.href), [200, 200, 200, 404])
  t.regex(await fetchPageText(auditor, `/audit/findings/${id}`), /หนึ่ง\.txt/)
  t.is((await contact.client.post(removals[0].action)).status, 409)
})
