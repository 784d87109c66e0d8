import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {newId, Refusal} from '#lib'
import {proposeEngagementReport} from '#modules/audit/fieldwork/report/report.actions.ts'
import {
  acknowledgeDecisionInput,
  instructionDecisionInput,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
} from '../../../../support/modules/audit/audit-plans.ts'
import {insertTestWorkingPaper, writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {
  type EngagementReadyForReport,
  setUpEngagementReadyForReport,
  writeAndSubmitReport,
} from '../../../../support/modules/audit/reports.ts'

const order = (agencyId: string, more: Record<string, string> = {}) => ({
  agencyId,
  what: 'ให้เรียกเงินคืน',
  byWhen: '31/3/2570',
  ...more,
})

/**
 * Writes a report with these proposed orders, submits it to the governor, and returns the path of the approval request.
 */
async function sentUpOrdering(
  t: ExecutionContext,
  {auditor, chief, report}: EngagementReadyForReport,
  ...orders: ReturnType<typeof order>[]
) {
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {summary: 'ฉบับแรก', rating: '', version: '0'})
  for (const each of orders) await postAndAssertAccepted(t, auditor, `${report}/orders`, each)
  return postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
}

test('a report is submitted to the governor with proposed orders, and the governor’s decision starts the follow-up', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {chief, auditor, governor, agency, report, rowOf, finding, engagement} = office
  t.is((await auditor.client.post(`${report}/orders`, order(agency))).status, 409, 'not before there is a report')
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {summary: 'ฉบับแรก', rating: 'ควรปรับปรุง', version: '0'})
  await postAndAssertAccepted(t, auditor, `${report}/orders`, order(agency))
  const [line] = (await readPageJson(auditor, report)).orders
  await postAndAssertAccepted(t, auditor, line.edit, order(agency, {what: 'ให้เรียกเงินคืนทั้งหมด'}))
  t.is((await auditor.client.post(`${report}/proposal`, {route: 'governor', note: ''})).status, 403)
  const paper = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  t.like(await engagement(), {state: 'final-report', reportSubmittedOn: '2027-01-15'})
  t.deepEqual(JSON.parse((await engagement()).atReport ?? ''), {
    workingPapersUnreviewed: 0,
    workingPapersSelfReviewed: 0,
    auditorsWithinLookBack: 0,
    impairmentsUndisclosed: 0,
    hasObjectives: true,
    hasScope: true,
    hasConclusion: true,
  })
  const late = await auditor.client.post(`${report}/edit`, {summary: 'ช้าไป', rating: '', version: '2'})
  t.is(late.status, 409)
  t.regex(late.text, /ช้าไป/)
  const shown = await governor.client.get(paper)
  for (const labels of [/ให้เรียกเงินคืนทั้งหมด/, /31 มีนาคม พ.ศ. 2570/, /เบิกค่าเดินทางโดยไม่มีใบสำคัญ/, /12,500.50/])
    t.regex(shown.text, labels)
  await writeFixtureInTransaction(office.deps, (db) => db.updateTable('finding').set({title: 'แก้ภายหลัง'}).execute())
  t.is(
    (await governor.client.post(`${paper}/signature`, {...instructionDecisionInput, outcome: 'approve'})).status,
    422,
  )
  await postAndAssertAccepted(t, governor, `${paper}/signature`, instructionDecisionInput)
  t.like(await engagement(), {state: 'follow-up', reportDecidedOn: '2027-01-15'})
  t.like(await readPageJson(auditor, report), {badge: {label: 'สั่งการแล้ว'}, ordersTitle: 'ข้อสั่งการของผู้ว่าราชการจังหวัด'})
  t.is((await rowOf(finding)).state, 'in-progress')
  const printed = (await governor.client.get(`${report}/print`)).text
  t.regex(printed, /เบิกค่าเดินทางโดยไม่มีใบสำคัญ/, 'as it was decided')
  t.notRegex(printed, /แก้ภายหลัง/)
})

