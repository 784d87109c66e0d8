import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {loadHalfYearLeave} from '#modules/personnel'
import {testRecordedByColumns} from '../../../support/modules/compliance/rule-subjects.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'

const winter = {from: '2026-10-01', to: '2027-03-31'}
const summer = {from: '2027-04-01', to: '2027-09-30'}
const unknown = {leaveDays: null, leaveTimes: null, lateTimes: null, unexcusedDays: null, daysAway: 0}

async function office(t: ExecutionContext) {
  const {deps, id, treasury, named} = await setUpOfficeForLeaveTests(t)
  const held = async (half = winter, who = {id, unitId: treasury}) =>
    (await loadHalfYearLeave(deps.db, [who], half)).get(who.id)
  const took = (...more: [Parameters<typeof insertTestLeave>[2], Parameters<typeof insertTestLeave>[3]?]) =>
    insertTestLeave(deps, id, ...more)
  return {deps, id, named, held, took}
}

test('sick leave from 29 March to noon on 2 April counts 3 days in one half-year and 1.5 in the next', async (t) => {
  const {held, took} = await office(t)
  await took(['sick', '2027-03-29', '2027-04-02'], {endsAtNoon: 1})
  t.deepEqual(await held(), {...unknown, leaveDays: 3, leaveTimes: 1})
  t.deepEqual(await held(summer), {...unknown, leaveDays: 1.5, leaveTimes: 1})
})

test('maternity, vacation, duty-injury and unapproved leave do not count against the salary increase', async (t) => {
  const {held, took} = await office(t)
  await took(['maternity', '2027-01-11', '2027-04-10'])
  await took(['vacation', '2026-11-02', '2026-11-06'])
  await took(['duty-injury', '2026-11-09', '2026-11-20'])
  await took(['sick', '2026-11-23', '2026-11-23'], {state: 'waiting'})
  await took(['sick', '2026-11-24', '2026-11-24'], {state: 'cancelled'})
  for (const half of [winter, summer]) t.deepEqual(await held(half), unknown)
  await took(['sick', '2026-11-25', '2026-11-25'])
  t.like(await held(), {leaveDays: 1, leaveTimes: 1})
})

test('maternity leave in the previous half-year uses up the 90 days that do not count against the salary increase', async (t) => {
  const {held, took} = await office(t)
  await took(['maternity', '2027-01-01', '2027-03-31'])
  await took(['maternity', '2027-04-01', '2027-04-08'])
  t.like(await held(summer), {leaveDays: 8, leaveTimes: 1})
})

test('unpaid days, and long-illness leave beyond 60 working days, count against the salary increase', async (t) => {
  const {held, took} = await office(t)
  await took(['paternity', '2026-11-02', '2026-11-06'], {unpaidFrom: '2026-11-05'})
  await took(['ordination', '2027-02-01', '2027-02-10'])
  t.like(await held(), {leaveDays: 2, leaveTimes: 1})
  // The first four leaves add up to 60 working days, and the fifth adds one more.
  await took(['long-illness', '2027-06-07', '2027-07-02'])
  await took(['long-illness', '2027-08-16', '2027-09-10'])
  await took(['long-illness', '2027-09-13', '2027-09-30'])
  await took(['long-illness', '2027-07-05', '2027-07-12'])
  t.like(await held(summer), {leaveDays: null})
  await took(['long-illness', '2027-07-13', '2027-07-13'])
  t.like(await held(summer), {leaveDays: 1})
})

test('leave on both sides of a weekend is one occasion, and study leave is reported as days away from duty', async (t) => {
  const {held, took} = await office(t)
  await took(['sick', '2026-11-06', '2026-11-06'])
  await took(['personal', '2026-11-09', '2026-11-09'], {endsAtNoon: 1})
  await took(['sick', '2026-11-10', '2026-11-10'])
  await took(['study', '2027-03-01', '2028-02-28'])
  t.like(await held(), {leaveDays: 2.5, leaveTimes: 2, daysAway: 31})
})

test('leave figures are unknown until the agency sends totals or declares its records complete, and a higher total overrides the leave forms', async (t) => {
  const {deps, id, named, held, took} = await office(t)
  const unitId = named('กลุ่มงานอำนวยการ').id
  const other = {id: await insertTestOfficial(deps, unitId), unitId}
  t.deepEqual([await held(), await held(winter, other)], [unknown, unknown])
  const row = {id: newId(), halfYearFrom: winter.from, ...testRecordedByColumns, version: 1}
  await deps.db
    .insertInto('leaveStatement')
    .values({...row, unitId: named('สำนักงานจังหวัดมุกดาหาร').id})
    .execute()
  t.deepEqual(await held(winter, other), {leaveDays: 0, leaveTimes: 0, lateTimes: 0, unexcusedDays: 0, daysAway: 0})
  t.deepEqual([await held(), await held(summer, other)], [unknown, unknown])
  await took(['sick', '2026-11-06', '2026-11-06'])
  await deps.db
    .insertInto('officialLeaveTotal')
    .values({...row, officialId: id, leaveHalves: 47, lateTimes: 0})
    .execute()
  t.deepEqual(await held(), {...unknown, leaveDays: 23.5, lateTimes: 0})
})
