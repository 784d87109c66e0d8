import test, {type ExecutionContext} from 'ava'
import {listDecisionSteps, listRecordDecisions} from '#services/approvals'
import {findSigningSnapshot} from '#services/approvals/signed-snapshot.ts'
import {filesOfRecord} from '#services/files'
import {runJobs} from '#services/jobs'
import {isAwaitingVerification} from '../../../../support/modules/personnel/comparison.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {
  type Fields,
  insertOfficialFromForm,
  prefilledValues,
} from '../../../../support/modules/personnel/official-form.ts'
import {listHtmlValidationErrors} from '../../../../support/pages/html.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'
import {submitSignatureForm} from '../../../../support/services/signatures.ts'
import {fetchPrintedDocumentText} from '../../../../support/services/wording.ts'

const scan = {field: 'scan', name: 'ลงนาม.pdf', bytes: sampleFileBytes.pdf}

/** An order for a salary of 26,000 baht, which was proposed on 11 January. Today is 15 January. */
async function proposedOrder(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, hr, official, page, send} = desk
  const governor = await desk.as({roles: ['governor'], name: 'นายวิชัย ปกครองดี'})
  const {location} = await hr.post('/personnel/orders', {
    kind: 'salary',
    subject: 'ปรับเงินเดือน',
    effectiveOn: '1/2/2570',
  })
  const order = location?.split('?')[0] ?? ''
  await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '26000'})
  const request = (await hr.post(`${order}/proposal`, {route: 'governor'})).location ?? ''
  await deps.db.updateTable('decision').set({proposedOn: '2027-01-11'}).execute()
  await deps.db.updateTable('decisionStep').set({sinceOn: '2027-01-11'}).execute()
  const paper = `${request}/paper`
  const signature = {
    ...(prefilledValues((await page(paper)).form) as Fields),
    outcome: 'approve',
    signedOn: '12/1/2570',
  }
  return {
    ...desk,
    governor,
    order,
    request,
    signature,
    begin: `${order}/signer-changes`,
    complete: `${order}/signer-changes/completion`,
    requests: () => listRecordDecisions(deps.db, 'Order', order.slice(-26)),
    signOnPaper: async (typed: Fields = {}) =>
      t.is((await hr.upload(paper, {...signature, ...typed}, scan)).status, 303),
    changeSalary: async (toSalary: string) =>
      t.is((await send((await page(order)).lines[0].change, {officialId: official.id, toSalary})).status, 303),
  }
}

test('an amount and a date that the signer changed are applied, with the date and scan of the signature', async (t) => {
  const {deps, hr, order, request, begin, complete, send, page, file, requests, signOnPaper, changeSalary} =
    await proposedOrder(t)
  await signOnPaper()
  t.true((await hr.get(`${order}/issue`)).text.includes(begin))
  const asked = await send(`${order}/issue`, {signerChanges: 'แก้เงินเดือน', confirmed: 'none'})
  t.is(asked.status, 409)
  t.true(asked.text.includes(begin))
  t.is((await send(begin, {})).status, 303)
  for (const path of [order, complete]) {
    const {text} = await hr.get(path)
    t.true(text.includes(complete))
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  await changeSalary('25800')
  t.is((await send(`${order}/heading`, {effectiveOn: '13/1/2570'})).status, 303)
  t.is((await hr.post(complete, {})).location, `${order}/issue`)
  t.is((await send(`${order}/issue`, {})).status, 303)
  await runJobs(deps)

  t.is((await file())?.salary, 2_580_000)
  t.regex(
    await fetchPrintedDocumentText(hr, `${order}/print`),
    /25,800.*ตั้งแต่วันที่ 13 มกราคม.*สั่ง ณ วันที่ 12 มกราคม.*นายวิชัย/s,
  )
  t.regex(await fetchPrintedDocumentText(hr, request), /26,000/)
  t.regex(JSON.stringify((await page(order)).history), /1 กุมภาพันธ์ พ.ศ. 2570 → 13 มกราคม.*แก้ไขรายการ.*ด้วยลายมือ/)
  t.true((await hr.get(order)).text.includes(request))
  const [corrected, first] = await requests()
  t.like([corrected, first], [{state: 'approved', closedOn: '2027-01-12'}, {state: 'recalled'}])
  t.like(await filesOfRecord(deps.db, 'Decision', corrected?.id ?? ''), [{name: scan.name}])
  for (const path of [begin, complete]) t.is((await hr.post(path, {})).status, 409)
})

test('recording the signer’s handwritten changes can replace an official in the order, and keeps a manually entered signer’s position and authority', async (t) => {
  const {deps, hr, order, treasury, begin, complete, page, requests, signOnPaper} = await proposedOrder(t)
  await signOnPaper({
    signer: 'นายอำนาจ มาแทน',
    signerCapacity: 'acting-for',
    signerPost: 'ปลัดจังหวัด',
  })
  await hr.post(begin, {})
  await hr.post(`${order}/lines/${(await page(order)).lines[0].id}/removal`, {})
  t.is((await hr.post(complete, {})).status, 409, 'an order needs a person')
  const other = await insertOfficialFromForm(deps, 2, treasury, {firstName: 'สมปอง'})
  await hr.post(`${order}/lines`, {officialId: other.id, toSalary: '26000'})
  t.is((await hr.post(complete, {})).status, 303)
  const [corrected] = await requests()
  t.regex(corrected?.content ?? '', /สมปอง/)
  t.regex(
    (await listDecisionSteps(deps.db, corrected?.id ?? ''))[0]?.signature ?? '',
    /อำนาจ มาแทน.*"ปลัดจังหวัด รักษาราชการแทน"/,
  )
})

test('handwritten changes cannot be recorded for an order that is unsigned or was signed on screen', async (t) => {
  const {hr, governor, order, request, begin, complete, send} = await proposedOrder(t)
  t.is((await hr.post(begin, {})).status, 409)
  await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})
  t.false((await hr.get(`${order}/issue`)).text.includes(begin))
  for (const path of [begin, complete]) t.is((await hr.post(path, {})).status, 409)
  t.is((await send(`${order}/issue`, {})).status, 303)
})

