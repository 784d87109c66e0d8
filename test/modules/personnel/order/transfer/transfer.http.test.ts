import test, {type ExecutionContext} from 'ava'
import {loadValidEntriesByOfficial} from '#modules/personnel/entry/entry.store.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {positionInput} from '../../../../support/modules/personnel/positions.ts'

const old = {department: 'กรมบัญชีกลาง', registerKeeper: 'กรมบัญชีกลาง', payer: 'กรมบัญชีกลาง'}
const next = {ministry: 'กระทรวงมหาดไทย', department: 'กรมการปกครอง', registerKeeper: 'กองการเจ้าหน้าที่', payer: 'กองคลัง'}

async function house(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {deps, official, send, named} = desk
  t.is((await send(`/personnel/officials/${official.id}/entries/belonging/new`, old)).status, 303)
  const toUnitId = named('ที่ทำการปกครองจังหวัดมุกดาหาร').id
  const belongs = async () =>
    (await loadValidEntriesByOfficial(deps.db, [official.id], 'belonging')).get(official.id)?.at(-1)?.details
  const addPost = () => desk.hr.postJson('/personnel/positions', positionInput(toUnitId, {number: '55', ...next}))
  return {...desk, toUnitId, belongs, addPost}
}

test('a personnel file entry for the official’s department cannot be corrected or removed manually if an order created it', async (t) => {
  const {addPost, inForce, hr, official, belongs} = await house(t)
  await addPost()
  await inForce({kind: 'transfer'}, {toPositionNumber: '55'})
  const path = `/personnel/officials/${official.id}/entries/belonging`
  const [ordered, typed] = (await hr.getJson(path)).json().items
  t.deepEqual([ordered.verbs.length, typed.verbs.length], [0, 2])
  for (const verb of ['correction', 'removal'])
    t.is((await hr.postJson(`${path}/${ordered.id}/${verb}`, {...old, version: 1, reason: 'แก้'})).status, 409)
  t.like(await belongs(), next)
})

for (const kind of ['transfer', 'relocate'])
  test(`moving to another department’s position changes which offices keep the official’s record and pay the salary, until the order is cancelled: ${kind}`, async (t) => {
    const {addPost, inForce, belongs, record, enforce} = await house(t)
    await addPost()
    const at = await inForce({kind}, {toPositionNumber: '๕๕'})
    t.like(await belongs(), next)
    const {location} = await record({kind: 'cancel', number: '78', correctsOrderId: at.slice(-26)})
    await enforce(location?.split('?')[0] ?? '')
    t.like(await belongs(), old)
  })

test('a transfer without a position number takes the department from the new office’s positions, and clears the old number', async (t) => {
  const {addPost, inForce, belongs, toUnitId, file} = await house(t)
  await addPost()
  await inForce({kind: 'transfer'}, {toUnitId})
  t.like(await belongs(), next)
  t.like(await file(), {unitId: toUnitId, positionNumber: null})
})

test('a transfer order must state the new department, the office that keeps the record and the paying office if they cannot be derived', async (t) => {
  const {draft, enforce, page, send, belongs, toUnitId} = await house(t)
  const at = await draft({kind: 'transfer'}, {toUnitId})
  t.is(await enforce(at), 422)
  const {items} = (await page(at)).notice
  t.is(items.length, 3)
  await send(items[0].href, {toDepartment: next.department, toRegisterKeeper: next.registerKeeper, toPayer: next.payer})
  t.is(await enforce(at), 303)
  t.like(await belongs(), next)
  t.regex((await page(at)).lines[0].after, /ผู้เบิกจ่ายเงินเดือน กองคลัง/)
})

test('a transfer annex can supply the department, register keeper and paying office in its columns', async (t) => {
  const {record, hr, official, page, enforce, belongs} = await house(t)
  const at = (await record({kind: 'transfer'})).location?.match(/^.*\/orders\/\w+/)?.[0] ?? ''
  const headings = ['ชื่อและนามสกุล', 'หน่วยงานใหม่', 'กรมที่รับโอน', 'ผู้เก็บทะเบียนประวัติใหม่', 'ผู้เบิกจ่ายเงินเดือนใหม่']
  const bring = async (...cells: string[]) => {
    const row = [`${official.firstName} ${official.surname}`, 'ที่ทำการปกครองจังหวัด', ...cells]
    const bytes = Buffer.from(`${headings}\n${row}`)
    return page((await hr.upload(`${at}/annexes`, {}, {field: 'file', name: 'ก.csv', bytes})).location ?? '')
  }
  await hr.post((await bring(next.department, next.registerKeeper, next.payer)).apply.action)
  await enforce(at)
  t.like(await belongs(), next)
})

test('a transfer issued without department details still takes effect, and clears the old paying office', async (t) => {
  const {deps, draft, belongs, toUnitId} = await house(t)
  await draft({kind: 'transfer'}, {toUnitId})
  await deps.db.updateTable('personnelOrder').set({state: 'in-force', issued: 1}).execute()
  await scheduleJob(deps.db, {kind: 'personnel.apply-orders'})
  await runJobs(deps)
  t.like(await belongs(), {ministry: next.ministry, payer: null})
})

test('a transfer to another ministry clears the position number, even if no department was recorded', async (t) => {
  const {inForce, named, file} = await setUpPersonnelOrderOffice(t)
  await inForce({kind: 'transfer'}, {toUnitId: named('ที่ทำการปกครองจังหวัดมุกดาหาร').id})
  t.like(await file(), {positionNumber: null})
})
