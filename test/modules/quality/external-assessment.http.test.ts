import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {loadModuleResponsibilities} from '../../support/modules/personnel/leaving.ts'
import {
  listItemCodes,
  submitAllPracticeScores,
  submitAssessmentConclusion,
  submitPracticeForm,
} from '../../support/modules/quality/assessments.ts'
import {
  externalAssessmentInput,
  externalAssessmentsUrl,
  setUpStartedPeerAssessment,
} from '../../support/modules/quality/quality.ts'
import {listTodayRows} from '../../support/services/tasks.ts'

test('a draft assessment can be sent only when every low score has a recorded gap for the audit unit to answer', async (t) => {
  const {deps, auditor, assessor, assessment} = await setUpStartedPeerAssessment(t)
  await submitAllPracticeScores(t, assessor, assessment, '4', {'1000.2': '1', '2500.1': '2'})
  const edit = (code: string) => `${assessment}/practices/${code}/edit`
  const page = await readPageJson(assessor, assessment)
  t.like(page, {sendDraft: null, lacks: {title: 'ยังส่งร่างผลให้ชี้แจงไม่ได้ เนื่องจากข้อมูลยังไม่ครบ 2 ข้อ'}})
  t.deepEqual(page.lacks.items[0], {text: '1000.2 ได้คะแนนต่ำ โปรดระบุปัญหาที่พบและข้อเสนอแนะ', href: edit('1000.2')})
  const early = await assessor.client.postJson(`${assessment}/draft`, {version: '2'})
  t.is(early.status, 409)
  t.regex(early.json().error.message, /1000\.2, 2500\.1/)
  const found = {gap: 'ทบทวนช้า', remedy: 'กำหนดเดือนทบทวน'}
  t.is(
    await submitPracticeForm(t, assessor, assessment, '1000.2', found),
    edit('2500.1'),
    'the next one that lacks its gap',
  )
  await submitPracticeForm(t, assessor, assessment, '2500.1', found)
  await postAndAssertAccepted(t, assessor, `${assessment}/draft`, {version: '2'})
  t.is((await readPageJson(auditor, assessment)).remarks.items.length, 2)

  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('practiceScore').set({gap: null, remedy: null}).execute(),
  )
  const {remarks} = await readPageJson(auditor, assessment)
  t.is(remarks.title, 'ผู้ประเมินพบปัญหา 2 ข้อ ซึ่งท่านชี้แจงได้เป็นรายข้อ', 'of a draft that went out without its gaps')
  t.is(remarks.items[0].text, '1000.2 ได้ 1 คะแนน โดยผู้ประเมินไม่ได้ระบุปัญหาที่พบ')
})

test('an assessor sees their own assessment and the self-assessments, but no audit work', async (t) => {
  const {chief, assessor, assessment, governor} = await setUpStartedPeerAssessment(t)
  const own = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2570'})
  const list = await readPageJson(assessor, '/audit/quality/assessments')
  t.deepEqual(list.items.map(({href}: {href: string}) => href).sort(), [assessment, own].sort())
  t.like(list, {cycle: null, add: null, comparison: null})
  t.deepEqual(list.links, [])
  t.like(await readPageJson(assessor, assessment), {steps: null, actions: null, earlier: [], papers: []})
  for (const path of [
    `${own}/scores`,
    '/audit/quality/assessments/comparison',
    '/audit/quality/assessments/new',
    '/audit/quality/improvements',
    '/audit/findings',
    // The assessor cannot open the engagement list, because no engagement has been sampled yet.
    '/audit/engagements',
  ])
    t.true([403, 404].includes((await assessor.client.get(path)).status), path)
  t.is((await assessor.client.post(`${assessment}/start`, {})).status, 403)
  t.is((await governor.client.get(`${assessment}/scores`)).status, 403)
})

test('quality assessment pages return 404 for roles that have no part in them', async (t) => {
  const {chief, assessor, assessment, staff, id} = await setUpStartedPeerAssessment(t)
  const strangers = [
    await staff('unit-head', 'คลังจังหวัด', {unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}),
    await staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: id('สำนักงานจังหวัดมุกดาหาร')}),
    await staff('hr-head', 'ฝ่ายบุคคล'),
    await staff('deputy-governor', 'รองผู้ว่า'),
    await staff('administrator', 'ผู้ดูแล'),
  ]
  for (const path of [
    assessment,
    `${assessment}/scores`,
    '/audit/quality/assessments',
    '/audit/quality/assessments/new',
    '/audit/quality/assessments/comparison',
    `${externalAssessmentsUrl}/new`,
    '/audit/quality/improvements',
  ]) {
    t.is((await (path.endsWith('/scores') ? assessor : chief).client.get(path)).status, 200, path)
    for (const {client} of strangers) t.is((await client.get(path)).status, 404, path)
  }
  // The print page exists only once the assessment is concluded.
  await submitAllPracticeScores(t, assessor, assessment, '4')
  await postAndAssertAccepted(t, assessor, `${assessment}/draft`, {version: '2'})
  await postAndAssertAccepted(t, chief, `${assessment}/answers`, {})
  await submitAssessmentConclusion(t, assessor, assessment)
  t.is((await chief.client.get(`${assessment}/print`)).status, 200)
  for (const {client} of strangers) t.is((await client.get(`${assessment}/print`)).status, 404)
})

