import test from 'ava'
import {runJobs} from '#services/jobs'
import {setUpAuditOffice} from '../../../support/modules/audit/audit-office.ts'
import {
  extractFormErrors,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {auditableInput} from '../../../support/modules/audit/auditables.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const land = 'สำนักงานที่ดินจังหวัดมุกดาหาร'
const way = {route: 'governor', note: ''}

test('a plan item’s name and agency default to those of its auditable area', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, plan, road, well} = office
  await postAndAssertAccepted(
    t,
    auditor,
    `${plan}/items`,
    planItemInput(office, {auditableId: idFromPath(road), what: ' ', agencyId: ''}),
  )
  await postAndAssertAccepted(
    t,
    auditor,
    `${plan}/items`,
    planItemInput(office, {auditableId: idFromPath(well), what: 'สุ่มตรวจบ่อ', agencyId: ''}),
  )
  t.like((await readPageJson(auditor, plan)).items, [
    {what: 'โครงการปรับปรุงถนน', agency: treasury},
    {what: 'สุ่มตรวจบ่อ', agency: treasury},
  ])
  const bare = await auditor.client.post(`${plan}/items`, planItemInput(office, {what: '', agencyId: ''}))
  for (const field of ['what', 'agencyId']) t.regex(bare.text, new RegExp(`href="#f-${field}"`))
})

test('a plan item whose agency differs from its auditable area’s is rejected, and its other errors are reported too', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, plan, road, id} = office
  const elsewhere = {auditableId: idFromPath(road), agencyId: id(land)}
  const refused = await auditor.client.post(`${plan}/items`, planItemInput(office, elsewhere))
  t.is(refused.status, 422)
  t.regex(extractFormErrors(refused.text), new RegExp(`เรื่องที่เลือกเป็นของ${treasury}`))
  const both = await auditor.client.post(`${plan}/items`, planItemInput(office, {...elsewhere, personDays: ''}))
  for (const field of ['agencyId', 'personDays']) t.regex(both.text, new RegExp(`href="#f-${field}"`))
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {auditableId: idFromPath(road)}))
  const [{edit}] = (await readPageJson(auditor, plan)).items
  t.is((await auditor.client.post(edit, planItemInput(office, {...elsewhere, version: '1'}))).status, 422)
  await office.merge(treasury, land)
  await postAndAssertAccepted(t, auditor, edit, planItemInput(office, {...elsewhere, version: '1'}))
})

test('a long-term plan item takes its name and agency from its auditable area, and a different agency is rejected', async (t) => {
  const {chief, id} = await setUpAuditOffice(t)
  const road = await postAndAssertAccepted(t, chief, '/audit/universe', auditableInput(id(treasury)))
  const plan = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2571',
    toYear: '2574',
    strategy: 'ครบ',
  })
  const part = {auditableId: idFromPath(road), what: '', agencyId: '', kind: 'compliance', years: ['2571'], why: ''}
  t.regex((await chief.client.get(`${plan}/items/new`)).text, /โครงการปรับปรุงถนน/)
  const refused = await chief.client.post(`${plan}/items`, {...part, agencyId: id(land)})
  t.regex(extractFormErrors(refused.text), new RegExp(`เรื่องที่เลือกเป็นของ${treasury}`))
  t.is((await chief.client.post(`${plan}/items`, {...part, auditableId: idFromPath(plan)})).status, 422)
  await postAndAssertAccepted(t, chief, `${plan}/items`, part)
  t.like((await readPageJson(chief, plan)).matrix.rows, [{what: 'โครงการปรับปรุงถนน', agency: treasury}])
  t.is((await chief.client.post(`${road}/removal`, {})).status, 409, 'what a plan names stays')
})

test('a plan’s submission page lists the warnings about the plan', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, plan, road, well, id} = office
  const against = async () => {
    const page = await readPageJson(chief, `${plan}/proposal`)
    return (page.against?.items ?? []).map(({text}: {text: string}) => text).join('\n')
  }
  t.regex(await against(), /ยังไม่มีรายการตรวจสอบ/)
  await postAndAssertAccepted(
    t,
    chief,
    `${plan}/items`,
    planItemInput(office, {auditableId: idFromPath(road), personDays: '700'}),
  )
  await postAndAssertAccepted(t, chief, '/audit/risk/reopening/2571')
  await runJobs(deps)
  const html = (await chief.client.get(`${plan}/proposal`)).text
  t.true(html.includes((await readPageJson(chief, plan)).capacity.sentence), 'in the words of the plan’s page')
  t.regex(html, /ยังไม่ได้สรุปผลการประเมินความเสี่ยง/)
  t.regex(await against(), /ความเสี่ยงสูง 1 เรื่อง/)
  t.regex(html, /law-undecided/, 'with the results of its rules')
  const [{edit}] = (await readPageJson(chief, plan)).items
  await postAndAssertAccepted(t, chief, edit, planItemInput(office, {auditableId: idFromPath(road), version: '1'}))
  await postAndAssertAccepted(t, chief, `${plan}/omissions/${idFromPath(well)}`, {reason: 'สตง. ตรวจ'})
  await postAndAssertAccepted(t, chief, '/audit/risk/conclusion', {year: '2571', summary: 'ครบ'})
  t.is(await against(), '')
  await postAndAssertAccepted(t, chief, road, {
    ...auditableInput(id(land)),
    version: (await readPageJson(chief, `${road}/edit`)).form.version,
  })
  t.regex(await against(), /หน่วยรับตรวจของ .* ไม่ตรงกับที่บันทึกไว้/)
  await postAndAssertAccepted(t, chief, '/audit/universe', auditableInput(id(land), {name: 'เรื่องใหม่'}))
  t.regex(await against(), /ยังไม่มีคะแนน 1 จาก 3 เรื่อง/)
  await postAndAssertAccepted(t, chief, `${plan}/proposal`, way)
  t.is((await chief.client.get(`${plan}/proposal`)).status, 409, 'no form for what is no draft')
})

test('the submission pages of a charter and a long-term plan link to the previously returned request', async (t) => {
  const {deps, chief, governor, id} = await setUpAuditOffice(t)
  const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: 'ข้อ 1 วัตถุประสงค์'})
  const plan = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2571',
    toYear: '2574',
    strategy: 'ครบ',
  })
  await postAndAssertAccepted(t, chief, `${plan}/items`, {
    what: 'ถนน',
    agencyId: id(treasury),
    kind: 'compliance',
    years: ['2571'],
  })
  for (const path of [charter, plan]) {
    const paper = await postAndAssertAccepted(t, chief, `${path}/proposal`, way)
    t.is((await chief.client.get(`${path}/proposal`)).status, 409)
    await postAndAssertAccepted(t, governor, `${paper}/signature`, {
      outcome: 'return',
      words: 'แก้',
      returnTo: '0',
      version: '1',
    })
    t.true((await chief.client.get(`${path}/proposal`)).text.includes(`href="${paper}"`), path)
  }
  await runJobs(deps)
  t.regex((await chief.client.get(`${charter}/proposal`)).text, /id="law-/)
})
