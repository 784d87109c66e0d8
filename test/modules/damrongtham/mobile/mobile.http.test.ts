import test from 'ava'
import {newId} from '#lib'
import {serviceCountFieldName} from '#modules/damrongtham/mobile/outing.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {setUpDamrongthamCentre} from '../../../support/modules/damrongtham/centre.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const mobile = '/damrongtham/mobile'
const plan = {onDay: '15/1/2570', place: 'ดอนตาล ป่าไร่', villages: 'บ้านนาป่ง หมู่ 4', officers: 'นายก้อง\nนางแก้ว'}
const health = serviceCountFieldName('สุขภาพ')
const law = serviceCountFieldName('ให้คำปรึกษากฎหมาย')

test('a mobile service day can be planned, postponed, cancelled and rescheduled, and takes no result before its date', async (t) => {
  const {officer, governor, contact} = await setUpDamrongthamCentre(t)
  const wrong = await officer.postJson(`${mobile}/new`, {...plan, onDay: '15/1/2590', place: 'ลอนดอน', villages: ''})
  t.deepEqual(Object.keys(wrong.json().error.fields).sort(), ['onDay', 'place', 'villages'])
  const outing = await postAcceptedForm(t, officer, `${mobile}/new`, plan)
  const status = async (way: string, sent: Record<string, string>) =>
    (await officer.post(`${outing}/${way}`, sent)).status
  t.is(await status('postponement', {onDay: plan.onDay, why: 'ฝนตก', version: '1'}), 422)
  t.is(await status('postponement', {onDay: '22/1/2570', why: 'ฝนตก', version: '1'}), 303)
  t.is(await status('result', {people: '5', version: '2'}), 409)
  t.is(await status('cancellation', {why: 'น้ำท่วม', version: '1'}), 409)
  t.is(await status('cancellation', {why: 'น้ำท่วม', version: '2'}), 303)
  t.like((await governor.getJson(mobile)).json().items, {length: 1, 0: {state: 'ยกเลิก', people: null}})
  t.is(await status('postponement', {onDay: '1/10/2570', why: 'น้ำลดแล้ว', version: '3'}), 303)
  t.regex((await governor.get(outing)).text, /กำหนดเดิม<\/dt><dd>15 มกราคม/)
  t.like((await governor.getJson(`${mobile}?year=2571`)).json().items, {length: 1, 0: {state: 'เลื่อนวันแล้ว'}})
  for (const query of ['year=all', 'in.onDay=nextFiscalYear'])
    t.is((await governor.getJson(`${mobile}?${query}`)).json().total, 1, query)
  t.deepEqual([(await governor.get(`${outing}/edit`)).status, (await contact.get(outing)).status], [403, 404])
})

test('the annual summary totals the people served on mobile service days, overall and by service', async (t) => {
  const {officer} = await setUpDamrongthamCentre(t)
  const add = (onDay: string) => postAcceptedForm(t, officer, `${mobile}/new`, {...plan, onDay})
  const first = await add('1/10/2569')
  const second = await add('15/1/2570')
  const before = await add('30/9/2569')
  const tooMany = await officer.postJson(`${first}/result`, {people: '10', [health]: '11', [law]: '-1', version: '1'})
  t.deepEqual(Object.keys(tooMany.json().error.fields).sort(), [health, law].sort())
  const picture = {field: 'files', name: 'ศาลา.png', bytes: sampleFileBytes.png}
  await officer.upload(`${first}/result`, {people: '๔๐', [health]: '30', [law]: '25', version: '1'}, picture)
  await postAcceptedForm(t, officer, `${second}/result`, {people: '9', [health]: '9', version: '1'})
  await postAcceptedForm(t, officer, `${second}/result`, {people: '12', [health]: '7', version: '2'})
  await postAcceptedForm(t, officer, `${before}/result`, {people: '100', [health]: '100', version: '1'})
  t.like((await officer.getJson(`${mobile}/print`)).json(), {
    totals: {all: 2, held: 2, people: 52},
    services: [
      {service: 'สุขภาพ', count: 37},
      {service: 'ให้คำปรึกษากฎหมาย', count: 25},
    ],
  })
  t.regex((await officer.get(`${first}/print`)).text, /40 คน[\s\S]*55[\s\S]*ศาลา\.png/)
  t.regex((await officer.get(`${mobile}/print?year=2560`)).text, /ไม่มีบันทึกแผน/, 'not zero outings')
  for (const page of [mobile, first, `${first}/result`, `${first}/edit`])
    t.deepEqual(await listHtmlValidationErrors((await officer.get(page)).text), [], page)
  for (const page of [mobile, first]) t.is((await officer.get(`${page}/print?as=word`)).status, 200)
})

test('a matter is linked to its mobile service day once, is accepted even if that day is unknown, and is unlinked on handover to HR', async (t) => {
  const {officer, matter} = await setUpDamrongthamCentre(t)
  const outing = await postAcceptedForm(t, officer, `${mobile}/new`, plan)
  const id = outing.split('/').at(-1) ?? ''
  const taken = async () => (await officer.getJson(outing)).json().matters.map(({named}: {named: string}) => named)
  const entry = {what: 'ไฟดับ', channel: 'มาด้วยตนเอง', nature: 'complaint', petitionerKind: 'unnamed'}
  const once = {...entry, mobile: id, submission: newId()}
  for (const sent of [once, once, {...entry, mobile: newId()}]) await officer.post('/damrongtham/matters/new', sent)
  t.deepEqual(await taken(), ['1/2570'])
  const {address: path, put} = await matter()
  t.regex((await officer.get(`${path}/outing`)).text, /บ้านนาป่ง/)
  for (const to of [id, '', id]) await postAcceptedForm(t, officer, `${path}/outing`, {mobile: to})
  t.deepEqual(await taken(), ['1/2570', '3/2570'])
  t.regex((await officer.get(path)).text, /บ้านนาป่ง/)
  await put({state: 'handed-over'})
  t.deepEqual(await taken(), ['1/2570'])
  t.is((await officer.getJson(mobile)).json().items[0].matters, 1)
})

test('the villages of a mobile service day can be corrected', async (t) => {
  const {officer} = await setUpDamrongthamCentre(t)
  const outing = await postAcceptedForm(t, officer, `${mobile}/new`, plan)
  await postAcceptedForm(t, officer, `${outing}/edit`, {...plan, villages: 'บ้านนามน หมู่ 5', version: '1'})
  t.regex((await officer.get(mobile)).text, /บ้านนามน หมู่ 5/)
})