test('when assessors work on paper, the chief auditor enters their scores and the completion date', async (t) => {
  const {chief, auditor} = await setUpAuditOffice(t)
  const assessment = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general'}),
  )
  t.is((await chief.client.get(`${assessment}/scores`)).status, 409, 'it has not begun')
  await postAndAssertAccepted(t, chief, `${assessment}/start`)
  t.is((await auditor.client.get(`${assessment}/scores`)).status, 403)
  await submitAllPracticeScores(t, chief, assessment, '5')
  const typed = {verdict: 'ดีเยี่ยม', summary: 'ดีเยี่ยม', version: '2'}
  t.is((await chief.client.post(`${assessment}/conclusion`, {...typed, completedOn: '16/1/2570'})).status, 422)
  await postAndAssertAccepted(t, chief, `${assessment}/conclusion`, {...typed, completedOn: '20/12/2569'})
  t.like(await readPageJson(chief, assessment), {result: {band: 'ดีเยี่ยม'}, actions: []})
})

test('a past assessment is entered from paper with the date it was reported to the governor, but a current one cannot be', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const of = {kind: 'comptroller-general', year: '2565', dueOn: '30/6/2565'}
  const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput(of))
  await submitAllPracticeScores(t, chief, assessment, '4')
  const {form} = await readPageJson(chief, `${assessment}/conclusion`)
  const typed = {
    verdict: 'ดี',
    summary: 'ดี',
    completedOn: '30/6/2565',
    improvementPlanOn: '1/8/2565',
    version: String(form.version),
  }
  const wrong = await chief.client.post(`${assessment}/conclusion`, {...typed, reportedOn: '1/6/2565'})
  t.is(wrong.status, 422, 'before it was completed')
  await postAndAssertAccepted(t, chief, `${assessment}/conclusion`, {...typed, reportedOn: '2/8/2565'})
  t.like(await readPageJson(chief, assessment), {badge: {label: 'รายงานแล้ว'}, propose: null})
  t.is((await chief.client.get(`${assessment}/letter`)).status, 200)
  await postAndAssertAccepted(t, chief, `${assessment}/reopening`, {})
  t.is((await readPageJson(chief, assessment)).result.band, null, 'what was mistyped may be put right')

  const now = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general'}),
  )
  await postAndAssertAccepted(t, chief, `${now}/start`)
  await submitAllPracticeScores(t, chief, now, '4')
  const {version} = (await readPageJson(chief, `${now}/conclusion`)).form
  const past = {...typed, completedOn: '15/1/2570', improvementPlanOn: '', reportedOn: '15/1/2570'}
  const refused = await chief.client.post(`${now}/conclusion`, {...past, version: String(version)})
  t.is(refused.status, 422, 'the governor sees it here')
})

test('an external validation of a self-assessment is prefilled with the audit unit’s reasons for its scores, but not with the scores', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const validated = externalAssessmentInput({kind: 'comptroller-general', form: 'validated-self-assessment'})
  const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, validated)
  t.is((await chief.client.post(`${assessment}/start`, {})).status, 409, 'there is nothing to validate')
  const own = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2570'})
  await submitAllPracticeScores(t, chief, own, '4')
  await submitAssessmentConclusion(t, chief, own)
  await postAndAssertAccepted(t, chief, `${assessment}/start`)
  const [first = ''] = listItemCodes(await readPageJson(chief, assessment))
  const {form} = await readPageJson(chief, `${assessment}/practices/${first}/edit`)
  t.like(form.fields, {score: {value: ''}, reason: {value: `เหตุผลของ ${first}`}})
})

