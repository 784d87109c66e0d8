import test from 'ava'
import {pluckIds} from '#lib'
import {leaveRuleSubject} from '#modules/personnel/leave/rule-subject.ts'
import {addDays} from '#thai'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'

test('the compliance check gets the same data for finished leave whether it scans in batches or loads each leave by id', async (t) => {
  const {deps, treasury} = await setUpOfficeForLeaveTests(t)
  const ids = []
  for (const personnelType of ['ข้าราชการ', 'พนักงานราชการ'] as const)
    for (const kind of ['vacation', 'sick', 'personal'] as const)
      for (const [days, every] of [
        [1, 1],
        [4, 4],
        [5, 14],
      ] as const) {
        const official = await insertTestOfficial(deps, treasury, {personnelType, enteredOn: '2025-10-01'})
        for (let index = 0; index < 16; index += 1) {
          const from = addDays('2026-03-23', index * every)
          ids.push(await insertTestLeave(deps, official, [kind, from, addDays(from, days - 1)]))
        }
      }
  const expected = pluckIds(await leaveRuleSubject.facts(deps, {ids}))
  t.true(expected.length > 50 && expected.length < ids.length)
  const found: string[] = []
  for (let size = 20; size === 20;) {
    const batch = await leaveRuleSubject.facts(deps, {after: found.at(-1) ?? null, limit: 20})
    found.push(...pluckIds(batch))
    size = batch.length
  }
  t.deepEqual(found, expected)
})

test('a scan of recent leave counts the earlier leave of the same year, also for leave that is entered years late', async (t) => {
  const {deps, treasury} = await setUpOfficeForLeaveTests(t)
  const official = await insertTestOfficial(deps, treasury, {enteredOn: '2015-10-01'})
  const earlier = await insertTestLeave(deps, official, ['personal', '2021-11-01', '2021-12-24'])
  const withinLimit = await insertTestLeave(deps, official, ['personal', '2026-03-02', '2026-03-13'])
  const overLimit = await insertTestLeave(deps, official, ['personal', '2022-03-07', '2022-03-18'])
  t.deepEqual(pluckIds(await leaveRuleSubject.facts(deps, {ids: [withinLimit, overLimit]})), [overLimit])
  t.deepEqual(pluckIds(await leaveRuleSubject.facts(deps, {after: earlier, limit: 20})), [overLimit])
})
