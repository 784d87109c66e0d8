import test from 'ava'
import {listStatusOrHtmlErrors, setUpStaffListOffice} from '../../../support/modules/personnel/roster.ts'

const directory = '/personnel/directory'

type Box = {name: string; head: {name: string} | null; count: number; below: Box[]}

test('the directory shows all staff each official’s name, position and office telephone, but no personal data', async (t) => {
  const {hr, as, add, own, other, units} = await setUpStaffListOffice(t)
  const group = units.find(({kind}) => kind === 'group')
  const me = await add('กมล', {phone: '0812345678'})
  await add('ขจร', {phone: '042111222', status: 'พักราชการ'}, other)
  await add('คมสัน', {}, group?.id)
  await add('งาม', {status: 'พ้นจากราชการ'})
  await hr.post(`${directory}/units/${own}`, {phone: '0 4261 1000', version: '1'})
  await hr.post(`${directory}/units/${group?.parentId}`, {phone: '0 4261 2000', version: '1'})
  const reader = await as(null, own, me.id)
  const page = await reader.getJson(directory)
  t.deepEqual(
    page.json().items.map(({name, phone}: {name: string; phone: string}) => [name, phone]),
    [
      ['นายกมล ใจดี', '0 4261 1000'],
      ['นายขจร ใจดี', null],
      ['นายคมสัน ใจดี', '0 4261 2000'],
    ],
  )
  t.notRegex(page.text, /0812345678|042111222|พักราชการ|mukdahan\.example/)
  for (const query of ['q=ขจร', `unit=${other}`])
    t.like((await reader.getJson(`${directory}?${query}`)).json().items, {length: 1})
  t.deepEqual(await listStatusOrHtmlErrors(await reader.get(directory)), [])
  const administrator = await as('administrator')
  for (const path of ['', '/chart']) t.is((await administrator.get(directory + path)).status, 404)
})

test('only a unit’s registrars can change its telephone number, and a mobile number needs confirmation', async (t) => {
  const {as, own, other} = await setUpStaffListOffice(t)
  const clerk = await as('agency-hr-clerk', own)
  const send = (unit: string, phone: string, version = '1') =>
    clerk.post(`${directory}/units/${unit}`, {phone, version, confirmed: 'none'})
  t.is((await send(other, '042611000')).status, 403)
  t.regex((await send(own, '081-234-5678')).text, /โทรศัพท์มือถือ/)
  t.is((await send(own, '042611000')).status, 303)
  t.is((await send(own, '042611001')).status, 409)
  t.is((await send(own, '', '2')).status, 303)
})

test('the organisation chart counts staff including subunits, and names a head only if exactly one official qualifies', async (t) => {
  const {hr, add, own, other, units} = await setUpStaffListOffice(t)
  const director = {positionTitle: 'ผู้อำนวยการ', positionType: 'อำนวยการ', positionLevel: 'สูง'}
  await add('กมล', director)
  await add('ขจร')
  await add('คมสัน', director, other)
  await add('งาม', director, other)
  await add('จรัล', {...director, status: 'พ้นจากราชการ'})
  const [top]: Box[] = (await hr.getJson(`${directory}/chart`)).json().provinces
  const boxOf = (unitId: string) => top?.below.find(({name}) => name === units.find(({id}) => id === unitId)?.name)
  t.is(top?.count, 4)
  t.like(boxOf(own), {count: 2, head: {name: 'นายกมล ใจดี'}})
  t.like(boxOf(other), {count: 2, head: null, noHead: 'บันทึกหัวหน้าไว้มากกว่าหนึ่งคน'})
  t.deepEqual(await listStatusOrHtmlErrors(await hr.get(`${directory}/chart`)), [])
})
