import {createConnection} from 'node:net'
import {setTimeout as pause} from 'node:timers/promises'
import test from 'ava'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput} from '../../../../support/modules/audit/external-findings.ts'
import {findingResponseInput, setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'

const ask = {what: 'ใบสำคัญเดือนตุลาคม\n\nทะเบียนคุมเงิน', letter: 'มห 0017.6/1', askedOn: '5/1/2570', dueOn: '10/1/2570'}

test('each line that an auditor types becomes a document request, which is marked when overdue and hidden from other agencies', async (t) => {
  const {auditor, contact, stranger, address: path} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, `${path}/requests`, ask)
  const {items} = await readPageJson(auditor, `${path}/requests`)
  t.deepEqual(
    items.map(({what}: {what: string}) => what),
    ['ใบสำคัญเดือนตุลาคม', 'ทะเบียนคุมเงิน'],
  )
  t.is(items[0].badge.label, 'เกินกำหนด 5 วัน')
  const {requests} = await readPageJson(contact, '/audits')
  t.is(requests.length, 2)
  t.regex((await contact.client.get('/audits')).text, /#requests">หากต้องการดูเอกสารที่ส่งแล้ว/)
  t.is((await stranger.client.get(requests[0].href)).status, 404)
  t.deepEqual((await readPageJson(stranger, '/audits')).requests, [])
  t.true((await contact.client.get('/audits')).text.includes('ใบสำคัญเดือนตุลาคม'))
  t.is((await contact.client.get(`${path}/requests`)).status, 404)
})

test('documents cannot be requested before the auditee is notified, or by an auditor outside the team', async (t) => {
  const {auditor, staff, unit, bring, address: path} = await setUpAuditedAgency(t)
  const other = await staff('auditor', 'ผู้ตรวจสอบอีกคน', {unitId: unit})
  t.is((await other.client.post(`${path}/requests`, ask)).status, 403)
  await bring({notifiedOn: null, state: 'planned'})
  t.is((await auditor.client.post(`${path}/requests`, ask)).status, 409)
  t.is((await auditor.client.get(`${path}/requests/new`)).status, 409)
})

test('a file that the auditee has already uploaded is reported as a duplicate and not stored again', async (t) => {
  const {auditor, contact, stranger, deps, address: path} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, `${path}/requests`, ask)
  const [{href, id}] = (await readPageJson(contact, '/audits')).requests
  const file = (name: string, text: string) => ({field: 'files', name, bytes: Buffer.from(text)})
  t.is((await contact.client.upload(`${href}/delivery`, {note: ''}, file('ก.txt', 'หนึ่ง'))).status, 303)
  const again = await contact.client.upload(`${href}/delivery`, {note: ''}, file('ข.txt', 'หนึ่ง'))
  t.is(again.status, 422)
  t.regex(extractFormErrors(again.text), /ได้รับไฟล์ ข\.txt ไว้แล้ว/)
  t.is((await contact.client.upload(`${href}/delivery`, {note: 'แก้ไข'}, file('ข.txt', 'หนึ่ง'))).status, 303)
  const files = await deps.db.selectFrom('file').select(['id', 'name']).where('subjectId', '=', id).execute()
  t.is(files.length, 1)
  const row = (await readPageJson(auditor, `${path}/requests`)).items.find((each: {id: string}) => each.id === id)
  t.is(row.files.length, 1)
  t.is((await auditor.client.get(`/files/${files[0]?.id}`)).status, 200)
  t.is((await stranger.client.get(`/files/${files[0]?.id}`)).status, 404)
  t.is((await contact.client.post(`${href}/delivery`, {note: ''})).status, 422)
})

test('an interrupted upload stores nothing', async (t) => {
  const {auditor, contact, deps, address: path} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, `${path}/requests`, ask)
  const [{href, id}] = (await readPageJson(contact, '/audits')).requests
  const {hostname, port, origin} = new URL(contact.client.url)
  const socket = createConnection({host: hostname, port: Number(port)})
  const head = '--x\r\ncontent-disposition: form-data; name="files"; filename="a.txt"\r\n\r\n'
  socket.write(
    `POST ${href}/delivery HTTP/1.1\r\nhost: ${hostname}:${port}\r\norigin: ${origin}\r\ncookie: ${contact.cookie}\r\ncontent-type: multipart/form-data; boundary=x\r\ncontent-length: 25000000\r\n\r\n${head}${'ก'.repeat(100_000)}`,
  )
  await pause(100)
  socket.destroy()
  await pause(200)
  t.deepEqual(await deps.db.selectFrom('file').select('id').where('subjectId', '=', id).execute(), [])
  t.deepEqual(await deps.db.selectFrom('fileChunk').select('fileId').execute(), [])
  t.is((await readPageJson(contact, '/audits')).requests.length, 2)
})

