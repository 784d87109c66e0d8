import test from 'ava'
import {countQueries} from '../../../support/databases/queries.ts'
import {
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {auditableInput, insertManyAuditables, riskScoreInput} from '../../../support/modules/audit/auditables.ts'

const universe = '/audit/universe'

test('submitting a plan locks the audit universe and risk scores, and returning the plan unlocks them', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {chief, auditor, governor, agency, plan, road, well, propose} = office
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  const paper = await propose()
  const page = await auditor.client.get(`${universe}?year=2571`)
  t.regex(page.text, /ตรึงขอบเขตงานและคะแนนความเสี่ยงไว้/)
  t.notRegex(page.text, /universe\/new/)
  t.like(await readPageJson(auditor, road), {score: null, edit: null, removal: null})
  const refused = [
    auditor.client.post(universe, auditableInput(agency, {name: 'เพิ่มทีหลัง'})),
    auditor.client.post(road, {...auditableInput(agency, {name: 'แก้ทีหลัง'}), version: '3'}),
    auditor.client.post(`${well}/removal`),
    auditor.client.post(`${road}/risk`, riskScoreInput('1')),
    auditor.client.post(`${universe}/copies/2571`),
    chief.client.post('/audit/risk/reopening/2571'),
  ]
  for (const {status} of await Promise.all(refused)) t.is(status, 409)
  const typed = await auditor.client.post(universe, auditableInput(agency, {name: 'เพิ่มทีหลัง'}))
  t.regex(typed.text, /value="เพิ่มทีหลัง"/)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, returnForRevisionInput)
  await postAndAssertAccepted(t, auditor, universe, auditableInput(agency, {name: 'เพิ่มทีหลัง'}))
  await postAndAssertAccepted(t, chief, '/audit/risk/reopening/2571')
  await postAndAssertAccepted(t, auditor, `${road}/risk`, riskScoreInput('1'))
  await postAndAssertAccepted(t, auditor, `${well}/removal`)
})

test('an auditable area that a plan refers to cannot be removed', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {auditor, plan, road, well} = office
  await postAndAssertAccepted(
    t,
    auditor,
    `${plan}/items`,
    planItemInput(office, {auditableId: road.split('/').at(-1) ?? ''}),
  )
  const refused = await auditor.client.post(`${road}/removal`)
  t.is(refused.status, 409)
  t.regex(refused.text, /อยู่ในแผนการตรวจสอบ จึงลบไม่ได้/)
  t.regex((await auditor.client.get(road)).text, /ตรวจสอบโครงการปรับปรุงถนน/, 'its page names the plan')
  await postAndAssertAccepted(t, auditor, `${well}/removal`)
})

test('the number of queries for the planning pages does not grow with the number of records', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, auditor, unit, plan, road} = office
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  const queries = countQueries(deps)
  const pages = [`${universe}?year=2571`, '/audit/risk?year=2571', plan, road, '/audit?year=2571', `${plan}/items/new`]
  const costs = async () => {
    const found: Record<string, number> = {}
    for (const page of pages) {
      await chief.client.get(page)
      queries.reset()
      t.is((await chief.client.get(page)).status, 200)
      found[page] = queries.count()
    }
    return found
  }
  const high = (at: number) => ({name: `เรื่อง ${at}`, risk: 300, assessors: 2})
  await insertManyAuditables(deps, unit, 8, high)
  const few = await costs()
  await insertManyAuditables(deps, unit, 290, high)
  for (let at = 0; at < 6; at += 1)
    await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {what: `ตรวจ ${at}`}))
  t.deepEqual(await costs(), few)
})
