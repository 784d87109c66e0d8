import test, {type ExecutionContext} from 'ava'
import {type Client, serve, testDeps} from '../../../support/app.ts'
import {insertOfficialFromForm, prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../../support/modules/personnel/province.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

const inbox = '/personnel/correction-requests'
const degree = {
  educationLevel: 'bachelor',
  degree: 'นิติศาสตรบัณฑิต',
  institution: 'มหาวิทยาลัยรามคำแหง',
  validFrom: '1/4/2553',
}

async function house(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const official = await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))
  const other = await insertOfficialFromForm(deps, 2, id(treasuryOfficeName))
  const officer = await insertOfficialFromForm(deps, 3, id(treasuryOfficeName))
  const client = await serve(t, deps)
  const unitId = units[0]?.id ?? ''
  const owner = client.as((await createTestPerson(deps, {officialId: official.id})).cookie)
  const stranger = client.as((await createTestPerson(deps, {officialId: other.id})).cookie)
  const hr = client.as((await createTestPerson(deps, {roles: ['hr-officer'], unitId, officialId: officer.id})).cookie)
  const base = `/personnel/officials/${official.id}`
  return {deps, owner, stranger, hr, base, ownOfHr: `/personnel/officials/${officer.id}`}
}

const requestsOf = async (client: Client) => (await client.getJson(inbox)).json().items
const formAt = async (client: Client, path: string) => prefilledValues((await client.getJson(path)).json().form)

test('an official’s request to correct an entry pre-fills HR’s form, and saving the form answers the request', async (t) => {
  const {owner, stranger, hr, base} = await house(t)
  await hr.post(`${base}/entries/education`, degree)
  const parts = await owner.get(`${base}/correction-requests/new`)
  t.deepEqual(await listHtmlValidationErrors(parts.text), [])
  t.is((await stranger.get(`${base}/correction-requests/new`)).status, 404)
  t.is((await hr.get(`${base}/correction-requests/new`)).status, 403)
  const path = /[^"]*correction-requests\/education\/\w{26}/.exec(parts.text)?.[0] ?? ''
  const shown = await formAt(owner, path)
  t.is(shown.degree, degree.degree)

  const refused = await owner.post(path, {...shown, degree: '', validFrom: '31/2/2560'})
  t.is(refused.status, 422)
  for (const field of ['degree', 'validFrom', 'request']) t.true(refused.text.includes(`href="#f-${field}"`), field)

  const params = await owner.post(path, {...shown, major: 'กฎหมายมหาชน', request: 'สาขาตามปริญญาบัตร'})
  t.is(params.location, `${base}/owner`)
  t.true((await hr.get('/')).text.includes(inbox))
  const [request] = await requestsOf(hr)
  t.deepEqual(request.asked, [{label: 'สาขาวิชา', was: null, wanted: 'กฎหมายมหาชน'}])
  t.deepEqual(await listHtmlValidationErrors((await hr.get(inbox)).text), [])

  const form = await hr.get(request.ways.correction)
  t.deepEqual(await listHtmlValidationErrors(form.text), [])
  t.true(form.text.includes('สาขาตามปริญญาบัตร'))
  const filled = await formAt(hr, request.ways.correction)
  t.is(filled.major, 'กฎหมายมหาชน')
  const wrong = await hr.post(request.ways.correction, {...filled, degree: ''})
  t.true(wrong.text.includes(`correction?request&#x3D;${request.id}"`), 'the form still answers the request')
  t.is((await hr.post(request.ways.correction, filled)).status, 303)

  t.is((await owner.getJson(`${base}/entries/education`)).json().items[0].values.major, 'กฎหมายมหาชน')
  for (const path of ['/', base]) t.true((await owner.get(path)).text.includes('คำขอของท่าน'), path)
  const mine = (await owner.getJson(`${base}/owner`)).json().requests[0]
  t.is(mine.state.label, 'แก้ไขแล้ว')
  t.is(mine.answer, 'แก้ไขตามคำขอของเจ้าของแฟ้ม')
  t.deepEqual(await listHtmlValidationErrors((await owner.get(base)).text), [])
})

test('a correction request can add a missing entry or change personal details in the file', async (t) => {
  const {owner, hr, base} = await house(t)
  await owner.post(`${base}/correction-requests/education`, {...degree, request: 'ยังไม่มีในแฟ้ม'})
  const [missing] = await requestsOf(hr)
  const {action, form} = (await hr.getJson(missing.ways.correction)).json()
  await hr.post(action, prefilledValues(form))
  t.is((await owner.getJson(`${base}/entries/education`)).json().items[0].what, degree.degree)
  t.is((await owner.getJson(`${base}/owner`)).json().requests[0].answer, 'แก้ไขข้อมูลตามคำขอแล้ว')

  const file = `${base}/correction-requests/file`
  const shown = await formAt(owner, file)
  t.false('salary' in shown)
  t.is((await owner.post(file, {...shown, birthDate: 'วันเกิด', request: 'ก'})).status, 422)
  await owner.post(file, {...shown, phone: '081-000-0000', request: 'เปลี่ยนเบอร์โทรศัพท์'})
  const [personal] = await requestsOf(hr)
  const filled = await formAt(hr, personal.ways.correction)
  t.is(filled.phone, '081-000-0000')
  t.is((await hr.post(personal.ways.correction, filled)).location, base)
  t.is((await hr.getJson(base)).json().contact[0].value, '081-000-0000')
  t.is((await owner.getJson(`${base}/owner`)).json().requests[0].state.label, 'แก้ไขแล้ว')
  t.is((await requestsOf(hr))[0].ways, null)
})

test('a correction request is rejected only with a reason, only once, and never by the requester', async (t) => {
  const {owner, hr, stranger, base, ownOfHr} = await house(t)
  await hr.post(`${ownOfHr}/correction-requests/file`, {request: 'ของตนเอง'})
  const own = (await requestsOf(hr))[0]
  t.is(own.ways, null)
  const refusal = {outcome: 'refused', answer: 'หลักฐานไม่ชัด', version: '1'}
  t.is((await hr.post(`${inbox}/${own.id}/answer`, refusal)).status, 403)
  await owner.post(`${base}/correction-requests/file`, {request: 'เงินเดือนไม่ตรงกับคำสั่ง'})
  const {ways} = (await requestsOf(hr)).find((each: {ways: unknown}) => each.ways)
  t.is((await hr.post(ways.answer, {...refusal, answer: ''})).status, 422)
  t.is((await stranger.post(ways.answer, refusal)).status, 404)
  t.is((await hr.post(ways.answer, refusal)).location, inbox)
  t.is((await hr.post(ways.answer, refusal)).status, 409)
  const page = await owner.get(`${base}/owner`)
  t.true(page.text.includes('หลักฐานไม่ชัด'))
  t.deepEqual(await listHtmlValidationErrors(page.text), [])
})
