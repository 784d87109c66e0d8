import test from 'ava'
import {countQueries} from '../../../../support/databases/queries.ts'
import {setUpAuditOffice} from '../../../../support/modules/audit/audit-office.ts'
import {
  extractFormErrors,
  planItemInput,
  postAndAssertAccepted,
  readPageJson,
} from '../../../../support/modules/audit/audit-plans.ts'
import {
  readScheduleSlots,
  schedule2571Path,
  scheduleSlotInput,
  setUpUnscheduledEngagement,
} from '../../../../support/modules/audit/schedule.ts'
import {insertTestOfficial} from '../../../../support/modules/personnel/officials.ts'
import {listTodayLabels} from '../../../../support/services/tasks.ts'

test('scheduling an audit shows its person-days in the auditor’s months, and makes the first auditor the team lead', async (t) => {
  const {chief, head, other, place, engagement, governor} = await setUpUnscheduledEngagement(t)
  t.is(await place(head, {fromDay: '16/11/2570', toDay: '15/12/2570', personDays: '20'}), schedule2571Path)
  const page = await readPageJson(governor, schedule2571Path)
  const row = page.items.find(({id}: {id: string}) => id === head)
  t.deepEqual(
    row.months.map(({taken}: {taken: number}) => taken).slice(0, 4),
    [0, 11, 9, 0],
    'by working days: the holidays of December count none',
  )
  t.is(row.months[1].slots[0].href, engagement)
  t.is(row.taken, 20)
  t.is(page.place, null, 'the governor reads and places nothing')
  t.is(page.unplaced[0].left, 10)
  await place(other, {personDays: '10'})
  t.deepEqual((await readPageJson(chief, schedule2571Path)).unplaced, [])
  const html = (await chief.client.get(page.timeline.table)).text
  t.regex(html, /<a class="slot-title" href="[^"]+">ตรวจสอบโครงการปรับปรุงถนน/)
  t.regex(html, /ว่าง 11 จาก 22 วัน/)
  t.regex(html, /5 ธ\.ค\.|6 ธ\.ค\./, 'holidays are told')
  t.is((await chief.client.get(`${schedule2571Path.replace('?', '/print?')}`)).status, 200)
  const file = await readPageJson(chief, engagement)
  t.is(file.objectives.length, 1)
})

test('scheduling a plan item opens its engagement', async (t) => {
  const {chief, head, plan, agency, auditors, governor} = await setUpUnscheduledEngagement(t)
  await postAndAssertAccepted(t, chief, `${plan}/editions`, {reason: 'เพิ่มงาน'})
  await postAndAssertAccepted(
    t,
    chief,
    `${plan}/items`,
    planItemInput({agency, auditors}, {what: 'ตรวจสอบยานพาหนะ', months: ['1']}),
  )
  const paper = await postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  await postAndAssertAccepted(t, governor, `${paper}/signature`, {
    outcome: 'approve',
    words: '',
    returnTo: '',
    version: '1',
  })
  const {unplaced} = await readPageJson(chief, schedule2571Path)
  const {place} = unplaced.find(({title}: {title: string}) => title === 'ตรวจสอบยานพาหนะ')
  const {form} = await readPageJson(chief, place)
  t.is(form.fields.fromDay.value, '1/1/2571', 'the days are those of the plan')
  t.is(form.fields.personDays.value, '30')
  const what = form.fields.what.value
  t.regex(what, /^item\./)
  const days = {fromDay: '3/1/2571', toDay: '31/1/2571'}
  await postAndAssertAccepted(t, chief, '/audit/schedule/slots', scheduleSlotInput(what, head, days))
  t.is((await readScheduleSlots(chief)).length, 1)
  const later = {fromDay: '1/2/2571', toDay: '29/2/2571', accept: 'outsideMonths', reason: 'เพิ่มวัน'}
  t.is(
    (await chief.client.post('/audit/schedule/slots', scheduleSlotInput(what, head, later))).status,
    409,
    'it is open now',
  )
})

