import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {listWithdrawalLinks, resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {pageText} from '../../../../support/modules/audit/audit-figures.ts'
import {
  acknowledgeDecisionInput,
  idFromPath,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {
  externalFindingInput,
  readFormVersion,
  submitTortStep,
  submitWithTextFile,
} from '../../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpEngagementReadyForReport} from '../../../../support/modules/audit/reports.ts'
import {cellOf} from '../../../../support/pages/list-rows.ts'
import {readOpenAlertTexts} from '../../../../support/services/alerts.ts'
import {createPaperSignatureActions} from '../../../../support/services/pen.ts'

/** Two answered findings that are due on 31 March. The second has 60,500 baht to return. */
async function twoFindings(t: ExecutionContext) {
  const office = await setUpEngagementReadyForReport(t, {state: 'fieldwork'})
  const {deps, chief, address, report} = office
  const second = await office.add({title: 'เบิกซ้ำ', toReturn: '60,500', damage: '60,500'})
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({state: 'responded', issuedOn: '2027-01-05'}).execute(),
  )
  await office.bring({state: 'response'})
  const head = await office.staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: office.agency})
  const propose = () => postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  return {
    ...office,
    second,
    head,
    propose,
    turnTo: (day: string) => Object.assign(deps.clock, {today: () => day}),
    days: () => Promise.all([office.finding, second].map(async (each) => (await office.rowOf(each)).dueOn)),
    /**
     * Submits the audit report with two corrective orders for the governor to give, due on 29 January and 30 June.
     * Returns the path of the approval request.
     */
    async proposeOrders() {
      const {form} = await readPageJson(chief, `${address}/reporting`)
      const [one = '', two = ''] = Object.keys(form.fields).filter((name) => name.includes('byWhen'))
      await resubmitForm(t, chief, `${address}/reporting`, {
        [one]: '29/1/2570',
        [two]: '30/6/2570',
        summary: 'สรุป',
        propose: '',
        route: 'governor',
      })
      return propose()
    },
  }
}

const ofAgency = (finding: string) => `/audits/findings/${idFromPath(finding)}`

