import test from 'ava'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {runJobsOrFail} from '../../../support/modules/performance/appraisals.ts'
import {
  paperAnnouncementInput,
  readLastActionSignedOnPaper,
  sendWithScan,
  setUpAppraisalRoundOnPaper,
} from '../../../support/modules/performance/paper-rounds.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

test('a round that was announced on paper in time is never shown as late', async (t) => {
  const {hr, official, path, announce, row} = await setUpAppraisalRoundOnPaper(t)
  t.is((await hr.getJson(path)).json().late.tone, 'info')
  t.is((await announce({}, [])).status, 422)
  t.is((await announce({doneOn: '25/9/2570'})).status, 422)
  t.is((await announce()).status, 303)
  t.like(await row(), {state: 'announced', announcedOn: '2026-09-25', announcementNumber: '12/2569'})
  t.is((await official.client.getJson(path)).json().late, null)
  t.regex((await official.client.get(`${path}/print`)).text, /25 กันยายน/)
  const {text} = await hr.get(path)
  t.regex(text, /บันทึกจากเอกสารกระดาษเมื่อ 20 พ\.ค\. 2570/)
  t.deepEqual(await listHtmlValidationErrors(text), [])
  t.is((await announce({version: String((await row()).version)})).status, 409)
})

test('a round’s announcement can be corrected at any time, but withdrawn only until the round has appraisal forms', async (t) => {
  const {deps, hr, path, announce, row} = await setUpAppraisalRoundOnPaper(t)
  await announce()
  t.is(
    (await sendWithScan(hr, (await readLastActionSignedOnPaper(hr, path)).withdraw, {reason: 'ผิดรอบ'}, [])).status,
    303,
  )
  t.like(await row(), {state: 'draft', announcedOn: null})
  t.notRegex((await hr.get(`${path}/print`)).text, /25 กันยายน/)
  await announce()
  await postAcceptedForm(t, hr, `${path}/forms`)
  await runJobsOrFail(t, deps)
  const {correct, withdraw} = await readLastActionSignedOnPaper(hr, path)
  t.regex((await sendWithScan(hr, withdraw, {reason: 'ผิดรอบ'}, [])).text, /มีแบบประเมินแล้ว/)
  const right = {...paperAnnouncementInput, doneOn: '5/10/2569', reason: 'พิมพ์ผิด'}
  t.is((await sendWithScan(hr, correct, {...right, paperNumber: ''}, [])).status, 422)
  t.is((await sendWithScan(hr, correct, right, [])).status, 303)
  t.regex((await hr.getJson(path)).json().late.title, /หลังจากเริ่มรอบแล้ว 4 วัน/)
})
