import test from 'ava'
import {acknowledgeDecisionInput, postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {
  listItemCodes,
  submitAllPracticeScores,
  submitAssessmentConclusion,
  submitPracticeForm,
} from '../../support/modules/quality/assessments.ts'
import {setUpStartedPeerAssessment} from '../../support/modules/quality/quality.ts'
import {listTodayLabels} from '../../support/services/tasks.ts'

test('an external assessment is drafted, answered and concluded, then reported to the governor and the Comptroller General’s Department', async (t) => {
  const {chief, auditor, governor, assessor, assessment} = await setUpStartedPeerAssessment(t)
  t.is((await chief.client.get(`${assessment}/scores`)).status, 403, 'nobody scores his own unit')
  t.like(await readPageJson(auditor, assessment), {
    title: 'การประเมินโดยหน่วยตรวจสอบภายในจังหวัดอื่น ปีงบประมาณ 2570',
    lead: 'ผู้ประเมินกำลังให้คะแนน เมื่อผู้ประเมินส่งร่างผลแล้ว หน่วยตรวจสอบภายในจะชี้แจงเป็นรายข้อได้',
  })
  await submitAllPracticeScores(t, assessor, assessment, '4')
  t.regex((await readPageJson(assessor, assessment)).lead, /^ให้คะแนนครบทุกข้อแล้ว โปรดส่งร่างผล/)
  const [first = ''] = listItemCodes(await readPageJson(assessor, assessment))
  await submitPracticeForm(t, assessor, assessment, first, {score: '2', gap: 'ไม่ได้เผยแพร่', remedy: 'เผยแพร่กฎบัตร'})
  const early = await assessor.client.post(`${assessment}/conclusion`, {
    verdict: 'เป็นไปตามมาตรฐาน',
    summary: 'ดี',
    completedOn: '15/1/2570',
    version: '2',
  })
  t.is(early.status, 409, 'the unit was not heard')
  const preparing = /^เตรียมรับการประเมิน/
  t.true((await listTodayLabels(chief.client)).some((label) => preparing.test(label)))
  t.true((await chief.client.get('/')).text.includes(`${assessment}/steps/`), 'Today opens the form of a step')
  await postAndAssertAccepted(t, assessor, `${assessment}/draft`, {version: '2'})
  t.is((await assessor.client.post(`${assessment}/scores`, {})).status, 409)
  const answer = `${assessment}/practices/${first}/answer`
  t.is((await assessor.client.get(answer)).status, 403)
  const params = {text: `${first} ไม่ได้เผยแพร่`, href: answer}
  t.deepEqual((await readPageJson(auditor, assessment)).remarks.items, [params], 'what it will want to answer')
  const {form} = await readPageJson(auditor, answer)
  await postAndAssertAccepted(t, auditor, answer, {answer: 'เผยแพร่แล้วเมื่อเดือนตุลาคม', version: String(form.version)})
  t.regex((await readPageJson(auditor, assessment)).remarks.items[0].text, /ชี้แจงแล้ว/)
  await postAndAssertAccepted(t, auditor, `${assessment}/answers`, {})
  t.regex((await readPageJson(assessor, assessment)).remarks.items[0].text, /เผยแพร่แล้วเมื่อเดือนตุลาคม/)
  await submitPracticeForm(t, assessor, assessment, first, {score: '3'})
  t.regex((await readPageJson(assessor, `${assessment}/practices/${first}`)).draft, /2/)
  await submitAssessmentConclusion(t, assessor, assessment)
  t.false(
    (await listTodayLabels(chief.client)).some((label) => preparing.test(label)),
    'nothing is left to prepare',
  )
  t.true((await listTodayLabels(chief.client)).includes('เสนอผลประเมินคุณภาพต่อผู้ว่าฯ'))
  const paper = await postAndAssertAccepted(t, chief, `${assessment}/proposal`, {route: 'governor', note: ''})
  t.is((await chief.client.get(`${assessment}/letter`)).status, 404, 'the governor comes first')
  await postAndAssertAccepted(t, governor, `${paper}/signature`, acknowledgeDecisionInput)
  const letter = await chief.client.get(`${assessment}/letter`)
  t.regex(letter.text, /อธิบดีกรมบัญชีกลาง[\s\S]*เผยแพร่แล้วเมื่อเดือนตุลาคม/)
  const {version} = (await readPageJson(chief, `${assessment}/sending`)).form
  const sent = {sentLetter: 'มห 0017.5/120', sentOn: '14/1/2570', version: String(version)}
  t.is((await chief.client.post(`${assessment}/sending`, sent)).status, 422, 'before it was reported')
  await postAndAssertAccepted(t, chief, `${assessment}/sending`, {...sent, sentOn: '15/1/2570'})
  t.true((await chief.client.get(`${assessment}/letter`)).text.includes('<span>ที่ มห 0017.5/120<'), 'its number')
  const cycle = (await readPageJson(chief, '/audit/quality/assessments')).cycle
  t.is(cycle.dueOn, '2032-01-15', 'five years later')
})
