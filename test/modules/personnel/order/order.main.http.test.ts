import test from 'ava'
import {applyOrders} from '#modules/personnel/order/effect/effect.actions.ts'
import type {JobRun} from '#services/jobs'
import {consoleCaller} from '../../../support/console.ts'
import {setUpOrderOffice} from '../../../support/modules/personnel/order-office.ts'
import {findTodayTaskLinkingTo} from '../../../support/services/tasks.ts'

const draft = {kind: 'relocate', subject: 'ย้ายข้าราชการ', effectiveOn: '10/1/2570'}

test('a personnel order issued by the province is drafted, approved, numbered and applied to the personnel file', async (t) => {
  const {deps, hr, governor, official, id} = await setUpOrderOffice(t)
  const {location: order} = await hr.post('/personnel/orders', draft)
  t.regex(order ?? '', /^\/personnel\/orders\/\w{26}$/)
  const found = (await hr.getJson(`${order}/lines/new?q=สมชาย`)).json().form.fields.officialId.options
  t.deepEqual(
    found.map((each: {value: string}) => each.value),
    [official.id],
  )
  const unitId = id('สำนักงานจังหวัดมุกดาหาร')
  t.is((await hr.post(`${order}/lines`, {officialId: official.id, toUnitId: unitId})).status, 303)
  t.is((await governor.get(order ?? '')).status, 404)
  const png = Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
    'base64',
  )
  t.is((await hr.get(`${order}/scans/new`)).status, 200)
  t.is((await hr.upload(`${order}/scans`, {}, {field: 'file', name: 'คำสั่ง.png', bytes: png})).status, 303)
  t.is((await hr.getJson(order ?? '')).json().files.length, 1)
  t.is((await hr.get(order ?? '')).status, 200)
  const {location: paper} = await hr.post(`${order}/proposal`, {route: 'governor'})
  t.regex(paper ?? '', /^\/decisions\//)
  t.is((await governor.post(`${paper}/signature`, {outcome: 'approve', version: '1'})).status, 303)
  t.regex(await findTodayTaskLinkingTo(hr, `${order}/issue`), /ออกเลขคำสั่ง/, 'Today says that it waits for its number')
  const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
  const {fields} = (await hr.getJson(`${order}/issue`)).json().form
  const {signer} = await deps.db.selectFrom('signature').select('signer').executeTakeFirstOrThrow()
  t.is(fields.signedByName.value, signer)
  t.regex(fields.signedByName.options[0].help, /^ผู้ว่าราชการจังหวัด/)
  const numbered = {manner: 'next', orderedOn: '15/1/2570', signedByName: 'นายก', signedByPost: 'ผู้ว่าราชการจังหวัด'}
  t.is((await hr.post(`${order}/issue`, {...numbered, version: String(version)})).status, 303)
  await applyOrders(deps, {caller: await consoleCaller(deps), signal: new AbortController().signal} as JobRun)
  t.like((await governor.getJson(order ?? '')).json(), {title: 'ย้ายข้าราชการ (1/2570)', badge: {tone: 'good'}})
  const file = (await hr.getJson(`/personnel/officials/${official.id}`)).json()
  t.true(file.post.some(({href}: {href?: string}) => href === `/personnel/units/${unitId}`))
  const orders = file.panels.find(({model}: {model: {items?: unknown}}) => model.items)
  t.is(orders.model.items[0].label, 'ย้าย 1/2570')
  t.is((await hr.get(`/personnel/officials/${official.id}`)).status, 200)
  const list = (await hr.getJson('/personnel/orders?q=ย้าย&year=2570&kind=relocate')).json()
  t.is(list.items.length, 1)
  t.is((await hr.getJson(`/personnel/orders?official=${official.id}&state=applied`)).json().items.length, 1)
})
