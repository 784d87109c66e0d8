import test from 'ava'
import {loadTimeline} from '#services/history'
import {testDeps} from '../../support/app.ts'
import {createTestPerson} from '../../support/people.ts'
import {fakeRecordsModule, insertFakeRecords, recordFakeEvents} from '../../support/services/papers.ts'

test('a record’s timeline describes its 20 newest events, and links to the full trail', async (t) => {
  const deps = await testDeps(t, {modules: [fakeRecordsModule()]})
  const reader = await createTestPerson(deps, {name: 'ผู้อ่าน'})
  const [id = ''] = await insertFakeRecords(deps, reader)
  for (let round = 1; round <= 21; round++)
    await recordFakeEvents(deps, reader, [id], {
      before: {value: round - 1},
      after: {value: round},
      reason: `รอบ ${round}`,
    })
  const {events, all} = await loadTimeline(deps, reader.caller, 'Paper', id, 'th')
  t.is(events.length, 20)
  t.like(events[0], {what: 'เปลี่ยนการตั้งค่า', who: 'ผู้อ่าน', note: 'ค่า: 20 → 21 · รอบ 21', tone: 'neutral'})
  t.is(all, `/trail?subject=Paper&id=${id}`)
})

test('a timeline omits checksums, but shows the other fields of the same change', async (t) => {
  const deps = await testDeps(t, {modules: [fakeRecordsModule({messages: 'ledger'})]})
  const reader = await createTestPerson(deps)
  const [id = ''] = await insertFakeRecords(deps, reader)
  await recordFakeEvents(deps, reader, [id], {after: {value: 1, fileHash: 'ab'.repeat(32)}})
  const {events} = await loadTimeline(deps, reader.caller, 'Paper', id, 'th')
  t.is(events[0]?.note, 'ค่า: 1')
})

test('the timeline is empty for a user who may not read the record', async (t) => {
  const deps = await testDeps(t, {modules: [fakeRecordsModule()]})
  const reader = await createTestPerson(deps)
  const other = await createTestPerson(deps)
  const [id = ''] = await insertFakeRecords(deps, reader)
  await recordFakeEvents(deps, reader, [id])
  t.deepEqual(await loadTimeline(deps, other.caller, 'Paper', id, 'th'), {events: [], all: null})
  t.deepEqual(await loadTimeline(deps, reader.caller, 'Nothing', id, 'th'), {events: [], all: null})
})

test('a timeline omits routine events, and links to the full trail', async (t) => {
  const deps = await testDeps(t, {modules: [fakeRecordsModule({routine: ['settings.setting.changed']})]})
  const reader = await createTestPerson(deps)
  const [id = ''] = await insertFakeRecords(deps, reader)
  await recordFakeEvents(deps, reader, [id])
  await recordFakeEvents(deps, reader, [id], {type: 'settings.holiday.added'})
  const {events, all} = await loadTimeline(deps, reader.caller, 'Paper', id, 'th')
  t.is(events.length, 1)
  t.is(all, `/trail?subject=Paper&id=${id}`)
})
