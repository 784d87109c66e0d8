import test, {type ExecutionContext} from 'ava'
import {formatCellAsText, readSheets} from '#lib/sheets'
import type {Client} from '../../../support/app.ts'
import {submitAndConfirm} from '../../../support/modules/damrongtham/centre-corrections.ts'
import {setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {listHtmlValidationErrors, readPreviewHash} from '../../../support/pages/html.ts'
import {setRecordsBeginDate} from '../../../support/services/live.ts'

const december = (end = '') => `/damrongtham/reports${end}?month=2026-12`
const sheetOf = async (who: Client, path: string) =>
  /<main[\s\S]*<\/main>/.exec((await who.get(path)).text)?.[0].replace(/<[^>]+>/g, '') ?? ''

/** Sets up a centre that received two matters in December. */
async function office(t: ExecutionContext) {
  const all = await setUpReferralOffice(t)
  const {officer, matter} = all
  const first = await matter({receivedOn: '2026-12-01', topic: 'ป่าไม้'})
  await matter({receivedOn: '2026-12-20'})
  async function form() {
    const {text} = await officer.get(december('/sending'))
    const value = (name: string) => new RegExp(`name="${name}" value="([^"]*)"`).exec(text)?.[1] ?? ''
    return {seen: value('seen'), version: value('version')}
  }
  const send = async (more = {}) => officer.post(december('/sending'), {...(await form()), ...more})
  const page = async (who = all.governor) => (await who.getJson(december())).json()
  return {...all, first, form, send, page}
}

test('a sent monthly report stays unchanged, and later entries are shown beside it as differences', async (t) => {
  const {deps, matter, officer, governor, send, page, on} = await office(t)
  t.is((await send()).status, 303)
  const papers = () => Promise.all(['/memo', '/letter', '/print'].map((end) => sheetOf(governor, december(end))))
  const before = await papers()
  t.regex(before[0] ?? '', /ที่ มห 0017\.1\/1วันที่ 15 มกราคม.*รับใหม่ 2 เรื่อง/s)
  t.regex(before[1] ?? '', /ที่ มห 0017\.1\/2/)
  t.deepEqual((await page()).sent.differences, [])

  on('2027-01-20')
  await matter({receivedOn: '2026-12-28'})
  await deps.db.updateTable('unit').set({name: 'ชื่อใหม่'}).execute()
  t.deepEqual(await papers(), before)
  t.like(await page(), {
    counts: {total: {received: 2}},
    sent: {sentOn: '2027-01-15', differences: [{column: 'received', sent: 2, now: 3}]},
  })
  for (const path of [december(), december('/memo')]) {
    const {text} = await governor.get(path)
    t.regex(text, /รับใหม่: รายงานไว้ 2 ปัจจุบัน 3/)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  const file = await fetch(officer.url + december('/export.xlsx'), {headers: {cookie: officer.cookie ?? ''}})
  const rows =
    (await readSheets(await file.bytes()))[0]?.rows.map(({cells}) => cells.map(formatCellAsText).join(' ')) ?? []
  t.true(rows.some((row) => /^รวม .* 0 2 2 2 0 0$/.test(row)))
  t.true(rows.some((row) => row.includes('รับใหม่: รายงานไว้ 2 ปัจจุบัน 3')))
  t.is((await officer.getJson(`${december()}&view=today`)).json().counts.total.received, 3)
})

test('a month before the first matter has unknown figures and cannot be reported as empty', async (t) => {
  const {officer} = await office(t)
  const november = (end = '') => `/damrongtham/reports${end}?month=2026-11`
  for (const end of ['', '/memo']) {
    t.regex(await sheetOf(officer, november(end)), /1 ธ\.ค\. 2569 จึงไม่ทราบจำนวน/)
    t.notRegex(await sheetOf(officer, november(end)), /รับใหม่ 0/)
  }
  t.is((await officer.postJson(november('/sending'), {})).status, 409)
})

test('a sent report can be corrected only with changed figures and a reason; the correction gets new document numbers and the original is kept', async (t) => {
  const {matter, governor, send, page} = await office(t)
  await send()
  t.is((await send({version: '1', reason: 'ส่งซ้ำ'})).status, 409)
  await matter({receivedOn: '2026-12-28'})
  t.is((await send()).status, 422)
  t.is((await send({version: '0', reason: 'แท็บเก่า'})).status, 409)
  t.is((await send({reason: 'รับเรื่องทางไปรษณีย์ล่าช้า'})).status, 303)
  t.like(await page(), {counts: {total: {received: 3}}, sent: {memoNumber: 'มห 0017.1/3'}})
  t.regex(await sheetOf(governor, december('/memo')), /แทนรายงาน.*รับเรื่องทางไปรษณีย์ล่าช้า.*รับใหม่ 3 เรื่อง/s)
  t.regex((await governor.get(december('/memo'))).text, /memo\?month(=|&#x3D;)2026-12&amp;edition(=|&#x3D;)1/)
  t.regex(await sheetOf(governor, `${december('/memo')}&edition=1`), /0017\.1\/1.*รับใหม่ 2 เรื่อง/s)
})

test('only the centre can send a report, only for a completed period, and only with the figures that the form showed', async (t) => {
  const {deps, matter, officer, governor, contact, form} = await office(t)
  const seen = await form()
  t.is((await governor.post(december('/sending'), seen)).status, 403)
  t.is((await contact.post(december('/sending'), seen)).status, 404)
  for (const query of ['month=2027-01', 'year=2570'])
    t.is((await officer.postJson(`/damrongtham/reports/sending?${query}`, {})).status, 409, query)
  t.is((await officer.postJson('/damrongtham/reports/sending?month=x', {})).status, 422)
  await matter({receivedOn: '2026-12-28'})
  t.is((await officer.post(december('/sending'), seen)).status, 409)
  t.deepEqual(await deps.db.selectFrom('registerNumber').selectAll().execute(), [])
  await setRecordsBeginDate(deps, 'records.centre', '2025-10-01')
  const ofYear = '/damrongtham/reports/sending?year=2569'
  t.is((await officer.post(ofYear, {})).status, 409, 'without the figures that were shown')
  t.is((await officer.post(ofYear, {seen: readPreviewHash(await officer.get(ofYear))})).status, 303)
})

test('the list of changes since a report was sent reveals neither a petition that was handed over to HR nor its topic', async (t) => {
  const {deps, officer, governor, first, send, page} = await office(t)
  await send()
  const before = await page()
  await submitAndConfirm(t, officer, `${first.address}/handover`, {
    category: 'duty',
    against: 'ปลัด',
    handedOn: '2026-12-30',
  })
  const {sent, counts} = await page()
  t.deepEqual(counts, before.counts)
  t.deepEqual(sent.differences.at(-1), {column: 'handedOver', sent: 0, now: 1})
  t.notRegex(JSON.stringify(sent), /ป่าไม้/)
  t.deepEqual((await governor.getJson(`${december()}&view=today`)).json().counts, before.counts)
  t.false(JSON.stringify(await deps.db.selectFrom('centreReport').selectAll().execute()).includes(first.id))
})

test('a past month with no recorded report says that its figures are as of today', async (t) => {
  const {governor, page} = await office(t)
  t.is((await page()).sent, null)
  for (const end of ['', '/memo']) t.regex((await governor.get(december(end))).text, /ระบบไม่มีบันทึกการส่งรายงานของงวดนี้/)
  t.notRegex((await governor.get('/damrongtham/reports')).text, /ระบบไม่มีบันทึกการส่ง/)
})

test('each reminder letter gets its own document number, and its text does not change when the unit or addressee is renamed', async (t) => {
  const {deps, contact, as, night, sorted} = await setUpReferralOffice(t)
  const link = await (await sorted()).sent()
  await night('2027-03-02')
  await night('2027-03-02')
  const letters = () => Promise.all([1, 2].map((nth) => sheetOf(contact, `${link.address}/reminders/${nth}`)))
  const before = await letters()
  t.regex(before[0] ?? '', /ที่ มห 0017\.1\/1ศาลากลาง.*ถนนเข้าหมู่บ้านขาด/s)
  t.regex(before[1] ?? '', /ที่ มห 0017\.1\/2ศาลากลาง/)
  await deps.db.updateTable('unit').set({name: 'ชื่อใหม่'}).execute()
  await deps.db.updateTable('link').set({addressee: 'ผู้รับคนใหม่'}).execute()
  t.deepEqual(await letters(), before)

  const numbers = await deps.db.selectFrom('registerNumber').selectAll().execute()
  t.is(numbers.length, 2)
  const papers = await deps.db.selectFrom('issuedPaper').selectAll().execute()
  t.notRegex(
    JSON.stringify([numbers, papers]),
    /ถนนเข้าหมู่บ้านขาด/,
    'the words stay in the link, where they can be hidden',
  )
  t.is((await (await as('hr-officer')).get(`/registers/${numbers[0]?.registerId}`)).status, 200)
})
