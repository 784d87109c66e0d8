import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import type {EngagementTable} from '#modules/audit/fieldwork/engagement/tables.ts'
import {extractFormErrors, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {setUpAuditInFieldwork} from '../../../../support/modules/audit/findings.ts'
import {auditMeetingInput, openTestEngagement} from '../../../../support/modules/audit/programmes.ts'
import {open, wrongFields} from '../../../../support/modules/audit/stage-forms.ts'

/** An audit whose fieldwork began on Tuesday, 10 November 2026. */
async function setUp(t: ExecutionContext, changes: {today?: string} & Partial<EngagementTable> = {}) {
  const office = await setUpAuditInFieldwork(t, {today: '2026-11-20', ...changes})
  const {deps, chief, auditor} = office
  const {id: engagementId} = await office.engagement()
  const [chiefId = '', auditorId = ''] = [chief, auditor].map(({caller}) => caller.actor.officialId ?? '')
  const made = () => ({id: newId(), recordedAt: deps.clock.now(), recordedByName: 'ผู้ทดสอบ', version: 1})
  const schedule = (officialId: string, fromDay: string, toDay: string, personDays: number) =>
    deps.db
      .insertInto('engagementSlot')
      .values({...made(), engagementId, officialId, fromDay, toDay, personDays})
      .execute()
  /** Maps each day (`MM-DD`) to the hours that the official has on it. */
  async function hoursOf(officialId: string) {
    const rows = await deps.db.selectFrom('workHours').selectAll().where('officialId', '=', officialId).execute()
    const hours: Record<string, number> = {}
    for (const {workedOn, minutes} of rows) hours[workedOn.slice(5)] = (hours[workedOn.slice(5)] ?? 0) + minutes / 60
    return hours
  }
  const path = `/audit/engagements/${engagementId}`
  const fields = {chiefDays: `days-${chiefId}`, auditorDays: `days-${auditorId}`}
  return {...office, ...fields, path, team: `${path}/hours/team`, chiefId, auditorId, made, schedule, hoursOf}
}

/** An audit that began on paper. Its fieldwork can end, because its only procedure was not needed. */
async function setUpWrapUp(t: ExecutionContext, changes: {today?: string} = {}) {
  const office = await setUp(t, {
    ...changes,
    state: 'planned',
    notifiedOn: null,
    programmeApprovedOn: null,
    startedOn: null,
  })
  const {deps, chief, path} = office
  const days = {notifiedOn: '2/11/2569', programmeApprovedOn: '6/11/2569', startedOn: '10/11/2569'}
  const typed = {leadId: office.chiefId, noticeLetter: 'มห 1', signer: 'หัวหน้าตรวจสอบ', procedures: 'ตรวจสัญญายืมเงิน'}
  t.is((await (await open(chief, `${path}/from-paper`)).upload({...days, ...typed}, 'scans')).status, 303)
  await deps.db.updateTable('auditProcedure').set({notDoneReason: 'ไม่มีเงินยืม'}).execute()
  await postAndAssertAccepted(t, chief, `${path}/meetings`, auditMeetingInput({heldOn: '10/11/2569'}))
  return {
    ...office,
    wrapUp: () => open(chief, `${path}/wrap-up`),
    meeting: {attendees: 'นายหนึ่ง', minutes: 'สรุปผล', issue: ''},
  }
}

const sum = (hours: Record<string, number>) => Object.values(hours).reduce((a, b) => a + b, 0)

test('ending fieldwork records the scheduled days that have no hours yet, and taking the step again does not double them', async (t) => {
  const {chief, auditor, path, wrapUp, meeting, schedule, hoursOf, ...it} = await setUpWrapUp(t)
  await schedule(it.chiefId, '2026-11-16', '2026-11-17', 2)
  await schedule(it.auditorId, '2026-11-10', '2026-11-13', 4)
  await postAndAssertAccepted(t, auditor, `${path}/hours`, {workedOn: '10/11/2569', hours: '10.5', what: 'นับเงิน'})
  const form = await wrapUp()
  t.like(form.shown, {[it.chiefDays]: '2', [it.auditorDays]: '2.5'})
  const wrong = await form.post({...meeting, attendees: '', [it.chiefDays]: '10', [it.auditorDays]: '1.2'})
  t.deepEqual(wrongFields(wrong).sort(), ['attendees', 'days', 'days'])
  t.is((await form.post({...meeting, [it.chiefDays]: ''})).status, 303)
  t.deepEqual(await hoursOf(it.chiefId), {})
  const hours = await hoursOf(it.auditorId)
  t.deepEqual([Object.keys(hours).sort(), hours['11-10'], sum(hours)], [['11-10', '11-11', '11-12', '11-13'], 10.5, 28])

  t.is((await (await open(chief, `${path}/mistake`)).post({reason: 'ปิดตรวจเร็วไป'})).status, 303)
  const again = await wrapUp()
  t.like(again.shown, {[it.chiefDays]: '', [it.auditorDays]: '2.5'})
  t.is((await again.post({issue: ''})).status, 303)
  t.deepEqual(await hoursOf(it.auditorId), hours)
})

test('a proposal that does not fit into the real fieldwork is reduced after a question, on the real dates', async (t) => {
  const {wrapUp, meeting, schedule, hoursOf, auditorId, auditorDays} = await setUpWrapUp(t, {today: '2027-01-15'})
  await schedule(auditorId, '2026-12-14', '2026-12-25', 10)
  const form = await wrapUp()
  t.is(form.shown[auditorDays], '10')
  t.deepEqual(wrongFields(await form.post({...meeting, endedOn: '9/11/2569'})), ['endedOn'])
  const typed = {...meeting, heldOn: '12/11/2569', endedOn: '12/11/2569'}
  t.regex((await form.post({...typed, confirmed: ''})).text, /ได้เพียง 3 คนวัน จากที่ระบุไว้ 10 คนวัน/)
  t.deepEqual(await hoursOf(auditorId), {})
  t.is((await form.post(typed)).status, 303)
  t.deepEqual(await hoursOf(auditorId), {'11-10': 7, '11-11': 7, '11-12': 7})
})

test('the chief auditor corrects old figures in one form, with a reason, and single entries stay', async (t) => {
  const ended = {today: '2027-03-15', state: 'draft-report', fieldworkEndedOn: '2026-11-20'} as const
  const {chief, auditor, path, team, hoursOf, ...it} = await setUp(t, ended)
  await postAndAssertAccepted(t, auditor, `${path}/hours`, {workedOn: '2/11/2569', hours: '2', what: 'วางแผน'})
  t.is((await readPageJson(chief, `${path}/hours`)).team, team)
  t.is((await readPageJson(auditor, `${path}/hours`)).team, null)
  const first = await open(chief, team)
  t.is((await auditor.client.post(team, {...first.shown, [it.auditorDays]: '8'})).status, 403)
  t.is((await first.post({[it.chiefDays]: '๓', [it.auditorDays]: '8'})).status, 303)
  t.is((await first.post({[it.chiefDays]: '4', reason: 'หน้าเก่า'})).status, 409)
  const second = await open(chief, team)
  t.like(second.shown, {[it.chiefDays]: '3', [it.auditorDays]: '8'})
  t.is((await second.post({reason: 'ไม่ได้แก้'})).status, 303, 'unchanged figures are accepted')
  const corrected = {[it.chiefDays]: '0', [it.auditorDays]: '4.5'}
  t.deepEqual(wrongFields(await second.post(corrected)), ['reason'])
  t.is((await second.post({...corrected, reason: 'นับวันผิด'})).status, 303)
  t.deepEqual(await hoursOf(it.chiefId), {})
  t.is(sum(await hoursOf(it.auditorId)), 2 + 4.5 * 7)
  t.regex((await chief.client.get(path)).text, /บันทึกคนวันที่ใช้จริง.*นับวันผิด/s)
})

test('the days avoid weekends, absences and the time after an auditor left the team', async (t) => {
  const {deps, chief, team, made, schedule, hoursOf, auditorId, auditorDays} = await setUp(t, {
    state: 'draft-report',
    fieldworkEndedOn: '2026-11-20',
  })
  await schedule(auditorId, '2026-11-10', '2026-11-20', 9)
  const absence = {officialId: auditorId, kind: 'training', fromDay: '2026-11-11', toDay: '2026-11-12'}
  await deps.db
    .insertInto('auditorLeave')
    .values({...made(), ...absence})
    .execute()
  await deps.db.updateTable('engagementMember').set({toDay: '2026-11-16'}).where('officialId', '=', auditorId).execute()
  const form = await open(chief, team)
  t.is(form.shown[auditorDays], '3')
  t.regex(extractFormErrors((await form.post({[auditorDays]: '9.5'})).text), /ไม่เกิน 3 คนวัน/)
  t.is((await form.post()).status, 303)
  t.deepEqual(await hoursOf(auditorId), {'11-10': 7, '11-13': 7, '11-16': 7})
})

test('an audit that spans 30 September gives each fiscal year its scheduled days that have no hours yet', async (t) => {
  const dates = {
    today: '2027-10-29',
    state: 'draft-report',
    startedOn: '2027-09-01',
    fieldworkEndedOn: '2027-10-29',
  } as const
  const {chief, auditor, path, team, schedule, hoursOf, auditorId} = await setUp(t, dates)
  await schedule(auditorId, '2027-09-23', '2027-10-08', 6)
  await postAndAssertAccepted(t, auditor, `${path}/hours`, {workedOn: '23/9/2570', hours: '14', what: 'นับเงิน'})
  t.is((await (await open(chief, team)).post()).status, 303)
  const byMonth = Object.groupBy(Object.entries(await hoursOf(auditorId)), ([day]) => day.slice(0, 2))
  t.deepEqual(
    [byMonth['09'], byMonth['10']].map((days = []) => sum(Object.fromEntries(days))),
    [21, 21],
  )
})

test('days that another audit has filled are used last, and never beyond 24 hours', async (t) => {
  const office = await setUp(t, {state: 'draft-report', fieldworkEndedOn: '2026-11-12'})
  const {deps, chief, unit, team, hoursOf, chiefId, chiefDays} = office
  const other = await openTestEngagement(deps, chief.caller, unit, (await office.engagement()).agencyId)
  for (const [workedOn, hours] of Object.entries({'10/11/2569': '24', '11/11/2569': '7'}))
    await postAndAssertAccepted(t, chief, `/audit/engagements/${other}/hours`, {workedOn, hours, what: 'งานอื่น'})
  const form = await open(chief, team)
  t.deepEqual(wrongFields(await form.post({[chiefDays]: '2.5'})), ['days'])
  t.is((await form.post({[chiefDays]: '1.5'})).status, 303)
  t.deepEqual(await hoursOf(chiefId), {'11-10': 24, '11-11': 10.5, '11-12': 7})
})

test('the team’s form waits for the end of an audit’s fieldwork, but is open during consulting', async (t) => {
  const {deps, chief, team, hoursOf, chiefId, chiefDays} = await setUp(t)
  t.is((await chief.client.get(team)).status, 409)
  await deps.db.updateTable('engagement').set({kind: 'consulting'}).execute()
  t.is((await (await open(chief, team)).post({[chiefDays]: '2'})).status, 303)
  t.is(sum(await hoursOf(chiefId)), 14)
})
