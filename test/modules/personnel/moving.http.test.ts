import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import {loadOfficialPositionsOnDate} from '#modules/personnel'
import {readOfficialStatus} from '#modules/personnel/official/official-status.ts'
import {runJobs} from '#services/jobs'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {insertTestLeave} from '../../support/modules/personnel/leave.ts'
import {insertOfficialFromForm, postOfficialCorrection} from '../../support/modules/personnel/official-form.ts'
import {buildPersonnelWorkbook, personnelWorkbookRow} from '../../support/modules/personnel/personnel-file.ts'

const elsewhere = 'รับราชการที่อื่น'
const left = 'พ้นจากราชการ'
const atWork = 'ปฏิบัติราชการ'
const otherOffice = 'สำนักงานคลังจังหวัดนครพนม'
const out = {kind: 'move-out', subject: 'ย้ายข้าราชการ', effectiveOn: '1/10/2569'}
const back = {...out, kind: 'move-in', number: '78', effectiveOn: '4/1/2570'}

async function desk(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const {hr, page, official, treasury, record, enforce} = office
  const path = `/personnel/officials/${official.id}`
  return {
    ...office,
    path,
    post: {toUnitId: treasury, toPositionNumber: '55'},
    status: async (query = '', at = path) => (await page(at + query)).state?.label ?? null,
    hasBreak: async () => JSON.stringify((await page(path)).days).includes('ไม่นับช่วง'),
    exitForm: async () => /href="([^"]+reclassification)"/.exec((await hr.get(path)).text)?.[1] ?? '',
    async cancel(at: string) {
      const {location} = await record({kind: 'cancel', number: '99', correctsOrderId: at.slice(-26)})
      t.is(await enforce(location?.split('?')[0] ?? ''), 303)
    },
  }
}

test('an official who moves out is shown as serving elsewhere in the file, lists and certificates, until the order is cancelled', async (t) => {
  const {inForce, page, path, status, cancel, hr, official, as, deps} = await desk(t)
  const self = await as({officialId: official.id})
  t.is((await self.post(`${path}/certificates`, {purpose: 'กู้เงิน'})).status, 303)
  const at = await inForce(out, {otherOffice})
  t.deepEqual([await status(), await status('?asOf=2026-09-30')], [elsewhere, atWork])
  for (const each of [path, `${path}/record`]) t.notRegex((await hr.get(each)).text, /(?<!วัน)พ้นจากราชการ/)
  t.regex((await hr.get(at)).text, /นครพนม/)
  t.like(
    await loadOfficialPositionsOnDate(deps.db, [official.id], '2026-10-01'),
    [{status: elsewhere}],
    'as other modules show him',
  )
  const listed = (query: string) => page(`/personnel/officials?columns=status&${encodeURI(query)}`)
  t.like(await listed(`status=${elsewhere}`), {total: 1, items: [{status: elsewhere}]})
  t.like(await listed('asOf=2026-12-01&status=all'), {items: [{status: elsewhere}]})
  t.like(await listed(`status=${left}`), {total: 0})
  t.notRegex((await hr.get('/personnel/officials')).text, /สมชาย/)
  t.regex((await hr.get(encodeURI(`/personnel/officials?status=${elsewhere}`))).text, /สมชาย/)
  const [request] = (await page('/personnel/certificates')).items
  t.regex((await hr.get(request.href)).text, /ไปรับราชการที่อื่นตั้งแต่วันที่ 1 ตุลาคม/)
  t.is((await postOfficialCorrection(hr, official.id, {phone: '042-111-111'})).status, 303)
  t.is((await postOfficialCorrection(hr, official.id, {status: left, statusManner: 'correction'})).status, 422)
  t.is(await status(), elsewhere)
  await cancel(at)
  t.is(await status(), atWork)
})

