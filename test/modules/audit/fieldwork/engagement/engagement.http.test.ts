import test from 'ava'
import {
  extractFormErrors,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {readEngagementBlockers, setUpOpenedEngagement} from '../../../../support/modules/audit/engagements.ts'
import {setUpAuditInFieldwork} from '../../../../support/modules/audit/findings.ts'

test('opening an item of the approved plan creates one engagement with the item’s objective, days and agency', async (t) => {
  const {chief, auditor, engagement} = await setUpOpenedEngagement(t)
  const page = await readPageJson(chief, engagement)
  t.is(page.badge.label, 'เตรียมการ')
  t.regex(page.lead, /^งานที่ 1\/2571 · ตรวจสอบการปฏิบัติตามกฎระเบียบ/)
  t.deepEqual(
    page.objectives.map(({objective}: {objective: string}) => objective),
    ['ให้มั่นใจว่าจัดซื้อจัดจ้างถูกต้อง'],
  )
  const list = await readPageJson(auditor, '/audit/engagements?year=2571')
  t.is(list.unopened.length, 0)
  t.is(list.items.length, 1)
  for (const address of ['/audit/engagements?year=all', '/audit/engagements?year=all&sort=number'])
    t.deepEqual((await readPageJson(auditor, address)).items, list.items, address)
  t.regex((await auditor.client.get('/audit/engagements')).text, /engagements\?year(=|&#x3D;)all/)
  t.is((await chief.client.get(engagement)).status, 200)
})

test('only the chief auditor can open a plan item, and opening it a second time is a conflict', async (t) => {
  const {chief, auditor, plan, agency, auditors, engagement, governor} = await setUpOpenedEngagement(t)
  t.truthy(engagement)
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เพิ่มงาน'})
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput({agency, auditors}, {what: 'ตรวจสอบยานพาหนะ'}))
  const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, {
    outcome: 'approve',
    words: '',
    returnTo: '',
    version: '1',
  })
  const list = await readPageJson(chief, '/audit/engagements?year=2571')
  t.is(list.unopened.length, 1, 'what was opened from an earlier edition stays opened')
  const {action} = list.unopened[0].open
  t.is((await auditor.client.post(action, {})).status, 403)
  await postAndAssertAccepted(t, chief, action)
  t.is((await chief.client.post(action, {})).status, 409)
  const page = await chief.client.get(engagement)
  t.notRegex(page.text, /ไม่อยู่ในแผนฉบับปัจจุบันแล้ว/)
})

test('an engagement lists the unmet prerequisites of its next step, and a premature step is rejected with that list', async (t) => {
  const {chief, engagement} = await setUpOpenedEngagement(t)
  t.deepEqual(await readEngagementBlockers(chief, engagement), ['ยังไม่ได้กำหนดขอบเขต', 'ยังไม่ได้มอบหมายหัวหน้าคณะผู้ตรวจสอบ'])
  const early = await chief.client.post(`${engagement}/notice`, {
    onDay: '10/1/2570',
    letter: 'มห 0017.6/12',
    version: '1',
  })
  t.is(early.status, 409)
  t.regex(extractFormErrors(early.text), /ยังดำเนินการขั้นตอนนี้ไม่ได้: ยังไม่ได้กำหนดขอบเขต/)
  t.regex(early.text, /value="มห 0017\.6\/12"/, 'what was typed stays')
  const skipped = await chief.client.post(`${engagement}/start`, {onDay: '10/1/2570', version: '1'})
  t.is(skipped.status, 409)
})

test('when two users edit the engagement plan at once, the second gets a conflict that shows both texts', async (t) => {
  const {chief, auditor, engagement} = await setUpOpenedEngagement(t)
  const typed = (scope: string) => ({scope, criteria: '', risks: '', version: '1'})
  await postAndAssertAccepted(t, chief, `${engagement}/plan`, typed('ปีงบประมาณ 2570'))
  const late = await auditor.client.post(`${engagement}/plan`, typed('ปีงบประมาณ 2569 และ 2570'))
  t.is(late.status, 409)
  t.regex(late.text, /ปีงบประมาณ 2569 และ 2570/)
  t.regex(late.text, /<li>ขอบเขต: ปีงบประมาณ 2570</)
})

test('an unplanned engagement requires a reason, and a cancelled engagement stays readable but cannot be changed', async (t) => {
  const {chief, agency} = await setUpOpenedEngagement(t)
  const input = {title: 'ตรวจสอบกรณีร้องเรียน', agencyId: agency, kind: 'special', specialLetter: '', personDays: '10'}
  const refused = await chief.client.post('/audit/engagements', {...input, specialReason: '', personDays: 'มาก'})
  t.is(refused.status, 422)
  for (const field of ['specialReason', 'personDays']) t.regex(refused.text, new RegExp(`href="#f-${field}"`))
  const made = await postAndAssertAccepted(t, chief, '/audit/engagements', {
    ...input,
    specialReason: 'ผู้ว่าราชการจังหวัดสั่ง',
  })
  t.is((await readPageJson(chief, made)).notices[0].title, 'งานตามคำสั่งพิเศษ')
  t.is((await chief.client.post(`${made}/cancellation`, {reason: '', version: '1'})).status, 422)
  await postAndAssertAccepted(t, chief, `${made}/cancellation`, {reason: 'เรื่องไม่มีมูล', version: '1'})
  const page = await readPageJson(chief, made)
  t.is(page.badge.label, 'ยกเลิก')
  t.is(page.gate, null)
  t.is((await chief.client.post(`${made}/plan`, {scope: 'x', criteria: '', risks: '', version: '2'})).status, 409)
})

test('when a later plan version drops an item, its engagement remains and shows a warning', async (t) => {
  const {chief, governor, plan, agency, auditors, engagement} = await setUpOpenedEngagement(t)
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'ตัดงาน'})
  await postAndAssertAccepted(t, chief, `${plan}/items`, planItemInput({agency, auditors}, {what: 'ตรวจสอบยานพาหนะ'}))
  const draft = await readPageJson(chief, plan)
  await postAndAssertAccepted(t, chief, draft.items[0].removal.action, {version: '1'})
  const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, {
    outcome: 'approve',
    words: '',
    returnTo: '',
    version: '1',
  })
  t.regex((await chief.client.get(engagement)).text, /รายการนี้ไม่อยู่ในแผนฉบับปัจจุบันแล้ว/)
  t.regex((await chief.client.get(`${engagement}/notice/print`)).text, /<main.*รายการนี้ไม่อยู่ในแผนฉบับปัจจุบันแล้ว/s)
})