test('a slot’s validation errors are shown at their fields', async (t) => {
  const {chief, deps, id, head, what, place} = await setUpUnscheduledEngagement(t)
  const post = (more: Record<string, string | string[]>, officialId = head) =>
    chief.client.post('/audit/schedule/slots', scheduleSlotInput(what, officialId, more))
  const empty = await post({fromDay: '', toDay: 'พรุ่งนี้', personDays: '0'})
  t.is(empty.status, 422)
  for (const field of ['fromDay', 'toDay', 'personDays']) t.regex(empty.text, new RegExp(`href="#f-${field}"`))
  t.regex(extractFormErrors((await post({toDay: '1/11/2570'})).text), /ถึงวันที่/)
  t.regex(extractFormErrors((await post({toDay: '4/11/2570'})).text), /ช่วงนี้มีเพียง 3 วัน/)
  t.regex(extractFormErrors((await post({fromDay: '1/9/2570'})).text), /เริ่มวันที่ 1 ต\.ค\. 2570/)
  t.regex(extractFormErrors((await post({toDay: '1/10/2572'})).text), /จัดเวลาตรวจได้ไม่เกินวันที่ 30 ก\.ย\. 2572/)
  const stranger = await insertTestOfficial(deps, id('สำนักงานจังหวัดมุกดาหาร'), {firstName: 'สาม'})
  t.regex(extractFormErrors((await post({}, stranger)).text), /ไม่ได้เป็นผู้ตรวจสอบ/)
  await place(head)
  t.regex(extractFormErrors((await post({fromDay: '30/11/2570', toDay: '30/12/2570'})).text), /มีกำหนดปฏิบัติงานนี้อยู่แล้ว/)
})

test('an auditor who worked at the agency cannot be scheduled until the one-year cooling-off period has ended', async (t) => {
  const {chief, deps, unit, what, id} = await setUpUnscheduledEngagement(t)
  const late = await insertTestOfficial(deps, id('สำนักงานคลังจังหวัดมุกดาหาร'), {firstName: 'สี่'})
  const posting = await deps.db
    .selectFrom('officialPosting')
    .selectAll()
    .where('officialId', '=', late)
    .executeTakeFirstOrThrow()
  await deps.db
    .insertInto('officialPosting')
    .values({...posting, id: `${posting.id.slice(0, -3)}ZZZ`, unitId: unit, validFrom: '2027-03-01'})
    .execute()
  await deps.db.updateTable('official').set({unitId: unit}).where('id', '=', late).execute()
  const refused = await chief.client.post('/audit/schedule/slots', scheduleSlotInput(what, late))
  t.is(refused.status, 422)
  t.regex(extractFormErrors(refused.text), /ยังมอบหมายผู้ตรวจสอบคนนี้ไม่ได้จนถึงวันที่ 28 ก\.พ\. 2571/)
  t.is((await readScheduleSlots(chief)).length, 0, 'nothing stays of it')
  const after = {fromDay: '1/3/2571', toDay: '31/3/2571', accept: 'outsideMonths', reason: 'รอครบหนึ่งปี'}
  t.is((await chief.client.post('/audit/schedule/slots', scheduleSlotInput(what, late, after))).status, 303)
})

test('leave, another engagement, excess days and unplanned months each cause a warning, which can be overridden with a reason', async (t) => {
  const {chief, auditor, head, place, special, what} = await setUpUnscheduledEngagement(t)
  const leave = {officialId: head, kind: 'vacation', fromDay: '8/11/2570', toDay: '9/11/2570', note: ''}
  await postAndAssertAccepted(t, chief, '/audit/schedule/leaves', leave)
  const both = await special('ตรวจสอบกรณีร้องเรียน')
  await place(head, {fromDay: '22/11/2570', personDays: '5'})
  const days = {fromDay: '1/11/2570', toDay: '30/11/2570', personDays: '30'}
  const post = (more: Record<string, string | string[]>) =>
    chief.client.post('/audit/schedule/slots', scheduleSlotInput(both, head, {...days, ...more}))
  const warned = await post({})
  t.is(warned.status, 422)
  const text = extractFormErrors(warned.text)
  for (const each of [/ไม่อยู่ปฏิบัติงานตั้งแต่ 8 พ\.ย\./, /มีงาน “ตรวจสอบ/, /มีวันทำการเพียง 22 วัน/, /เดือน พ\.ย\. เหลือวันทำการ/])
    t.regex(text, each)
  const accept = ['leave', 'engagement', 'tooManyDays', 'capacity']
  t.is((await post({accept: ['leave'], reason: 'เร่งด่วน'})).status, 422, 'each is to be accepted')
  t.regex(extractFormErrors((await post({accept})).text), /เหตุผลที่ยืนยันช่วงเวลานี้/)
  t.is((await post({accept, reason: 'ผู้ว่าราชการจังหวัดเร่ง'})).status, 303)
  const shown = await readScheduleSlots(chief)
  const placed = shown.find(({title}) => title === 'ตรวจสอบกรณีร้องเรียน')
  const facts = (await readPageJson(auditor, `/audit/schedule/slots/${placed?.id}`)).facts
  t.is((await chief.client.get(`/audit/schedule/slots/${placed?.id}`)).status, 200)
  t.is(facts.at(-1).value, 'ผู้ว่าราชการจังหวัดเร่ง')
  const outside = await chief.client.post(
    '/audit/schedule/slots',
    scheduleSlotInput(what, head, {fromDay: '1/2/2571', toDay: '28/2/2571'}),
  )
  t.regex(extractFormErrors(outside.text), /แผนที่อนุมัติไม่ได้กำหนดให้ตรวจในเดือน ก\.พ\./)
})

