import test, {type ExecutionContext} from 'ava'
import {transact} from '#core'
import {newId} from '#lib'
import {insertOfficials} from '#modules/personnel/official/official-batch.store.ts'
import {runJobs} from '#services/jobs'
import {consoleCaller} from '../../support/console.ts'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {openBulkAction} from '../../support/pages/bulk-action.ts'

const action = '/personnel/orders/selection'
const staff = '/personnel/officials'
const promotion = {kind: 'promote', effectiveOn: '1/2/2570', subject: 'เลื่อนข้าราชการ'}

async function setUp(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const {deps, treasury, official: senior} = office
  const junior = await insertOfficialFromForm(deps, 2, treasury, {firstName: 'สมหญิง', positionLevel: 'ปฏิบัติการ'})
  const employee = await insertOfficialFromForm(deps, 3, treasury, {
    ...{firstName: 'สมปอง', personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''},
  })
  const listLines = () =>
    deps.db
      .selectFrom('personnelOrderLine')
      .select(['officialId', 'place', 'toPositionLevel', 'toSalary'])
      .orderBy('place')
      .execute()
  return {...office, senior, junior, employee, listLines}
}

test('a list offers ticks only to a reader who has an action for its records, and not on paper', async (t) => {
  const {hr, as, senior} = await setUp(t)
  const {text} = await hr.get(staff)
  t.true(text.includes(`name="ids" value="${senior.id}" form="ticks"`))
  t.true(text.includes(`formaction="${action}"`))
  t.notRegex((await hr.get(`${staff}?print=all`)).text, /form="ticks"/)
  const auditor = await as({roles: ['auditor']})
  t.regex((await auditor.get(staff)).text, /สมชาย/)
  t.notRegex((await auditor.get(staff)).text, /form="ticks"/)
  t.is((await openBulkAction(auditor, action, [senior.id])).status, 404)
})

test('the preview writes nothing, and the confirmation writes the accepted rows in the order of their ticks', async (t) => {
  const {hr, senior, junior, employee, listLines} = await setUp(t)
  const opened = await openBulkAction(hr, action, [junior.id, employee.id, senior.id, newId()])
  t.false(opened.canConfirm)
  t.regex(opened.text, /ไม่พบ 1 รายการ/)
  const previewed = await opened.preview(promotion)
  t.regex(previewed.text, /จะดำเนินการ 2 รายการ.*อีก 1 รายการจะถูกข้าม/)
  t.regex(previewed.rows[1] ?? '', /สมปอง.*ไม่ดำเนินการ:/)
  t.deepEqual(
    previewed.rows.map((row) => row.includes('ไม่ครบเวลาขั้นต่ำ')),
    [true, false, false],
  )
  t.deepEqual(await listLines(), [])
  const saved = await previewed.confirm()
  t.regex(saved.location ?? '', /^\/personnel\/orders\/\w{26}/)
  t.deepEqual(await listLines(), [
    {officialId: junior.id, place: 1, toPositionLevel: 'ชำนาญการ', toSalary: null},
    {officialId: senior.id, place: 2, toPositionLevel: 'ชำนาญการพิเศษ', toSalary: null},
  ])
  t.is((await previewed.confirm()).location, saved.location, 'a second click leads to the same order')
  t.is((await listLines()).length, 2)
  t.regex((await opened.preview(promotion)).rows[0] ?? '', /มีชื่ออยู่ในคำสั่งประเภทเดียวกัน/)
})

test('nothing is saved without a preview of the same values, ticks and records', async (t) => {
  const {hr, inForce, senior, junior, listLines} = await setUp(t)
  const opened = await openBulkAction(hr, action, [senior.id, junior.id])
  t.is((await opened.confirm(promotion)).status, 409)
  const previewed = await opened.preview(promotion)
  const changes = {effectiveOn: '2/2/2570', ids: junior.id, [`toSalary-${junior.id}`]: '26,000'}
  for (const [name, value] of Object.entries(changes)) {
    const again = await previewed.confirm({[name]: value})
    t.like(again, {status: 409, canConfirm: true})
    t.regex(again.text, /มีการแก้ไขหลังการตรวจสอบ/)
  }
  await inForce({kind: 'resign'})
  const stale = await previewed.confirm()
  t.regex(stale.text, /เปลี่ยนไปหลังการตรวจสอบ.*จะดำเนินการ 1 รายการ/)
  t.is((await listLines()).length, 1)
  t.is((await stale.confirm()).status, 303)
  t.is((await listLines()).length, 2)
})

