import test, {type ExecutionContext} from 'ava'
import {loadAuditCalendarEntries} from '#modules/audit/calendar.ts'
import {loadImpairmentRecords} from '#modules/audit/fieldwork/team/impairment.store.ts'
import {listRemainingAuditorSlots} from '#modules/audit/handover/handover.store.ts'
import {slotWarningKinds} from '#modules/audit/planning/schedule/slot.ts'
import {buildTaskQueue, collectTasks} from '#services/tasks'
import type {TestPersonWithClient} from '../../../../support/modules/audit/audit-office.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {procedureInput} from '../../../../support/modules/audit/programmes.ts'
import {
  readScheduleSlots,
  scheduleSlotInput,
  setUpUnscheduledEngagement,
} from '../../../../support/modules/audit/schedule.ts'

const accepted = {accept: [...slotWarningKinds], reason: 'เลื่อนกำหนด'}
const november = {fromDay: '1/11/2570', toDay: '12/11/2570', personDays: '10'}
const february = {fromDay: '14/2/2571', toDay: '25/2/2571', personDays: '10', ...accepted}

/** Sets up an audit for which the chief, who leads it, and an auditor are scheduled from 1 to 12 November 2027. */
async function setUpNovemberAudit(t: ExecutionContext) {
  const office = await setUpUnscheduledEngagement(t)
  const {deps, chief, head, other, place, engagement, what} = office
  for (const id of [head, other]) await place(id, november)
  const engagementId = idFromPath(engagement)
  const setToday = (today: string) => {
    deps.clock.today = () => today
  }
  /** Lists the dates of the audit's rows on Today. */
  const startDates = async ({caller}: TestPersonWithClient) =>
    buildTaskQueue(await collectTasks(deps, caller), deps.clock.today())
      .filter(({href, form, dueOn}) => dueOn && [href, form].includes(engagement))
      .map(({dueOn}) => dueOn)
  const lastSlot = (officialId: string) =>
    deps.db
      .selectFrom('engagementSlot')
      .selectAll()
      .where('officialId', '=', officialId)
      .orderBy('fromDay', 'desc')
      .executeTakeFirstOrThrow()
  async function move(officialId: string, days: Record<string, string | string[]>) {
    const {id, version} = await lastSlot(officialId)
    const input = scheduleSlotInput(what, officialId, {...accepted, ...days, version: String(version)})
    await postAndAssertAccepted(t, chief, `/audit/schedule/slots/${id}`, input)
  }
  const scheduledDays = async () =>
    (await readPageJson(chief, '/audit/schedule?year=2571')).items.reduce(
      (sum: number, {taken}: {taken: number}) => sum + taken,
      0,
    )
  const start = (startedOn: string) =>
    writeFixtureInTransaction(deps, (db) =>
      db.updateTable('engagement').set({startedOn, state: 'fieldwork'}).where('id', '=', engagementId).execute(),
    )
  return {...office, engagementId, setToday, startDates, lastSlot, move, scheduledDays, start}
}

test('the missed days of an audit count nowhere once it is scheduled again', async (t) => {
  const office = await setUpNovemberAudit(t)
  const {deps, chief, auditor, head, other, place, engagement, engagementId, startDates} = office
  office.setToday('2027-12-21')
  t.deepEqual([await startDates(chief), await startDates(auditor)], [['2027-11-01'], ['2027-11-01']])
  for (const id of [head, other]) await place(id, february)

  t.deepEqual([await startDates(chief), await startDates(auditor)], [['2028-02-14'], []])
  t.is(await office.scheduledDays(), 20)
  for (const path of [`${engagement}/plan/print`, `${engagement}/notice/print`, `${engagement}/preparation`]) {
    const {text} = await chief.client.get(path)
    t.regex(text, /14 (ก\.พ\.|กุมภาพันธ์)/, path)
    t.notRegex(text, /12 (พ\.ย\.|พฤศจิกายน)/, path)
  }
  const entries = await loadAuditCalendarEntries(deps, auditor.caller, {from: '2027-10-01', to: '2028-09-30'})
  t.like(entries, [{day: '2028-02-14'}, undefined])
  t.like(await listRemainingAuditorSlots(deps.db, other, '2027-11-01'), [{fromDay: '2028-02-14'}, undefined])
  const row = await deps.db
    .selectFrom('engagement')
    .selectAll()
    .where('id', '=', engagementId)
    .executeTakeFirstOrThrow()
  t.is((await loadImpairmentRecords(deps.db, [row], [other], '2027-12-21'))(row).firstSlot, '2028-02-14')
})

