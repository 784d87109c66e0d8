import test, {type ExecutionContext} from 'ava'
import {verifyTrail} from '#services/seals'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {rowText} from '../../../support/pages/list-rows.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {signRequestOnScreen} from '../../../support/services/paper-office.ts'
import {findStepWithdrawalPath, submitSignatureForm} from '../../../support/services/signatures.ts'

const scan = {field: 'scans', name: 'คำรับรอง.pdf', bytes: sampleFileBytes.pdf}
const paper = {doneOn: '15/10/2569', signer: 'นายลงนาม ด้วยปากกา', paperNumber: '12/2569'}
const confirmedIn = (page: string) => /name="confirmed" value="(\w+)"/.exec(page)?.[1] ?? ''

async function drafted(t: ExecutionContext) {
  const office = await setUpAgreementOffice(t, {today: '2027-01-25'})
  const path = await office.drafted()
  for (const each of agreementIndicatorInputs)
    await postExpectingRedirect(t, office.hr.client, `${path}/indicators`, each)
  const record = async (fields: Record<string, string> = {}, files = [scan]) => {
    const version = String((await office.pageVersion(path)).version)
    return office.hr.client.upload(`${path}/from-paper`, {...paper, version, ...fields}, files)
  }
  const row = () => office.deps.db.selectFrom('agreement').selectAll().executeTakeFirstOrThrow()
  const mark = async () => (await readAgreementPage(office.hr, path)).panels[0]?.model.acts?.[0]
  return {...office, path, record, row, mark}
}