test('a move-out order requires the new office, and can be followed only by a salary increase or a move-in', async (t) => {
  const {hr, official, record, draft, enforce, inForce, post} = await desk(t)
  const incomplete = (await record({...out, number: '1'})).location?.split('?')[0]
  t.regex((await hr.post(`${incomplete}/lines`, {officialId: official.id})).text, /href="#f-otherOffice"/)
  await inForce(out, {otherOffice})
  t.is(await enforce(await draft({kind: 'relocate', number: '2'}, post)), 422)
  await inForce({number: '3', effectiveOn: out.effectiveOn}, {toSalary: '26,000'})
  t.is(await enforce(await draft({...back, number: '4'}, {toUnitId: post.toUnitId})), 422)
  await inForce(back, post)
  t.is(await enforce(await draft({kind: 'move-in', number: '5'}, post)), 422)
})

test('an official who moves back in keeps the same file, unbroken service and carried-over vacation', async (t) => {
  const {inForce, page, path, post, hasBreak, send, official, as, cancel, status} = await desk(t)
  await inForce({...out, effectiveOn: '1/10/2567'}, {otherOffice})
  t.regex(JSON.stringify((await page(path)).menu), /kind=move-in/)
  const at = await inForce(back, post)
  t.false(await hasBreak())
  const totals = `/personnel/leave/totals/2026-04-01/officials/${official.id}`
  t.is((await send(totals, {vacationLeft: '7'})).status, 303)
  t.like((await page('/personnel/leave/officials')).items, [{carried: 7}])
  const self = await as({officialId: official.id})
  const ask = (kind: string, day: string) => self.post('/personnel/leave/new', {kind, from: day, to: day, reason: 'ไข้'})
  t.is((await ask('vacation', '26/1/2570')).status, 303)
  t.regex((await ask('sick', '22/12/2569')).text, /ผู้ลารับราชการที่อื่น/)
  await cancel(at)
  t.is(await status(), elsewhere)
})

for (const first of [elsewhere, atWork])
  test(`a newcomer counts as serving elsewhere before the move-in date, if the file was created with status ${first}`, async (t) => {
    const {deps, treasury, inForce, post, status, cancel, send} = await desk(t)
    const {id} = await insertOfficialFromForm(deps, 2, treasury, {status: first, positionSince: back.effectiveOn})
    const path = `/personnel/officials/${id}`
    const at = await inForce(back, {...post, officialId: id, otherOffice})
    t.is((await send(`${at}/correction`, {effectiveOn: '5/1/2570', reason: 'พิมพ์ผิด'})).status, 303)
    t.deepEqual([await status('', path), await status('?asOf=2027-01-04', path)], [atWork, elsewhere])
    await cancel(at)
    t.is(await status('', path), first)
  })

