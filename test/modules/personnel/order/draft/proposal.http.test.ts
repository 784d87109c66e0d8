import test, {type ExecutionContext} from 'ava'
import {orderActions} from '#modules/personnel/order/order.ts'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../../support/modules/personnel/official-form.ts'

const orders = '/personnel/orders'

async function setUp(t: ExecutionContext) {
  const office = await setUpPersonnelOrderOffice(t)
  const read = (id: string) =>
    office.deps.db.selectFrom('personnelOrder').selectAll().where('id', '=', id).executeTakeFirstOrThrow()
  async function draft(kind: string, more: object = {}) {
    const {status, location} = await office.hr.post(orders, {kind, effectiveOn: '1/2/2570', ...more})
    t.is(status, 303, kind)
    return read(location?.split(/[/?]/)[3] ?? '')
  }
  return {...office, read, draft}
}

test('every kind proposes a subject, which a blank field takes and the form offers, and what HR types stays', async (t) => {
  const {hr, draft} = await setUp(t)
  const {text} = await hr.get(`${orders}/new`)
  const offered = /data-fills="([^"]*)"/.exec(text)?.[1]?.replaceAll('&quot;', '"') ?? ''
  for (const kind of orderActions) {
    const {subject, cites} = await draft(kind)
    t.regex(subject, /^[ก-๙]/)
    t.deepEqual(JSON.parse(offered)[kind], {subject, cites: cites ?? ''})
  }
  t.regex(text, /ยังไม่ได้ยืนยันกับแบบคำสั่ง: ให้พ้นจากราชการเพราะเกษียณอายุ, มอบอำนาจ/)
  t.regex((await draft('promote')).cites ?? '', /^มาตรา 57 และมาตรา 63 /)
  t.like(await draft('promote', {subject: 'ของเรา', cites: 'มาตรา 1'}), {subject: 'ของเรา', cites: 'มาตรา 1'})
})

test('the authority of the latest issued order comes first, unless that order is secret', async (t) => {
  const {deps, hr, as, official, draft, send} = await setUp(t)
  const governor = await as({roles: ['governor']})
  async function issue(cites: string, toPositionLevel: string, more = {}) {
    const {id} = await draft('promote', {cites, delegationCited: 'yes', ...more})
    await hr.post(`${orders}/${id}/lines`, {officialId: official.id, toPositionType: 'วิชาการ', toPositionLevel})
    const {location} = await hr.post(`${orders}/${id}/proposal`, {route: 'governor'})
    await governor.post(`${location}/signature`, {outcome: 'approve', version: '1'})
    t.not((await draft('promote')).cites, cites, 'before it is issued')
    t.is((await send(`${orders}/${id}/issue`, {manner: 'next'})).status, 303)
    return id
  }
  const id = await issue('คำสั่งกรม ที่ 1/2570', 'ชำนาญการพิเศษ')
  t.like(await draft('promote'), {cites: 'คำสั่งกรม ที่ 1/2570', delegationCited: 1})
  t.like(await draft('promote', {cites: 'มาตรา 63'}), {delegationCited: null})
  t.regex((await draft('relocate')).cites ?? '', /^มาตรา 57/)
  const cancellation = {subject: 'ยกเลิกคำสั่งจังหวัดมุกดาหาร ที่ 1/2570', cites: 'คำสั่งกรม ที่ 1/2570'}
  t.like(await draft('cancel', {correctsOrderId: id}), cancellation)
  await deps.db.updateTable('personnelOrder').set({secret: 1}).where('id', '=', id).execute()
  t.regex((await draft('promote')).cites ?? '', /^มาตรา 57/)
})

test('a draft about a government employee drops the proposed Civil Service Act, and keeps what HR typed', async (t) => {
  const {deps, hr, treasury, draft, read} = await setUp(t)
  const person = {personnelType: 'พนักงานราชการ', positionType: '', positionLevel: ''}
  const employee = await insertOfficialFromForm(deps, 2, treasury, person)
  for (const cites of ['', 'ระเบียบของจังหวัด']) {
    const {id} = await draft('resign', {cites})
    t.is((await hr.post(`${orders}/${id}/lines`, {officialId: employee.id})).status, 303)
    t.like(await read(id), {subject: 'อนุญาตให้ลาออก', cites: cites || null})
  }
})
