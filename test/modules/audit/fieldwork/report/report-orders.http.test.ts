import test, {type ExecutionContext} from 'ava'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {pageText} from '../../../../support/modules/audit/audit-figures.ts'
import {
  idFromPath,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {readFormVersion, submitWithTextFile} from '../../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpEngagementReadyForReport} from '../../../../support/modules/audit/reports.ts'
import {readOpenAlertTexts} from '../../../../support/services/alerts.ts'
import {createPaperSignatureActions} from '../../../../support/services/pen.ts'

const ofAgency = (finding: string) => `/audits/findings/${idFromPath(finding)}`

/**
 * Sets up a report submitted on 15 January, with proposed orders due on 12 February and 31 May for two findings that
 * are due on 31 March.
 */
async function proposed(t: ExecutionContext) {
  const office = await setUpEngagementReadyForReport(t, {state: 'fieldwork'})
  const {deps, chief, governor, address, report, finding, agency: agencyId} = office
  const second = await office.add({title: 'เบิกซ้ำ', toReturn: '60,500'})
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({state: 'responded', issuedOn: '2027-01-05'}).execute(),
  )
  await office.bring({state: 'response'})
  const head = await office.staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: agencyId})
  const {form} = await readPageJson(chief, `${address}/reporting`)
  const [one = '', two = ''] = Object.keys(form.fields).filter((name) => name.includes('byWhen'))
  const orders = {[one]: '12/2/2570', [two]: '31/5/2570', [two.replace('byWhen', 'what')]: 'ให้เรียกเงินคืน'}
  await resubmitForm(t, chief, `${address}/reporting`, {...orders, summary: 'สรุป', propose: '', route: 'governor'})
  const propose = () => postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  const paper = await propose()
  return {
    ...office,
    ...{second, head, paper, propose},
    notice: `/audits/${idFromPath(address)}`,
    pen: createPaperSignatureActions(t, chief.client, paper, governor.accountId),
    printed: (page: string) => pageText(chief.client, `${report}/${page}`),
    alerts: async () => (await readOpenAlertTexts(governor.client)).join(),
    turnTo: (day: string) => Object.assign(deps.clock, {today: () => day}),
    days: () => Promise.all([finding, second].map(async (each) => (await office.rowOf(each)).dueOn)),
    async extend(newDueOn: string) {
      await postAndAssertAccepted(t, head, `${ofAgency(finding)}/extension`, {newDueOn, words: 'รอเอกสาร'})
      await resubmitForm(t, chief, `${finding}/extension`, {outcome: 'grant', words: 'สมควร'})
    },
    async verify() {
      const path = `${second}/verification`
      const verdict = {
        outcome: 'verified',
        onDay: '15/1/2570',
        words: 'ตรวจแล้ว',
        version: await readFormVersion(chief, path),
      }
      await submitWithTextFile(chief, path, verdict, 'ใบเสร็จ.txt')
    },
    close: () => resubmitForm(t, chief, `${second}/closure`, {words: 'ยุติ', unreturnedReason: 'ผ่อนชำระ'}),
  }
}

test('the report prints each order as one paragraph, and shows the order’s due date under its finding', async (t) => {
  const {chief, paper, printed} = await proposed(t)
  t.regex(await printed('print'), /กำหนดแล้วเสร็จ 12 กุมภาพันธ์ พ.ศ. 2570 เมื่อสั่งการตามที่เสนอ/)
  t.notRegex(await printed('print'), /กำหนดแล้วเสร็จ 31 มีนาคม/)
  t.regex(JSON.stringify(await readPageJson(chief, paper)), /"ข้อ 1","text":"ให้[^"]*ผู้รับผิดชอบ[^"]*กุมภาพันธ์[^"]*ข้อตรวจพบที่/)
})

test('an amended report and its covering letter show an extended deadline, and order no action on a closed finding', async (t) => {
  const {chief, governor, report, paper, propose, printed, days, extend, verify, close, turnTo} = await proposed(t)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, instructionDecisionInput)
  await extend('31/8/2570')
  await verify()
  await close()
  turnTo('2027-03-01')
  await resubmitForm(t, chief, `${report}/revision`)
  const {edit} = (await readPageJson(chief, report)).orders[0]
  await resubmitForm(t, chief, edit, {byWhen: '13/2/2570'}, 422)
  await resubmitForm(t, chief, edit, {
    findings: (await readPageJson(chief, edit)).form.fields.findings.options[0].value,
  })
  await postAndAssertAccepted(t, governor, `${await propose()}/signature`, instructionDecisionInput)
  t.deepEqual(await days(), ['2027-08-31', '2027-05-31'])
  for (const text of [await printed('print'), await printed('letter')]) {
    t.regex(text, /ขยายเวลาถึงวันที่ 31 สิงหาคม.*ข้อ 2 ข้อตรวจพบที่ 2 ยุติการติดตามแล้ว.{0,60}60,500/)
    t.notRegex(text, /12 กุมภาพันธ์|ให้เรียกเงินคืน/)
  }
  t.regex(await printed('print?edition=1'), /12 กุมภาพันธ์.*ให้เรียกเงินคืน/)
})

