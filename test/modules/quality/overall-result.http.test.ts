import test from 'ava'
import {externalAssessmentRuleSubject} from '#modules/quality/assessment/external-assessment.rule-subject.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {readControlPage, submitControlForm} from '../../support/modules/control/control.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../support/modules/quality/quality.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'

test('a past assessment can be entered with only its overall result, counts as complete, and is listed as recorded later', async (t) => {
  const {deps, chief, auditor} = await setUpAuditOffice(t, {today: '2027-01-25'})
  const earlier = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({year: '2567', dueOn: '30/6/2567'}),
  )
  const conclude = async (path: string, more = {}) =>
    (
      await submitControlForm(chief, `${path}/conclusion`, {
        verdict: 'ดี',
        summary: 'ตามรายงาน',
        completedOn: '30/6/2567',
        ...more,
      })
    ).status
  const running = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'ministry'}),
  )
  await postAndAssertAccepted(t, chief, `${running}/start`)
  t.is(await conclude(running), 409, 'this year’s needs its scores')
  t.is(await conclude(earlier, {verdict: ''}), 422)
  t.is(await conclude(earlier, {reportedOn: '15/7/2567'}), 303)
  const {text} = await chief.client.get(earlier)
  t.regex(text, /บันทึกเฉพาะผลโดยรวม/)
  t.deepEqual(await listHtmlValidationErrors(text), [])
  t.notRegex((await chief.client.get(`${earlier}/print`)).text, /ไม่เกี่ยวข้อง/)
  const [judged] = await externalAssessmentRuleSubject.facts(deps, {ids: [earlier.split('/').at(-1) ?? '']})
  t.like(judged?.facts, {completedOn: '2024-06-30', standardsRated: undefined, improvementPlanOn: undefined})
  t.like((await readControlPage(auditor, '/recorded-later')).items[0], {href: earlier})
})

test('a past assessment’s report does not print the due date as its start date, and its unsent letter is undated', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const earlier = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({year: '2567', dueOn: '30/9/2567'}),
  )
  await submitControlForm(chief, `${earlier}/conclusion`, {
    verdict: 'เป็นไปตามมาตรฐาน',
    summary: 'ตามรายงาน',
    completedOn: '28/6/2567',
    reportedOn: '15/7/2567',
  })
  t.regex((await chief.client.get(`${earlier}/print`)).text, />28 มิ\.ย\. 2567</)
  t.is((await readControlPage(chief, `${earlier}/letter`)).date, null)
})