test('returning a report moves the engagement back to the response stage, and creates a new draft with the same content', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {chief, auditor, governor, agency, report, engagement} = office
  const paper = await sentUpOrdering(t, office, order(agency))
  await postAndAssertAccepted(t, governor, `${paper}/signature`, returnForRevisionInput)
  t.like(await engagement(), {state: 'response', reportSubmittedOn: null, atReport: null})
  const page = await readPageJson(auditor, report)
  t.deepEqual(
    page.editions.map(({badge, current}: {badge: {label: string}; current: boolean}) => [badge.label, current]),
    [
      ['ฉบับร่าง', true],
      ['ส่งกลับแก้ไข', false],
    ],
  )
  t.is(page.orders.length, 1)
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {summary: 'ฉบับที่สอง', rating: '', version: '1'})
  const again = await postAndAssertAccepted(t, chief, `${report}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${again}/signature`, instructionDecisionInput)
  t.regex((await governor.client.get(`${report}/print?edition=1`)).text, /ฉบับแรก/)
  const steps = await office.deps.db.selectFrom('engagementStep').select('state').orderBy('id').execute()
  t.deepEqual(
    steps.map(({state}) => state),
    ['planned', 'final-report', 'response', 'final-report', 'follow-up'],
  )
})

test('an auditee sees the governor’s orders only after they are signed, and never the orders for other agencies', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {auditor, governor, staff, agency, id, engagementId, report} = office
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: agency})
  const others = order(id('ที่ทำการปกครองจังหวัดมุกดาหาร'), {what: 'ให้ตั้งกรรมการสอบ'})
  const paper = await sentUpOrdering(t, office, order(agency), others)
  const seen = async () =>
    (await readPageJson(head, `/audits/${engagementId}`)).orders.map(({what}: {what: string}) => what)
  t.deepEqual(await seen(), [])
  await postAndAssertAccepted(t, governor, `${paper}/signature`, {...instructionDecisionInput, words: 'เร่งภายในเดือนนี้'})
  t.deepEqual(await seen(), ['ให้เรียกเงินคืน'])
  // The governor's comment may be about either agency.
  t.notRegex((await head.client.get(`/audits/${engagementId}`)).text, /เร่งภายในเดือนนี้/)
  t.regex((await auditor.client.get(report)).text, /เร่งภายในเดือนนี้/)
})

test('when the governor only acknowledges an audit report, none of its proposed orders is issued, and the audit moves to follow-up', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {auditor, governor, agency, report, engagement} = office
  const paper = await sentUpOrdering(t, office, order(agency))
  t.deepEqual(
    (await readPageJson(governor, paper)).sign.form.list[0].options.map(({value}: {value: string}) => value),
    ['order', 'note', 'return'],
  )
  await postAndAssertAccepted(t, governor, `${paper}/signature`, acknowledgeDecisionInput)
  t.is((await engagement()).state, 'follow-up')
  t.like(await readPageJson(auditor, report), {badge: {label: 'รับทราบแล้ว'}, orders: [{what: order(agency).what}]})
  t.regex((await readPageJson(auditor, report)).ordersTitle, /ไม่ได้สั่งการ/)
})

test('a recalled report becomes a draft again without a new version', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const paper = await writeAndSubmitReport(t, office)
  await postAndAssertAccepted(t, office.chief, `${paper}/recall`, {reason: 'แก้ตัวเลข', version: '1'})
  t.like(await office.engagement(), {state: 'response', reportSubmittedOn: null})
  const page = await readPageJson(office.auditor, office.report)
  t.is(page.badge.label, 'ฉบับร่าง')
  t.is(page.editions.length, 1)
})

test('a report cannot be submitted before the end of fieldwork, or while a prerequisite is unmet', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {deps, chief, auditor, report, engagementId, bring} = office
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {summary: 'เร็วไป', rating: '', version: '0'})
  await bring({fieldworkEndedOn: '2027-01-16'})
  const early = await chief.client.post(`${report}/proposal`, {route: 'governor', note: ''})
  t.is(early.status, 409)
  t.regex(early.text, /หรือหลังวันสิ้นสุดการปฏิบัติงาน/)
  await bring({fieldworkEndedOn: '2026-12-30', conclusion: null})
  const refused = await t.throwsAsync(
    transact(deps, chief.caller, (tx) => proposeEngagementReport(tx, deps, engagementId, {route: null, note: null})),
    {instanceOf: Refusal},
  )
  t.is(refused?.reason.key, 'engagement.problem.blocked')
  t.is((await office.engagement()).state, 'response', 'nothing of it stands')
})