test('a document request can be withdrawn with a reason or recorded as hand-delivered, and a conflicting second action is rejected', async (t) => {
  const {auditor, chief, contact, address: path} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, `${path}/requests`, ask)
  const [first, second] = (await readPageJson(auditor, `${path}/requests`)).items
  await postAndAssertAccepted(t, auditor, first.withdrawal, {reason: 'ได้จากระบบแล้ว', version: '1'})
  t.is(
    (await chief.client.post(first.delivery, {deliveredOn: '12/1/2570', deliveredByName: 'ก', note: '', version: '1'}))
      .status,
    409,
  )
  await postAndAssertAccepted(t, chief, second.delivery, {
    deliveredOn: '12/1/2570',
    deliveredByName: 'นางสาวใจ',
    note: '',
    version: '1',
  })
  t.deepEqual((await readPageJson(contact, '/audits')).requests, [])
  const rows = (await readPageJson(auditor, `${path}/requests`)).items
  t.deepEqual(
    rows.map(({badge}: {badge: {label: string}}) => badge.label),
    ['ส่งแล้ว ช้ากว่ากำหนด 2 วัน', 'ถอนคำขอ'],
  )
})

test('a finding is hidden from the auditee until it is issued, and from other agencies even afterwards', async (t) => {
  const {contact, head, stranger, staff, governor, add, issued, id} = await setUpAuditedAgency(t)
  const draft = (await add({title: 'ร่างที่ยังไม่แจ้ง'})).split('/').at(-1)
  t.is((await contact.client.get(`/audits/findings/${draft}`)).status, 404)
  t.deepEqual((await readPageJson(head, '/audits')).findings, [])
  const finding = await issued({title: 'อีกข้อ'})
  t.is((await contact.client.get(`/audits/findings/${finding}`)).status, 200)
  const shown = JSON.stringify(await readPageJson(contact, `/audits/findings/${finding}`))
  t.false(shown.includes('สูง'))
  const page = (await contact.client.get(`/audit/findings/${finding}`)).status
  t.is(page, 404)
  t.is((await contact.client.get('/audit/findings')).status, 404)
  const others = [
    stranger,
    governor,
    await staff('hr-head', 'ฝ่ายบุคคล'),
    await staff('administrator', 'ผู้ดูแลระบบ', {unitId: null}),
    await staff('agency-hr-clerk', 'เจ้าหน้าที่บุคคล', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}),
  ]
  for (const who of others) {
    t.is((await who.client.get(`/audits/findings/${finding}`)).status, 404)
    t.is((await who.client.post(`/audits/findings/${finding}/response`, findingResponseInput())).status, 404)
  }
})

