import test from 'ava'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {pageText} from '../../support/modules/audit/audit-figures.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {submitAllPracticeScores} from '../../support/modules/quality/assessments.ts'

const assessments = '/audit/quality/assessments'

test('a verdict that departs from the office’s bands needs a reason, which the page and the report show', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, assessments, {year: '2570'})
  const {choose} = await readPageJson(chief, '/audit/quality/standards')
  await resubmitForm(t, chief, choose, {bands: '0 พอใช้\n70 ดี\n90 ดีมาก'})
  await submitAllPracticeScores(t, chief, page, '4')
  const conclude = (values: Record<string, string>, status = 303) =>
    resubmitForm(t, chief, `${page}/conclusion`, {summary: 'สรุป', ...values}, status)
  t.regex(extractFormErrors(await conclude({verdict: 'ดีมาก'}, 422)), /“ดี”/)
  await conclude({verdict: 'ดี', verdictReason: 'ตามคะแนน'})
  t.notRegex(await pageText(chief.client, `${page}/print`), /ต่างจากช่วงคะแนน/)
  await postAndAssertAccepted(t, chief, `${page}/reopening`)
  await conclude({verdict: 'ดีมาก', verdictReason: 'แก้ข้อบกพร่องครบแล้ว'})
  for (const path of [page, `${page}/print`]) t.regex(await pageText(chief.client, path), /แก้ข้อบกพร่องครบแล้ว/, path)
  t.regex(await pageText(chief.client, `${page}/print`), /ต่างจากช่วงคะแนนของหน่วยงาน ซึ่งให้ผลเป็น “ดี”/)
})

test('the list shows the score of an assessment that has no verdict', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const page = await postAndAssertAccepted(t, chief, assessments, {year: '2570'})
  await submitAllPracticeScores(t, chief, page, '4')
  await resubmitForm(t, chief, `${page}/conclusion`, {summary: 'สรุป'})
  const [table = ''] = /<tbody.*?<\/tbody>/s.exec((await chief.client.get(assessments)).text) ?? []
  t.regex(table, /ร้อยละ 80.0/)
  t.notRegex(table, /ไม่มีข้อมูล/)
})

test('an assessment that was reopened cannot be reported after the day on which its results were sent', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const past = {kind: 'ministry', form: 'full', year: '2569', dueOn: '30/6/2569'}
  const page = await postAndAssertAccepted(t, chief, '/audit/quality/external-assessments', past)
  const conclude = (reportedOn: string, status = 303) =>
    resubmitForm(t, chief, `${page}/conclusion`, {verdict: 'ผ่าน', summary: 'สรุป', reportedOn}, status)
  await conclude('1/7/2569')
  await resubmitForm(t, chief, `${page}/sending`, {sentLetter: 'มห 1', sentOn: '10/7/2569'})
  await postAndAssertAccepted(t, chief, `${page}/reopening`)
  await conclude('11/7/2569', 422)
  await conclude('10/7/2569')
})
