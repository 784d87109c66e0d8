import test from 'ava'
import type {Deps} from '#core'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  acceptScheduleInput,
  auditorRelativeInput,
  schedule2571Path,
  scheduleProposal2571Path,
  scheduleSlotInput,
  setUpUnscheduledAuditPlan,
  setUpUnscheduledEngagement,
} from '../../../../support/modules/audit/schedule.ts'

type Days = {officialId: string; fromDay: string; toDay: string; personDays: number}

const listed = (slots: Days[]) =>
  slots.map((each) => `${each.fromDay} ${each.toDay} ${each.personDays} ${each.officialId}`).sort()
const stored = async ({db}: Deps) => listed(await db.selectFrom('engagementSlot').selectAll().execute())
const peopleOf = ({additions}: {additions: Days[]}) => [...new Set(additions.map(({officialId}) => officialId))]
const ill = (officialId: string, fromDay: string, toDay: string) => ({
  officialId,
  kind: 'sick',
  fromDay,
  toDay,
  note: '',
})
const leaves = '/audit/schedule/leaves'
const november = {fromDay: '1/11/2570', toDay: '19/11/2570', personDays: '15'}

test('viewing a proposed schedule stores nothing, and accepting it saves the ticked items exactly as shown', async (t) => {
  const {deps, chief, auditor, governor} = await setUpUnscheduledAuditPlan(t, {items: 3, auditors: 2})
  const page = await readPageJson(chief, scheduleProposal2571Path)
  t.regex(page.items[0].about, /ความเสี่ยงสูง · กำหนดตามแผน พ\.ย\. ธ\.ค\./)
  const form = acceptScheduleInput(page)
  for (const {client} of [auditor, governor]) {
    t.is((await client.get(scheduleProposal2571Path)).status, 403)
    t.is((await client.post(scheduleProposal2571Path, form)).status, 403)
    t.like(await readPageJson({client}, schedule2571Path), {propose: null})
  }
  for (const items of [[], ['item.none']]) t.is((await chief.client.post(page.action, {...form, items})).status, 422)
  t.deepEqual(await stored(deps), [])
  t.is(await postAndAssertAccepted(t, chief, page.action, {...form, items: form.items.slice(1)}), schedule2571Path)
  t.deepEqual(await stored(deps), listed([...page.items[1].additions, ...page.items[2].additions]))
  t.deepEqual(acceptScheduleInput(await readPageJson(chief, scheduleProposal2571Path)).items, form.items.slice(0, 1))
  t.false((await readPageJson(auditor, schedule2571Path)).timeline.isMovable)
})

test('an outdated schedule proposal is rejected, and the current proposal is shown instead', async (t) => {
  const {deps, chief, head} = await setUpUnscheduledEngagement(t)
  const form = acceptScheduleInput(await readPageJson(chief, scheduleProposal2571Path))
  await postAndAssertAccepted(t, chief, leaves, ill(head, '1/11/2570', '2/11/2570'))
  const refused = await chief.client.post(scheduleProposal2571Path, form)
  t.is(refused.status, 409)
  t.true(refused.text.includes(acceptScheduleInput(await readPageJson(chief, scheduleProposal2571Path)).fingerprint))
  t.deepEqual(await stored(deps), [])
})

test('the proposal excludes auditors with a relative or a declared interest at the agency, even before the engagement exists', async (t) => {
  const {chief, auditor, agency} = await setUpUnscheduledAuditPlan(t, {items: 1, auditors: 2})
  const other = auditor.caller.actor.officialId
  await postAndAssertAccepted(
    t,
    chief,
    `/audit/auditors/${chief.caller.actor.officialId}/kin`,
    auditorRelativeInput(agency),
  )
  const [item] = (await readPageJson(chief, scheduleProposal2571Path)).items
  t.deepEqual(peopleOf(item), [other ?? ''])
  t.regex(item.reasons.join(), /ไม่จัดงานนี้ให้ นายหนึ่ง ใจดี: มีเหตุส่วนบุคคล/)
  await postAndAssertAccepted(t, auditor, `/integrity/interests/officials/${other}/new`, {
    party: 'ร้านใจดี',
    nature: 'contract',
    heldBy: 'spouse',
    agencyId: agency,
  })
  const {items, unfit} = await readPageJson(chief, scheduleProposal2571Path)
  t.deepEqual(items, [])
  t.is(unfit[0].missing, 30)
  t.regex(unfit[0].reasons.join(), /ไม่มีผู้ตรวจสอบที่เป็นอิสระ.*นายสอง ใจดี เนื่องจากอาจมีส่วนได้เสีย/)
  t.notRegex((await chief.client.get(scheduleProposal2571Path)).text, /ร้านใจดี|สมหญิง/)
})

