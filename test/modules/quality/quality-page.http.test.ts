import test from 'ava'
import {fetchPageText} from '../../support/modules/audit/answers.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {submitAllPracticeScores, submitAssessmentConclusion} from '../../support/modules/quality/assessments.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../support/modules/quality/quality.ts'

const page = '/audit/quality'
type Step = {name: string; badge: {tone: string}}

test('the quality page starts with the external assessment deadline, and compares readiness with the concluded self-assessment', async (t) => {
  const {deps, chief, unit} = await setUpAuditOffice(t)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('unit').set({openedOn: '2022-09-30'}).where('id', '=', unit).execute(),
  )
  t.regex(await fetchPageText(chief, page), /^[^%]*ทุก 5 ปี[^%]*ภายใน 30 กันยายน/)
  const own = await postAndAssertAccepted(t, chief, `${page}/assessments`, {year: '2570'})
  await submitAllPracticeScores(t, chief, own, '4')
  t.regex((await readPageJson(chief, page)).againstSelf.result, /^ยังไม่มี/)
  await submitAssessmentConclusion(t, chief, own)
  const {againstSelf} = await readPageJson(chief, page)
  t.like(againstSelf, {result: '80.0% · เป็นไปตามมาตรฐาน', href: own, gaps: [{ready: '0%', scored: '80.0%'}]})
  t.regex(againstSelf.gaps[0].why, /ยังขาด: ./)
  t.deepEqual((await readPageJson(chief, `${page}?on=14/1/2570`)).againstSelf.gaps, [])
})

test('a preparation step that the records show as done is not overdue, even if no one marked it done', async (t) => {
  const {deps, chief, governor} = await setUpAuditOffice(t)
  const path = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general', dueOn: '30/6/2570'}),
  )
  const open = async (): Promise<string[]> =>
    (await readPageJson(governor, path)).steps.flatMap(({name, badge}: Step) => (badge.tone === 'good' ? [] : name))
  const step = 'ประเมินตนเองตามแบบของผู้ประเมิน'
  const isAsked = async () => [(await open()).includes(step), (await fetchPageText(chief, page)).includes(step)]
  const own = await postAndAssertAccepted(t, chief, `${page}/assessments`, {year: '2570'})
  await submitAllPracticeScores(t, chief, own, '4')
  t.deepEqual(await isAsked(), [true, true])
  await submitAssessmentConclusion(t, chief, own)
  t.deepEqual(await isAsked(), [false, false])
  t.is((await open()).length, 8)
  await writeFixtureInTransaction(deps, (db) => db.updateTable('qualityAssessment').set({state: 'concluded'}).execute())
  t.is((await open()).length, 1, 'only the certificate comes after the result')
})