test('the auditee contact drafts a response, and the unit head returns it with a comment and later confirms it', async (t) => {
  const {contact, head, issued, rowOf, auditor} = await setUpAuditedAgency(t)
  const finding = await issued()
  const path = `/audits/findings/${finding}`
  const incomplete = await contact.client.post(
    `${path}/response`,
    findingResponseInput({stance: 'in-part', action: ''}),
  )
  t.is(incomplete.status, 422)
  t.is(incomplete.text.match(/href="#f-/g)?.length, 2)
  await postAndAssertAccepted(t, contact, `${path}/response`, findingResponseInput())
  t.is((await contact.client.post(`${path}/confirmation`, {version: '1'})).status, 403)
  t.is(
    (await contact.client.post(`${path}/response`, findingResponseInput({confirm: 'yes', version: '1'}))).status,
    403,
  )
  t.is((await rowOf(finding)).state, 'issued')
  await postAndAssertAccepted(t, head, `${path}/return`, {words: 'ระบุวันที่ใหม่', version: '1'})
  t.true((await contact.client.get(path)).text.includes('ระบุวันที่ใหม่'))
  t.is((await head.client.post(`${path}/confirmation`, {version: '2'})).status, 409)
  await postAndAssertAccepted(
    t,
    contact,
    `${path}/response`,
    findingResponseInput({actionDueOn: '15/2/2570', version: '2'}),
  )
  t.is((await head.client.post(`${path}/confirmation`, {version: '2'})).status, 409)
  await postAndAssertAccepted(t, head, `${path}/confirmation`, {version: '3'})
  const row = await rowOf(finding)
  t.is(row.state, 'responded')
  t.is(row.respondedOn, '2027-01-15')
  t.true((await auditor.client.get(`/audit/findings/${finding}`)).text.includes('เรียกใบสำคัญครบแล้ว'))
})

test('the auditee’s findings are sorted by their next due date, whether for a response or for corrective action', async (t) => {
  const {auditor, contact, agency, issued, answered, bring} = await setUpAuditedAgency(t)
  await answered(await issued({title: 'แก้ไขภายในมีนาคม', dueOn: '31/3/2570'}))
  await bring({state: 'fieldwork'})
  await issued({title: 'ชี้แจงภายใน 10 กุมภาพันธ์', dueOn: '30/6/2570'})
  const of = {agencyId: agency, title: 'ชี้แจง สตง. ภายใน 1 กุมภาพันธ์', source: 'state-audit-office', severity: 'สูง'}
  const payload = {conditionFound: 'ไม่ประกาศราคากลาง', recommendation: 'ให้ประกาศทุกโครงการ'}
  const days = {sourceLetter: 'ตผ 0001/1', issuedOn: '5/1/2570', dueOn: '1/2/2570'}
  await postAndAssertAccepted(t, auditor, '/audit/findings/others', {...of, ...payload, ...days})
  const {findings} = await readPageJson(contact, '/audits')
  t.deepEqual(
    findings.map(({title, dueOn}: {title: string; dueOn: string}) => [title, dueOn]),
    [
      ['ชี้แจง สตง. ภายใน 1 กุมภาพันธ์', '2027-02-01'],
      ['ชี้แจงภายใน 10 กุมภาพันธ์', '2027-02-10'],
      ['แก้ไขภายในมีนาคม', '2027-03-31'],
    ],
  )
})

test('the response form ticks the confirmation box by default for the unit head, and omits it for the contact', async (t) => {
  const {contact, head, issued} = await setUpAuditedAgency(t)
  const path = `/audits/findings/${await issued()}/response`
  const ticked = /name="confirm"[^>]* checked/
  t.regex((await head.client.get(path)).text, ticked)
  t.notRegex((await contact.client.get(path)).text, /name="confirm"/)
  const refused = await head.client.post(path, findingResponseInput({owner: ''}))
  t.is(refused.status, 422)
  t.notRegex(refused.text, ticked, 'he had unticked it')
  await postAndAssertAccepted(t, contact, path, findingResponseInput())
  t.regex((await head.client.get(path)).text, ticked, 'also where he corrects what others prepared')
})

test('a unit head can respond and confirm in one step, and can revise the response only until the report is submitted', async (t) => {
  const {head, issued, rowOf, bring} = await setUpAuditedAgency(t)
  const finding = await issued()
  const path = `/audits/findings/${finding}`
  await postAndAssertAccepted(t, head, `${path}/response`, findingResponseInput({confirm: 'yes'}))
  t.is((await rowOf(finding)).state, 'responded')
  await postAndAssertAccepted(
    t,
    head,
    `${path}/response`,
    findingResponseInput({stance: 'disagree', reasons: 'มีใบสำคัญครบ', confirm: 'yes'}),
  )
  const page = await readPageJson(head, path)
  t.is(page.confirmed.stance, 'ไม่เห็นด้วย')
  t.is(page.earlier.length, 1)
  await bring({reportSubmittedOn: '2027-01-14'})
  t.is((await head.client.post(`${path}/response`, findingResponseInput({confirm: 'yes'}))).status, 409)
})

test('when an auditee is merged during an audit, its successor sees a notice of the merger and can respond', async (t) => {
  const {staff, merge, id, issued, engagementId} = await setUpAuditedAgency(t)
  const finding = await issued()
  const into = 'สำนักงานที่ดินจังหวัดมุกดาหาร'
  await merge('สำนักงานคลังจังหวัดมุกดาหาร', into)
  const successor = await staff('unit-head', 'หัวหน้าที่รับช่วง', {unitId: id(into)})
  const notice = await readPageJson(successor, `/audits/${engagementId}`)
  t.regex(notice.merged, /รวมเข้ากับสำนักงานที่ดิน/)
  t.is((await successor.client.get(`/audits/${engagementId}`)).status, 200)
  await postAndAssertAccepted(
    t,
    successor,
    `/audits/findings/${finding}/response`,
    findingResponseInput({confirm: 'yes'}),
  )
})

test('on a rejected form, the language link points to the form’s page and not to the POST URL', async (t) => {
  const {auditor, contact, address: path} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, `${path}/requests`, ask)
  const [{href}] = (await readPageJson(contact, '/audits')).requests
  const refused = await contact.client.post(`${href}/delivery`, {}, {referer: `http://localhost${href}`})
  t.is(refused.status, 422)
  t.true(
    refused.text.includes(`${href}?lang&#x3D;en`) || refused.text.includes(`${href}?lang=en`),
    'not the address it was sent to',
  )
})

test('the agency’s list says whether a finding’s date is for the response or for the corrective action', async (t) => {
  const {contact, issued, answered} = await setUpAuditedAgency(t)
  const finding = await issued()
  t.regex((await contact.client.get('/audits')).text, /ชี้แจงภายในวันที่ <span class="nowrap">10 ก\.พ\. 2570/)
  await answered(finding)
  t.is((await readPageJson(contact, '/audits')).findings[0].dueLabel, 'กำหนดแล้วเสร็จ')
})

test('the auditee’s list labels an external finding’s due date as the corrective action deadline if the finding has no response deadline', async (t) => {
  const {auditor, contact, agency} = await setUpAuditedAgency(t)
  await postAndAssertAccepted(t, auditor, '/audit/findings/others', externalFindingInput(agency, {replyDueOn: ''}))
  t.is((await readPageJson(contact, '/audits')).findings[0].dueLabel, 'กำหนดแล้วเสร็จ')
})
