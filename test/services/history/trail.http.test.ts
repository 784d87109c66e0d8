import test, {type ExecutionContext} from 'ava'
import type {RecordKind} from '#core'
import {history} from '#services/history'
import {settings} from '#services/settings'
import {serve, testDeps} from '../../support/app.ts'
import {rowText} from '../../support/pages/list-rows.ts'
import {createTestPerson} from '../../support/people.ts'
import {fakeRecordsModule, insertFakeRecords, recordFakeEvents} from '../../support/services/papers.ts'

const open = async (t: ExecutionContext, more: Partial<RecordKind> = {}) => {
  const deps = await testDeps(t, {modules: [settings, fakeRecordsModule(more), history]})
  const reader = await createTestPerson(deps, {name: 'ผู้อ่าน'})
  const other = await createTestPerson(deps, {name: 'ผู้อื่น'})
  const client = await serve(t, deps)
  return {deps, reader, other, client: client.as(reader.cookie), others: client.as(other.cookie)}
}

test('the audit trail shows each event’s action, record, actor and time', async (t) => {
  const {deps, reader, client} = await open(t)
  const [id = ''] = await insertFakeRecords(deps, reader)
  await recordFakeEvents(deps, reader, [id], {actingFor: 'ผู้ว่าราชการจังหวัด'})
  const {items, pager, total} = (await client.getJson('/trail')).json()
  t.like(items[0], {
    what: 'เปลี่ยนการตั้งค่า',
    who: 'ผู้อ่าน',
    record: `เอกสาร ${id.slice(-3)}`,
  })
  t.regex(rowText(items[0]), /ไฟล์แนบ.*ผู้ว่าราชการจังหวัด.* \d\d:\d\d/)
  t.deepEqual([pager.next, total], [null, null])
  for (const lang of ['th', 'en']) t.is((await client.get(`/trail?lang=${lang}`)).status, 200)
})

test('an event of a record that the user may not read gets the same 404 as a nonexistent event', async (t) => {
  const {deps, reader, client, others} = await open(t)
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader))
  const [{href}] = (await client.getJson('/trail')).json().items
  t.is((await client.get(href)).status, 200)
  const hidden = await others.getJson(href)
  t.is(hidden.status, 404)
  t.is(hidden.text, (await others.getJson('/trail/01ARZ3NDEKTSV4RRFFQ69G5FAV')).text)
  t.deepEqual((await others.getJson('/trail')).json().items, [])
})

test('an event shows formatted old and new values, omits fields without a label, and hides encrypted values', async (t) => {
  const {deps, reader, client} = await open(t)
  const [id = ''] = await insertFakeRecords(deps, reader)
  await recordFakeEvents(deps, reader, [id], {
    before: {name: 'เดิม', value: 25, nationalId: 'c2VjcmV0', secretInternal: 'raw'},
    after: {name: 'ใหม่', value: 1500, from: '2027-02-01', nationalId: 'b3RoZXI', to: null},
    reason: 'ตามคำสั่ง',
  })
  const [{href}] = (await client.getJson('/trail')).json().items
  const answer = await client.getJson(href)
  t.notRegex(answer.text, /raw|c2VjcmV0|b3RoZXI/)
  t.is(answer.json().reason, 'ตามคำสั่ง')
  const lines = answer.json().changes.map(({field, before, after}: Record<string, string>) => [field, before, after])
  t.deepEqual(
    lines.filter(([field]: string[]) => field !== 'nationalId'),
    [
      ['name', 'เดิม', 'ใหม่'],
      ['value', '25', '1,500'],
      ['from', null, '1 กุมภาพันธ์ พ.ศ. 2570'],
    ],
  )
})

test('an audit trail event omits fields that the reader may not see', async (t) => {
  const {deps, reader, client} = await open(t, {fields: () => (field) => field !== 'value'})
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader), {
    before: {name: 'ก', value: 7},
    after: {name: 'ข', value: 8},
  })
  const [{href}] = (await client.getJson('/trail')).json().items
  const {changes} = (await client.getJson(href)).json()
  t.deepEqual(
    changes.map(({field}: {field: string}) => field),
    ['name'],
  )
})

test('the trail can be filtered by record, type, person and dates, and each filter can be removed', async (t) => {
  const {deps, reader, other, client} = await open(t)
  const [first = '', second = ''] = await insertFakeRecords(deps, reader, 2)
  const [note = ''] = await insertFakeRecords(deps, reader, 1, 'Note')
  await recordFakeEvents(deps, reader, [first, second])
  await recordFakeEvents(deps, other, [first], {type: 'files.file.attached'})
  await recordFakeEvents(deps, reader, [note], {subject: 'Note'})
  const count = async (query: string) => (await client.getJson(`/trail?${query}`)).json().items.length
  t.is(await count(''), 4)
  t.is(await count(`subject=Paper&id=${first}`), 2)
  t.is(await count('subject=Note'), 1)
  t.is(await count(`account=${other.accountId}`), 1)
  t.is(await count('type=files.file.attached'), 1)
  const today = new Date(Date.now() + 7 * 3_600_000).toISOString().slice(0, 10)
  t.is(await count(`fromDay=${today}&toDay=${today}`), 4)
  t.is(await count('fromDay=2100-01-01'), 0)
  t.is(await count('toDay=1/1/2560'), 0)
  const page = (await client.getJson(`/trail?subject=Paper&id=${first}&account=${other.accountId}`)).json()
  t.deepEqual(
    page.chips.map((chip: {href: string}) => chip.href),
    [`/trail?subject=Paper&account=${other.accountId}`, `/trail?subject=Paper&id=${first}`],
  )
})

test('an invalid date in the query string shows an error instead of the events', async (t) => {
  const {deps, reader, client} = await open(t)
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader))
  const page = await client.get('/trail?fromDay=1/2/69')
  t.is(page.status, 422)
  t.regex(page.text, /มีไม่ครบสี่หลัก/)
  t.notRegex(page.text, /href="\/trail\/0/)
  t.regex((await client.get('/trail')).text, /href="\/trail\/0/)
})

test('the administrator sees trail events for settings, but none for the departments’ records', async (t) => {
  const {deps, reader} = await open(t)
  const administrator = await createTestPerson(deps, {roles: ['administrator']})
  const client = (await serve(t, deps)).as(administrator.cookie)
  await recordFakeEvents(deps, reader, await insertFakeRecords(deps, reader))
  await client.post('/settings/files.megabytes', {value: '10', reason: 'เครือข่ายช้า'})
  const {items} = (await client.getJson('/trail')).json()
  t.deepEqual(
    items.map((item: {record: string}) => item.record),
    ['ขนาดไฟล์แนบสูงสุด'],
  )
  const event = (await client.getJson(items[0].href)).json()
  t.true(event.facts.some((fact: {label: string}) => fact.label === 'ที่อยู่เครือข่าย (IP)'))
})

test('the filter form is loaded separately, but is included when a filter value is invalid', async (t) => {
  const {client} = await open(t)
  const {text} = await client.get('/trail?fromDay=2027-01-05')
  t.regex(text, /href="\/trail\?fromDay[^"]*panel[^"]*filters/)
  t.notRegex(text, /name="type"/)
  t.regex(
    (await client.get('/trail?panel=filters&fromDay=5/1/2570')).text,
    /name="type".*name="fromDay"[^>]*value="5\/1\/2570"/s,
  )
  t.regex((await client.get('/trail?fromDay=never')).text, /name="fromDay"[^>]*value="never"/)
})
