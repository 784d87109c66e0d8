import test, {type ExecutionContext} from 'ava'
import {onceOf} from '../../../../support/database.ts'
import {watchForAuditTrailGaps} from '../../../../support/history/trail-gaps.ts'
import {listWithdrawalLinks, resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {pageText} from '../../../../support/modules/audit/audit-figures.ts'
import {extractFormErrors, idFromPath} from '../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {setUpEngagementReadyForReport} from '../../../../support/modules/audit/reports.ts'
import {listHtmlValidationErrors} from '../../../../support/pages/html.ts'

/** Sets up an issued finding with 120,000 baht to repay, on 15 March 2570. */
async function setUpDebt(t: ExecutionContext, returned: number | null = null) {
  const office = await setUpEngagementReadyForReport(t)
  const {deps, chief, finding} = office
  const facts = {toReturn: 120_000_00, returned, respondedOn: '2027-01-06'}
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set(facts).execute())
  deps.clock.today = () => '2027-03-15'
  const stored = deps.db.selectFrom('finding').select('returned').where('id', '=', idFromPath(finding))
  const readPeriod = (from: string, to: string) =>
    pageText(chief.client, `/audit/findings/report?from=${from}&to=${to}`)
  return {
    ...office,
    followUp: (values: Record<string, string>, status = 303) =>
      resubmitForm(t, chief, `${finding}/follow-ups`, {words: 'ใบเสร็จ', ...values}, status),
    addReceipt: (values: Record<string, string>, status = 303) =>
      resubmitForm(t, chief, `${finding}/receipts/new`, values, status),
    listReceiptPaths: async () =>
      (await chief.client.get(finding)).text.match(/(?<=href=")[^"]*\/receipts\/\w{26}(?=")/g) ?? [],
    readTotal: async () => Number((await stored.executeTakeFirstOrThrow()).returned) / 100,
    readPeriod,
    readRepaid: async (from: string, to: string) => /รวมได้คืนในช่วงนี้ (\S+)/.exec(await readPeriod(from, to))?.[1],
  }
}

test('amounts entered with follow-ups are added up, each in the period of its receipt', async (t) => {
  const {chief, finding, followUp, readRepaid, readTotal} = await setUpDebt(t)
  await followUp({onDay: '20/1/2570', returned: '98,000'})
  await followUp({onDay: '10/3/2570', returned: '10,000', receiptOn: '25/2/2570'})
  t.is(await readTotal(), 108_000)
  t.deepEqual(
    [await readRepaid('1/1/2570', '31/1/2570'), await readRepaid('1/2/2570', '28/2/2570')],
    ['98,000', '10,000'],
  )
  await resubmitForm(t, chief, (await listWithdrawalLinks(chief, finding, 'follow-ups'))[1])
  t.is(await readTotal(), 10_000, 'a withdrawn follow-up takes its receipt with it')
})

test('the report on a quarter in which nothing came back says so, and calls earlier repayments cumulative', async (t) => {
  const {deps, addReceipt, readPeriod} = await setUpDebt(t, 5_000_00)
  await addReceipt({receivedOn: '20/1/2570', amount: '98,000'})
  deps.clock.today = () => '2027-07-15'
  const quiet = await readPeriod('1/4/2570', '30/6/2570')
  t.regex(quiet, /ข้อ เรียกคืนได้ในช่วงนี้ 0 บาท .*เรียกคืนได้สะสมถึงวันที่ 30 มิ.ย. 2570 103,000 บาท/)
  t.notRegex(quiet, /เรียกคืนได้แล้ว|ก่อนแจ้ง/)
  t.regex(await readPeriod('1/10/2569', '31/3/2570'), /เรียกคืนได้ในช่วงนี้ 98,000 บาท ได้คืนก่อนแจ้ง\D+5,000 บาท/)
})

onceOf(test)('a receipt can be entered late, corrected and withdrawn', async (t) => {
  const {deps, chief, finding, addReceipt, listReceiptPaths, readRepaid, readTotal} = await setUpDebt(t, 5_000_00)
  const writes = await watchForAuditTrailGaps(deps)
  await addReceipt({receivedOn: '1/3/2570', amount: '10,000', reference: '12/2570'})
  await addReceipt({receivedOn: '20/1/2570', amount: '9,800'})
  t.deepEqual(await listHtmlValidationErrors((await chief.client.get(finding)).text), [])
  const [january, march] = await listReceiptPaths()
  await resubmitForm(t, chief, january, {amount: '98,000', receivedOn: '2/2/2570'})
  t.deepEqual([await readTotal(), await readRepaid('1/2/2570', '28/2/2570')], [113_000, '98,000'])
  await resubmitForm(t, chief, `${march}/withdrawal`)
  await resubmitForm(t, chief, `${finding}/repaid-before-issue`, {amount: '500'})
  t.deepEqual([await readTotal(), await readRepaid('1/2/2570', '15/3/2570')], [98_500, '98,000'])
  t.deepEqual(writes().unread, [])
})

test('receipts stay within the amount due, are not in the future and have different numbers, on every form', async (t) => {
  const {chief, finding, addReceipt, followUp, listReceiptPaths, readTotal} = await setUpDebt(t)
  await addReceipt({receivedOn: '1/3/2570', amount: '100,000', reference: '12/2570'})
  const refused = await addReceipt({receivedOn: '16/3/2570', amount: '20,001', reference: '12/2570'}, 422)
  t.is(extractFormErrors(refused).split('; ').length, 3)
  await followUp({returned: '20,001'}, 422)
  await followUp({returned: '1', receiptOn: '16/3/2570'}, 422)
  await followUp({receiptOn: '1/3/2570'}, 422)
  await resubmitForm(t, chief, (await listReceiptPaths())[0], {amount: '120,001'}, 422)
  await resubmitForm(t, chief, `${finding}/repaid-before-issue`, {amount: '20,001'}, 422)
  await addReceipt({receivedOn: '15/3/2570', amount: '20,000', reference: '13/2570'})
  t.is(await readTotal(), 120_000)
})

test('an amendment that was proposed before a receipt cannot lower the amount due below the total repaid', async (t) => {
  const {chief, auditor, finding, addReceipt, listReceiptPaths, deps} = await setUpDebt(t)
  await resubmitForm(t, auditor, `${finding}/editions/amendment`, {toReturn: '50,000', answerDays: '7'})
  await addReceipt({receivedOn: '1/3/2570', amount: '60,000'})
  const {id} = await deps.db.selectFrom('findingEdition').select('id').executeTakeFirstOrThrow()
  const issue = () => chief.client.post(`/audit/findings/editions/${id}/issue`, {letter: 'มห 1/9', version: '1'})
  const refused = await issue()
  t.is(refused.status, 409)
  t.regex(refused.text, /ต้องไม่เกินจำนวนที่ต้องส่งคืน/)
  await resubmitForm(t, chief, (await listReceiptPaths())[0], {amount: '50,000'})
  t.is((await issue()).status, 303)
})

test('a total that fell gives the auditors a task until it is corrected, and the agency sees its receipts', async (t) => {
  const {chief, contact, issued} = await setUpAuditedAgency(t)
  const id = await issued({toReturn: '1,000'})
  const finding = `/audit/findings/${id}`
  const hasTask = async () => /ยอดที่ได้คืนลดลง 100 บาท/.test(await pageText(chief.client, '/'))
  await resubmitForm(t, chief, `${finding}/receipts/new`, {receivedOn: '12/1/2570', amount: '400', reference: '7/2570'})
  const own = await pageText(contact.client, `/audits/findings/${id}`)
  t.regex(own, /400 บาท\s*· 7\/2570/)
  t.notRegex((await contact.client.get(`/audits/findings/${id}`)).text, /\/receipts\//)
  t.false(await hasTask())
  await resubmitForm(t, chief, `${finding}/follow-ups`, {words: 'ยอดรวม', repaidTotal: '300', confirmed: 'none'})
  t.true(await hasTask())
  const withdrawals = (await chief.client.get(finding)).text.match(/(?<=href=")[^"]*\/receipts\/\w+\/withdrawal/g)
  await resubmitForm(t, chief, withdrawals?.at(-1))
  t.false(await hasTask())
})
