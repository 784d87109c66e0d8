import test from 'ava'
import {setUpNewcomerOffice} from '../../../../support/modules/personnel/newcomer.ts'
import type {Fields} from '../../../../support/modules/personnel/official-form.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'

type Office = Awaited<ReturnType<typeof setUpNewcomerOffice>>

async function draftCorrection({record}: Office, original: string, more: Fields = {}) {
  const heading = {kind: 'correct', number: '78', correctsOrderId: original.slice(-26), copyOriginal: 'yes'}
  const {location} = await record({...heading, ...more})
  return location?.split('?')[0] ?? ''
}

const linesOf = ({deps}: Office, at: string) =>
  deps.db.selectFrom('personnelOrderLine').selectAll().where('orderId', '=', at.slice(-26)).execute()

test('a correction starts as a copy, and adding the same person changes only what was entered', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {deps, hr, official, inForce, positionId} = office
  const heading = {kind: 'relocate', cites: 'มาตรา 63', secret: 'yes'}
  const at = await draftCorrection(office, await inForce(heading, {toPositionNumber: '2001', toSalary: '26000'}))
  t.like(await linesOf(office, at), [{toPositionId: positionId, toSalary: 2_600_000, appliedAt: null}])
  const stored = await deps.db.selectFrom('personnelOrder').selectAll().where('id', '=', at.slice(-26)).execute()
  t.like(stored, [{cites: 'มาตรา 63', secret: 1}])
  t.is((await hr.post(`${at}/lines`, {officialId: official.id, toSalary: '26100'})).status, 303)
  t.like(await linesOf(office, at), [{toPositionId: positionId, toSalary: 2_610_000}])
  t.is((await hr.post(`${at}/lines`, {officialId: official.id, toUnitId: office.province})).status, 303)
  const [line, ...others] = await linesOf(office, at)
  t.like(line, {toUnitId: office.province, toPositionId: null, toPositionNumber: null, toSalary: 2_610_000})
  t.deepEqual(others, [])
})

test('a draft correction that is pointed at another order takes that order’s entries', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const at = await draftCorrection(office, await office.inForce({}, {toSalary: '26000'}))
  const other = await office.inForce({kind: 'resign', number: '79', effectiveOn: '1/3/2570'})
  t.is((await office.send(`${at}/heading`, {correctsOrderId: other.slice(-26), copyOriginal: 'yes'})).status, 303)
  t.like(await linesOf(office, at), [{action: 'resign', toSalary: null}])
})

test('a correction that cannot take effect is refused as a draft', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {hr, inForce, enforce} = office
  const at = await draftCorrection(office, await inForce({kind: 'relocate'}, {toPositionNumber: '2001'}))
  await insertOfficialFromForm(office.deps, 2, office.treasury, {positionNumber: '3002'})
  const [line] = await linesOf(office, at)
  t.is((await hr.post(`${at}/lines/${line?.id}/change`, {toPositionNumber: '3002'})).status, 303)
  t.is(await enforce(at), 422)
  t.is((await office.page(at)).notice.items.length, 1)
})

test('an order that is held back is on HR’s Today', async (t) => {
  const {hr, inForce, reach} = await setUpNewcomerOffice(t)
  const held = await inForce({kind: 'relocate', effectiveOn: '1/2/2570'}, {toPositionNumber: '2001'})
  await inForce({kind: 'resign', number: '78'})
  const isOnToday = async () => (await hr.get('/')).text.includes('ตรวจสอบคำสั่งที่ยังมีผลไม่ได้')
  t.false(await isOnToday())
  await reach('2027-02-01')
  t.true(await isOnToday())
  t.true((await hr.get('/')).text.includes(held))
})

test('the daily run stops an order whose postponement an earlier release issued', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {deps, inForce, reach, file} = office
  const at = await draftCorrection(office, await inForce({kind: 'resign'}), {effectiveOn: '1/3/2570'})
  await deps.db
    .updateTable('personnelOrder')
    .set({state: 'in-force', issued: 1})
    .where('id', '=', at.slice(-26))
    .execute()
  await reach('2027-02-16')
  t.is((await file())?.status, 'ปฏิบัติราชการ')
})

