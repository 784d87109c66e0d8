import test from 'ava'
import {loadRecordEvents, transact} from '#core'
import {demo as exampleSettings} from '#example/settings.ts'
import {Refusal} from '#lib'
import {changeSetting, readSetting, settings} from '#services/settings'
import type {SettingChange} from '#services/settings/setting.fields.ts'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'

const key = 'files.megabytes'
const change = (more: Partial<SettingChange>): SettingChange => ({
  value: 10,
  from: null,
  to: null,
  reason: 'เครือข่ายช้า',
  version: 0,
  ...more,
})

test('a setting that was never changed has its default value', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  t.is(await readSetting(deps.db, key, '2027-01-15'), 25)
})

test('a setting’s new value applies only from its start date to its end date, and other dates keep their values', async (t) => {
  const deps = await testDeps(t, {modules: [settings], today: '2027-01-15'})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const say = (more: Partial<SettingChange>) => transact(deps, caller, (tx) => changeSetting(tx, key, change(more)))
  const on = (day: string) => readSetting(deps.db, key, day)
  await say({value: 10, from: '2027-02-01'})
  await say({value: 40, from: '2027-03-01', to: '2027-03-31', version: 1})
  t.deepEqual(
    await Promise.all(['2027-01-31', '2027-02-01', '2027-03-01', '2027-03-31', '2027-04-01'].map(on)),
    [25, 10, 40, 40, 10],
  )
  const [event] = await loadRecordEvents(deps.db, 'Setting', key)
  t.is(event?.type, 'settings.setting.changed')
  t.deepEqual(event?.payload, {
    before: {value: 10},
    after: {value: 40, from: '2027-03-01', to: '2027-03-31'},
    reason: 'เครือข่ายช้า',
  })
})

test('the database rejects updates and deletions of a setting’s history', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  await transact(deps, caller, (tx) => changeSetting(tx, key, change({})))
  await t.throwsAsync(deps.db.updateTable('setting').set({value: '1'}).execute(), {message: /append-only/})
  await t.throwsAsync(deps.db.deleteFrom('setting').execute(), {message: /append-only/})
})

test('the example province’s settings include its office name', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  await exampleSettings(deps)
  t.is(await readSetting(deps.db, 'office.name', deps.clock.today()), 'สำนักงานจังหวัดมุกดาหาร')
})

test('a setting change is rejected if it starts in the past or ends before it starts', async (t) => {
  const deps = await testDeps(t, {modules: [settings], today: '2027-01-15'})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const problem = async (more: Partial<SettingChange>) => {
    const error = await t.throwsAsync(transact(deps, caller, (tx) => changeSetting(tx, key, change(more))))
    return (error as Refusal).problems[0]?.message.key
  }
  t.is(await problem({from: '2027-01-14'}), 'setting.problem.past')
  t.is(await problem({from: '2027-02-02', to: '2027-02-01'}), 'setting.problem.endsBeforeBegin')
})

test('of two concurrent changes to one setting, the second gets a conflict', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['administrator']})
  const both = await Promise.allSettled(
    [10, 20].map((value) => transact(deps, caller, (tx) => changeSetting(tx, key, change({value})))),
  )
  const refused = both.filter((each) => each.status === 'rejected').map((each) => each.reason as Refusal)
  t.is(refused.length, 1)
  t.true(refused[0] instanceof Refusal)
  t.is(refused[0]?.kind, 'conflict')
})

test('only the administrator changes settings', async (t) => {
  const deps = await testDeps(t, {modules: [settings]})
  const {caller} = await createTestPerson(deps, {roles: ['hr-head']})
  const error = await t.throwsAsync(transact(deps, caller, (tx) => changeSetting(tx, key, change({}))))
  t.is((error as Refusal).kind, 'forbidden')
})