test('missed days count again if the new days are removed, or if the start of fieldwork shows that they were used', async (t) => {
  const {chief, head, place, setToday, startDates, lastSlot, scheduledDays, start} = await setUpNovemberAudit(t)
  setToday('2027-12-21')
  await place(head, february)
  t.is(await scheduledDays(), 10)
  await postAndAssertAccepted(t, chief, `/audit/schedule/slots/${(await lastSlot(head)).id}/removal`, {version: '1'})
  t.deepEqual(await startDates(chief), ['2027-11-01'])
  await place(head, february)
  await start('2027-11-01')
  t.is(await scheduledDays(), 30)
})

test('a second round that was planned in advance does not hide a late start, but moving it does', async (t) => {
  const {chief, head, place, setToday, startDates, move} = await setUpNovemberAudit(t)
  await place(head, february)
  setToday('2027-12-21')
  t.deepEqual(await startDates(chief), ['2027-11-01'])
  await move(head, {...february, fromDay: '7/2/2571'})
  t.deepEqual(await startDates(chief), ['2028-02-07'])
})

test('new days are not merged with the missed days just before them, and days with recorded hours still count', async (t) => {
  const {chief, auditor, head, place, engagement, setToday, scheduledDays} = await setUpNovemberAudit(t)
  setToday('2027-11-15')
  await postAndAssertAccepted(t, auditor, `${engagement}/hours`, {workedOn: '2/11/2570', hours: '3', what: 'สอบทาน'})
  await place(head, {fromDay: '15/11/2570', toDay: '19/11/2570', personDays: '5'})
  t.is((await readScheduleSlots(chief)).length, 2)
  t.is(await scheduledDays(), 15)
})

test('a late start is one row for an auditor who leads one late audit and works on another', async (t) => {
  const {auditor, other, place, special, setToday, deps, engagement} = await setUpNovemberAudit(t)
  const led = await special('งานที่เป็นหัวหน้าคณะ')
  await place(other, {what: led, fromDay: '15/11/2570', toDay: '19/11/2570', personDays: '5'})
  setToday('2027-11-22')
  const rows = buildTaskQueue(await collectTasks(deps, auditor.caller), '2027-11-22')
  const count = (id: string) => rows.filter(({href, form = href}) => form.includes(id)).length
  t.deepEqual([count(idFromPath(engagement)), count(led.replace('engagement.', ''))], [1, 1])
})

test('derived due dates move with the schedule, but typed dates and dates missed during fieldwork stay', async (t) => {
  const {deps, chief, head, other, engagement, move, setToday, start} = await setUpNovemberAudit(t)
  const programme = `${engagement}/programme`
  for (const what of 'กขค') await postAndAssertAccepted(t, chief, '/audit/procedures', procedureInput({what}))
  const ids = (await readPageJson(chief, '/audit/procedures')).items.map(({id}: {id: string}) => id)
  await postAndAssertAccepted(t, chief, `${programme}/library`, {ids})
  await postAndAssertAccepted(t, chief, `${programme}/procedures`, procedureInput({what: 'ง', dueOn: '12/11/2570'}))
  const rows = () => deps.db.selectFrom('auditProcedure').selectAll().orderBy('position').execute()
  const dueDates = async () => (await rows()).map(({dueOn}) => dueOn?.slice(5))
  async function edit(at: number, dueOn: string) {
    const {id, what, version} = (await rows())[at]!
    const input = procedureInput({what, dueOn, officialId: other, version: String(version)})
    await postAndAssertAccepted(t, chief, `${programme}/procedures/${id}/edit`, input)
  }
  async function moveTeam(fromDay: string, toDay: string) {
    for (const id of [head, other]) await move(id, {fromDay, toDay, personDays: '1'})
  }
  t.deepEqual(await dueDates(), ['11-04', '11-09', '11-12', '11-12'])
  await edit(0, '4/11/2570')
  await edit(1, '10/11/2570')

  await moveTeam('1/11/2570', '1/11/2570')
  t.deepEqual(await dueDates(), ['11-01', '11-10', '11-01', '11-12'])
  await moveTeam('15/11/2570', '26/11/2570')
  t.deepEqual(await dueDates(), ['11-18', '11-10', '11-26', '11-12'])

  setToday('2027-11-22')
  await start('2027-11-15')
  await moveTeam('15/11/2570', '30/11/2570')
  t.deepEqual(await dueDates(), ['11-18', '11-10', '11-30', '11-12'])
})
