import {setImmediate as turn} from 'node:timers/promises'
import test from 'ava'
import {openDatabase, transact} from '#core'
import type {Refusal} from '#lib'
import {holidayCalendar, settings} from '#services/settings'
import {addHoliday, addHolidayYear, removeHoliday, restoreHoliday} from '#services/settings/holiday.actions.ts'
import {buildDefaultHolidayCalendar, isWorkingDay, listBuiltInHolidays} from '#thai'
import {depsWithDatabase, testDeps} from '../../support/app.ts'
import {freshDatabaseUrl} from '../../support/database.ts'
import {createTestPerson} from '../../support/people.ts'

const songkran = '2027-04-13'
const reason = 'มติคณะรัฐมนตรี'

test('the holiday calendar equals the built-in calendar if the office has changed nothing', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const calendar = await holidayCalendar(deps.db)
  for (const {day} of listBuiltInHolidays()) t.is(calendar.holiday(day), buildDefaultHolidayCalendar().holiday(day))
  t.true(calendar.covers(songkran))
  t.false(calendar.covers('2035-01-01'))
})

test('adding or restoring a holiday makes the date a non-working day, and removing it makes the date a working day', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['hr-head']})
  const open = async (day: string) => isWorkingDay(day, await holidayCalendar(deps.db))
  t.true(await open('2027-03-05'))
  await transact(deps, caller, (tx) => addHoliday(tx, {day: '2027-03-05', name: 'งานมุกดาหาร', reason}))
  t.false(await open('2027-03-05'))
  t.is((await holidayCalendar(deps.db)).holiday('2027-03-05'), 'งานมุกดาหาร')
  await transact(deps, caller, (tx) => removeHoliday(tx, '2027-03-05', {reason, version: 1}))
  t.true(await open('2027-03-05'))
  await transact(deps, caller, (tx) => restoreHoliday(tx, '2027-03-05', {reason, version: 2}))
  t.false(await open('2027-03-05'))
  await transact(deps, caller, (tx) => removeHoliday(tx, songkran, {reason, version: 0}))
  t.true(await open(songkran))
  await transact(deps, caller, (tx) => restoreHoliday(tx, songkran, {reason, version: 1}))
  t.is((await holidayCalendar(deps.db)).holiday(songkran), buildDefaultHolidayCalendar().holiday(songkran))
})

test('a holiday change made by one process is immediately visible to another', async (t) => {
  const url = await freshDatabaseUrl()
  const first = openDatabase(url)
  const second = openDatabase(url)
  t.teardown(() => Promise.all([first.destroy(), second.destroy()]))
  const deps = depsWithDatabase(first, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const before = await holidayCalendar(second)
  t.is(await holidayCalendar(second), before, 'kept while nothing is said')
  await transact(deps, caller, (tx) => addHoliday(tx, {day: '2027-03-05', name: 'งานมุกดาหาร', reason}))
  // Wait one turn of the event loop before reading. `second` stands for another process, which could not see the change
  // any sooner.
  await turn()
  t.is((await holidayCalendar(second)).holiday('2027-03-05'), 'งานมุกดาหาร')
})

test('a holiday change is visible inside its transaction, and is discarded on rollback', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const undone = transact(deps, caller, async (tx) => {
    await addHoliday(tx, {day: '2027-03-05', name: 'งานมุกดาหาร', reason})
    t.is((await holidayCalendar(tx.db)).holiday('2027-03-05'), 'งานมุกดาหาร')
    throw new Error('not this time')
  })
  await t.throwsAsync(undone, {message: 'not this time'})
  t.is((await holidayCalendar(deps.db)).holiday('2027-03-05'), null)
})

test('a whole year of holidays entered by the office replaces the built-in holidays of that year', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const days = '1 ม.ค. 2570 วันขึ้นปีใหม่\n\n๑๓ เมษายน ๒๕๗๐ - วันสงกรานต์\n'
  t.is(await transact(deps, caller, (tx) => addHolidayYear(tx, {year: 2570, days, reason})), 2)
  const calendar = await holidayCalendar(deps.db)
  const year = listBuiltInHolidays().filter(({day}) => day.startsWith('2027'))
  t.deepEqual(
    year.filter(({day}) => calendar.holiday(day)).map(({day}) => day),
    ['2027-01-01', '2027-04-13'],
  )
  await transact(deps, caller, (tx) => addHolidayYear(tx, {year: 2580, days: '1/1/2580 วันขึ้นปีใหม่', reason}))
  t.true((await holidayCalendar(deps.db)).covers('2037-06-01'))
})

test('adding a holiday on a date that is already a holiday is rejected', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const add = transact(deps, caller, (tx) => addHoliday(tx, {day: songkran, name: 'ก', reason}))
  const refusal = (await t.throwsAsync(add)) as Refusal
  t.is(refusal.problems[0]?.message.key, 'setting.holiday.problem.already')
})