test('the signer’s changes require a scan if the front office recorded the signature without one', async (t) => {
  const {hr, as, request, signature, begin, complete} = await proposedOrder(t)
  const frontOffice = await as({roles: ['front-office'], name: 'นางมาลี หน้าห้อง'})
  t.is((await frontOffice.post(`${request}/paper`, signature)).status, 303)
  await hr.post(begin, {})
  t.is((await hr.post(complete, {})).status, 422)
  t.is((await hr.upload(complete, {}, scan)).status, 303)
})

test('signer’s changes entered by someone named in the order apply only after a second person verifies the scan', async (t) => {
  const {as, official, order, begin, complete, page, signOnPaper, changeSalary} = await proposedOrder(t)
  const typist = await as({roles: ['hr-officer'], officialId: official.id, name: 'นายสมชาย ใจดี'})
  const auditor = await as({roles: ['chief-auditor'], name: 'นางปราณี ตรวจดี'})
  await signOnPaper()
  await typist.post(begin, {})
  await changeSalary('26500')
  t.is((await typist.post(complete, {})).status, 422)
  const sent = await typist.upload(complete, {}, scan)
  t.true(isAwaitingVerification(sent))
  t.is((await page(order)).issue, null)
  t.regex((await auditor.get(sent.location ?? '')).text, /1 (ก\.พ\.|กุมภาพันธ์).*26,500/s)
  const confirm = async () => (await auditor.post(sent.location ?? '', {outcome: 'confirmed'})).status
  await changeSalary('27000')
  t.is(await confirm(), 409)
  await changeSalary('26500')
  t.is(await confirm(), 303)
  t.is((await page(order)).issue, `${order}/issue`)
})

test('each approval request of an order prints the originally signed memorandum, even after the signer’s changes were recorded twice', async (t) => {
  const {hr, governor, request, begin, complete, page, requests, signOnPaper, changeSalary} = await proposedOrder(t)
  t.is((await submitSignatureForm(hr, `${request}/number`, {paperNumber: 'มห 0017.5/41'})).status, 303)
  await signOnPaper()
  const signed = await page(`${request}/print`)
  t.like(signed, {letter: 'มห 0017.5/41', isChangedBySigner: false})
  for (const salary of ['25800', '25700']) {
    await hr.post(begin, {})
    await changeSalary(salary)
    t.is((await hr.post(complete, {})).status, 303)
  }
  const all = await requests()
  t.is(all.length, 3)
  for (const each of all) {
    const path = `/decisions/${each.id}`
    t.truthy(findSigningSnapshot(each))
    t.deepEqual(await page(`${path}/print`), {...signed, isChangedBySigner: true})
    t.regex(await fetchPrintedDocumentText(governor, `${path}/print`), /26,000.*แก้ไขเอกสารด้วยลายมือ/s)
    const {text} = await hr.get(path)
    t.notRegex(text, /เรียก(เรื่อง)?คืน/)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  t.notRegex((await hr.get('/decisions/proposed')).text, /เรียกคืนแล้ว/)
  const corrected = `/decisions/${all[0]?.id}`
  t.regex(await fetchPrintedDocumentText(hr, corrected), /ข้อมูลตามที่ผู้ลงนามแก้ไข.*25,700/s)
  t.notRegex(await fetchPrintedDocumentText(hr, corrected), /เห็นควร|จึงเรียนมา/)
  t.is(
    (await submitSignatureForm(hr, `${corrected}/number`, {paperNumber: 'มห 0017.5/42', reason: 'พิมพ์ผิด'})).status,
    303,
  )
  t.is((await page(`${request}/print`)).letter, 'มห 0017.5/42')
})

test('the user who verifies a paper signature can read the signer’s handwritten changes only with permission to open the scan', async (t) => {
  const {as, official, order, page, signOnPaper} = await proposedOrder(t)
  const typist = await as({roles: ['hr-officer'], officialId: official.id, name: 'นายสมชาย ใจดี'})
  await signOnPaper()
  const typed = {signedByName: 'นายอำนาจ มาแทน', signedByPost: 'ปลัดจังหวัด', signerChanges: 'ตัดคำหลัง 26,000'}
  const fields = {...(prefilledValues((await page(`${order}/issue`)).form) as Fields), ...typed}
  const sent = await typist.upload(`${order}/issue`, fields, scan)
  t.true(isAwaitingVerification(sent))
  for (const [role, name, opensScan] of [
    ['governor', 'นางปราณี ปกครอง', true],
    ['chief-auditor', 'นางเที่ยง ตรวจดี', true],
    ['head-of-office', 'นายมานะ ดูแล', false],
  ] as const) {
    const {text} = await (await as({roles: [role], name})).get(sent.location ?? '')
    t.regex(text, /ถ้อยคำที่ผู้ลงนามแก้ไข/)
    t.is(text.includes(typed.signerChanges), opensScan, role)
  }
})