test('the audit report discloses a working paper that its own preparer checked, so the paper is not flagged as a prohibited self-review', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {deps, auditor, governor, report, engagement} = office
  const row = await engagement()
  const same = {preparerId: auditor.accountId, reviewerId: auditor.accountId, state: 'reviewed'}
  const paperId = await insertTestWorkingPaper(deps, row, 'A-1', same)
  await writeFixtureInTransaction(deps, (db) =>
    db
      .insertInto('signOff')
      .values({
        id: newId(),
        engagementId: row.id,
        unitId: row.unitId,
        subject: 'paper',
        subjectId: paperId,
        signedVersion: 1,
        content: '{}',
        role: 'reviewer',
        way: 'second-look',
        accountId: auditor.accountId,
        officialId: null,
        name: 'ผู้ตรวจสอบ',
        signedOn: '2026-12-29',
        checklist: null,
        note: null,
        recordedAt: deps.clock.now(),
      })
      .execute(),
  )
  const paper = await writeAndSubmitReport(t, office)
  t.regex((await readPageJson(auditor, report)).disclosure, /กระดาษทำการ 1 ฉบับสอบทานโดยผู้จัดทำทบทวนซ้ำด้วยตนเอง/)
  t.regex((await governor.client.get(paper)).text, /ทบทวนซ้ำด้วยตนเอง/)
  t.like(JSON.parse((await engagement()).atReport ?? ''), {workingPapersUnreviewed: 0, workingPapersSelfReviewed: 0})
})

test('when two users edit one report, the second gets a conflict that shows both texts', async (t) => {
  const {chief, auditor, report} = await setUpEngagementReadyForReport(t)
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {summary: 'เริ่มต้น', rating: '', version: '0'})
  await postAndAssertAccepted(t, chief, `${report}/edit`, {summary: 'ของหัวหน้า', rating: '', version: '1'})
  const second = await auditor.client.post(`${report}/edit`, {summary: 'ของผู้ตรวจ', rating: '', version: '1'})
  t.is(second.status, 409)
  t.regex(second.text, /ของหัวหน้า/)
  t.regex(second.text, /ของผู้ตรวจ/)
})

test('a consulting engagement’s report contains the advice, and no follow-up stage begins', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  await office.bring({
    kind: 'consulting',
    state: 'fieldwork',
    answer: 'ควรแยกหน้าที่',
    askedBy: 'คลังจังหวัด',
    draftIssuedOn: null,
  })
  const paper = await writeAndSubmitReport(t, office)
  t.regex((await office.governor.client.get(paper)).text, /ควรแยกหน้าที่/)
  await postAndAssertAccepted(t, office.governor, `${paper}/signature`, acknowledgeDecisionInput)
  t.like(await office.engagement(), {state: 'final-report', reportDecidedOn: '2027-01-15'})
})

test('the draft report’s letter lists the issued findings and the response due date; other roles cannot read the report', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {staff, id, auditor, report} = office
  await writeAndSubmitReport(t, office)
  const letter = await auditor.client.get(`${report}/draft-letter`)
  t.regex(letter.text, /14 มกราคม พ.ศ. 2570/)
  t.regex(letter.text, /เบิกค่าเดินทางโดยไม่มีใบสำคัญ/)
  const strangers = [
    await staff('unit-head', 'คลังจังหวัด', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}),
    await staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: id('สำนักงานจังหวัดมุกดาหาร')}),
    await staff('deputy-governor', 'รองผู้ว่า'),
    await staff('administrator', 'ผู้ดูแล'),
  ]
  for (const {client} of strangers)
    for (const end of ['', '/print', '/draft-letter', '/edit', '/orders/new', '/proposal'])
      for (const {status} of [await client.get(report + end), await client.getJson(report + end)])
        t.is(status, 404, end)
  for (const end of ['', '/print', '/draft-letter']) t.is((await office.governor.client.get(report + end)).status, 200)
  t.is((await office.governor.client.get(`${report}/edit`)).status, 403)
})

test('a proposed corrective order can be deleted from a draft audit report', async (t) => {
  const {auditor, agency, report} = await setUpEngagementReadyForReport(t)
  await postAndAssertAccepted(t, auditor, `${report}/edit`, {summary: 'ฉบับแรก', rating: '', version: '0'})
  await postAndAssertAccepted(t, auditor, `${report}/orders`, order(agency))
  const [{removal}] = (await readPageJson(auditor, report)).orders
  await postAndAssertAccepted(t, auditor, removal.action)
  t.deepEqual((await readPageJson(auditor, report)).orders, [])
})
