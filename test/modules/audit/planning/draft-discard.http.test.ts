import test from 'ava'
import {newId} from '#lib'
import {runJobs} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import type {TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {
  approveInput,
  idFromPath,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
  returnForRevisionInput,
  setUpAuditPlanning,
} from '../../../support/modules/audit/audit-plans.ts'

const reason = 'ตั้งปีงบประมาณผิด'

/** Returns the HTML of the list page, including the flash message that a form's response set. */
async function saidOn(who: TestPersonWithClient, list: string, headers: Headers, lang = 'th') {
  const text = headers.getSetCookie().find((each) => each.startsWith('mukda_said')) ?? ''
  return (await who.client.get(`${list}?lang=${lang}`, {cookie: `${who.cookie}; ${text.split(';')[0]}`})).text
}

const discarded = async (
  t: Parameters<typeof postAndAssertAccepted>[0],
  who: TestPersonWithClient,
  draft: string,
  list: string,
) => {
  const {version} = (await readPageJson(who, `${draft}/removal`)).form
  const sent = await who.client.post(`${draft}/removal`, {reason, version: String(version)})
  t.is(sent.status, 303, sent.text)
  t.is(sent.location, list)
  return sent
}

test('discarding a draft plan deletes all of its content, and the audit trail records the plan and the reason', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, auditor, governor, unit, plan, road, well} = office
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office, {auditableId: idFromPath(road)}))
  await postAndAssertAccepted(t, auditor, `${plan}/omissions/${idFromPath(well)}`, {reason: 'สตง. ตรวจแล้ว'})
  await runJobs(deps)
  t.regex((await auditor.client.get(plan)).text, new RegExp(`menu-item" href="${plan}/removal"`))
  t.regex((await auditor.client.get(`${plan}/removal`)).text, /btn-grave" type="submit">ลบฉบับร่าง/)
  const bare = await auditor.client.post(`${plan}/removal`, {reason: '', version: '1'})
  t.is(bare.status, 422)
  const sent = await discarded(t, auditor, plan, '/audit/plans')
  t.regex(await saidOn(auditor, '/audit/plans', sent.headers), /ลบฉบับร่างแล้ว/)
  t.regex(await saidOn(auditor, '/audit/plans', sent.headers, 'en'), /The draft was discarded\./)
  t.is((await auditor.client.get(plan)).status, 404)
  await runJobs(deps)
  for (const table of ['annualAuditPlan', 'planEdition', 'planItem', 'planOmission'] as const)
    t.deepEqual(await deps.db.selectFrom(table).selectAll().execute(), [], table)
  t.deepEqual(
    await deps.db.selectFrom('ruleResult').select('id').where('subjectId', '=', idFromPath(plan)).execute(),
    [],
  )
  const {items} = await readPageJson(governor, `/trail?subject=AuditUnit&id=${unit}`)
  const event = await governor.client.get(items[0].href)
  for (const text of ['ลบฉบับร่าง', 'แผนการตรวจสอบประจำปี พ.ศ. 2571', reason]) t.true(event.text.includes(text), text)
  t.like((await verifyTrail(deps)) as object, {problems: []})
  await postAndAssertAccepted(t, auditor, '/audit/plans', {year: '2571'})
  await postAndAssertAccepted(t, auditor, `${road}/removal`)
})

test('discarding a returned plan removes its pending task, and its approval request stays readable for the approver', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {chief, governor, plan, propose} = office
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput(office))
  const paper = await propose()
  await postAndAssertAccepted(t, governor, `${paper}/signature`, returnForRevisionInput)
  const waits = async () => JSON.stringify(await readPageJson(chief, '/')).includes('แก้ไขเรื่องที่ถูกส่งกลับ')
  t.true(await waits())
  await discarded(t, chief, plan, '/audit/plans')
  t.false(await waits())
  const kept = await readPageJson(governor, paper)
  t.is(kept.badge.label, 'ถูกส่งกลับและไม่เสนอใหม่')
  t.regex(JSON.stringify(kept.document), /ตรวจสอบโครงการปรับปรุงถนน/)
  t.is((await governor.client.getJson(`${paper}?lang=en`)).json().badge.label, 'Returned, not resubmitted')
})

