import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {auditResultsLivePage} from '#modules/audit/follow-up/annual-report/live.ts'
import {runComplianceCheck} from '#modules/compliance'
import {setUpAuditOffice} from '../../../support/modules/audit/audit-office.ts'
import {readActionsSignedOnPaper, sampleScanUpload, submitWithScan} from '../../../support/modules/audit/audit-paper.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from '../../../support/modules/audit/findings.ts'
import {
  type EngagementReadyForReport,
  setUpEngagementReadyForReport,
  writeAndSubmitReport,
} from '../../../support/modules/audit/reports.ts'
import {enterExistingAuditWork, pastFieldworkStartInput} from '../../../support/services/moving-in/audit.ts'
import {findStepWithdrawalPath} from '../../../support/services/signatures.ts'

const reason = 'พิมพ์ผิด'
const noted = {doneOn: '21/12/2569', signer: 'นายสมชาย ใจดี', paperNumber: 'ยส 0017.5/61'}
const reported = {...noted, fieldworkEndedOn: '30/11/2569', reportSubmittedOn: '15/12/2569'}
const proposal = {route: 'governor', note: ''}
const annualForm = '/audit/annual-reports/from-paper'
const sending = {others: 'สตง.', letter: 'ยส 1/9', sentOn: '15/1/2570', way: 'letter'}

/** Returns a function that submits a form as the chief auditor and asserts the response status. */
const sender =
  (t: ExecutionContext, {chief}: Pick<EngagementReadyForReport, 'chief'>) =>
  async (status: number, path: string, fields: Record<string, string>, files: (typeof sampleScanUpload)[] = []) => {
    const sent = await submitWithScan(chief.client, path, fields, files)
    t.is(sent.status, status, `${path}: ${extractFormErrors(sent.text)}`)
    return sent.location ?? sent.text
  }

async function movedIn(t: ExecutionContext) {
  const office = await setUpAuditOffice(t, {today: '2027-01-25'})
  const {engagement} = await enterExistingAuditWork(office.chief.client, 'สำนักงานคลังจังหวัดมุกดาหาร')
  const row = () => office.deps.db.selectFrom('engagement').selectAll().executeTakeFirstOrThrow()
  return {...office, engagement, row, form: `${engagement}/report/from-paper`, post: sender(t, office)}
}

test('last year’s annual report recorded from paper shows only its scan, and the entry can be corrected and withdrawn', async (t) => {
  const {deps, chief, auditor, post, row} = await movedIn(t)
  await writeFixtureInTransaction(deps, (db) => db.updateTable('annualAuditPlan').set({fiscalYear: 2569}).execute())
  const {provinceId} = await row()
  const published = () =>
    auditResultsLivePage({deps, db: deps.db, provinceId, fiscalYear: 2569, on: '2027-01-25', t: translator('th')})
  const stored = () => deps.db.selectFrom('annualAuditReport').selectAll().executeTakeFirst()
  const paper = {...noted, year: '2569'}
  t.true((await chief.client.get('/audit/annual-reports')).text.includes(annualForm))
  t.is((await submitWithScan(auditor.client, annualForm, paper)).status, 403)
  await post(422, annualForm, paper)
  for (const wrong of [{year: '2570'}, {doneOn: '1/9/2568'}, {doneOn: '1/2/2570'}])
    await post(422, annualForm, {...paper, ...wrong}, [sampleScanUpload])
  t.truthy(await published())
  const report = await post(303, annualForm, paper, [sampleScanUpload])
  t.is(await published(), null)
  t.is((await readPageJson(chief, report)).figures, undefined)
  t.regex((await chief.client.get(report)).text, /หนังสือ\.pdf/)
  t.is((await chief.client.get(`${report}/print`)).status, 404)
  await post(422, annualForm, paper, [sampleScanUpload])
  await post(409, `${report}/revision`, {reason})
  const [{correct = '', withdraw = ''} = {}] = await readActionsSignedOnPaper(chief.client, report)
  await post(422, correct, {...noted, doneOn: '1/9/2568', reason})
  await post(303, correct, {...noted, doneOn: '20/11/2569', reason})
  t.like(await stored(), {state: 'noted', notedOn: '2026-11-20'})
  await post(303, withdraw, {reason})
  t.like(await stored(), {state: 'draft', notedOn: null})
  t.is(await post(303, annualForm, paper, [sampleScanUpload]), report)
})

