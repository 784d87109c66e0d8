import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {listWithdrawalLinks, resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {pageText, readAuditFigures} from '../../../../support/modules/audit/audit-figures.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  readFormVersion,
  submitTortStep,
  submitWithTextFile,
} from '../../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpEngagementReadyForReport} from '../../../../support/modules/audit/reports.ts'
import {rowText} from '../../../../support/pages/list-rows.ts'
import {readOpenAlertTexts} from '../../../../support/services/alerts.ts'

/** Sets up a finding with a response, a due date of 31 March, and 100,000 baht of damage to repay. */
async function owing(t: ExecutionContext) {
  const office = await setUpEngagementReadyForReport(t)
  const {deps, chief, governor, finding} = office
  const facts = {toReturn: 100_000_00, damage: 100_000_00, respondedOn: '2027-01-06'}
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set(facts).execute())
  const head = await office.staff('unit-head', 'หัวหน้าหน่วยรับตรวจ', {unitId: office.agency})
  const ofAgency = `/audits/findings/${idFromPath(finding)}`
  return {
    ...office,
    agencyText: () => pageText(head.client, ofAgency),
    reportDone: () => postAndAssertAccepted(t, head, `${ofAgency}/progress`, {words: 'เสร็จแล้ว', percent: '100'}),
    turnTo: (day: string) => Object.assign(deps.clock, {today: () => day}),
    repay: (returned: string, onDay = '15/1/2570') =>
      resubmitForm(t, chief, `${finding}/follow-ups`, {words: 'ใบเสร็จ', returned, onDay}),
    take: (kind: string, form = {}) => submitTortStep(t, chief, finding, kind, {onDay: '15/1/2570', ...form}),
    close: (unreturnedReason = '') => resubmitForm(t, chief, `${finding}/closure`, {words: 'ยุติ', unreturnedReason}),
    period: (from: string, to: string) => pageText(chief.client, `/audit/findings/report?from=${from}&to=${to}`),
    annual: async () =>
      pageText(chief.client, `${await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})}/print`),
    figure: async (name: string) => [
      ...new Set(
        Object.values((await readAuditFigures(chief.client, governor.client, deps.clock.today()))[name] ?? {}),
      ),
    ],
    async verify(onDay: string, outcome = 'verified', status = 303) {
      const path = `${finding}/verification`
      const verdict = {outcome, onDay, words: 'ตรวจแล้ว', version: await readFormVersion(chief, path)}
      t.is((await submitWithTextFile(chief, path, verdict, 'หลักฐาน.txt')).status, status)
    },
    async judged(outcome: string) {
      await runComplianceCheck(deps, {full: true})
      const {items} = await readPageJson(
        chief,
        `/compliance/results?rule=internal-auditors/agreed-action-on-time&outcome=${outcome}`,
      )
      t.is(items.length, 1, outcome)
    },
  }
}

test('a finding counts as corrected from its verification date, however late the verification and closure are entered', async (t) => {
  const {governor, turnTo, verify, close, judged, annual, period} = await owing(t)
  turnTo('2027-10-12')
  await judged('breached')
  await verify('20/3/2570')
  await verify('12/10/2570')
  t.is((await readOpenAlertTexts(governor.client)).filter((text) => text.includes('บันทึกย้อนหลัง')).length, 1)
  await close('ผ่อนชำระ')
  await judged('met')
  t.regex(await annual(), /แก้ไขแล้วและยืนยันผล 1 ข้อ ยังไม่ยุติทั้งหมด 1 ข้อ.*\(งานที่ 1\/2570\)/)
  t.regex(await period('1/10/2569', '30/9/2570'), /ณ วันที่ 30 กันยายน.*อยู่ระหว่างติดตาม 1 ข้อ ในจำนวนนี้เกินกำหนด 0/)
})

test('a finding whose completion awaits verification is not counted as overdue, unless the auditors reject the completion', async (t) => {
  const {chief, turnTo, reportDone, verify, judged, figure, period} = await owing(t)
  await reportDone()
  turnTo('2027-04-20')
  await reportDone()
  t.deepEqual(await figure('overdueFindings'), [0])
  t.notRegex(rowText((await readPageJson(chief, '/audit/findings')).items[0]), /เกินกำหนด \d/)
  await judged('undecided')
  await verify('19/4/2570')
  await judged('met')
  turnTo('2027-04-21')
  await verify('21/4/2570', 'not-verified')
  t.deepEqual(await figure('overdueFindings'), [1])
  t.regex(await period('1/4/2570', '10/4/2570'), /เกินกำหนด 0 ข้อ ในจำนวนนี้รอยืนยันผล 1/)
  await verify('20/3/2570', 'verified', 422)
  await reportDone()
  await judged('breached')
})

test('a period’s follow-up report includes that period’s repayments and no later ones', async (t) => {
  const {turnTo, repay, verify, close, period} = await owing(t)
  await repay('60,000')
  await verify('15/1/2570')
  await close('ผ่อนชำระ')
  turnTo('2027-10-12')
  await repay('40,000', '5/10/2570')
  t.regex(await period('1/10/2570', '12/10/2570'), /เรียกคืนได้ในช่วงนี้ 40,000.*รวมได้คืนในช่วงนี้ 40,000/)
  t.regex(await period('1/10/2569', '30/9/2570'), /เรียกคืนได้ในช่วงนี้ 60,000.*รวมเงินค้างส่งคืน 40,000/)
})