test('the form for one person demands what its type of order needs', async (t) => {
  const {hr, official} = await setUpNewcomerOffice(t)
  for (const [kind, field] of [
    ['second', 'untilOn'],
    ['second', 'toUnitId'],
    ['relocate', 'toUnitId'],
    ['salary', 'toSalary'],
    ['instate', 'toSalary'],
    ['move-out', 'otherOffice'],
    ['promote', 'toPositionLevel'],
  ] as const) {
    const typed = {kind, officialId: official.id, subject: 'ทดสอบ', effectiveOn: '1/2/2570'}
    const {status, text} = await hr.post('/personnel/orders', typed)
    t.is(status, 422, kind)
    t.true(text.includes(`${field}-error`), kind)
  }
})

test('a correction starts empty unless the request asks for the copy, as the pages do', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const original = await office.inForce({}, {toSalary: '26000'})
  t.deepEqual(await linesOf(office, await draftCorrection(office, original, {copyOriginal: ''})), [])
  for (const page of ['/personnel/orders/new', '/personnel/orders/recorded/new'])
    t.regex((await office.hr.get(page)).text, /name="copyOriginal" value="yes"/, page)
})

test('a second order that ends a person’s service names the first in one question', async (t) => {
  const {hr, official, inForce, record} = await setUpNewcomerOffice(t)
  await inForce({kind: 'resign', effectiveOn: '1/3/2570'})
  const person = {officialId: official.id, confirmed: 'none'}
  const empty = (await record({kind: 'resign', number: '78'})).location?.split('?')[0]
  for (const {status, text} of [
    await hr.post('/personnel/orders', {...person, kind: 'resign', subject: 'ลาออก', effectiveOn: '1/4/2570'}),
    await hr.post(`${empty}/lines`, person),
  ]) {
    t.is(status, 409)
    t.regex(text, /77\/2570/)
  }
})

test('drafting the cancellation of a correction says which order applies again', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const original = await office.inForce({kind: 'resign', effectiveOn: '1/3/2570'})
  const cancel = (at: string) =>
    office.hr.post('/personnel/orders', {
      kind: 'cancel',
      correctsOrderId: at.slice(-26),
      subject: 'ยกเลิก',
      effectiveOn: '1/2/2570',
      confirmed: 'none',
    })
  t.is((await cancel(original)).status, 303)
  const correction = await draftCorrection(office, original, {effectiveOn: '1/4/2570'})
  t.is(await office.enforce(correction), 303)
  const {status, text} = await cancel(correction)
  t.is(status, 409)
  t.regex(text, /77\/2570.*กลับมามีผลตั้งแต่วันที่ 1 มีนาคม/)
})

test('a corrected order says so and links to its correction, which says how to correct it again', async (t) => {
  const office = await setUpNewcomerOffice(t)
  const {hr, page, official} = office
  const original = await office.inForce({}, {toSalary: '26000'})
  const correction = await draftCorrection(office, original)
  t.is((await page(original)).undoing, null)
  t.is(await office.enforce(correction), 303)
  const label = 'มีคำสั่งแก้ไขใช้แทนแล้ว'
  t.like(await page(original), {badge: {label}, undoing: {items: [{href: correction}]}})
  for (const path of ['/personnel/orders', `/personnel/officials/${official.id}`]) {
    const {text} = await hr.get(path)
    t.true(text.includes(label), path)
  }
  t.regex((await page(correction)).undoing.text, /ออกคำสั่งยกเลิกฉบับนี้/)
  const cancellation = await draftCorrection(office, correction, {kind: 'cancel', number: '79'})
  t.is(await office.enforce(cancellation), 303)
  t.like(await page(correction), {badge: {label: 'ถูกยกเลิก'}, undoing: {items: [{href: cancellation}]}})
  t.like(await page(original), {badge: {label: 'มีผลแล้ว'}, undoing: null})
})

test('the file of a person who has resigned gives the day of leaving, and no retirement date', async (t) => {
  const {hr, official, inForce} = await setUpNewcomerOffice(t)
  const label = 'พ้นจากราชการตั้งแต่วันที่'
  const file = async () => (await hr.get(`/personnel/officials/${official.id}`)).text
  t.false((await file()).includes(label))
  await inForce({kind: 'resign'})
  t.true((await file()).includes(label))
  t.notRegex(await file(), /<dt[^>]*>\s*วันพ้นจากราชการ/)
})
