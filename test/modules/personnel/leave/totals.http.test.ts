import test from 'ava'
import {leaveTotalsPath} from '#modules/personnel'
import type {Client} from '../../../support/app.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {fakeNationalId} from '../../../support/modules/personnel/personnel-file.ts'
import {importTable} from '../../../support/services/import-table.ts'

const winter = leaveTotalsPath('2026-10-01')
const unknown = {leaveDays: null, leaveTimes: null, lateTimes: null, unexcusedDays: null, daysAway: 0}

const figures = async (client: Client, path = winter) =>
  (await client.getJson(path))
    .json()
    .items.map((item: Record<string, unknown>) =>
      Object.fromEntries(Object.keys(unknown).map((name) => [name, item[name]])),
    )
const upload = (client: Client, ...rows: string[]) =>
  importTable(client, `${winter}/import`, {}, {field: 'file', name: 'วันลา.csv', bytes: Buffer.from(rows.join('\n'))})
const headings = 'เลขประจำตัวประชาชน,ชื่อ-สกุล,วันลาป่วยและลากิจ,จำนวนครั้งที่ลา,มาสาย,ขาดราชการ'

test('uploaded totals are matched by national ID or name, and a later upload keeps the figures of columns that it omits', async (t) => {
  const {deps, clerk, head, treasury} = await setUpOfficeForLeaveTests(t, {nationalId: fakeNationalId(7)})
  await insertTestOfficial(deps, treasury, {firstName: 'อารี'})
  const sent = await upload(clerk, headings, `${fakeNationalId(7)},,23.5,4,0,0`, ',นายอารี ใจดี,0,0,,1')
  t.is(sent.location?.split('?')[0], winter)
  t.deepEqual(await figures(head), [
    {leaveDays: 23.5, leaveTimes: 4, lateTimes: 0, unexcusedDays: 0, daysAway: 0},
    {leaveDays: 0, leaveTimes: 0, lateTimes: null, unexcusedDays: 1, daysAway: 0},
  ])
  await upload(clerk, 'ชื่อ-สกุล,มาสาย', 'สมชาย ใจดี,3')
  t.like((await figures(head))[0], {leaveDays: 23.5, lateTimes: 3})
  t.is((await upload(head, headings, `${fakeNationalId(7)},,1,1,0,0`)).status, 403)
  t.is((await clerk.get(`${winter}/import/example.xlsx`)).status, 200)
})

test('a leave totals workbook with invalid rows saves nothing, and the error lists each invalid row', async (t) => {
  const {deps, as, treasury, named} = await setUpOfficeForLeaveTests(t, {nationalId: fakeNationalId(7)})
  await insertTestOfficial(deps, named('กลุ่มงานปกครอง').id, {nationalId: fakeNationalId(8)})
  await insertTestOfficial(deps, treasury, {nationalId: fakeNationalId(9)})
  const clerk = await as({
    roles: ['agency-hr-clerk'],
    officialId: await insertTestOfficial(deps, treasury, {nationalId: fakeNationalId(10), firstName: 'อารี'}),
  })
  const wrong = [
    [`${fakeNationalId(7)},,1,1,0,0`, 'มากกว่าหนึ่งแถว'],
    [`${fakeNationalId(8)},,1,1,0,0`, 'ไม่พบผู้นี้'],
    [`${fakeNationalId(11)},,1,1,0,0`, 'ไม่พบผู้นี้'],
    [`${fakeNationalId(9)},นางสมหญิง อื่นไกล,1,1,0,0`, 'ชื่อไม่ตรง'],
    [',นายสมชาย ใจดี,1,1,0,0', 'หลายคน'],
    [`${fakeNationalId(10)},,1,1,0,0`, 'ของตนเองไม่ได้'],
    [`${fakeNationalId(9)},,1.3,1,0,0`, 'ครึ่งวัน'],
    [`${fakeNationalId(9)},,184,1,0,0`, 'มากกว่าจำนวนวัน'],
  ] as const
  const {status, text} = await upload(clerk, headings, `${fakeNationalId(7)},,2,1,0,0`, ...wrong.map(([row]) => row))
  t.is(status, 422)
  for (const [at, [, why]] of wrong.entries()) t.regex(text, new RegExp(`แถว ${at + 3} [^<]*${why}`))
  t.deepEqual(await figures(clerk), [unknown, unknown, unknown])
})

