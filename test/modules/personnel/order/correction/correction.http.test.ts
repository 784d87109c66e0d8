import test, {type ExecutionContext} from 'ava'
import {loadContractEntries} from '#modules/personnel/entry/entry.store.ts'
import {loadOfficialDatedRows} from '#modules/personnel/official/official-file.store.ts'
import {runJobs} from '#services/jobs'
import {recordedOrderInput, setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {type Fields, insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'

const reason = 'พิมพ์ผิดจากฉบับจริง'

async function house(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, send, page, official} = desk
  return {
    ...desk,
    heading: (at: string, typed: Fields) => send(`${at}/correction`, {reason, ...typed}),
    line: async (at: string, typed: Fields, way = 'change') =>
      send((await page(at)).lines[0].correction[way], {reason, ...typed}),
    paid: async () =>
      (await loadOfficialDatedRows(deps.db, official.id)).salary
        .filter((row) => !row.supersededAt && row.validFrom)
        .map((row) => `${row.validFrom} ${row.salary}`)
        .sort(),
    async told(type: string) {
      const {body} = await deps.db
        .selectFrom('event')
        .innerJoin('eventPayload', 'eventId', 'id')
        .select('body')
        .where('type', '=', `personnel.${type}`)
        .executeTakeFirstOrThrow()
      return JSON.parse(body)
    },
  }
}

test('an order’s number and effective date are corrected with a reason, and the personnel file is updated', async (t) => {
  const {inForce, heading, paid, told, record} = await house(t)
  const at = await inForce({}, {toSalary: '26,000'})
  const {text} = await heading(at, {reason: '', number: '87/2569', orderedOn: 'เมื่อวาน'})
  for (const field of ['reason', 'number', 'orderedOn']) t.true(text.includes(`#f-${field}"`), field)
  t.is((await heading(at, {})).status, 422, 'nothing changed')
  t.regex((await heading(at, {effectiveOn: '1/1/2550'})).text, /ลำดับที่ 1 คำสั่งมีผลก่อนวันที่ผู้นี้เข้ารับราชการ \(1 ตุลาคม/)
  t.is((await heading(at, {number: '87', effectiveOn: '1/1/2570'})).status, 303)
  t.deepEqual(await paid(), ['2027-01-01 2600000'])
  t.like(await told('order.heading-changed'), {before: {number: '77'}, after: {number: '87'}, reason})
  t.is((await heading(at, {number: '88', version: '1'})).status, 409)
  t.is((await record()).status, 303, 'the mistyped number is free')
})

test('correcting an applied order to a future date undoes its effect until that date', async (t) => {
  const {deps, inForce, heading, file} = await house(t)
  const at = await inForce({kind: 'resign'})
  await heading(at, {effectiveOn: '1/10/2570'})
  t.like(await file(), {status: 'ปฏิบัติราชการ'})
  await heading(at, {effectiveOn: '11/1/2570'})
  await runJobs(deps)
  t.like(await file(), {status: 'พ้นจากราชการ'})
})

test('a mistyped salary in an order can be corrected, even after a later pay rise or after the official has left the service', async (t) => {
  const {inForce, line, file, paid, told} = await house(t)
  const at = await inForce({}, {toSalary: '62,000', unusualConfirmed: 'yes'})
  await line(at, {toSalary: '26,000'})
  t.like(await file(), {salary: 2_600_000})
  t.like(await told('official.corrected'), {before: {salary: 6_200_000}, after: {salary: 2_600_000}, reason})
  await inForce({number: '78', effectiveOn: '12/1/2570'}, {toSalary: '27,000'})
  await inForce({number: '79', effectiveOn: '13/1/2570', kind: 'resign'})
  await line(at, {toSalary: '26,100'})
  t.deepEqual(await paid(), ['2027-01-10 2610000', '2027-01-12 2700000'])
  t.like(await file(), {salary: 2_700_000, status: 'พ้นจากราชการ'})
})

test('an official who was wrongly included in an order can be replaced with the right one, and the corrected order can be cancelled', async (t) => {
  const {deps, treasury, inForce, line, send, file, record, enforce} = await house(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury)
  const at = await inForce({}, {toSalary: '26,000'})
  await line(at, {}, 'removal')
  await send(`${at}/correction/lines/new`, {officialId: id, toSalary: '26,000', reason})
  t.like([await file(), await file(id)], [{salary: 2_547_000}, {salary: 2_600_000}])
  const {location} = await record({kind: 'cancel', number: '78', correctsOrderId: at.slice(-26)})
  await enforce(location?.split('?')[0] ?? '')
  t.like(await file(id), {salary: 2_547_000})
})

test('a transfer can be corrected until a later order’s posting depends on it', async (t) => {
  const {inForce, line, file, page} = await house(t)
  const at = await inForce({kind: 'transfer'}, {toPositionTitle: 'นิติก', toDepartment: 'กรมที่ดน'})
  await line(at, {toPositionTitle: 'นิติกร', toDepartment: 'กรมที่ดิน'})
  t.like(await file(), {positionTitle: 'นิติกร'})
  await inForce({kind: 'promote', number: '78', effectiveOn: '12/1/2570'}, {toPositionLevel: 'ชำนาญการพิเศษ'})
  t.regex((await line(at, {toPositionTitle: 'นายช่าง'})).text, /คำสั่งที่ 78\/2570 ซึ่งออกภายหลัง/)
  t.regex((await page(at)).lines[0].after, /นิติกร.*กรมที่ดิน/)
})

test('correcting a secondment’s end to a past date returns the official to their unit immediately', async (t) => {
  const {inForce, line, file, province, treasury} = await house(t)
  const at = await inForce({kind: 'second'}, {toUnitId: province, untilOn: '12/1/2571'})
  await line(at, {untilOn: '12/1/2570'})
  t.like(await file(), {unitId: treasury, status: 'ปฏิบัติราชการ'})
})

test('correcting an order’s number also corrects a contract number that was taken from it', async (t) => {
  const {deps, treasury, inForce, heading} = await house(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, {personnelType: 'พนักงานราชการ'})
  await heading(await inForce({kind: 'renew'}, {officialId: id, untilOn: '30/9/2571'}), {number: '87'})
  t.deepEqual(
    (await loadContractEntries(deps.db, [id])).get(id)?.map(({details}) => details.contractNumber),
    ['87/2570'],
  )
})

test('correcting an acting appointment ends the authority that it granted, and the corrected authority awaits a second person’s confirmation', async (t) => {
  const {deps, as, official, province, inForce, heading, line} = await house(t)
  await as({officialId: official.id})
  const at = await inForce(
    {kind: 'act-for'},
    {toUnitId: province, office: 'governor', position: 'คลังจังหวัด', untilOn: '1/3/2570'},
  )
  await heading(at, {number: '87'})
  await line(at, {untilOn: '1/2/2570', matters: 'personnel-order', agencies: province})
  t.like(await deps.db.selectFrom('mandate').selectAll().orderBy('id').execute(), [
    {endedOn: '2027-01-15', orderNumber: 'กรมบัญชีกลาง ที่ 87/2570'},
    {endedOn: null, toDay: '2027-02-01', awaitsSecond: 1},
  ])
})

test('only an order that was issued outside Mukda can be corrected directly, and never by someone named in it', async (t) => {
  const {deps, as, hr, official, inForce, page} = await house(t)
  const at = await inForce({}, {toSalary: '26,000'})
  const own = await as({roles: ['hr-officer'], officialId: official.id})
  const sent = {...recordedOrderInput, effectiveOn: '1/1/2570', toSalary: '62,000', reason, version: '3'}
  for (const way of Object.values((await page(at)).lines[0].correction))
    t.is((await own.post(String(way), sent)).status, 403)
  t.regex((await own.post(`${at}/correction`, sent)).text, /จัดการรายการของตนเอง/)
  await deps.db.updateTable('personnelOrder').set({origin: 'own'}).execute()
  t.is((await hr.post(`${at}/correction`, sent)).status, 409)
})