test('an agreement signed on paper takes effect on its signing date, and shows who entered it', async (t) => {
  const {hr, head, deps, path, record, row} = await drafted(t)
  t.is((await record({makerSignedOn: '12/10/2569'})).status, 303)
  t.like(await row(), {state: 'signed', makerSignedOn: '2026-10-12', signedOn: '2026-10-15'})
  t.is((await readAgreementPage(hr, path)).reports.length, 3)
  const {text} = await head.client.get(path)
  t.regex(text, /บันทึกจากเอกสารกระดาษเมื่อ 25 ม\.ค\. 2570 โดย ฝ่ายบุคคล/)
  t.regex(text, /คำรับรอง\.pdf/)
  const [{id}] = (await readAgreementPage(hr, path)).files
  t.is(text.split(`href="/files/${id}"`).length - 1, 1, 'the scan is shown once')
  t.deepEqual(await listHtmlValidationErrors(text), [])
  t.is((await record()).status, 409)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('recording from paper is rejected without a scan, with a future date, or with the signatures in the wrong order', async (t) => {
  const {record, row} = await drafted(t)
  const wrong = await record({makerSignedOn: '16/10/2569'}, [])
  t.is(wrong.status, 422)
  t.regex(wrong.text, /โปรดแนบไฟล์สแกน/)
  t.regex(wrong.text, /ผู้ทำคำรับรองต้องลงนามก่อนผู้รับคำรับรอง/)
  t.regex((await record({doneOn: '15/10/2570'})).text, /ยังมาไม่ถึง/)
  t.is((await row()).state, 'draft')
})

test('a date over a year ago requires confirmation, and again if it is changed to another such date', async (t) => {
  const {record, row} = await drafted(t)
  const asked = await record({doneOn: '15/10/2568', confirmed: 'none'})
  t.regex(asked.text, /ผ่านมาแล้ว 467 วัน/)
  const confirmed = confirmedIn(asked.text)
  t.is((await record({doneOn: '15/10/2567', confirmed})).status, 409)
  t.is((await row()).state, 'draft')
  t.is((await record({doneOn: '15/10/2568', confirmed})).status, 303)
})

test('correcting the signature date requires a reason, but adding a scan does not', async (t) => {
  const {hr, governor, auditor, record, row, mark} = await drafted(t)
  await record()
  const {correct} = await mark()
  const fields = {...paper, doneOn: '5/10/2569', version: '1'}
  t.regex((await hr.client.post(correct, fields)).text, /โปรดระบุเหตุผล/)
  t.is((await governor.client.post(correct, {...fields, reason: 'พิมพ์ผิด'})).status, 403)
  t.is((await auditor.client.post(correct.replace(/\/\w+$/, '/withdrawal'), {reason: 'ผิด'})).status, 404)
  await postExpectingRedirect(t, hr.client, correct, {...fields, reason: 'พิมพ์ผิด'})
  t.like(await row(), {makerSignedOn: '2026-10-05', signedOn: '2026-10-05'})
  t.is((await hr.client.post(correct, {...fields, reason: 'พิมพ์ผิด'})).status, 409, 'the form is stale')
  t.is((await hr.client.upload(correct, {...fields, version: '2'}, {...scan, name: 'หน้า 2.pdf'})).status, 303)
  t.is((await mark()).scans.length, 2)
})

test('withdrawing a paper record first shows the consequences, and auditors still see the entry and how late it was recorded', async (t) => {
  const {hr, auditor, record, row, mark} = await drafted(t)
  await record()
  const {withdraw} = await mark()
  const fields = {reason: 'บันทึกผิดฉบับ', version: '1'}
  const asked = await hr.client.post(withdraw, {...fields, confirmed: 'none'})
  t.regex(asked.text, /จะเปลี่ยนจาก ลงนามครบแล้ว เป็น ฉบับร่าง/)
  t.is((await row()).state, 'signed')
  await postExpectingRedirect(t, hr.client, withdraw, {...fields, confirmed: confirmedIn(asked.text)})
  t.like(await row(), {state: 'draft', signedOn: null})
  t.is(await mark(), undefined)
  t.is((await record({doneOn: '25/1/2570'})).status, 303)
  const {items} = await readAgreementPage(auditor, '/recorded-later')
  t.is(items.length, 4, 'both sides, also of what was recorded on its day')
  t.regex(rowText(items[3]), /ถอนเมื่อ/)
  t.is(items[3].days, 102)
  t.is((await hr.client.get('/recorded-later')).status, 404)
  t.is((await auditor.client.get('/recorded-later')).status, 200)
})

test('a signature on an agreement entered from paper is withdrawn by withdrawing that entry, not through the approval request', async (t) => {
  const {hr, deps, record} = await drafted(t)
  await record()
  const {id} = await deps.db.selectFrom('decision').select('id').executeTakeFirstOrThrow()
  const {steps} = (await hr.client.getJson(`/decisions/${id}`)).json()
  t.like(steps, [{withdraw: null}, {withdraw: null}])
  const withdrawal = await findStepWithdrawalPath(deps, id, -1)
  t.is((await submitSignatureForm(hr.client, withdrawal, {reason: 'บันทึกผิด'})).status, 303)
  t.like(await deps.db.selectFrom('agreement').select('state').execute(), [{state: 'draft'}])
  t.like(await deps.db.selectFrom('decision').select('state').execute(), [{state: 'withdrawn'}])
})

test('a wrong scan is replaced, with a reason', async (t) => {
  const {hr, record, mark} = await drafted(t)
  await record()
  const {correct, scans} = await mark()
  const fields = {...paper, wrongScans: scans[0].id, version: '1', reason: 'แนบผิดฉบับ'}
  t.regex((await hr.client.post(correct, {...fields, reason: ''})).text, /โปรดระบุเหตุผล/)
  t.is((await hr.client.post(correct, {...fields, wrongScans: '%'})).status, 422)
  t.is((await hr.client.upload(correct, fields, {...scan, name: 'ฉบับที่ถูก.pdf'})).status, 303)
  t.like((await mark()).scans, {length: 1, 0: {name: 'ฉบับที่ถูก.pdf'}})
  t.is((await hr.client.get(`/files/${scans[0].id}`)).status, 404)
})

test('an external party’s signature on an agreement entered from paper can be corrected only by correcting that entry', async (t) => {
  const {deps, hr, path, record} = await drafted(t)
  await record()
  await deps.db.updateTable('agreement').set({framework: 'ministry'}).execute()
  t.regex((await hr.client.get(`${path}/signature/correction`)).text, /โปรดแก้ไขรายการนั้นในหน้าคำรับรอง/)
})

test('the original signature date can be corrected during and after an amendment, which keeps its own date', async (t) => {
  const office = await drafted(t)
  const {deps, hr, head, governor, path, record, row, mark} = office
  await record()
  const version = async () => String((await row()).version)
  await postExpectingRedirect(t, hr.client, `${path}/change`, {reason: 'ปรับเป้าหมาย', version: await version()})
  await postExpectingRedirect(t, hr.client, (await readAgreementPage(hr, path)).indicators[0].href, {
    ...agreementIndicatorInputs[0],
    target5: '95',
    version: '1',
  })
  const request = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version: await version()})
  const {correct} = await mark()
  const redate = (doneOn: string, version: string) =>
    hr.client.post(correct, {...paper, doneOn, version, reason: 'พิมพ์ผิด'})
  t.is((await redate('6/10/2569', '1')).status, 303)
  for (const side of [head, governor])
    t.is((await signRequestOnScreen(office, side, request, {outcome: 'sign'})).status, 303)
  t.is((await redate('5/10/2569', '2')).status, 303)
  t.like(await row(), {signedOn: '2026-10-05', edition: 2})
  t.deepEqual(await deps.db.selectFrom('decision').select('closedOn').orderBy('id').execute(), [
    {closedOn: '2026-10-05'},
    {closedOn: '2027-01-25'},
  ])
  deps.clock.today = () => '2027-01-26'
  t.regex((await redate('26/1/2570', '3')).text, /ต้องลงนามในวันเดียวกับหรือหลังฉบับก่อนหน้า/)
})