test('a slot can be moved, reassigned, split and removed, and a stale edit gets a conflict', async (t) => {
  const {chief, auditor, head, other, place} = await setUpUnscheduledEngagement(t)
  await place(head)
  const [slot] = await readScheduleSlots(chief)
  const path = `/audit/schedule/slots/${slot?.id}`
  const typed = {officialId: other, fromDay: '1/12/2570', toDay: '30/12/2570', personDays: '15', reason: ''}
  t.is((await auditor.client.post(path, {...typed, version: '1'})).status, 403)
  await postAndAssertAccepted(t, chief, path, {...typed, version: '1'})
  const [moved] = await readScheduleSlots(chief)
  t.is(moved?.row.id, other)
  const late = await chief.client.post(path, {...typed, personDays: '12', version: '1'})
  t.is(late.status, 409)
  t.regex(late.text, /คนวัน: 15/, 'what stands there is told beside what was typed')
  t.regex(late.text, /value="12"/)
  const wrong = await chief.client.post(`${path}/split`, {onDay: '1/12/2570', version: '2'})
  t.regex(extractFormErrors(wrong.text), /โปรดระบุวันที่ซึ่งอยู่หลังวันที่ 1 ธ\.ค\. 2570/)
  await postAndAssertAccepted(t, chief, `${path}/split`, {onDay: '16/12/2570', version: '2'})
  t.deepEqual((await readScheduleSlots(chief)).map(({days}) => days).sort(), ['7 คนวัน', '8 คนวัน'])
  await postAndAssertAccepted(t, chief, `${path}/removal`, {version: '3'})
  t.is((await readScheduleSlots(chief)).length, 1)
  t.is((await chief.client.get(path)).status, 404)
})

test('auditors record their own leave and the chief auditor anyone’s; leave can be edited and removed, but cannot overlap', async (t) => {
  const {chief, auditor, governor, head, other} = await setUpUnscheduledEngagement(t)
  const leave = (officialId: string, more = {}) => ({
    officialId,
    kind: 'sick',
    fromDay: '1/11/2570',
    toDay: '5/11/2570',
    note: '',
    ...more,
  })
  const list = '/audit/schedule/leaves'
  t.is((await auditor.client.post(list, leave(head))).status, 403)
  t.is((await governor.client.post(list, leave(head))).status, 403)
  t.is(await postAndAssertAccepted(t, auditor, list, leave(other)), schedule2571Path)
  await postAndAssertAccepted(t, chief, list, leave(head, {kind: 'training'}))
  const twice = await auditor.client.post(list, leave(other, {fromDay: '5/11/2570', toDay: '6/11/2570'}))
  t.regex(extractFormErrors(twice.text), /มีบันทึกอยู่แล้วว่าผู้ตรวจสอบคนนี้ไม่อยู่/)
  const page = await readPageJson(auditor, schedule2571Path)
  const [mine] = page.leaves.filter(({edit}: {edit: string | null}) => edit !== null)
  t.is(page.leaves.length, 2)
  t.is((await chief.client.get(mine.edit)).status, 200)
  await postAndAssertAccepted(t, auditor, mine.edit.replace('/edit', ''), {
    kind: 'sick',
    fromDay: '1/11/2570',
    toDay: '3/11/2570',
    note: '',
    version: '1',
  })
  t.is((await auditor.client.post(mine.removal.action, {version: '1'})).status, 409)
  await postAndAssertAccepted(t, auditor, mine.removal.action, {version: '2'})
  t.is((await readPageJson(auditor, schedule2571Path)).leaves.length, 1)
  const own = page.items.find(({id}: {id: string}) => id === other).months[1]
  t.deepEqual([own.working, own.away, own.left], [22, 5, 17])
})