test('the record printed for the new office shows the order and the official’s leave, and marks figures that are not recorded', async (t) => {
  const {deps, official, inForce, hr, page, path, send} = await desk(t)
  const paper = `${path}/record?for=new-office`
  t.is((await hr.get(paper)).status, 404)
  await send(`/personnel/leave/totals/2026-04-01/officials/${official.id}`, {vacationLeft: '7'})
  await insertTestLeave(deps, official.id, ['vacation', '2027-01-28', '2027-02-02'])
  await inForce({...out, effectiveOn: '1/2/2570'}, {otherOffice})
  t.is((await page(path)).menu[0].href, paper)
  const {facts, leave} = (await page(paper)).move
  t.like(facts, [{value: otherOffice}, {value: '1 กุมภาพันธ์ พ.ศ. 2570'}, {value: 'กรมบัญชีกลาง ที่ 77/2570'}])
  const unknown = 'ไม่ได้บันทึกไว้'
  t.deepEqual(
    leave[0].facts.map(({value}: {value: string}) => value),
    [unknown, unknown, '2', unknown, '7', '15', unknown, 'ลาพักผ่อน 28 ม.ค. 2570 ถึง 2 ก.พ. 2570 ไม่นับวันลาตั้งแต่วันย้ายหรือโอน'],
  )
  t.regex((await hr.get(paper)).text, /new-office&amp;as(=|&#x3D;)word/)
  t.is((await hr.get(`${paper}&as=word`)).status, 200)
})

test('a transfer that was wrongly recorded as a resignation and a reinstatement can be reclassified as a transfer, together with both orders', async (t) => {
  const {inForce, draft, enforce, post, hasBreak, exitForm, send, page, path, as, official} = await desk(t)
  await inForce({...out, kind: 'resign'})
  t.is(await enforce(await draft({...back, number: '1'}, post)), 422)
  await inForce({...back, kind: 'instate'}, {...post, toSalary: '25,470'})
  t.true(await hasBreak())
  const typed = {status: elsewhere, reason: 'ที่จริงเป็นการย้าย'}
  const self = await as({roles: ['hr-head'], officialId: official.id})
  t.is((await self.post(await exitForm(), typed)).status, 403)
  t.is((await send(await exitForm(), typed)).status, 303)
  t.false(await hasBreak())
  t.notRegex(JSON.stringify((await page(path)).timeline), /ลาออก|บรรจุกลับ/)
  t.is((await send(await exitForm(), {...typed, status: left})).status, 303)
  t.true(await hasBreak())
})

test('a departure by another type of order, such as failed probation, cannot be reclassified as a move', async (t) => {
  const {inForce, exitForm, send} = await desk(t)
  await inForce({...out, kind: 'probation-failed'})
  t.is((await send(await exitForm(), {status: elsewhere, reason: 'ย้าย'})).status, 409)
})

test('importing the status โอนออก (transferred out) for an official who had left keeps the departure date', async (t) => {
  const {deps, hr, treasury, status} = await desk(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, {status: left})
  const path = `/personnel/officials/${id}`
  const bytes = await buildPersonnelWorkbook([personnelWorkbookRow(2, {status: 'โอนออก'})])
  await hr.upload('/personnel/imports', {}, {field: 'file', name: 'บุคลากร.xlsx', bytes: Buffer.from(bytes)})
  await runJobs(deps)
  for (const [step, expected] of [
    ['application', elsewhere],
    ['reversal', left],
  ]) {
    const sent = await deps.db.selectFrom('import').selectAll().executeTakeFirstOrThrow()
    t.is((await hr.post(`/personnel/imports/${sent.id}/${step}`, {version: String(sent.version)})).status, 303)
    await runJobs(deps)
    t.deepEqual([await status('', path), await status('?asOf=2026-01-01', path)], [expected, expected])
  }
  t.deepEqual(['ย้ายออก', 'โอนไปกรมที่ดิน', 'ย้าย', 'โอนไป 1 ต.ค. 70'].map(readOfficialStatus), [
    elsewhere,
    elsewhere,
    null,
    null,
  ])
})

test('the record printed for the new office shows the same balance as the leave page, and lists pending requests', async (t) => {
  const {deps, official, inForce, page, path, send} = await desk(t)
  await send(`/personnel/leave/totals/2026-04-01/officials/${official.id}`, {vacationLeft: '14'})
  await insertTestLeave(deps, official.id, ['vacation', '2027-01-28', '2027-01-29'], {state: 'waiting'})
  await inForce({...out, effectiveOn: '1/10/2570'}, {otherOffice})
  const [{facts}] = (await page(`${path}/record?for=new-office`)).move.leave
  t.like(await page(`/personnel/leave/officials/${official.id}`), {balances: [{left: 22}]})
  t.like(facts.slice(5), [{value: '22'}, {value: 'ไม่ได้บันทึกไว้'}, {value: '20'}, {label: 'ใบลาที่รอพิจารณา'}])
  t.regex(facts.at(-1).value, /^ลาพักผ่อน 28 ม.ค./)
})

test('an order to transfer someone in warns that the position is occupied, until an order transfers the current occupant out', async (t) => {
  const {deps, treasury, draft, inForce, hr} = await desk(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, {status: elsewhere})
  const effectiveOn = '1/10/2570'
  const at = await draft({...back, effectiveOn}, {officialId: id, toUnitId: treasury, toPositionNumber: '1001'})
  const warns = async () =>
    (await hr.get(at)).text.includes(translator('th')('official.notice.postShared', {number: '1001'}))
  t.true(await warns())
  await inForce({...out, effectiveOn}, {otherOffice})
  t.false(await warns())
})