test('only the audit unit and the governor can read an engagement, and other roles get 404', async (t) => {
  const {staff, governor, engagement, id} = await setUpOpenedEngagement(t)
  t.is((await governor.client.get(engagement)).status, 200)
  t.is((await governor.client.post(`${engagement}/plan`, {scope: 'x', version: '1'})).status, 403)
  for (const [role, unit] of [
    ['hr-head', 'จังหวัดมุกดาหาร'],
    ['administrator', 'จังหวัดมุกดาหาร'],
    ['head-of-office', 'สำนักงานจังหวัดมุกดาหาร'],
    ['unit-head', 'สำนักงานคลังจังหวัดมุกดาหาร'],
    ['auditee-contact', 'สำนักงานคลังจังหวัดมุกดาหาร'],
  ] as const) {
    const {client} = await staff(role, role, {unitId: id(unit)})
    for (const path of [engagement, '/audit/engagements', `${engagement}/plan`])
      t.is((await client.get(path)).status, 404, `${role} ${path}`)
  }
})

test('the draft report form states the default response period from the rule, using the office-defined number of days', async (t) => {
  const {chief, engagement} = await setUpAuditInFieldwork(t, {today: '2027-01-15'})
  const form = `/audit/engagements/${(await engagement()).id}/draft-report`
  const proposed = async () => (await readPageJson(chief, form)).form.fields.responseDueOn
  t.like(await proposed(), {value: '', help: 'หากเว้นว่าง ระบบจะกำหนดให้ 30 วันนับจากวันที่ของหนังสือ สำนักงานปรับได้ในการตั้งค่า'})
  const own = {value: '45', from: '15/1/2570', to: '', reason: 'ตามกฎบัตร', version: '0'}
  await postAndAssertAccepted(t, chief, '/compliance/rules/comptroller-general/finding-responded/parameters/days', own)
  t.like(await proposed(), {value: '', help: 'หากเว้นว่าง ระบบจะกำหนดให้ 45 วันนับจากวันที่ของหนังสือ สำนักงานปรับได้ในการตั้งค่า'})
})

test('an audit’s objective can be edited and deleted', async (t) => {
  const {chief, engagement} = await setUpOpenedEngagement(t)
  const objectives = async () => (await readPageJson(chief, engagement)).objectives
  const [{edit}] = await objectives()
  await postAndAssertAccepted(t, chief, edit, {objective: 'พัสดุครบถ้วน', version: '1'})
  t.like(await objectives(), [{objective: 'พัสดุครบถ้วน'}])
  await postAndAssertAccepted(t, chief, edit.replace(/edit$/, 'removal'))
  t.deepEqual(await objectives(), [])
})

test('a consulting engagement shows the advice given', async (t) => {
  const {chief, agency} = await setUpOpenedEngagement(t)
  const engagement = await postAndAssertAccepted(t, chief, '/audit/engagements', {
    title: 'ให้คำปรึกษา',
    agencyId: agency,
    kind: 'consulting',
    specialReason: 'หน่วยงานขอ',
    personDays: '5',
  })
  await postAndAssertAccepted(t, chief, `${engagement}/answer`, {answer: 'ควรแยกผู้อนุมัติออก', version: '1'})
  t.regex(JSON.stringify((await readPageJson(chief, engagement)).advice), /ควรแยกผู้อนุมัติออก/)
})
