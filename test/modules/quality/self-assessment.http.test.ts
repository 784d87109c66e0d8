import test from 'ava'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {
  acknowledgeDecisionInput,
  extractFormErrors,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
} from '../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {
  buildPracticeScoresInput,
  submitAllPracticeScores,
  submitAssessmentConclusion,
  submitPracticeForm,
} from '../../support/modules/quality/assessments.ts'
import {findTodayTaskLinkingTo, listTodayLabels} from '../../support/services/tasks.ts'

const assessments = '/audit/quality/assessments'

test('the audit unit scores itself, states its overall rating, plans improvements, and reports to the governor', async (t) => {
  const {chief, auditor, governor} = await setUpAuditOffice(t)
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  const {groups} = await readPageJson(auditor, own)
  const first = groups[0].items[0].code
  await submitAllPracticeScores(t, auditor, own, '4', {[first]: '2'})
  t.like(await readPageJson(chief, own), {lacks: {items: [{href: `${own}/practices/${first}/edit`}]}})
  const early = await chief.client.post(`${own}/conclusion`, {summary: 'ดี', completedOn: '15/1/2570', version: '1'})
  t.is(early.status, 409, 'a low score has no remedy')
  t.regex(extractFormErrors(early.text), /ยังมีข้อที่ขาด/)
  await submitPracticeForm(t, auditor, own, first, {gap: 'กฎบัตรไม่ได้ทบทวน', remedy: 'ทบทวนกฎบัตรในเดือนกันยายน'})
  t.is((await auditor.client.get(`${own}/conclusion`)).status, 403, 'its head concludes')
  t.regex((await readPageJson(auditor, own)).lead, /รอหัวหน้าหน่วยตรวจสอบภายในสรุปผล/)
  const toConclude = 'สรุปผลการประเมินตนเอง'
  t.true((await listTodayLabels(chief.client)).includes(toConclude))
  t.false((await listTodayLabels(auditor.client)).includes(toConclude))
  t.regex(await findTodayTaskLinkingTo(chief.client, `${own}/conclusion`), /ปีงบประมาณ 2570/)
  await submitAssessmentConclusion(t, chief, own)
  t.regex(await findTodayTaskLinkingTo(chief.client, `${own}/proposal`), /ปีงบประมาณ 2570/)
  const page = await readPageJson(chief, own)
  const count = groups.flatMap(({items}: {items: object[]}) => items).length
  t.is(page.result.percent.toFixed(1), ((((count - 1) * 4 + 2) * 100) / (count * 5)).toFixed(1))
  t.like(page, {
    badge: {label: 'สรุปผลแล้ว'},
    result: {band: 'เป็นไปตามมาตรฐาน'},
    actions: [{practice: first, owner: null}],
  })
  const paper = await postAndAssertAccepted(t, chief, `${own}/proposal`, {route: 'governor', note: ''})
  t.is((await auditor.client.post(`${own}/scores`, {})).status, 409)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, returnForRevisionInput)
  t.is((await readPageJson(chief, own)).badge.label, 'สรุปผลแล้ว', 'sent back it may be opened again')
  const again = await postAndAssertAccepted(t, chief, `${own}/proposal`, {route: 'governor', note: ''})
  const answers = (await readPageJson(governor, again)).sign.form.fields.outcome.options
  t.deepEqual(
    answers.map(({label}: {label: string}) => label),
    ['รับทราบ', 'ส่งกลับให้แก้ไข'],
    'a report for information is not approved',
  )
  await postAndAssertAccepted(t, governor, `${again}/signature`, acknowledgeDecisionInput)
  t.is((await readPageJson(governor, again)).badge.label, 'รับทราบแล้ว')
  t.is((await readPageJson(governor, own)).badge.label, 'รายงานแล้ว')
  const unplanned = 'มอบหมายผู้รับผิดชอบข้อปรับปรุงคุณภาพ'
  t.true((await listTodayLabels(chief.client)).includes(unplanned))
  t.regex(await findTodayTaskLinkingTo(chief.client, `${page.actions[0].href}/plan`), /ทบทวนกฎบัตรในเดือนกันยายน/)
  t.like(await readPageJson(chief, own), {actions: [{badge: {label: 'ยังไม่มีผู้รับผิดชอบ'}}]})
  t.regex((await readPageJson(chief, own)).lead, /โปรดระบุผู้รับผิดชอบ/)
  const print = await governor.client.get(`${own}/print`)
  t.regex(print.text, /ทบทวนกฎบัตรในเดือนกันยายน/)
})