test('the proposal schedules an audit after its auditor’s cooling-off period ends', async (t) => {
  const {deps, chief, other, agency} = await setUpUnscheduledEngagement(t)
  const posting = await deps.db
    .selectFrom('officialPosting')
    .selectAll()
    .where('officialId', '=', other)
    .executeTakeFirstOrThrow()
  await deps.db.updateTable('officialPosting').set({unitId: agency}).where('id', '=', posting.id).execute()
  await deps.db
    .insertInto('officialPosting')
    .values({...posting, id: `${posting.id.slice(0, -3)}ZZZ`, validFrom: '2026-11-16'})
    .execute()
  const page = await readPageJson(chief, scheduleProposal2571Path)
  t.like(page.items[0].additions, [{fromDay: '2027-11-16'}, {fromDay: '2027-11-16'}])
  await postAndAssertAccepted(t, chief, page.action, acceptScheduleInput(page))
})

test('the proposed schedule never assigns one auditor to both a consulting engagement and an audit of the same agency', async (t) => {
  const {chief} = await setUpUnscheduledAuditPlan(t, {items: 2, auditors: 3}, (at, agencyId) => ({
    agencyId,
    kind: at ? 'consulting' : 'financial',
  }))
  const page = await readPageJson(chief, scheduleProposal2571Path)
  t.false(peopleOf(page.items[1]).some((id) => peopleOf(page.items[0]).includes(id)))
  await postAndAssertAccepted(t, chief, page.action, acceptScheduleInput(page))
})

test('rescheduling an audit after sick leave keeps the days already worked and replaces the missed days, even if the leave is entered afterwards', async (t) => {
  const {deps, chief, head, other, place} = await setUpUnscheduledEngagement(t)
  for (const id of [head, other]) await place(id, november)
  deps.clock.today = () => '2027-11-10'
  await postAndAssertAccepted(t, chief, leaves, ill(other, '9/11/2570', '12/11/2570'))
  t.deepEqual((await readPageJson(chief, scheduleProposal2571Path)).items, [], 'nothing moves unasked')
  const page = await readPageJson(chief, (await readPageJson(chief, schedule2571Path)).mend.href)
  t.deepEqual(
    acceptScheduleInput(await readPageJson(chief, `${scheduleProposal2571Path}&from=1/10/2570`)),
    acceptScheduleInput(page),
  )
  await postAndAssertAccepted(t, chief, page.action, acceptScheduleInput(page))
  t.deepEqual(
    await stored(deps),
    [`2027-11-01 2027-11-09 6 ${other}`, `2027-11-01 2027-11-23 17 ${head}`, `2027-11-15 2027-11-23 7 ${other}`].sort(),
  )
  t.is((await readPageJson(chief, schedule2571Path)).mend, null)
})

for (const cause of ['is barred', 'has left'])
  test(`when an auditor ${cause}, the proposal ends their current slot and assigns the remaining days to another auditor`, async (t) => {
    const {deps, chief, auditor, head, other, place, agency} = await setUpUnscheduledEngagement(t)
    for (const id of [head, other]) await place(id, november)
    deps.clock.today = () => '2027-11-10'
    if (cause === 'is barred')
      await postAndAssertAccepted(t, auditor, `/audit/auditors/${other}/kin`, auditorRelativeInput(agency))
    else await deps.db.updateTable('official').set({unitId: agency}).where('id', '=', other).execute()
    const page = await readPageJson(chief, `${scheduleProposal2571Path}&from=10/11/2570`)
    const longer = {...november, officialId: other, toDay: '22/11/2570', version: '1'}
    t.is((await chief.client.post(`/audit/schedule/slots/${page.items[0].cuts[0].id}`, longer)).status, 422)
    await postAndAssertAccepted(t, chief, page.action, acceptScheduleInput(page))
    t.deepEqual(await stored(deps), [`2027-11-01 2027-11-09 7 ${other}`, `2027-11-01 2027-12-01 23 ${head}`])
  })

