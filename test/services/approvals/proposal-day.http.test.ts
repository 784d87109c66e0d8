import test from 'ava'
import type {TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
  setUpAuditPlanning,
} from '../../support/modules/audit/audit-plans.ts'
import {setUpEngagementReadyForReport} from '../../support/modules/audit/reports.ts'
import {postPaperSignature, setUpApprovalOffice} from '../../support/services/paper-office.ts'
import {setToday} from '../../sweeps/duties/scenarios.ts'

const reason = 'เสนอเป็นกระดาษไปก่อน'

const refusedFields = async ({client}: TestPersonWithClient, path: string, fields: Record<string, string>) =>
  Object.keys((await client.postJson(path, fields)).json().error.fields)

test('a request uses the entered submission date, unless that is in the future or before the previous request’s decision', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, chief, governor, plan} = office
  const form = `${plan}/proposal`
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  t.deepEqual(await refusedFields(chief, form, {proposedOn: '16/1/2570'}), ['proposedOn'])
  const request = await postAndAssertAccepted(t, chief, form, {proposedOn: '5/1/2570'})
  // Sets the timestamp directly, because the test clock fixes only the date.
  await office.deps.db.updateTable('decision').set({proposedAt: '2027-01-15T03:00:00.000Z'}).execute()
  t.regex((await readPageJson(chief, request)).lead, /เมื่อ 5 มกราคม พ.ศ. 2570 \(บันทึกเข้าระบบเมื่อ 15 มกราคม พ.ศ. 2570/)
  t.like((await readPageJson(auditor, '/recorded-later')).items, [{doneOn: '2027-01-05', recordedOn: '2027-01-15'}])
  t.is(
    (
      await postPaperSignature(office, chief, request, {
        ...returnForRevisionInput,
        signer: governor,
        signedOn: '8/1/2570',
      })
    ).status,
    303,
  )
  t.deepEqual(await refusedFields(chief, form, {proposedOn: '7/1/2570'}), ['proposedOn'])
  await postAndAssertAccepted(t, chief, form, {proposedOn: '8/1/2570'})
})

test('a signature dated before the request’s submission is accepted once the submitting office corrects the submission date', async (t) => {
  const office = await setUpApprovalOffice(t)
  const {clerk, governor} = office
  const deputy = await office.staff('deputy-governor', 'รองผู้ว่า')
  const request = await office.proposed({route: 'deputy'})
  const form = (await readPageJson(clerk, request)).correctDate
  const opinion = {signer: deputy, outcome: 'agree', signedOn: '8/1/2570'}
  await postAndAssertAccepted(t, clerk, `${request}/number`, {paperNumber: 'มห 0017/5', version: '0'})
  t.regex((await postPaperSignature(office, clerk, request, opinion)).text, /แก้ไขวันที่เสนอ/)
  const correction = {proposedOn: '5/1/2570', reason, version: '1'}
  t.is((await governor.client.post(form, correction)).status, 403)
  await postAndAssertAccepted(t, clerk, form, correction)
  t.like(await office.deps.db.selectFrom('signature').selectAll().execute(), [{doneOn: '2027-01-05'}])
  t.is((await postPaperSignature(office, clerk, request, opinion)).status, 303)
  t.deepEqual(await refusedFields(clerk, form, {proposedOn: '9/1/2570', reason, version: '3'}), ['proposedOn'])
  await postPaperSignature(office, clerk, request, {...opinion, signer: governor, outcome: 'approve'})
  t.like(office.bought.ended, [{state: 'approved', on: '2027-01-08'}])
  t.is((await clerk.client.post(form, {...correction, version: '4'})).status, 409)
})

test('correcting the date of an audit report’s request updates the engagement’s submission date, which cannot precede the previous step', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {deps, chief, governor, report} = office
  setToday(deps, '2027-03-05')
  await postAndAssertAccepted(t, chief, `${report}/edit`, {summary: 'พบข้อบกพร่อง', version: '0'})
  const request = await postAndAssertAccepted(t, chief, `${report}/proposal`)
  t.deepEqual(await refusedFields(chief, `${request}/date`, {proposedOn: '4/1/2570', reason, version: '1'}), [
    'proposedOn',
  ])
  await postAndAssertAccepted(t, chief, `${request}/date`, {proposedOn: '24/2/2570', reason, version: '1'})
  await postPaperSignature(office, chief, request, {signer: governor, outcome: 'note', signedOn: '26/2/2570'})
  t.like(await deps.db.selectFrom('engagement').selectAll().execute(), [
    {reportSubmittedOn: '2027-02-24', reportDecidedOn: '2027-02-26'},
  ])
})

test('an annual report’s figures are calculated as of the submission date, which cannot then be moved earlier', async (t) => {
  const {chief} = await setUpAuditPlanning(t)
  const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  const parts = Object.keys((await readPageJson(chief, `${report}/edit`)).form.fields).map((part) => [part, 'ไม่มี'])
  await postAndAssertAccepted(t, chief, `${report}/edit`, {...Object.fromEntries(parts), version: '1'})
  const request = await postAndAssertAccepted(t, chief, `${report}/proposal`, {proposedOn: '8/1/2570'})
  t.regex(JSON.stringify((await readPageJson(chief, request)).document), /ณ วันที่ 8 มกราคม พ.ศ. 2570/)
  t.deepEqual(await refusedFields(chief, `${request}/date`, {proposedOn: '7/1/2570', reason, version: '1'}), [
    'proposedOn',
  ])
  await postAndAssertAccepted(t, chief, `${request}/date`, {proposedOn: '11/1/2570', reason, version: '1'})
})
