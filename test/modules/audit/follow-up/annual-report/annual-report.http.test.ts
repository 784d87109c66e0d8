import test from 'ava'
import {newId} from '#lib'
import {pageText} from '../../../../support/modules/audit/audit-figures.ts'
import {
  acknowledgeDecisionInput,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpApprovedPlan} from '../../../../support/modules/audit/engagements.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpEngagementReadyForReport} from '../../../../support/modules/audit/reports.ts'
import {insertCompliantOfficial} from '../../../compliance/support.ts'

const words = (more: Record<string, string> = {}) => ({
  overview: 'ปีนี้ตรวจครบตามแผน',
  significantRisks: 'การเบิกจ่ายล่าช้า',
  fraudRisk: 'การจัดซื้อวิธีเฉพาะเจาะจง',
  complaintSystem: 'รับเรื่องผ่านศูนย์ดำรงธรรม',
  financialControl: 'ควบคุมเงินยืมยังไม่ทั่วถึง',
  lawsuits: 'ไม่มี',
  version: '1',
  ...more,
})

test('the annual report calculates its figures from the records, freezes them on submission, and unfreezes them when returned', async (t) => {
  const {deps, chief, auditor, governor} = await setUpEngagementReadyForReport(t)
  const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
  const before = await readPageJson(auditor, report)
  t.like(before.figures, {
    asOf: '2027-01-15',
    opened: 1,
    special: 1,
    issued: 1,
    open: 1,
    toReturn: 1_250_050,
    bySeverity: [{label: 'สูง', count: 1}],
    secondLooks: 0,
  })
  t.is(before.figures.training.length, 2)
  const self = auditor.caller.actor.officialId ?? ''
  await postAndAssertAccepted(t, chief, `/audit/auditors/${self}/trainings`, {
    topic: 'การตรวจสอบพัสดุ',
    heldOn: '12/1/2570',
    hours: '6.5',
  })
  const trained = (await readPageJson(auditor, report)).figures.training.map(({minutes}: {minutes: number}) => minutes)
  t.deepEqual(trained.toSorted(), [0, 390], 'as the auditor’s record has it')
  t.is(before.figures.ages[0].count, 1, 'ten days old')
  t.regex(before.missing, /ความเสี่ยงด้านการทุจริต/)
  t.is((await chief.client.post(`${report}/proposal`, {route: 'governor', note: ''})).status, 409, 'parts lack')
  await postAndAssertAccepted(t, auditor, `${report}/edit`, words())
  t.is((await auditor.client.post(`${report}/proposal`, {route: 'governor', note: ''})).status, 403)
  const paper = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  await writeFixtureInTransaction(deps, (db) => db.updateTable('finding').set({severity: 'ต่ำ'}).execute())
  t.is((await readPageJson(chief, report)).figures.bySeverity[0].label, 'สูง', 'as it was sent up')
  t.is((await auditor.client.post(`${report}/edit`, words({version: '3'}))).status, 409)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, returnForRevisionInput)
  t.is((await readPageJson(chief, report)).figures.bySeverity[0].label, 'ต่ำ')
  const again = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${again}/signature`, acknowledgeDecisionInput)
  t.is((await readPageJson(governor, report)).badge.label, 'รับทราบแล้ว')
  const page = await governor.client.get(report)
  t.regex(page.text, /<rect class="chart-mid" width="100%"/)
  t.regex(
    (await governor.client.get(`${report}/print`)).text,
    /การจัดซื้อวิธีเฉพาะเจาะจง[\s\S]*<p>หัวหน้าหน่วยงานตรวจสอบภายใน<\/p>/,
  )
  t.regex((await governor.client.get('/audit/annual-reports')).text, /ปีงบประมาณ 2570/)
})

test('an audit report counts as on time if it is submitted within two months of the end of fieldwork', async (t) => {
  const {auditor, bring} = await setUpEngagementReadyForReport(t)
  const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
  await bring({fieldworkEndedOn: '2026-11-15', reportSubmittedOn: '2027-01-15'})
  t.like((await readPageJson(auditor, report)).figures, {submitted: 1, inTime: 1, reported: 1})
  await bring({fieldworkEndedOn: '2026-11-14'})
  t.like((await readPageJson(auditor, report)).figures, {submitted: 1, inTime: 0})
})

test('a year has only one annual report, and a conflicting edit shows both users’ texts', async (t) => {
  const {chief, auditor} = await setUpEngagementReadyForReport(t)
  const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
  t.is((await auditor.client.post('/audit/annual-reports', {year: '2570'})).status, 422)
  t.is((await auditor.client.post('/audit/annual-reports', {year: '2571'})).status, 422, 'it has not begun')
  await postAndAssertAccepted(t, chief, `${report}/edit`, words({overview: 'ของหัวหน้า'}))
  const second = await auditor.client.post(`${report}/edit`, words({overview: 'ของผู้ตรวจ'}))
  t.is(second.status, 409)
  for (const text of [/ของหัวหน้า/, /ของผู้ตรวจ/]) t.regex(second.text, text)
})

test('only the audit unit and the governor can read the annual report, and the governor cannot edit it', async (t) => {
  const {auditor, governor, staff, id} = await setUpEngagementReadyForReport(t)
  const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
  const strangers = [
    await staff('unit-head', 'คลังจังหวัด', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}),
    await staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: id('สำนักงานจังหวัดมุกดาหาร')}),
    await staff('deputy-governor', 'รองผู้ว่า'),
    await staff('administrator', 'ผู้ดูแล'),
  ]
  for (const {client} of strangers)
    for (const path of [report, `${report}/print`, `${report}/edit`, '/audit/annual-reports'])
      t.is((await client.get(path)).status, 404, path)
  t.is((await governor.client.get(`${report}/edit`)).status, 403)
  t.is((await governor.client.post('/audit/annual-reports', {year: '2569'})).status, 403)
})

test('finding counts are ordered by severity, most severe first, whatever the counts are', async (t) => {
  const {deps, auditor} = await setUpEngagementReadyForReport(t)
  await writeFixtureInTransaction(deps, async (db) => {
    const row = await db.selectFrom('finding').selectAll().executeTakeFirstOrThrow()
    for (const [at, severity] of ['ต่ำ', 'ต่ำ', 'ต่ำ', 'คำเดิม', 'ร้ายแรง', 'ปานกลาง', 'ปานกลาง'].entries())
      await db
        .insertInto('finding')
        .values({...row, id: newId(), number: at + 2, severity})
        .execute()
  })
  const report = await postAndAssertAccepted(t, auditor, '/audit/annual-reports', {year: '2570'})
  t.deepEqual(
    (await readPageJson(auditor, report)).figures.bySeverity.map(({label}: {label: string}) => label),
    ['ร้ายแรง', 'สูง', 'ปานกลาง', 'ต่ำ', 'คำเดิม'],
  )
})

test('the annual report counts an overdue audit report as due, and ignores events after 30 September', async (t) => {
  const {deps, chief, unit, bring} = await setUpEngagementReadyForReport(t)
  deps.clock.today = () => '2027-10-20'
  await bring({reportSubmittedOn: '2027-10-10'})
  await insertCompliantOfficial(deps, unit, {firstName: 'มาใหม่', enteredOn: '2027-10-01'})
  const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  const paper = await pageText(chief.client, `${report}/print`)
  t.regex(paper, /เวลาที่ใช้ ไม่มีบันทึก.* 0 จาก 1 ฉบับ.*ซึ่งครบกำหนดเมื่อ 28 ก.พ. 2570/)
  t.notRegex(paper, /มาใหม่/)
  const next = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2571'})
  t.like((await readPageJson(chief, next)).figures.audits, [{origin: 'earlier', outcome: 'reportedLate'}])
})

test('a planned audit is listed with its outcome, and does not count as opened until its fieldwork starts', async (t) => {
  const {deps, chief} = await setUpApprovedPlan(t)
  deps.clock.today = () => '2027-10-20'
  const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2571'})
  const unbegun = {opened: 0, audits: [{origin: 'plan', outcome: 'notBegun'}, undefined]}
  t.like((await readPageJson(chief, report)).figures, unbegun)
  await postAndAssertAccepted(t, chief, (await readPageJson(chief, '/audit/engagements')).unopened[0].open.action)
  t.like((await readPageJson(chief, report)).figures, unbegun)
})

test('an acknowledged annual report stored by an earlier release, without the newer figures, stays unchanged when audit records change', async (t) => {
  const {deps, chief, governor, bring} = await setUpEngagementReadyForReport(t)
  const report = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  await postAndAssertAccepted(t, chief, `${report}/edit`, words())
  const paper = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  const {audits, unreturned, reportsOverdue, openOfOthers, ...figures} = (await readPageJson(chief, report)).figures
  await writeFixtureInTransaction(deps, (db) =>
    db
      .updateTable('annualAuditReport')
      .set({figures: JSON.stringify(figures)})
      .execute(),
  )
  await postAndAssertAccepted(t, governor, `${paper}/signature`, acknowledgeDecisionInput)
  const signed = await pageText(chief.client, `${report}/print`)
  await bring({fieldworkEndedOn: '2026-11-11'})
  t.is(await pageText(chief.client, `${report}/print`), signed)
  t.regex(await pageText(chief.client, report), /ปฏิบัติงานเสร็จ 0 จาก 0/)
})