test('only one self-assessment is allowed per year, and only for a year that has begun', async (t) => {
  const {auditor, governor} = await setUpAuditOffice(t)
  await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  t.is((await auditor.client.post(assessments, {year: '2570'})).status, 422)
  t.is((await auditor.client.post(assessments, {year: '2571'})).status, 422)
  t.is((await governor.client.post(assessments, {year: '2569'})).status, 403)
})

test('the scoring table shows each practice’s previous score and its readiness from the records', async (t) => {
  const {chief, auditor} = await setUpAuditOffice(t)
  const before = await postAndAssertAccepted(t, auditor, assessments, {year: '2569'})
  await submitAllPracticeScores(t, auditor, before, '4')
  await submitAssessmentConclusion(t, chief, before)
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  const [line] = (await readPageJson(auditor, `${own}/scores`)).groups[0].rows
  t.regex(line.hints, /^ความพร้อมตามข้อมูลในระบบ \d+% · คะแนนครั้งก่อน 4$/)
})

test('concurrent edits to different rows of the scoring table are both saved, and edits to the same row conflict', async (t) => {
  const {chief, auditor} = await setUpAuditOffice(t)
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  const codes: string[] = (await readPageJson(auditor, own)).groups[0].items.map(({code}: {code: string}) => code)
  const [one = '', two = ''] = codes
  const asSeen = await buildPracticeScoresInput(auditor, own, '')
  const untouched = Object.fromEntries(
    Object.entries(asSeen).map(([name, value]) => [name, /^reason/.test(name) ? '' : value]),
  )
  await postAndAssertAccepted(t, chief, `${own}/scores`, {...untouched, [`score-${one}`]: '3'})
  await postAndAssertAccepted(t, auditor, `${own}/scores`, {...untouched, [`score-${two}`]: '5'})
  const scores = (await readPageJson(auditor, own)).groups[0].items.map(({score}: {score: string}) => score)
  t.deepEqual(scores.slice(0, 2), ['3', '5'])
  const both = await auditor.client.post(`${own}/scores`, {...untouched, [`score-${one}`]: '4'})
  t.is(both.status, 422)
  t.regex(extractFormErrors(both.text), /หัวหน้าตรวจสอบ แก้ไขข้อนี้หลังจากที่ท่านเปิดหน้านี้ คะแนนปัจจุบันคือ 3/)
})

test('invalid scores are reported row by row, and the scoring table keeps the input', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  const [one = '', two = ''] = (await readPageJson(auditor, own)).groups[0].items.map(({code}: {code: string}) => code)
  const lines = await buildPracticeScoresInput(auditor, own, '4', {[one]: '9', [two]: 'ดี'})
  const refused = await auditor.client.post(`${own}/scores`, lines)
  t.is(refused.status, 422)
  t.is(extractFormErrors(refused.text).split('; ').length, 2)
  t.regex(refused.text, new RegExp(`value="เหตุผลของ ${one}"`))
})

test('a low score requires a gap and a remedy, and an unknown practice code returns 404', async (t) => {
  const {auditor} = await setUpAuditOffice(t)
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  const [one = ''] = (await readPageJson(auditor, own)).groups[0].items.map(({code}: {code: string}) => code)
  const {fields} = (await readPageJson(auditor, `${own}/practices/${one}/edit`)).form
  for (const name of ['score', 'reason'])
    t.regex(fields[name].help, /ก่อนสรุปผล/, 'it is optional for the time being alone')
  const typed = {score: '1', reason: 'ไม่มีกฎบัตร', evidence: '', gap: '', remedy: '', version: '1'}
  const refused = await auditor.client.post(`${own}/practices/${one}/edit`, typed)
  t.is(refused.status, 422)
  t.is(extractFormErrors(refused.text).split('; ').length, 2)
  for (const code of ['9999.9', '%00', 'x'.repeat(300)])
    t.is((await auditor.client.get(`${own}/practices/${code}`)).status, 404)
})