test('totals can be entered manually and cleared, and a stale form is rejected', async (t) => {
  const {deps, as, clerk, head, id, named} = await setUpOfficeForLeaveTests(t)
  await insertTestLeave(deps, id, ['sick', '2026-11-02', '2026-11-03'])
  const path = `${winter}/officials/${id}`
  t.is((await clerk.post(path, {leaveDays: '๔.๕', lateTimes: '2', version: '0'})).status, 303)
  t.like((await figures(clerk))[0], {leaveDays: 4.5, leaveTimes: null, lateTimes: 2})
  t.is((await clerk.getJson(path)).json().form.fields.leaveDays.value, '4.5')
  t.is((await clerk.post(path, {leaveDays: '1', version: '0'})).status, 409)
  t.is((await clerk.post(path, {leaveDays: '-1', version: '1'})).status, 422)
  t.is((await clerk.postJson(path, {leaveDays: 7.5, version: 1})).status, 200)
  t.is((await clerk.post(path, {version: '2'})).status, 303)
  t.like((await figures(clerk))[0], {leaveDays: 2, lateTimes: null})
  t.is((await head.post(path, {leaveDays: '1'})).status, 403)
  t.is((await (await as({roles: ['agency-hr-clerk'], unitId: named('กลุ่มงานปกครอง').id})).get(path)).status, 404)
  for (const half of ['2026-10-02', '9999-10-01', 'x']) t.is((await clerk.get(leaveTotalsPath(half))).status, 404)
})

test('an agency can declare its leave records complete once no request is pending, and can withdraw the declaration', async (t) => {
  const {deps, clerk, head, id, treasury, province} = await setUpOfficeForLeaveTests(t)
  const state = (fields = {}, path = winter) => clerk.post(`${path}/statement`, {unitId: treasury, ...fields})
  const waiting = await insertTestLeave(deps, id, ['sick', '2026-11-02', '2026-11-03'], {state: 'waiting'})
  t.regex((await state()).text, /รอพิจารณา 1 ใบ/)
  await head.post(`/personnel/leave/${waiting}/decision`, {outcome: 'approve', version: '1'})
  t.is((await state({unitId: province})).status, 422)
  t.is((await state({withdraw: 'yes'})).status, 422)
  t.regex((await state({}, leaveTotalsPath('2027-04-01'))).text, /ยังไม่ถึงวันเริ่มต้นของรอบ/)
  t.is((await head.post(`${winter}/statement`, {unitId: treasury})).status, 403)
  t.is((await state()).status, 303)
  t.is((await state()).status, 422)
  t.deepEqual(await figures(clerk), [{leaveDays: 2, leaveTimes: 1, lateTimes: 0, unexcusedDays: 0, daysAway: 0}])
  t.is((await state({withdraw: 'yes'})).status, 303)
  t.like((await figures(clerk))[0], {lateTimes: null})
})

test('declaring the leave records of all agencies complete covers only those in the user’s scope', async (t) => {
  const {deps, clerk, as, treasury, province} = await setUpOfficeForLeaveTests(t)
  const hr = await as({roles: ['hr-head'], unitId: province})
  const stated = async () =>
    (await deps.db.selectFrom('leaveStatement').select('unitId').execute()).map(({unitId}) => unitId)
  t.is((await clerk.post(`${winter}/statement`, {unitId: 'all'})).status, 303)
  t.deepEqual(await stated(), [treasury])
  t.regex((await hr.get(`${winter}/statement`)).text, /<option value="all"/)
  t.is((await hr.post(`${winter}/statement`, {unitId: 'all'})).status, 303)
  const all = await stated()
  t.true(all.length > 2 && new Set(all).size === all.length)
  await clerk.post(`${winter}/statement`, {unitId: 'all', withdraw: 'yes'})
  t.is((await stated()).length, all.length - 1)
})

test('a closed agency’s leave records can be declared complete for its last half-year, but not for later ones', async (t) => {
  const {deps, as, treasury, province} = await setUpOfficeForLeaveTests(t)
  const hr = await as({roles: ['hr-head'], unitId: province})
  await deps.db.updateTable('unit').set({closedOn: '2026-10-01'}).where('id', '=', treasury).execute()
  for (const path of [leaveTotalsPath('2026-04-01'), winter]) {
    t.is((await hr.get(`${path}/statement`)).text.includes(`<option value="${treasury}"`), path !== winter)
    t.is((await hr.post(`${path}/statement`, {unitId: 'all'})).status, 303)
  }
  const stated = await deps.db
    .selectFrom('leaveStatement')
    .select('halfYearFrom')
    .where('unitId', '=', treasury)
    .execute()
  t.deepEqual(stated, [{halfYearFrom: '2026-04-01'}])
})