test('a finding’s balance is reconciled with its tort case, and the tort case is hidden from the auditee', async (t) => {
  const {chief, address, finding, repay, take, figure, period, agencyText, turnTo} = await owing(t)
  await repay('10,000')
  t.deepEqual(await figure('tortOwed'), [100_000])
  turnTo('2027-01-20')
  await take('reported', {amount: '100,000'})
  for (const kind of ['committee', 'inquiry', 'ruling', 'sent', 'order', 'payment'])
    await take(kind, {outcome: 'liable', amount: '50,000', persons: 'ก', onDay: '20/1/2570'})
  for (const path of [finding, `${finding}/tort`])
    t.regex(await pageText(chief.client, path), /คงค้าง 0 บาท \D+100,000\D+10,000\D+50,000 บาท จะคงเหลือ 40,000/)
  t.regex(await period('1/1/2570', '19/1/2570'), /รวมคงค้างทางละเมิด 100,000\D+90,000\D+10,000/)
  t.notRegex(await agencyText(), /ละเมิด/)
  t.notRegex(await pageText(chief.client, `${address}/follow-up/print`), /ละเมิด/)
})

test('if money becomes owed on a finding after it was closed, the debt is shown with an explanation and an alert is raised', async (t) => {
  const {deps, chief, governor, finding, repay, take, verify, close, annual, agencyText, turnTo} = await owing(t)
  await take('reported', {amount: '100,000'})
  await take('payment', {amount: '30,000'})
  await repay('30,000')
  await verify('15/1/2570')
  await repay('40,000')
  await close()
  turnTo('2027-10-12')
  await resubmitForm(t, chief, (await listWithdrawalLinks(chief, finding, 'follow-ups'))[0])
  t.regex(await annual(), /เพิ่มขึ้น 40,000 บาท เพราะถอน/)
  const paid = await deps.db.selectFrom('tortStep').select('id').where('kind', '=', 'payment').executeTakeFirst()
  await resubmitForm(t, chief, `${finding}/tort/steps/${paid?.id}`, {amount: '25,000'})
  await resubmitForm(t, chief, `${finding}/tort/withdrawal`, {reason: 'เช็คของนาย ก'})
  const receipt = await deps.db.selectFrom('findingReceipt').select('id').executeTakeFirstOrThrow()
  await resubmitForm(t, chief, `${finding}/receipts/${receipt.id}`, {amount: '29,000'})
  await repay('6,000')
  const amounts = (await readOpenAlertTexts(governor.client)).join().match(/(?<=เพิ่มขึ้น )\S+/g)
  t.deepEqual(amounts?.sort(), ['1,000', '25,000', '40,000', '5,000'])
  t.notRegex(await agencyText(), /ละเมิด|นาย ก|ไม่ได้บันทึกเหตุผล/)
})

test('the annual report distinguishes a special audit’s own deadline from the standard two-month limit, and cancelling the audit raises an alert', async (t) => {
  const {deps, chief, governor, address, bring} = await setUpEngagementReadyForReport(t, {specialDueOn: '2027-01-31'})
  deps.clock.today = () => '2027-10-12'
  const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  const paper = () => pageText(chief.client, `${report}/print`)
  t.regex(await paper(), /เสร็จ 0 จาก 1 .*ตามคำสั่ง 0 จาก 1 .*ครบกำหนดเมื่อ 31 ม.ค./)
  await bring({reportSubmittedOn: '2027-01-31'})
  t.regex(await paper(), /ตามคำสั่ง 1 จาก 1 /)
  await bring({reportSubmittedOn: '2027-02-01'})
  t.regex(await paper(), /เสร็จ 1 จาก 1 .*ตามคำสั่ง 0 จาก 1 .*ภายใน 31 ม.ค.*ช้ากว่ากำหนด/)
  await bring({reportSubmittedOn: null, startedOn: null, fieldworkEndedOn: null})
  t.regex(await paper(), /เปิดตรวจ 0 .*เสร็จ 0 จาก 0 .*ยังไม่ได้เสนอรายงาน 1 ฉบับ.*ยังไม่ได้เริ่มตรวจ/)
  await resubmitForm(t, chief, `${address}/cancellation`)
  t.regex((await readOpenAlertTexts(governor.client)).join(), /ยกเลิกงานตรวจสอบ.*งานที่ 1\/2570/)
})

test('a correction cannot lower a tort case’s amount below its payments, though a later ruling can', async (t) => {
  const {deps, chief, finding, take} = await owing(t)
  await take('reported', {amount: '100,000'})
  await take('payment', {amount: '30,000'})
  const {id} = await deps.db
    .selectFrom('tortStep')
    .select('id')
    .where('kind', '=', 'reported')
    .executeTakeFirstOrThrow()
  await resubmitForm(t, chief, `${finding}/tort/steps/${id}`, {amount: '29,999'}, 422)
  await resubmitForm(t, chief, `${finding}/tort/steps/${id}`, {amount: '30,000'})
  for (const kind of ['committee', 'inquiry', 'ruling'])
    await take(kind, {outcome: 'liable', amount: '10,000', persons: 'ก'})
})
