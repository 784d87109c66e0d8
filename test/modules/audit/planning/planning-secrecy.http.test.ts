import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {runJobs} from '#services/jobs'
import {
  approveInput,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'
import {auditableInput, riskScoreInput} from '../../../support/modules/audit/auditables.ts'
import {listBrokenPages} from '../../../support/pages/page-faults.ts'

/** A marker that is put into every text that only the audit unit and the governor may see. */
const secret = 'ความลับ'

test('auditees cannot learn of draft plans or risks through any page, list, history, count or export', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, chief, auditor, governor, staff, agency, id, plan, well} = office
  const hidden = await postAndAssertAccepted(
    t,
    auditor,
    '/audit/universe',
    auditableInput(agency, {name: `${secret}ของคลัง`, detail: secret}),
  )
  await postAndAssertAccepted(t, chief, '/audit/risk/reopening/2571')
  await postAndAssertAccepted(t, auditor, `${hidden}/risk`, riskScoreInput('3', {reason: secret, evidence: secret}))
  await postAndAssertAccepted(t, chief, '/audit/risk/conclusion', {year: '2571', summary: secret})
  const more = {what: 'ตรวจที่เปิดเผย', why: secret, auditableId: idFromPath(hidden)}
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, more))
  await postAndAssertAccepted(t, auditor, `${plan}/omissions/${idFromPath(well)}`, {reason: secret})
  const charter = await postAndAssertAccepted(t, chief, '/audit/charter', {text: secret})
  const longTerm = await postAndAssertAccepted(t, chief, '/audit/long-term-plans', {
    fromYear: '2571',
    toYear: '2574',
    strategy: secret,
  })
  const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: secret})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  await postAndAssertAccepted(t, chief, `${plan}/publication`, {publishedOn: '15 ม.ค. 2570', publishedLetter: 'ว 12'})
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: secret})
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {what: `${secret}ฉบับร่าง`}))
  await runComplianceCheck(deps, {full: true})
  await runJobs(deps)
  const strangers = [
    await staff('administrator', 'ผู้ดูแล', {unitId: null}),
    await staff('hr-head', 'ฝ่ายบุคคล'),
    await staff('deputy-governor', 'รองผู้ว่า'),
    await staff('head-of-office', 'หัวหน้าสำนักงาน', {unitId: id('สำนักงานจังหวัดมุกดาหาร')}),
    await staff('unit-head', 'คลังจังหวัด', {unitId: agency}),
    await staff('auditee-contact', 'ผู้ประสานงาน', {unitId: agency}),
    await staff('committee-secretary', 'เลขานุการ'),
    await staff('external-assessor', 'ผู้ประเมิน'),
  ]
  const records = [
    `/trail?subject=AnnualAuditPlan&id=${idFromPath(plan)}`,
    `/trail?subject=Auditable&id=${idFromPath(hidden)}`,
    `/trail?subject=Decision&id=${idFromPath(paper)}`,
  ]
  const places = [
    '/',
    '/trail',
    '/decisions',
    '/decisions/signed',
    '/decisions/proposed',
    '/decisions/paper',
    '/compliance',
    '/compliance/results',
    '/audit',
    '/audit/plans',
    plan,
    `${plan}?edition=1`,
    `${plan}?edition=2`,
    `${plan}/print`,
    `${plan}/comparison`,
    '/audit/coverage',
    '/audit/universe?year=2571',
    '/audit/universe/export.xlsx?year=2571',
    hidden,
    `${hidden}/risk`,
    '/audit/risk',
    '/audit/risk/print?year=2571',
    charter,
    '/audit/charter',
    longTerm,
    '/audit/long-term-plans',
    paper,
    `${paper}/print`,
    `${plan}/items/new`,
    `${plan}/foundation`,
    ...records,
  ]
  // The risk scoring form is locked once the plan has been submitted.
  t.deepEqual(await listBrokenPages([chief.client, governor.client], places), [`${hidden}/risk: 409,403`])
  for (const place of [hidden, charter, longTerm, paper, `${plan}?edition=2`])
    t.true((await chief.client.get(place)).text.includes(secret), place)
  for (const {client, caller} of strangers) {
    const {items} = (await client.getJson('/compliance/results')).json()
    t.notRegex(JSON.stringify(items), /แผนการตรวจสอบ|กฎบัตร|ความเสี่ยงสูง/, caller.actor.name)
    for (const place of places)
      for (const answer of [await client.get(place), await client.getJson(place)]) {
        const where = `${caller.actor.name} ${place} ${answer.status}`
        t.true(answer.status < 500, where)
        t.false(answer.text.includes(secret), where)
      }
  }
  const head = strangers[4]
  t.regex((await head?.client.get(plan))?.text ?? '', /ตรวจที่เปิดเผย/, 'what was published is there')
})
