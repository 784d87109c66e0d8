import test, {type ExecutionContext} from 'ava'
import {onceOf} from '../../support/database.ts'
import {watchForAuditTrailGaps} from '../../support/history/trail-gaps.ts'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
} from '../../support/modules/audit/audit-plans.ts'
import {
  submitAllPracticeScores,
  submitAssessmentConclusion,
  submitPracticeForm,
} from '../../support/modules/quality/assessments.ts'
import {setUpStartedPeerAssessment} from '../../support/modules/quality/quality.ts'

async function report(
  t: ExecutionContext,
  {chief, governor}: Record<'chief' | 'governor', TestPersonWithClient>,
  page: string,
  outcome = acknowledgeDecisionInput,
) {
  const paper = await postAndAssertAccepted(t, chief, `${page}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, outcome)
}

onceOf(test)(
  'amending a quality report keeps the first version and its dates, and does not change a later improvement plan',
  async (t) => {
    const office = await setUpAuditOffice(t)
    const {chief, auditor, deps} = office
    async function assess(year: string) {
      const page = await postAndAssertAccepted(t, auditor, '/audit/quality/assessments', {year})
      await submitAllPracticeScores(t, auditor, page, '4')
      await submitPracticeForm(t, auditor, page, (await readPageJson(auditor, page)).groups[0].items[0].code, {
        gap: 'ขาด',
        remedy: 'เติม',
      })
      await submitAssessmentConclusion(t, chief, page, 'ข้อความแรก')
      return page
    }
    const page = await assess('2569')
    await resubmitForm(t, chief, `${page}/revision`, {}, 409)
    await report(t, office, page)
    const days = {completedOn: '2026-10-05', reportedOn: '2026-10-09'}
    await deps.db.updateTable('qualityAssessment').set(days).execute()
    const later = await assess('2570')
    const {actions} = await readPageJson(chief, later)
    const found = await watchForAuditTrailGaps(deps)
    await resubmitForm(t, auditor, `${page}/revision`, {}, 403)
    await resubmitForm(t, chief, (await readPageJson(chief, page)).menu[0].href)
    const {approvedPrint} = await readPageJson(chief, page)
    t.regex((await chief.client.get(approvedPrint)).text, /ข้อความแรก.*<p>ทราบ<\/p>/s)
    await resubmitForm(t, chief, `${page}/conclusion`)
    await report(t, office, page, returnForRevisionInput)
    await postAndAssertAccepted(t, chief, `${page}/reopening`)
    await resubmitForm(t, chief, `${page}/conclusion`, {summary: 'ข้อความหลัง'})
    await report(t, office, page)
    t.like(await deps.db.selectFrom('qualityAssessment').selectAll().where('id', '=', idFromPath(page)).execute(), [
      {...days, state: 'reported'},
    ])
    t.regex((await chief.client.get(`${page}/print`)).text, /ฉบับแก้ไขของ.*ข้อความหลัง/s)
    t.regex((await chief.client.get(`${page}/print?edition=1`)).text, /ข้อความแรก/)
    t.deepEqual((await readPageJson(chief, later)).actions, actions)
    t.deepEqual(found().unread, [])
  },
)

test('only the assessor can amend an external assessment, and the amendment can be sent once the governor has acknowledged it', async (t) => {
  const office = await setUpStartedPeerAssessment(t)
  const {chief, assessor, assessment: page, deps} = office
  async function sendLetter(sentLetter: string, status: number) {
    const {version} = await deps.db.selectFrom('qualityAssessment').select('version').executeTakeFirstOrThrow()
    await resubmitForm(t, chief, `${page}/sending`, {sentLetter, sentOn: '15/1/2570', version: String(version)}, status)
  }
  await submitAllPracticeScores(t, assessor, page, '4')
  await postAndAssertAccepted(t, assessor, `${page}/draft`, {version: '2'})
  await postAndAssertAccepted(t, chief, `${page}/answers`)
  await submitAssessmentConclusion(t, assessor, page, 'ข้อความแรก')
  await report(t, office, page)
  await sendLetter('มห 1', 303)
  await resubmitForm(t, chief, `${page}/revision`)
  t.is((await chief.client.post(`${page}/reopening`, {})).status, 403)
  await postAndAssertAccepted(t, assessor, `${page}/reopening`)
  await resubmitForm(t, assessor, `${page}/conclusion`, {summary: 'ข้อความหลัง'})
  await sendLetter('มห 2', 409)
  await report(t, office, page)
  t.regex((await chief.client.get(`${page}/letter`)).text, /ข้อความหลัง/)
  await sendLetter('มห 2', 303)
  t.regex((await chief.client.get(`${page}/letter?edition=1`)).text, /ข้อความแรก/)
})

test('a draft amendment can be discarded only while the assessment matches the report that the governor acknowledged', async (t) => {
  const office = await setUpAuditOffice(t)
  const {chief, auditor, deps} = office
  const page = await postAndAssertAccepted(t, auditor, '/audit/quality/assessments', {year: '2569'})
  const drop = `${page}/revision/removal`
  const stored = () => deps.db.selectFrom('qualityAssessment').selectAll().executeTakeFirstOrThrow()
  await submitAllPracticeScores(t, auditor, page, '4')
  await submitAssessmentConclusion(t, chief, page, 'ข้อความแรก')
  await resubmitForm(t, chief, drop, {}, 409)
  await report(t, office, page)
  const {version: _, ...noted} = await stored()
  await resubmitForm(t, chief, `${page}/revision`)
  await submitAllPracticeScores(t, chief, page, '3')
  await resubmitForm(t, chief, drop, {}, 409)
  await submitAllPracticeScores(t, chief, page, '4')
  await resubmitForm(t, chief, `${page}/conclusion`)
  await report(t, office, page, returnForRevisionInput)
  await resubmitForm(t, auditor, drop, {}, 403)
  await resubmitForm(t, chief, (await readPageJson(chief, page)).menu.at(-1).href)
  t.like(await stored(), noted)
  t.notRegex((await chief.client.get(`${page}/print`)).text, /ฉบับแก้ไขของ/)
  await resubmitForm(t, chief, drop, {}, 409)
})