test('the comparison page shows each quarter’s planned items and person-days beside the audits started and days worked', async (t) => {
  const {chief, deps, head, engagement, unit} = await setUpUnscheduledEngagement(t)
  const id = engagement.split('/').at(-1) ?? ''
  await deps.db.updateTable('engagement').set({startedOn: '2027-11-02'}).where('id', '=', id).execute()
  const hours = {
    engagementId: id,
    unitId: unit,
    officialId: head,
    what: 'ตรวจเอกสาร',
    recordedAt: '',
    recordedByName: '',
  }
  await deps.db
    .insertInto('workHours')
    .values({id: id.replace(/.$/, 'Z'), ...hours, workedOn: '2028-01-05', minutes: 420})
    .execute()
  const page = await readPageJson(chief, '/audit/schedule/comparison?year=2571')
  const [first, second] = page.items
  t.like(first, {plannedItems: 1, plannedDays: 30, started: 1, finished: 0, days: 0})
  t.like(second, {plannedItems: 0, plannedDays: 0, started: 0, days: 1, hours: 7})
  t.like(page.sum, {plannedItems: 1, plannedDays: 30, days: 1})
  t.regex((await chief.client.get('/audit/schedule/comparison?year=2571')).text, /<svg class="bars"/)
})

test('the home page lists an audit that should already have started, but not before its first day', async (t) => {
  const {deps, auditor, head, other, place} = await setUpUnscheduledEngagement(t)
  await place(head)
  await place(other)
  const day = async (today: string) => {
    deps.clock.today = () => today
    return listTodayLabels(auditor.client)
  }
  const late = 'เริ่มงานตรวจสอบตามตาราง'
  t.false((await day('2027-10-25')).includes(late))
  t.true((await day('2027-11-02')).includes(late))
})

test('the schedule warns about a year without a holiday table', async (t) => {
  const {chief} = await setUpUnscheduledEngagement(t)
  const page = await readPageJson(chief, '/audit/schedule?year=2599')
  t.regex(page.notices[0].title, /ยังไม่มีตารางวันหยุดราชการปี พ\.ศ\. 2598, 2599/)
})

test('the audit schedule is hidden from everyone except the audit unit and the governor', async (t) => {
  const {staff, head, place, id, chief} = await setUpUnscheduledEngagement(t)
  await place(head)
  const [slot] = await readScheduleSlots(chief)
  for (const [role, unit] of [
    ['hr-head', 'จังหวัดมุกดาหาร'],
    ['head-of-office', 'สำนักงานจังหวัดมุกดาหาร'],
    ['unit-head', 'สำนักงานคลังจังหวัดมุกดาหาร'],
  ] as const) {
    const {client} = await staff(role, role, {unitId: id(unit)})
    for (const path of [
      '/audit/schedule',
      '/audit/schedule/comparison',
      '/audit/schedule/print',
      `/audit/schedule/slots/${slot?.id}`,
    ])
      t.is((await client.get(path)).status, 404, `${role} ${path}`)
    t.is((await client.get('/audit/schedule/slots/new')).status, 403)
  }
})

test('the number of queries for a year’s schedule does not grow with the number of slots', async (t) => {
  const {deps, chief, head, other, place, special} = await setUpUnscheduledEngagement(t)
  await place(head)
  await chief.client.get(schedule2571Path)
  const queries = countQueries(deps)
  await chief.client.get(schedule2571Path)
  const few = queries.count()
  const more = {personDays: '1', accept: ['engagement', 'capacity', 'outsideMonths'], reason: 'ทำพร้อมกัน'}
  for (const name of ['ก', 'ข', 'ค']) {
    const what = await special(`ตรวจสอบ${name}`)
    for (const who of [head, other])
      await postAndAssertAccepted(t, chief, '/audit/schedule/slots', scheduleSlotInput(what, who, more))
  }
  await chief.client.get(schedule2571Path)
  queries.reset()
  await chief.client.get(schedule2571Path)
  t.is(queries.count(), few)
  t.true(few <= 14, String(few))
})

test('a year without audits is shown as empty, not as fully scheduled', async (t) => {
  const {chief} = await setUpAuditOffice(t)
  t.regex((await chief.client.get('/audit/schedule')).text, /ปีนี้ยังไม่มีงานให้จัดเวลา/)
})