test('an assessment started by mistake can be removed with a reason, but a concluded one cannot', async (t) => {
  const {chief, auditor} = await setUpAuditOffice(t)
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  t.is((await auditor.client.get(`${own}/removal`)).status, 403)
  t.is((await chief.client.post(`${own}/removal`, {reason: '', version: '1'})).status, 422)
  await postAndAssertAccepted(t, chief, `${own}/removal`, {reason: 'เลือกปีผิด', version: '1'})
  t.is((await chief.client.get(own)).status, 404)
  const next = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  await submitAllPracticeScores(t, auditor, next, '5')
  await submitAssessmentConclusion(t, chief, next)
  t.is((await chief.client.post(`${next}/removal`, {reason: 'ไม่ใช้', version: '2'})).status, 409)
})

test('an assessment in progress can switch to a newer edition of the standards and keep its text', async (t) => {
  const {deps, chief, auditor} = await setUpAuditOffice(t)
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  await submitPracticeForm(t, auditor, own, '1000.1', {score: '2', gap: 'ไม่ได้เผยแพร่', remedy: 'เผยแพร่กฎบัตร'})
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('qualityAssessment').set({edition: 'global-2024'}).execute(),
  )
  const page = await readPageJson(chief, own)
  t.regex(page.replaced.callout.title, /มาตรฐานการตรวจสอบภายในสำหรับหน่วยงานของรัฐ/)
  t.is((await readPageJson(auditor, own)).replaced.adopt, null, 'its head says by which')
  t.is((await chief.client.post(`${own}/edition`, {version: '9'})).status, 409)
  await postAndAssertAccepted(t, chief, `${own}/edition`, {version: '1'})
  t.is((await readPageJson(chief, own)).replaced, null)
  const {form} = await readPageJson(auditor, `${own}/practices/1000.1/edit`)
  t.like(form.fields, {gap: {value: 'ไม่ได้เผยแพร่'}, remedy: {value: 'เผยแพร่กฎบัตร'}})
  t.is((await chief.client.post(`${own}/edition`, {version: '2'})).status, 409, 'there is no other')
})

test('last year’s reasons for scores are suggested in a new self-assessment, and each is adopted only when the user confirms it', async (t) => {
  const {chief, auditor} = await setUpAuditOffice(t)
  await submitAllPracticeScores(t, auditor, await postAndAssertAccepted(t, auditor, assessments, {year: '2569'}), '4')
  const own = await postAndAssertAccepted(t, auditor, assessments, {year: '2570'})
  const rows = async () =>
    (await readPageJson(auditor, `${own}/scores`)).groups.flatMap((group: {rows: object[]}) => group.rows)
  const [first, second, third] = await rows()
  t.regex((await auditor.client.get(`${own}/scores`)).text, /2569.*ยังไม่ยืนยัน/)
  t.is(first.reason.value, '')
  const save = async (more = {}) => {
    const fields = Object.entries(await buildPracticeScoresInput(auditor, own, '4')).filter(
      ([name]) => !name.startsWith('reason'),
    )
    await postAndAssertAccepted(t, auditor, `${own}/scores`, {...Object.fromEntries(fields), ...more})
  }
  await save()
  t.notRegex((await chief.client.get(`${own}/print`)).text, /เหตุผลของ/)
  const early = await chief.client.post(`${own}/conclusion`, {summary: 'ดี', completedOn: '15/1/2570', version: '1'})
  t.is(early.status, 409)
  await save({[first.keepReason.name]: 'yes', [second.keepReason.name]: 'yes', [second.reason.name]: 'เขียนใหม่'})
  await submitPracticeForm(t, auditor, own, third.code, {keepReason: 'yes'})
  t.like(await rows(), [
    {reason: {value: `เหตุผลของ ${first.code}`}, keepReason: null},
    {reason: {value: 'เขียนใหม่'}},
    {reason: {value: `เหตุผลของ ${third.code}`}},
    {reason: {value: ''}},
  ])
})