test('each row takes its own amount, and all errors come at once with the typed values', async (t) => {
  const {hr, senior, junior, listLines} = await setUp(t)
  const opened = await openBulkAction(hr, action, [senior.id, junior.id])
  const empty = await opened.preview({...promotion, kind: 'salary', toPositionLevel: 'อาวุโส'})
  t.false(empty.canConfirm)
  t.notRegex(empty.text, /ไม่ดำเนินการ:/)
  t.regex((await empty.preview()).text, /ไม่ดำเนินการ:/)
  const wrong = await empty.preview({
    effectiveOn: 'x',
    [`toSalary-${senior.id}`]: 'มาก',
    [`toSalary-${junior.id}`]: '25,900',
  })
  t.is(wrong.status, 422)
  t.regex(wrong.text, /มีผลวันที่.*: .*เงินเดือน.*: /)
  const right = await wrong.preview({effectiveOn: '1/2/2570', [`toSalary-${senior.id}`]: '26,000'})
  t.is((await right.confirm()).status, 303)
  t.like(await listLines(), [
    {toSalary: 2_600_000, toPositionLevel: null},
    {toSalary: 2_590_000, toPositionLevel: null},
  ])
})

test('the list of eligible officials proposes a promotion with its subject and authority', async (t) => {
  const {deps, hr, senior} = await setUp(t)
  t.regex((await hr.get(`${staff}/eligible`)).text, /name="orderKind" value="promote"/)
  const opened = await openBulkAction(hr, action, [senior.id], {orderKind: 'promote'})
  await (await opened.preview({effectiveOn: '1/2/2570'})).confirm()
  const order = await deps.db.selectFrom('personnelOrder').selectAll().executeTakeFirstOrThrow()
  t.like(order, {kind: 'promote', subject: 'เลื่อนข้าราชการ'})
  t.regex(order.cites ?? '', /^มาตรา 57 และมาตรา 63/)
})

test('the choice of all rows follows the filter, and leaves out a record that joins the list afterwards', async (t) => {
  const {deps, hr, treasury, senior, listLines} = await setUp(t)
  const opened = await openBulkAction(hr, action, {list: `${staff}?q=สมชาย`})
  t.is(opened.rows.length, 1)
  await insertOfficialFromForm(deps, 4, treasury)
  await (await opened.preview(promotion)).confirm()
  t.deepEqual(
    (await listLines()).map(({officialId}) => officialId),
    [senior.id],
  )
})

test('an empty, foreign or oversized selection shows no form, and no link leads to another site', async (t) => {
  const {hr} = await setUp(t)
  t.regex((await openBulkAction(hr, action, [])).text, /ยังไม่ได้เลือกรายการ/)
  t.regex((await openBulkAction(hr, action, {list: '/personnel/orders'})).text, /ยังไม่ได้เลือกรายการ/)
  t.notRegex((await hr.get(`${action}?list=//elsewhere.example/`)).text, /href="\/\/elsewhere/)
  const ids = Array.from({length: 10_001}, (_, at) => at).join()
  t.regex((await hr.post(action, {...promotion, ids, preview: 'yes'})).text, /ไม่เกิน 10,000 รายการ/)
})

test('a large selection is written by a job, which writes nothing if a record has changed meanwhile', async (t) => {
  const {deps, hr, senior, listLines} = await setUp(t)
  const copies = Array.from({length: 200}, (_, at) => ({
    ...senior,
    ...{id: newId(), nationalIdIndex: `${at}`.padStart(64, '0'), positionNumber: `${5000 + at}`},
  }))
  await transact(deps, await consoleCaller(deps), async (tx) => {
    await insertOfficials(tx.db, copies, tx)
    tx.record({type: 'test.official.made', subject: 'Official', subjectId: senior.id})
  })
  const opened = await openBulkAction(hr, action, {list: staff})
  const previewed = await opened.preview(promotion)
  t.regex(previewed.rows[0] ?? '', /สมปอง.*ไม่ดำเนินการ:/)
  const first = await previewed.confirm()
  const second = await (await opened.preview(promotion)).confirm()
  t.deepEqual(await listLines(), [])
  await runJobs(deps)
  t.regex((await hr.get(first.location ?? '')).text, /ร่างคำสั่งสำหรับ 202 รายแล้ว/)
  t.regex((await hr.get(second.location ?? '')).text, /เปลี่ยนไปหลังการตรวจสอบ/)
  t.is((await listLines()).length, 202)
})