test('entering an order that the governor signed on paper raises an alert if the finding’s deadline was extended between the signing and the entry', async (t) => {
  const {pen, alerts, days, extend, turnTo} = await proposed(t)
  turnTo('2027-01-19')
  await extend('30/4/2570')
  t.notRegex(await alerts(), /ขยายเวลา/)
  await pen.record('order', '15/1/2570')
  t.deepEqual(await days(), ['2027-04-30', '2027-05-31'])
  t.regex(await alerts(), /ขยายเวลา.*30/)
})

test('an order whose due date had already passed when it was signed does not change the finding’s deadline', async (t) => {
  const {chief, report, paper, pen, printed, days, turnTo} = await proposed(t)
  turnTo('2027-02-15')
  await pen.record('order', '15/2/2570')
  t.deepEqual(await days(), ['2027-03-31', '2027-05-31'])
  t.notRegex(await printed('letter'), /12 กุมภาพันธ์/)
  for (const path of [paper, report, `${report}/letter`])
    t.regex(await pageText(chief.client, path), /ข้อตรวจพบที่ 1 กำหนดแล้วเสร็จวันที่ 31 มีนาคม/)
  await resubmitForm(t, chief, (await readPageJson(chief, report)).orders[0].recordDay, {writtenDay: '26/2/2570'})
  t.deepEqual(await days(), ['2027-02-26', '2027-05-31'])
  t.is(await pen.takeBack(), 303)
  t.deepEqual(await days(), ['2027-03-31', '2027-03-31'])
  await pen.record('order', '12/2/2570')
  t.deepEqual(await days(), ['2027-02-12', '2027-05-31'])
})

test('the chief auditor can record a due date that the governor wrote in a comment, even if that date has passed', async (t) => {
  const {chief, governor, head, notice, report, paper, propose, printed, alerts, days, turnTo} = await proposed(t)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, {
    ...instructionDecisionInput,
    words: 'ข้อ 2 ให้เสร็จภายใน 15 มีนาคม',
  })
  for (const path of [paper, report, `${report}/letter`])
    t.regex(await pageText(chief.client, path), /กำหนดวันแล้วเสร็จเป็นวันอื่น/)
  turnTo('2027-04-01')
  const [first, {recordDay}] = (await readPageJson(chief, report)).orders
  await resubmitForm(t, chief, recordDay, {writtenDay: '14/1/2570'}, 422)
  await resubmitForm(t, chief, recordDay, {writtenDay: '15/3/2570'})
  t.deepEqual(await days(), ['2027-02-12', '2027-03-15'])
  t.notRegex(await printed('letter'), /31 พฤษภาคม|กำหนดวันแล้วเสร็จเป็นวันอื่น/)
  t.regex(await printed('print'), /ภายในวันที่ 31 พฤษภาคม/, 'as it was signed')
  t.like((await readPageJson(head, notice)).orders[1], {number: 2, byWhen: '2027-03-15'})
  t.notRegex(await alerts(), /ช้ากว่า/)
  await resubmitForm(t, chief, first.recordDay, {writtenDay: '30/4/2570'})
  t.regex(await alerts(), /ช้ากว่า/)
  await resubmitForm(t, chief, first.recordDay, {writtenDay: ''})
  await resubmitForm(t, chief, `${report}/revision`)
  t.is((await chief.client.post(recordDay, {writtenDay: '16/3/2570', reason: 'แก้'})).status, 404)
  const ofDraft = (await readPageJson(chief, report)).orders[0].edit.replace(/edit$/, 'day')
  t.is((await chief.client.post(ofDraft, {writtenDay: '16/3/2570', reason: 'แก้'})).status, 409)
  await postAndAssertAccepted(t, governor, `${await propose()}/signature`, instructionDecisionInput)
  t.deepEqual(await days(), ['2027-02-12', '2027-03-15'])
})

test('the auditee sees a finding’s follow-up steps by date, its verification, and any money still owed after closure', async (t) => {
  const {chief, head, second, pen, verify, close} = await proposed(t)
  await pen.record('order', '15/1/2570')
  await resubmitForm(t, chief, `${second}/follow-ups`, {words: 'ใบเสร็จ', returned: '12,000', onDay: '10/1/2570'})
  await verify()
  const {steps, badge} = await readPageJson(head, ofAgency(second))
  t.deepEqual([steps.at(-1).onDay, badge.label], ['2027-01-10', 'ผู้ตรวจสอบยืนยันผลแล้ว'])
  await close()
  t.regex(await pageText(head.client, '/audits'), /ยังไม่ยุติ 1 ข้อ.*เบิกซ้ำ.*ค้างส่งคืน 48,500/)
  await resubmitForm(t, chief, `${second}/follow-ups`, {words: 'ใบเสร็จ', returned: '48,500', onDay: '15/1/2570'})
  t.notRegex(await pageText(head.client, '/audits'), /เบิกซ้ำ/)
})
