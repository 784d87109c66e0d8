// Tests that a second person reviews what a case manager does alone, even when the case concerns the chief auditor.
import test, {type ExecutionContext} from 'ava'
import {readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {dismissComplaintInput, openComplaintInMinimalOffice} from '../../support/modules/integrity/small-case.ts'
import {confirmAsSecondPerson} from '../../support/modules/personnel/comparison.ts'
import {setUpHrOfficeForPaperEntry} from '../../support/modules/personnel/hr-papers.ts'
import {readOpenAlerts, readOpenAlertTexts} from '../../support/services/alerts.ts'

async function withCase(t: ExecutionContext, against: 'auditor' | 'clerk' | 'governor') {
  const office = await setUpHrOfficeForPaperEntry(t)
  const governor = await office.account('governor', office.governor)
  const docket = await openComplaintInMinimalOffice(office, office[against])
  const moveReceipt = () => office.send(`${docket.path}/correction`, {receivedOn: '1/3/2559', reason: 'พิมพ์ผิด'}, [])
  const tell = (what: string) => office.send(`${docket.path}/steps/new/told`, {what, words: 'ยุติเรื่องแล้ว'}, [])
  return {...office, ...docket, governor, moveReceipt, tell}
}

test('an alert about a case gives the governor access to read the case and acknowledge the alert, even before the case is submitted for decision', async (t) => {
  const {governor, auditor, path, moveReceipt} = await withCase(t, 'auditor')
  t.is((await governor.client.get(path)).status, 404)
  t.is((await moveReceipt()).status, 303)

  const alerts = await readOpenAlerts(governor.client)
  t.like(alerts, {length: 1, 0: {href: path}})
  t.truthy(alerts[0]?.id)
  t.is((await governor.client.get(path)).status, 200)
  t.not((await governor.client.get(`${path}/correction`)).status, 200)
  t.deepEqual(await readOpenAlertTexts(auditor.client), [])
  t.is((await auditor.client.get(path)).status, 404)
})

test('an alert does not open a case to a governor whom the case concerns', async (t) => {
  const {governor, auditor, path, moveReceipt} = await withCase(t, 'governor')
  t.is((await moveReceipt()).status, 303)
  t.is((await readOpenAlerts(auditor.client)).length, 1)
  t.deepEqual(await readOpenAlertTexts(governor.client), [])
  t.is((await governor.client.get(path)).status, 404)
})

const earlyResult = 'แจ้งผลการพิจารณาแก่ผู้ร้องเรียน ทั้งที่ยังไม่มีการบันทึกคำวินิจฉัย'

test('notifying the complainant of a result before any decision raises an alert, but a progress notification does not', async (t) => {
  const {governor, tell} = await withCase(t, 'auditor')
  t.is((await tell('progress')).status, 303)
  t.deepEqual(await readOpenAlertTexts(governor.client), [])
  t.is((await tell('result')).status, 303)
  t.deepEqual(await readOpenAlertTexts(governor.client), [earlyResult])
})

test('correcting a progress notification into a result before any decision raises an alert', async (t) => {
  const {governor, hr, path, send, tell} = await withCase(t, 'clerk')
  await tell('progress')
  const [{correct}] = (await readPageJson(hr, path)).steps
  t.is((await send(correct, {what: 'result', reason: 'เลือกผิด'}, [])).status, 303)
  t.deepEqual(await readOpenAlertTexts(governor.client), [earlyResult])
})

test('notifying the complainant of a decided case’s result raises no alert', async (t) => {
  const {governor, record, tell} = await withCase(t, 'clerk')
  await record('screened', dismissComplaintInput)
  t.is((await tell('result')).status, 303)
  t.false((await readOpenAlertTexts(governor.client)).includes(earlyResult))
})

test('if nobody else can verify the scan of a signed document, the case manager can give the governor read access to do so', async (t) => {
  const {governor, hr, record, admit, state} = await withCase(t, 'auditor')
  const sent = await record('screened', dismissComplaintInput)
  t.regex((await readPageJson(hr, sent.location ?? '')).status.text, /เพิ่มผู้อ่านตามคำสั่ง/)
  t.is((await admit(governor)).status, 303)
  await confirmAsSecondPerson(governor.client, sent)
  t.is(await state(), 'closed-no-accusation')
})