test('preparation steps are scheduled backwards from the assessment’s due date, each with its own owner and due date', async (t) => {
  const {chief, auditor, governor} = await setUpAuditOffice(t)
  const assessment = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general', dueOn: '30/6/2571'}),
  )
  const {steps} = await readPageJson(chief, assessment)
  t.is(steps[0].dueOn, '30 มี.ค. 2570', 'fifteen months before')
  t.is(steps.at(-1).dueOn, '30 มิ.ย. 2571')
  const step = steps[0].href
  const {form} = await readPageJson(auditor, step)
  const [owner] = form.fields.ownerId.options
  const typed = {
    name: steps[0].name,
    dueOn: '1/3/2570',
    ownerId: owner.value,
    documents: 'หนังสือสมัคร',
    doneOn: '16/1/2570',
    reference: '',
    note: '',
    version: '1',
  }
  t.is((await auditor.client.post(step, typed)).status, 422, 'it was not done tomorrow')
  t.is((await governor.client.post(step, {...typed, doneOn: ''})).status, 403)
  await postAndAssertAccepted(t, auditor, step, {...typed, doneOn: '15/1/2570', reference: 'มห 0017.5/9'})
  t.is((await auditor.client.post(step, {...typed, doneOn: ''})).status, 409, 'somebody was faster')
  const [, second] = steps
  await postAndAssertAccepted(t, auditor, `${second.href}/removal`)
  const after = (await readPageJson(chief, assessment)).steps
  t.like(after[0], {owner: owner.label, reference: 'มห 0017.5/9', badge: {label: 'เสร็จแล้ว'}})
  t.is(after.length, steps.length - 1)
})

test('preparation steps link to the self-assessment and readiness pages, and a concluded self-assessment offers to mark its step done', async (t) => {
  const {chief, governor} = await setUpAuditOffice(t)
  const assessment = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general', dueOn: '30/6/2571'}),
  )
  const stepCalled = async (who: typeof chief, name: string) =>
    (await readPageJson(who, assessment)).steps.find((step: {name: string}) => step.name === name)
  const assess = 'ประเมินตนเองตามแบบของผู้ประเมิน'
  t.like(await stepCalled(chief, 'รวบรวมเอกสารหลักฐาน'), {work: {href: '/audit/quality'}, tick: null})
  t.like(await stepCalled(chief, assess), {work: {href: '/audit/quality/assessments/new'}, tick: null})
  t.is((await stepCalled(governor, assess)).work, null)
  const own = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2570'})
  t.like(await stepCalled(chief, assess), {work: {href: own}, tick: null})
  await submitAllPracticeScores(t, chief, own, '4')
  await submitAssessmentConclusion(t, chief, own)
  const {href, tick} = await stepCalled(chief, assess)
  t.regex(tick, /^สรุปผลแล้วเมื่อ 15 ม.ค. 2570/)
  t.like(await readPageJson(chief, href), {work: {href: own}, form: {fields: {doneOn: {value: '15/1/2570'}}}})
})

test('for a unit never assessed, the five-year deadline counts from its establishment, with a warning one year ahead', async (t) => {
  const {deps, chief, unit} = await setUpAuditOffice(t)
  const established = (day: string | null) =>
    writeFixtureInTransaction(deps, (db) =>
      db.updateTable('unit').set({openedOn: day}).where('id', '=', unit).execute(),
    )
  async function tile() {
    await runComplianceCheck(deps, {full: true})
    const rows = await listTodayRows(chief.client)
    return rows.find(({label}) => label === 'จัดให้มีการประเมินคุณภาพจากภายนอก')?.heading ?? null
  }
  await established(null)
  t.is((await readPageJson(chief, '/audit/quality/assessments')).cycle.dueOn, null)
  t.is(await tile(), null)
  await established('2023-01-16')
  t.is((await readPageJson(chief, '/audit/quality/assessments')).cycle.tone, 'good')
  t.is(await tile(), null)
  await established('2023-01-15')
  t.is((await readPageJson(chief, '/audit/quality/assessments')).cycle.tone, 'attention')
  t.is(await tile(), 'later')
  await established('2022-01-14')
  t.is(await tile(), 'overdue')
})

test('the audit unit can add a custom preparation step to an external assessment', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput())
  await postAndAssertAccepted(t, chief, `${assessment}/steps`, {name: 'จองห้องประชุม', dueOn: '31/3/2570', version: '0'})
  t.regex((await chief.client.get(assessment)).text, /จองห้องประชุม/)
})

test('unfinished preparation steps are reassigned to their owner’s successor, and finished steps keep their owner', async (t) => {
  const {deps, chief, auditor} = await setUpAuditOffice(t)
  const assessment = await postAndAssertAccepted(
    t,
    chief,
    externalAssessmentsUrl,
    externalAssessmentInput({kind: 'comptroller-general', dueOn: '30/6/2571'}),
  )
  const {steps} = await readPageJson(chief, assessment)
  const step = {name: 'เตรียมเอกสาร', dueOn: '1/2/2570', ownerId: auditor.caller.actor.officialId ?? '', version: '1'}
  await postAndAssertAccepted(t, chief, steps[0].href, {...step, doneOn: '15/1/2570'})
  await postAndAssertAccepted(t, chief, steps[1].href, step)
  const his = await loadModuleResponsibilities(deps, 'quality', auditor)
  t.true((await his.rows())[0]?.mayPass(chief.caller.ability))
  await his.passAll(chief, chief)
  t.like((await readPageJson(chief, assessment)).steps, [{owner: 'นายสอง ใจดี'}, {owner: 'นายหนึ่ง ใจดี'}])
})