test('the governor’s order sets a finding’s deadline on the auditors’ and auditee’s pages, in the findings list and in the rules', async (t) => {
  const {deps, chief, governor, head, finding, report, proposeOrders, days, turnTo} = await twoFindings(t)
  const paper = await proposeOrders()
  t.deepEqual(await days(), ['2027-03-31', '2027-03-31'])
  await postAndAssertAccepted(t, governor, `${paper}/signature`, instructionDecisionInput)
  t.deepEqual(await days(), ['2027-01-29', '2027-06-30'])
  t.regex(await pageText(chief.client, `${report}/letter`), /30 มิถุนายน พ.ศ. 2570 \(ข้อตรวจพบที่\D*2\)/)
  turnTo('2027-04-20')
  for (const text of [await pageText(chief.client, finding), await pageText(head.client, ofAgency(finding))])
    t.regex(text, /ผู้ว่าราชการจังหวัดสั่งการ · \S+ 29 ม.ค. 2570 .{0,50}ให้เรียกใบสำคัญ/)
  for (const path of ['/audits', ofAgency(finding)])
    t.regex((await head.client.get(path)).text, /tone-danger">(?:(?!<\/span>).)*<\/svg>\s*เกินกำหนด 81 วัน/s, path)
  const [late, inTime] = (await readPageJson(chief, '/audit/findings')).items
  t.like(cellOf(late, 'dueOn').lines, [{text: 'เกินกำหนด 81 วัน', tone: 'attention'}])
  t.like(cellOf(inTime, 'dueOn').lines, [{tone: null}])
  t.regex(await pageText(chief.client, '/audit/findings/report?from=1/4/2570&to=20/4/2570'), /29 ม.ค. 2570 ตามข้อสั่งการ/)
  await runComplianceCheck(deps, {full: true})
  const {items} = await readPageJson(
    chief,
    '/compliance/results?rule=internal-auditors/agreed-action-on-time&outcome=breached',
  )
  t.like(items, [{outcome: 'ไม่เป็นไปตามแนวปฏิบัติ'}, undefined])
})

test('an order proposed in a report leaves the finding’s deadline unchanged if the governor only acknowledges the report or the recorded signature is withdrawn', async (t) => {
  const {chief, governor, proposeOrders, days} = await twoFindings(t)
  const paper = await proposeOrders()
  const pen = createPaperSignatureActions(t, chief.client, paper, governor.accountId)
  await pen.record('order', '15/1/2570')
  t.deepEqual(await days(), ['2027-01-29', '2027-06-30'])
  t.is(await pen.takeBack(), 303)
  await pen.record('note', '15/1/2570')
  t.deepEqual(await days(), ['2027-03-31', '2027-03-31'])
})

test('amending a report’s orders changes or cancels the deadlines they set, but a deadline extension survives if its order is unchanged', async (t) => {
  const {chief, governor, head, finding, second, report, proposeOrders, propose, days, id} = await twoFindings(t)
  await postAndAssertAccepted(t, governor, `${await proposeOrders()}/signature`, instructionDecisionInput)
  await postAndAssertAccepted(t, head, `${ofAgency(finding)}/extension`, {newDueOn: '15/2/2570', words: 'รอเอกสาร'})
  await resubmitForm(t, chief, `${finding}/extension`, {outcome: 'grant', words: 'สมควร'})
  t.regex((await readOpenAlertTexts(governor.client)).join(), /ขยายเวลาแก้ไขข้อตรวจพบ/)
  await resubmitForm(t, chief, `${report}/revision`)
  const {edit} = (await readPageJson(chief, report)).orders[1]
  t.regex((await chief.client.get(edit)).text, new RegExp(`value="${idFromPath(second)}"[^>]* checked`))
  const change = {byWhen: '31/5/2570', findings: idFromPath(second)}
  await resubmitForm(t, chief, edit, {...change, agencyId: id('สำนักงานที่ดินจังหวัดมุกดาหาร')}, 422)
  await resubmitForm(t, chief, edit, change)
  await postAndAssertAccepted(t, governor, `${await propose()}/signature`, instructionDecisionInput)
  t.deepEqual(await days(), ['2027-02-15', '2027-05-31'])
  const [mistake] = await listWithdrawalLinks(chief, finding, 'follow-ups')
  await resubmitForm(t, chief, mistake, {dueOn: '14/2/2570'}, 422)
  await resubmitForm(t, chief, mistake)
  t.deepEqual(await days(), ['2027-01-29', '2027-05-31'])
  await resubmitForm(t, chief, `${report}/revision`)
  await postAndAssertAccepted(t, governor, `${await propose()}/signature`, acknowledgeDecisionInput)
  t.deepEqual(await days(), ['2027-03-31', '2027-03-31'])
})

test('closing a finding with money outstanding requires a reason, and the debt stays in the reports until it is repaid', async (t) => {
  const {chief, governor, head, second, address, turnTo, proposeOrders} = await twoFindings(t)
  await postAndAssertAccepted(t, governor, `${await proposeOrders()}/signature`, instructionDecisionInput)
  const signed = await pageText(chief.client, `${address}/report/print`)
  const repay = (returned: string, onDay: string, status = 303) =>
    resubmitForm(t, chief, `${second}/follow-ups`, {words: 'ใบเสร็จ', returned, onDay}, status)
  await repay('60,501', '14/1/2570', 422)
  await repay('7,000', '14/1/2570')
  await repay('5,000', '10/1/2570')
  const verify = `${second}/verification`
  const verdict = {
    outcome: 'verified',
    onDay: '15/1/2570',
    words: 'ตรวจแล้ว',
    version: await readFormVersion(chief, verify),
  }
  await submitWithTextFile(chief, verify, verdict, 'ใบเสร็จ.txt')
  t.regex(await pageText(chief.client, `${address}/closing`), /ขณะนี้ค้างส่งคืน 48,500/)
  t.regex(await resubmitForm(t, chief, `${second}/closure`, {words: 'ยุติ'}, 422), /ยังมีเงินค้างส่งคืน 48,500/)
  await resubmitForm(t, chief, `${second}/closure`, {words: 'ยุติ', unreturnedReason: 'ผ่อนชำระ'})
  t.regex((await readOpenAlertTexts(governor.client)).join(), /48,500/)
  turnTo('2027-10-20')
  const annual = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  const later = '/audit/findings/report?from=1/10/2570&to=20/10/2570'
  const rest = /ผ่อนชำระ\)? 48,500|48,500 บาท .{0,40}ผ่อนชำระ/
  for (const path of [second, `${second}/print`, later, annual, `${annual}/print`])
    t.regex(await pageText(chief.client, path), rest, path)
  t.regex(await pageText(head.client, ofAgency(second)), rest)
  await submitTortStep(t, chief, second, 'reported', {onDay: '1/10/2570', amount: '60,500', occurredOn: '1/10/2569'})
  await submitTortStep(t, chief, second, 'payment', {onDay: '5/10/2570', amount: '40,000'})
  t.regex(await pageText(chief.client, later), /ผ่อนชำระ 8,500/)
  await repay('8,500', '10/10/2570')
  t.notRegex(await pageText(chief.client, later), /เบิกซ้ำ \S+ ยุติการติดตาม/)
  await resubmitForm(t, chief, `${second}/reopening`, {words: 'เกิดซ้ำ'})
  t.like(
    (await readPageJson(chief, annual)).figures,
    {open: 1, implemented: 1, returned: 12_000_00},
    'as on 30 September',
  )
  t.is(await pageText(chief.client, `${address}/report/print`), signed)
})

test('a demand of the Auditor General requires a progress report every 60 days and completion within 240 days', async (t) => {
  const {deps, chief, governor, agency, rowOf} = await setUpEngagementReadyForReport(t)
  const demand = externalFindingInput(agency, {source: 'auditor-general', replyDueOn: '', dueOn: '3/7/2570'})
  for (const wrong of [{receivedOn: ''}, {dueOn: '4/7/2570'}, {replyDueOn: '5/1/2570'}])
    t.is((await chief.client.post('/audit/findings/others', {...demand, ...wrong})).status, 422)
  const finding = await postAndAssertAccepted(t, chief, '/audit/findings/others', demand)
  t.is((await rowOf(finding)).replyDueOn, '2027-01-04')
  const breaches = async () => {
    await runComplianceCheck(deps, {full: true})
    return (await readPageJson(chief, '/compliance/results?rule=state-audit/demand-reported&outcome=breached')).items
      .length
  }
  t.is(await breaches(), 1)
  await resubmitForm(t, chief, `${finding}/source-reply`, {letter: 'มห 1/2', sentOn: '4/1/2570'})
  t.is((await rowOf(finding)).replyDueOn, '2027-03-05')
  t.is(await breaches(), 0)
  await resubmitForm(t, chief, `${finding}/correction`, {damage: '30,000'})
  t.regex((await readOpenAlertTexts(governor.client)).join(), /ปรับลดจำนวนเงินของข้อตรวจพบลง 70,000/)
})
