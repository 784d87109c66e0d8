import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {changeOfficial} from '../../modules/compliance/support.ts'
import {readActionsSignedOnPaper, sampleScanUpload, submitWithScan} from '../../support/modules/audit/audit-paper.ts'
import {planItemInput, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../support/modules/personnel/comparison.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {replaceAccountRoles} from '../../support/people.ts'
import {readOpenAlertTexts} from '../../support/services/alerts.ts'
import {setUpFourAccountOffice} from '../../support/services/four-accounts.ts'

const today = '25/1/2570'
const confirm = {outcome: 'confirmed'}

/** Sets up an office where HR has recorded, from paper, a rule exception for a breach in HR's own records. */
async function withException(t: ExecutionContext) {
  const office = await setUpFourAccountOffice(t)
  const {deps, hr, clerk, governor} = office
  await changeOfficial(deps, clerk.officialId, {retiresOn: '2060-10-01'})
  await runComplianceCheck(deps)
  const key = {subjectId: clerk.officialId, ruleId: 'civil-service/retirement-date'}
  const {id} = await deps.db
    .selectFrom('ruleResult')
    .select('id')
    .where((where) => where.and(key))
    .executeTakeFirstOrThrow()
  const result = `/compliance/results/${id}`
  const fields = {
    justification: 'รอคำวินิจฉัย',
    evidence: 'หนังสือ',
    untilOn: '15/2/2570',
    doneOn: today,
    signer: governor.name,
  }
  const record = (by = hr) => by.client.upload(`${result}/exception/from-paper`, fields, sampleScanUpload)
  const sent = await record()
  const isExcepted = async () => (await readPageJson(hr, result)).exceptedUntil !== null
  return {...office, result, record, sent, path: sent.location ?? '', isExcepted}
}

test('a rule exception that was signed on paper and entered later takes effect only once a second person has checked it against the scan', async (t) => {
  const {hr, auditor, admin, secretary, result, sent, path, isExcepted} = await withException(t)
  t.true(isAwaitingVerification(sent))
  t.false(await isExcepted())
  t.true((await hr.client.get(result)).text.includes(path))
  t.true((await readPageJson(hr, path)).status.text.includes(auditor.name))
  t.true((await auditor.client.get('/')).text.includes(path))
  const page = await auditor.client.get(path)
  t.regex(page.text, /รอคำวินิจฉัย/)
  t.deepEqual(await listHtmlValidationErrors(page.text), [])
  const [{href}] = (await readPageJson(auditor, path)).files
  t.is((await auditor.client.get(href)).status, 200)
  for (const {client} of [admin, secretary]) t.is((await client.get(href)).status, 404)
  t.is((await hr.client.post(path, confirm)).status, 403)

  await confirmAsSecondPerson(auditor.client, sent)

  t.true(await isExcepted())
  const [mark] = (await readPageJson(hr, result)).followUp.panels[0].model.acts
  t.like(mark, {recordedBy: hr.name, signerNote: `ตรวจเทียบโดย ${auditor.name}`, scans: {length: 1}})
  t.is((await auditor.client.get(href)).status, 404)
  t.is((await auditor.client.post(path, confirm)).status, 409)
})

test('the entry of a paper-signed document cannot be verified by the unit head of the user who entered it, or by the person it concerns', async (t) => {
  const {hr, auditor, clerk, account, official, record, isExcepted} = await withException(t)
  const sent = await record(await account('hr-officer', await official('อุทัย รับเรื่อง')))
  t.is((await hr.client.post(sent.location ?? '', confirm)).status, 403)
  t.is((await (await account('head-of-office', clerk)).client.post(sent.location ?? '', confirm)).status, 404)
  await confirmAsSecondPerson(auditor.client, sent)
  t.true(await isExcepted())
})

test('an entry that nobody remains to verify says so on Today and on the status page', async (t) => {
  const {deps, hr, auditor, secretary, admin} = await withException(t)
  const pages = async () => [await hr.client.get('/'), await admin.client.get('/'), await admin.client.get('/health')]
  const stalled = /ไม่มีผู้ใดตรวจเทียบรายการกับไฟล์สแกนได้/
  for (const {text} of await pages()) t.notRegex(text, stalled)
  for (const {accountId} of [auditor, secretary]) await replaceAccountRoles(deps, accountId)
  for (const {text} of await pages()) t.regex(text, stalled)
})

test('a rejected or withdrawn entry of a paper-signed document never takes effect, and is listed in the governor’s monthly report', async (t) => {
  const {hr, auditor, account, clerk, path, record, isExcepted} = await withException(t)
  t.is((await auditor.client.post(path, {outcome: 'rejected'})).status, 422)
  t.is((await auditor.client.post(path, {outcome: 'rejected', reason: 'ไฟล์ว่างเปล่า'})).status, 303)
  t.true((await hr.client.get('/')).text.includes(path))
  t.regex((await hr.client.get(path)).text, /ไฟล์ว่างเปล่า/)

  const replaced = (await record()).location ?? ''
  const again = (await record()).location ?? ''
  t.is((await auditor.client.post(`${again}/withdrawal`)).status, 403)
  t.is((await hr.client.post(`${again}/withdrawal`)).status, 303)
  for (const each of [path, replaced, again]) t.is((await auditor.client.post(each, confirm)).status, 409)
  t.false(await isExcepted())
  t.is((await readPageJson(auditor, '/recorded-later/comparisons')).items.length, 3)
  t.is((await readPageJson(auditor, again)).files.length, 1)
  const {rows} = (await readPageJson(await account('auditor', clerk), '/recorded-later/print')).sections[1]
  t.deepEqual(
    rows.map(([first]: {text: string}[]) => first?.text.split(' · ').at(-1)),
    ['ไม่ผ่านการตรวจเทียบ', 'ถอนแล้ว', 'ถอนแล้ว'],
  )
})

test('the entry of a paper-signed document cannot be confirmed while the role of the user who entered it is revoked', async (t) => {
  const {deps, hr, auditor, sent, path, isExcepted} = await withException(t)
  const revoke = (revokedAt: string | null) =>
    deps.db.updateTable('roleGrant').set({revokedAt}).where('accountId', '=', hr.accountId).execute()
  await revoke(deps.clock.now())
  t.is((await auditor.client.post(path, confirm)).status, 409)
  await revoke(null)
  t.false(await isExcepted())
  await confirmAsSecondPerson(auditor.client, sent)
})

async function withPlan(t: ExecutionContext) {
  const office = await setUpFourAccountOffice(t)
  const {auditor, treasury, governor} = office
  const plan = await postAndAssertAccepted(t, auditor, '/audit/plans', {year: '2570'})
  const addItem = () =>
    postAndAssertAccepted(
      t,
      auditor,
      `${plan}/items`,
      planItemInput({agency: treasury, auditors: [auditor.officialId]}),
    )
  await addItem()
  const approve = (fields = {}) =>
    submitWithScan(auditor.client, `${plan}/from-paper`, {doneOn: today, signer: governor.name, ...fields})
  return {...office, plan, addItem, approve}
}

test('the chief auditor can record a plan’s first approval alone, but a re-approval or amendment needs a second person', async (t) => {
  const {hr, auditor, governor, plan, addItem, approve} = await withPlan(t)
  t.like((await readPageJson(auditor, `${plan}/from-paper`)).form.fields.signer, {value: governor.name})
  t.is((await approve({doneOn: '25/9/2569'})).location, plan)
  const [first] = await readActionsSignedOnPaper(auditor.client, plan)
  t.is((await submitWithScan(auditor.client, first?.withdraw ?? '', {reason: 'พิมพ์ผิด'}, [])).status, 303)
  t.regex(String(await readOpenAlertTexts(hr.client)), /ถอนการอนุมัติแผน/)
  await confirmAsSecondPerson(hr.client, await approve({doneOn: '25/9/2569'}))

  await postAndAssertAccepted(t, auditor, `${plan}/editions`, {reason: 'ปรับแผน'})
  const changedSince = await approve()
  t.true(isAwaitingVerification(changedSince))
  t.regex(JSON.stringify((await readPageJson(hr, changedSince.location ?? '')).document), /สำนักงานคลัง/)
  await addItem()
  t.is((await hr.client.post(changedSince.location ?? '', confirm)).status, 409)
  t.is((await readActionsSignedOnPaper(auditor.client, plan)).length, 1)
  await confirmAsSecondPerson(hr.client, await approve())
  t.is((await readActionsSignedOnPaper(auditor.client, plan)).length, 2)
})

test('a signer missing from the personnel register raises an alert, and auditors and the signer see paper signatures even if entered on the day of signing', async (t) => {
  const {hr, auditor, governor, account, plan, approve} = await withPlan(t)
  t.is((await approve({signer: 'นายอดีต ผู้ว่าเก่า'})).location, plan)
  t.like(await readActionsSignedOnPaper(auditor.client, plan), [{signerNote: 'ยืนยันผู้ลงนามกับทะเบียนไม่ได้'}])
  t.regex((await readOpenAlertTexts(hr.client)).join(), /นายอดีต ผู้ว่าเก่า/)

  const [mark] = await readActionsSignedOnPaper(auditor.client, plan)
  const correct = (signer: string) =>
    submitWithScan(auditor.client, mark?.correct ?? '', {doneOn: today, signer, reason: 'พิมพ์ผิด'}, [])
  t.is((await correct(`ดร.${auditor.name.slice(3)} (แทน)`)).status, 422)
  t.is((await correct(governor.name)).status, 303)
  t.like(await readActionsSignedOnPaper(auditor.client, plan), [{signerNote: null}])
  t.is((await readOpenAlertTexts(hr.client)).length, 1)

  const row = {signer: governor.name, days: 0, recordedBy: auditor.name}
  t.like((await readPageJson(auditor, '/recorded-later')).items, [row])
  t.like((await readPageJson(await account('governor', governor), '/recorded-later/mine')).items, [row])
  t.deepEqual((await readPageJson(hr, '/recorded-later/mine')).items, [])
  const counts = async (query: string) =>
    (await readPageJson(auditor, `/recorded-later/print${query}`)).sections.map(({rows}: {rows: []}) => rows.length)
  t.deepEqual(
    [await counts(''), await counts('?month=2026-12')],
    [
      [1, 0, 1],
      [0, 0, 0],
    ],
  )
  t.is((await auditor.client.get('/recorded-later/print?as=word')).status, 200)
  t.is((await auditor.client.get('/recorded-later/print?month=2027-13')).status, 404)
})

test('the approval of a plan that replaces a deleted, previously approved plan needs a second person', async (t) => {
  const {auditor, governor, treasury, plan, approve} = await withPlan(t)
  await approve()
  for (const path of [(await readActionsSignedOnPaper(auditor.client, plan))[0]?.withdraw ?? '', `${plan}/removal`])
    t.is((await submitWithScan(auditor.client, path, {reason: 'พิมพ์ผิด'}, [])).status, 303)
  const again = await postAndAssertAccepted(t, auditor, '/audit/plans', {year: '2570'})
  await postAndAssertAccepted(
    t,
    auditor,
    `${again}/items`,
    planItemInput({agency: treasury, auditors: [auditor.officialId]}),
  )
  t.true(
    isAwaitingVerification(
      await submitWithScan(auditor.client, `${again}/from-paper`, {doneOn: today, signer: governor.name}),
    ),
  )
})

test('when the chief auditor proposes ending a rule that the audit plan breaches, the memorandum names that plan and HR verifies the signature', async (t) => {
  const {deps, hr, auditor, governor, approve} = await withPlan(t)
  await approve()
  await runComplianceCheck(deps)
  const results = deps.db.selectFrom('ruleResult').select(['ruleId', 'label'])
  const {ruleId, label} = await results
    .where('ruleId', 'like', '%plan-approved-in-september')
    .where('outcome', '=', 'breached')
    .executeTakeFirstOrThrow()
  const change = await postAndAssertAccepted(t, auditor, `/compliance/rules/${ruleId}/end`, {
    fromDay: '1/10/2567',
    reason: 'เลิกใช้',
  })
  await runJobs(deps)
  const request = await postAndAssertAccepted(t, auditor, `${change}/proposal`, {route: 'governor'})
  const pen = {signer: governor.officialId, outcome: 'approve', signedOn: today}
  const sent = await submitWithScan(auditor.client, `${request}/paper`, pen, [{...sampleScanUpload, field: 'scan'}])
  const memorandum = JSON.stringify((await readPageJson(hr, sent.location ?? '')).document)
  t.true(memorandum.includes(label) && memorandum.includes('ความรับผิดชอบของหัวหน้าหน่วยตรวจสอบภายใน'))
  await confirmAsSecondPerson(hr.client, sent)
})

test('a governor is rejected as signer for dates after a successor took office, even if no departure is recorded', async (t) => {
  const {official, home, approve} = await withPlan(t)
  await official('ใหม่ มาแทน', home, {positionTitle: 'ผู้ว่าราชการจังหวัด', positionSince: '2026-10-01'})
  t.deepEqual([(await approve()).status, (await approve({doneOn: '30/9/2569'})).status], [422, 303])
})