test('a plan that has been submitted or approved in the meantime cannot be discarded, and the typed reason is preserved', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {chief, auditor, governor, plan, propose} = office
  await postAndAssertAccepted(t, auditor, `${plan}/items`, planItemInput(office))
  const {version} = (await readPageJson(auditor, `${plan}/removal`)).form
  const paper = await propose()
  const late = await auditor.client.post(`${plan}/removal`, {reason, version: String(version)})
  t.is(late.status, 409)
  t.regex(late.text, new RegExp(reason))
  t.is((await auditor.client.get(`${plan}/removal`)).status, 409)
  await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
  t.is((await auditor.client.post(`${plan}/removal`, {reason, version: '3'})).status, 409)
  t.deepEqual((await readPageJson(auditor, plan)).menu, [])
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'ตรวจเพิ่ม'})
  await discarded(t, chief, plan, plan)
  t.like(await readPageJson(chief, plan), {badge: {label: 'อนุมัติแล้ว'}, editions: {length: 1}, items: {length: 1}})
  t.regex(JSON.stringify((await readPageJson(chief, plan)).history), /ลบร่างแผนฉบับแก้ไข/)
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'ตรวจเพิ่มอีกครั้ง'})
})

test('drafts of long-term plans and charters can be discarded without affecting the approved versions', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {chief, auditor, governor, agency} = office
  const years = {fromYear: '2571', toYear: '2573', strategy: 'ตรวจเรื่องเสี่ยงสูงก่อน', version: '0'}
  const longTerm = await postAndAssertAccepted(t, auditor, '/audit/long-term-plans', years)
  const road = {what: 'ถนน', agencyId: agency, kind: 'compliance', years: ['2571'], why: '', version: '0'}
  await postAndAssertAccepted(t, auditor, `${longTerm}/items`, road)
  const charter = await postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'วัตถุประสงค์', version: '0'})
  const route = {route: 'governor', note: ''}
  for (const draft of [longTerm, charter]) {
    const open = await readPageJson(auditor, draft)
    t.is(open.menu.length, 1)
    const paper = await postAndAssertAccepted(t, chief, `${draft}/proposal`, route)
    const refused = await auditor.client.post(`${draft}/removal`, {reason, version: '2'})
    t.is(refused.status, 409, draft)
    await postAndAssertAccepted(t, governor, `${paper}/signature`, approveInput)
    t.is((await auditor.client.get(`${draft}/removal`)).status, 409)
  }
  const next = await postAndAssertAccepted(t, auditor, `${longTerm}/editions`)
  await discarded(t, auditor, next, '/audit/long-term-plans')
  const second = await postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'อำนาจหน้าที่', version: '0'})
  await discarded(t, auditor, second, '/audit/charter')
  for (const gone of [next, second]) t.is((await auditor.client.get(gone)).status, 404)
  for (const stays of [longTerm, charter]) t.is((await readPageJson(auditor, stays)).badge.label, 'อนุมัติแล้ว')
  t.is((await readPageJson(auditor, longTerm)).matrix.rows.length, 1)
})

test('only users who may edit a draft can discard it, and a double submission discards it once', async (t) => {
  const office = await setUpAuditPlanning(t)
  const {deps, auditor, governor, staff, id, agency, plan} = office
  const head = await staff('unit-head', 'คลังจังหวัด', {unitId: agency})
  const hr = await staff('hr-head', 'ฝ่ายบุคคล', {unitId: id('จังหวัดมุกดาหาร')})
  for (const [who, status] of [
    [governor, 403],
    [head, 404],
    [hr, 404],
  ] as const)
    for (const answer of [
      await who.client.get(`${plan}/removal`),
      await who.client.post(`${plan}/removal`, {reason, version: '1'}),
    ])
      t.is(answer.status, status)
  const twice = {reason, version: '1', submission: newId()}
  const sent = [
    await auditor.client.post(`${plan}/removal`, twice),
    await auditor.client.post(`${plan}/removal`, twice),
  ]
  t.deepEqual(
    sent.map(({status, location}) => [status, location]),
    [
      [303, '/audit/plans'],
      [303, '/audit/plans'],
    ],
  )
  const told = await deps.db.selectFrom('event').select('id').where('type', '=', 'audit.draft.discarded').execute()
  t.is(told.length, 1)
})

test('the text of a draft charter can be edited', async (t) => {
  const {auditor} = await setUpAuditPlanning(t)
  const charter = await postAndAssertAccepted(t, auditor, '/audit/charter', {text: 'วัตถุประสงค์'})
  await postAndAssertAccepted(t, auditor, charter, {text: 'ข้อ 1 สายการรายงาน', version: '1'})
  t.regex((await auditor.client.get(`${charter}/print`)).text, /สายการรายงาน/)
})