test('an audit reported on paper counts as completed on its actual dates, and details that were never entered cause no breach', async (t) => {
  const {deps, chief, engagement, form, post} = await movedIn(t)
  await post(303, `${engagement}/report/edit`, {summary: 'ร่างที่พิมพ์ไว้', rating: ''})
  t.true((await chief.client.get(engagement)).text.includes(form))
  await post(422, form, reported)
  for (const name of ['fieldworkEndedOn', 'reportSubmittedOn', 'doneOn'])
    for (const day of ['1/11/2569', '1/2/2570']) await post(422, form, {...reported, [name]: day}, [sampleScanUpload])
  await post(303, form, reported, [sampleScanUpload])
  await post(409, form, reported, [sampleScanUpload])
  await post(409, `${engagement}/report/edit`, {summary: 'แก้', rating: '', version: '1'})
  await post(409, `${engagement}/report/proposal`, proposal)
  const {text} = await chief.client.get(`${engagement}/report`)
  t.regex(text, /ยส 0017.5\/61/)
  t.notRegex(text, /ร่างที่พิมพ์ไว้/)
  for (const sheet of ['report', 'follow-up'])
    t.is((await chief.client.get(`${engagement}/${sheet}/print`)).status, 404)
  await runComplianceCheck(deps, {full: true})
  const results = await deps.db.selectFrom('ruleResult').selectAll().where('subject', '=', 'engagement').execute()
  t.like(Object.fromEntries(results.map(({ruleId, outcome}) => [ruleId.split('/')[1], outcome])), {
    'audit-report-within-two-months': 'met',
    'auditor-one-year-look-back': 'met',
    'working-papers-reviewed-by-another': 'undecided',
    'final-communication-complete': 'undecided',
  })
  await post(303, `${engagement}/closure`, {onDay: '25/12/2569'})
  const annual = await postAndAssertAccepted(t, chief, '/audit/annual-reports', {year: '2570'})
  t.like((await readPageJson(chief, annual)).figures, {reported: 1, inTime: 1, closed: 1})
  for (const path of [engagement, `${engagement}/distribution`, '/recorded-later'])
    t.is((await chief.client.get(path)).status, 200, path)
})

test('a paper report’s dates can be corrected if they stay in sequence, and the report can be withdrawn until later steps depend on it', async (t) => {
  const {chief, engagement, form, post, row} = await movedIn(t)
  await post(303, form, reported, [sampleScanUpload])
  await post(303, `${engagement}/closure`, {onDay: '25/12/2569'})
  const [, {correct = '', withdraw = ''} = {}] = await readActionsSignedOnPaper(chief.client, engagement)
  for (const doneOn of ['14/12/2569', '26/12/2569']) await post(422, correct, {...noted, doneOn, reason})
  await post(303, correct, {...noted, doneOn: '22/12/2569', reason})
  const typed = {...reported, ...pastFieldworkStartInput, title: (await row()).title, closedOn: '25/12/2569', reason}
  await post(422, `${engagement}/correction`, {...typed, reportSubmittedOn: '23/12/2569'})
  await post(303, `${engagement}/correction`, {...typed, reportSubmittedOn: '16/12/2569'})
  t.like(await row(), {reportSubmittedOn: '2026-12-16', reportDecidedOn: '2026-12-22'})
  await post(409, withdraw, {reason})
  await post(303, `${engagement}/mistake`, {reason})
  await post(303, withdraw, {reason})
  t.like(await row(), {state: 'fieldwork', fieldworkEndedOn: null, reportDecidedOn: null, atReport: null})
  await post(303, form, reported, [sampleScanUpload])
  await post(303, `${engagement}/distribution/report`, sending)
  await post(409, (await readActionsSignedOnPaper(chief.client, engagement))[1]?.withdraw ?? '', {reason})
})