test('a proposed schedule moves planned audits to make room for a specially ordered audit, which cannot be accepted without those moves', async (t) => {
  const {deps, chief, head, other, place, special} = await setUpUnscheduledEngagement(t)
  for (const id of [head, other]) await place(id, november)
  deps.clock.today = () => '2027-11-01'
  const ordered = await special('ตรวจสอบกรณีร้องเรียน')
  const page = await readPageJson(chief, (await readPageJson(chief, schedule2571Path)).mend.href)
  t.like(page.items[0], {what: ordered, additions: [{fromDay: '2027-11-01', toDay: '2027-11-05'}]})
  t.regex(page.items[1].reasons[0], /เลื่อนเพื่อจัดเวลาให้งานตามคำสั่ง “ตรวจสอบกรณีร้องเรียน”/)
  const alone = await chief.client.post(page.action, {...acceptScheduleInput(page), items: ordered})
  t.regex(extractFormErrors(alone.text), /โปรดเลือกทั้งสองงาน/)
  await postAndAssertAccepted(t, chief, page.action, acceptScheduleInput(page))
  t.like(await readPageJson(chief, schedule2571Path), {unplaced: {length: 0}, mend: null})
})

test('the proposal explains why an audit cannot be scheduled, and reports an invalid start date at its field', async (t) => {
  const {chief} = await setUpUnscheduledEngagement(t)
  const from = (day: string) => readPageJson(chief, `${scheduleProposal2571Path}&from=${day}`)
  const late = await from('27/12/2570')
  t.is(late.items[0].personDays + late.unfit[0].missing, 30)
  t.regex(late.unfit[0].reasons[0], /ไม่มีวันว่างเหลือ/)
  t.regex((await from('1/1/2571')).unfit[0].reasons[0], /ไม่มีวันทำการเหลือ/)
  for (const day of ['31/2/2571', '1/10/2571'])
    t.like((await from(day)).anew.form, {fields: {from: {value: day}}, errors: {length: 1}})
  for (const year of ['2401', '2699'])
    t.is((await chief.client.get(`/audit/schedule/proposal?year=${year}`)).status, 200)
})

test('the scheduling form finds the first dates on which the whole team is free, and schedules all members in one submission', async (t) => {
  const {deps, chief, head, other, what} = await setUpUnscheduledEngagement(t)
  await postAndAssertAccepted(t, chief, leaves, ill(head, '2/11/2570', '2/11/2570'))
  await postAndAssertAccepted(t, chief, leaves, ill(other, '8/11/2570', '9/11/2570'))
  const find = (query: string) => readPageJson(chief, `/audit/schedule/slots/new?find=yes&what=${what}&${query}`)
  t.like((await find('personDays=9')).form.fields, {fromDay: {value: '10/11/2570'}, toDay: {value: '16/11/2570'}})
  t.is((await find(`personDays=9&officialId=${head}`)).form.fields.fromDay.value, '3/11/2570')
  for (const query of [
    'personDays=x',
    'fromDay=x',
    'fromDay=9999-12-31',
    'officialId=x',
    `personDays=400&officialId=${head}`,
  ])
    t.is((await find(query)).find.found.tone, 'attention')
  const post = (more: object) =>
    chief.client.post('/audit/schedule/slots', scheduleSlotInput(what, '', {officialId: [head, other], ...more}))
  t.regex(extractFormErrors((await post({})).text), /ไม่อยู่.*นายหนึ่ง.*ไม่อยู่.*นายสอง/)
  t.regex(extractFormErrors((await post({personDays: '1'})).text), /อย่างน้อย 2 คนวัน/)
  t.regex(extractFormErrors((await post({officialId: []})).text), /ผู้ตรวจสอบ/)
  await post({fromDay: '10/11/2570', toDay: '16/11/2570', personDays: '9'})
  t.deepEqual(await stored(deps), [`2027-11-10 2027-11-16 4 ${other}`, `2027-11-10 2027-11-16 5 ${head}`])
  const {timeline} = await readPageJson(chief, `${schedule2571Path}&by=agency&month=2027-11`)
  t.like(timeline, {
    columns: {length: 30},
    rows: [{name: 'สำนักงานคลังจังหวัดมุกดาหาร', groups: [{bars: [{x: 30, width: 23.33}]}]}],
  })
  t.regex(timeline.rows[0].groups[0].bars[0].detail, /9 คนวัน/)
})

test('audits of different agencies that share a title are named with their agency on the chart', async (t) => {
  const {chief} = await setUpUnscheduledAuditPlan(t, {items: 3, auditors: 2}, (at) => ({
    what: at === 0 ? 'ตรวจสอบพัสดุ' : 'ตรวจสอบการเงิน',
  }))
  const {rows} = (await readPageJson(chief, scheduleProposal2571Path)).timeline
  const names: string[] = rows[0].groups.map(({name}: {name: string}) => name)
  t.is(new Set(names).size, 3)
  t.deepEqual(names.map((name) => name.replace(/ · .+/, ' · agency')).toSorted(), [
    'ตรวจสอบการเงิน · agency',
    'ตรวจสอบการเงิน · agency',
    'ตรวจสอบพัสดุ',
  ])
})
