import test from 'ava'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {sampleScanUpload} from '../../support/modules/audit/audit-paper.ts'
import {readControlPage, setUpInternalControlOffice, submitControlForm} from '../../support/modules/control/control.ts'

test('the auditors’ review (form Por Kor 6) shows the entered date, which must be between the agencies’ submissions and the approval request', async (t) => {
  const {call, send, secretary, auditor, chief} = await setUpInternalControlOffice(
    t,
    await setUpAuditOffice(t, {today: '2027-01-15'}),
  )
  const {report, first, merge} = await call()
  await first.write()
  const {version} = await readControlPage(secretary, first.own)
  const letter = {version: String(version), doneOn: '20/11/2569', signer: 'หัวหน้า 1'}
  t.is((await secretary.client.upload(`${first.own}/from-paper`, letter, sampleScanUpload)).status, 303)
  await merge()
  await send(auditor, `${report}/review`, {opinion: 'adequate'})
  for (const signedOn of ['19/11/2569', '16/1/2570'])
    t.regex((await submitControlForm(chief, `${report}/review/signature`, {signedOn})).text, /href="#f-signedOn/)
  const outdated = await chief.client.post(`${report}/review/signature`, {signedOn: '19/11/2569', version: '1'})
  t.is(outdated.status, 422, 'the date is checked with the form’s other values, before the action runs')
  await send(chief, `${report}/review/signature`, {signedOn: '25/12/2569'})
  t.regex((await chief.client.get(report)).text, /แก้ไขวันที่ของ ปค.6/)
  await send(chief, `${report}/review/signature`, {signedOn: '25/11/2569'})
  t.regex((await chief.client.get(`${report}/print/6`)).text, /(25|๒๕).{1,8}พฤศจิกายน/)
  t.regex(
    (await submitControlForm(secretary, `${report}/proposal`, {proposedOn: '24/11/2569'})).text,
    /href="#f-proposedOn/,
  )
  await send(secretary, `${report}/proposal`, {proposedOn: '25/11/2569'})
})