test('a report cannot be recorded from paper for an audit that has findings in Mukda', async (t) => {
  const {deps, chief, engagement, form, post, row} = await movedIn(t)
  const {id} = await deps.db.selectFrom('finding').select('id').executeTakeFirstOrThrow()
  const tie = (engagementId: string | null) =>
    writeFixtureInTransaction(deps, (db) =>
      db.updateTable('finding').set({engagementId}).where('id', '=', id).execute(),
    )
  const paper = {...reported, version: String((await row()).version)}
  await tie((await row()).id)
  t.false((await chief.client.get(engagement)).text.includes(form))
  t.regex(await post(409, form, paper, [sampleScanUpload]), /ใช้ได้เฉพาะ/)
  await tie(null)
  await post(303, form, paper, [sampleScanUpload])
})

test('a report cannot be recorded from paper for an audit that was started in Mukda', async (t) => {
  const office = await setUpAuditInFieldwork(t, {state: 'fieldwork'})
  const paper = {...reported, version: String((await office.engagement()).version)}
  t.regex(await sender(t, office)(409, `${office.address}/report/from-paper`, paper, [sampleScanUpload]), /ใช้ได้เฉพาะ/)
})

function pen(t: ExecutionContext, office: EngagementReadyForReport) {
  const post = sender(t, office)
  const signature = {signer: office.governor.accountId, outcome: 'note', signedOn: '15/1/2570'}
  return {
    post,
    sign: (path: string) => post(303, `${path}/paper`, signature, [{...sampleScanUpload, field: 'scan'}]),
    takeBack: async (status: number, path: string) =>
      post(status, await findStepWithdrawalPath(office.deps, path), {reason}),
  }
}

test('the record that an audit report was signed on paper can be withdrawn until the report is amended or distributed', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {deps, report, engagement, rowOf, finding, address} = office
  const {post, sign, takeBack} = pen(t, office)
  const first = await writeAndSubmitReport(t, office)
  await sign(first)
  await takeBack(303, first)
  t.like(await engagement(), {state: 'final-report', reportDecidedOn: null})
  t.is((await rowOf(finding)).state, 'responded')
  await sign(first)
  await post(303, `${report}/revision`, {reason})
  await takeBack(409, first)
  const second = await post(303, `${report}/proposal`, proposal)
  const hr = await office.staff('hr-head', 'ผู้ตรวจเทียบ')
  const signAmended = async () => postAndAssertAccepted(t, hr, await sign(second), {outcome: 'confirmed'})
  await signAmended()
  await takeBack(303, second)
  const editions = await deps.db.selectFrom('engagementReport').select('state').orderBy('edition').execute()
  t.deepEqual(editions, [{state: 'noted'}, {state: 'proposed'}])
  t.like(await engagement(), {state: 'follow-up', reportDecidedOn: '2027-01-15'})
  await signAmended()
  await office.bring({state: 'closed'})
  t.regex(await takeBack(409, second), /มีการบันทึกขั้นตอนถัดไปแล้ว/)
  await office.bring({state: 'follow-up'})
  await post(303, `${address}/distribution/report`, sending)
  t.regex(await takeBack(409, second), /มีการบันทึกขั้นตอนถัดไปแล้ว/)
})

test('the record that an annual report was signed on paper can be withdrawn, and doing so for an amendment keeps the original report’s date', async (t) => {
  const office = await setUpEngagementReadyForReport(t)
  const {post, sign, takeBack} = pen(t, office)
  const stored = () => office.deps.db.selectFrom('annualAuditReport').selectAll().executeTakeFirst()
  const report = await post(303, '/audit/annual-reports', {year: '2570'})
  const parts = ['significantRisks', 'fraudRisk', 'complaintSystem', 'financialControl', 'lawsuits']
  await post(303, `${report}/edit`, Object.fromEntries(parts.map((part) => [part, 'ไม่มี'])))
  for (const notedOn of [null, '2027-01-15']) {
    const paper = await post(303, `${report}/proposal`, proposal)
    await sign(paper)
    await takeBack(303, paper)
    t.like(await stored(), {state: 'proposed', notedOn})
    await sign(paper)
    await post(303, `${report}/revision`, {reason})
    await takeBack(409, paper)
  }
})
