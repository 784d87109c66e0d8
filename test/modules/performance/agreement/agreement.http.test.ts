import test from 'ava'
import {verifyTrail} from '#services/seals'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
  setUpAgreementOffice,
} from '../../../support/modules/performance/agreements.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {signRequestOnScreen} from '../../../support/services/paper-office.ts'

test('an agency’s performance agreement drafted by HR comes into force after the agency head and then the governor sign it', async (t) => {
  const office = await setUpAgreementOffice(t)
  const {hr, head, governor, deps} = office
  const pagePath = await office.drafted()
  const draft = await readAgreementPage(hr, pagePath)
  t.is(draft.facts[0].value, 'คลังจังหวัด หัวหน้าสำนักงานคลังจังหวัดมุกดาหาร')
  t.is(draft.facts[1].value, 'ผู้ว่า ผู้ว่าราชการจังหวัดมุกดาหาร')
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${pagePath}/indicators`, each)
  const {version} = await office.pageVersion(pagePath)
  const paper = await postExpectingRedirect(t, hr.client, `${pagePath}/proposal`, {version: String(version)})
  t.is((await readAgreementPage(governor, '/decisions')).total, 0, 'the head signs first')
  t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 303)
  t.is((await readAgreementPage(head, pagePath)).badge.label, 'รอลงนาม')
  t.is((await signRequestOnScreen(office, governor, paper, {outcome: 'sign'})).status, 303)
  const page = await readAgreementPage(head, pagePath)
  t.is(page.badge.label, 'ลงนามครบแล้ว')
  t.is(page.total, '100')
  t.is(page.reports.length, 3)
  t.deepEqual(
    page.indicators.map(({weight}: {weight: string}) => weight),
    ['40', '35.5', '24.5'],
  )
  t.is(
    (await hr.client.post(`${pagePath}/indicators`, agreementIndicatorInputs[0])).status,
    409,
    'what is signed is not changed by hand',
  )
  for (const path of [pagePath, '/agreements', '/agreements/new', paper])
    t.deepEqual(await listHtmlValidationErrors((await hr.client.get(path)).text), [], path)
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('all errors in an indicator form are shown at once at their fields, and the input is kept', async (t) => {
  const {hr, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {...agreementIndicatorInputs[0], weight: '60.01'})
  const wrong = {
    ...agreementIndicatorInputs[1],
    name: '',
    weight: '40',
    target2: '6',
    target4: 'สองวัน',
    owner: 'นายไม่มี ในทะเบียน',
  }
  const answer = await hr.client.post(`${path}/indicators`, wrong)
  t.is(answer.status, 422)
  t.regex(answer.text, /น้ำหนักรวมเป็น 100\.01 โปรดปรับลดลง 0\.01/)
  t.regex(answer.text, /ต้องน้อยกว่าเป้าหมายระดับก่อนหน้า \(5\)/)
  t.regex(answer.text, /รูปแบบตัวเลขไม่ถูกต้อง/)
  t.regex(answer.text, /ไม่พบ นายไม่มี ในทะเบียน ในทะเบียน/)
  t.regex(answer.text, /value="สองวัน"/)
  t.is((answer.text.match(/class="field-error/g) ?? []).length, 5)
  const fields = (await hr.client.postJson(`${path}/indicators`, {...agreementIndicatorInputs[0], target3: ''})).json()
    .error.fields
  t.deepEqual(Object.keys(fields).sort(), ['target3', 'weight'])
})

test('an agreement cannot be submitted if its weights total 99.99 or an indicator lacks targets for its scale', async (t) => {
  const {hr, drafted, pageVersion} = await setUpAgreementOffice(t)
  const path = await drafted()
  const proposal = async () => hr.client.post(`${path}/proposal`, {version: String((await pageVersion(path)).version)})
  t.regex((await proposal()).text, /ยังไม่มีตัวชี้วัด/)
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {...agreementIndicatorInputs[0], weight: '99.99'})
  const answer = await proposal()
  t.is(answer.status, 422)
  t.regex(answer.text, /น้ำหนักรวมต้องเป็น 100 แต่ขณะนี้รวมได้ 99\.99/)
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, {
    name: 'ข',
    weight: '0.01',
    measure: 'ครั้ง',
    direction: 'rising',
  })
  t.regex((await proposal()).text, /ตัวชี้วัดที่ 2 ยังไม่มีเป้าหมายครบตามเกณฑ์ 1-5/)
  const terms = await hr.client.post(`${path}/terms`, {
    makerName: 'ก',
    makerPost: 'ข',
    receiverName: 'ค',
    receiverPost: 'ง',
    scale: '50-75-100',
    periods: ['6', '12'],
    version: String((await pageVersion(path)).version),
  })
  t.is(terms.status, 303)
  const [first, second] = (await readAgreementPage(hr, path)).indicators
  t.is(first.targets, '70 / 80 / 90', 'the targets went along to the other scale')
  t.regex((await proposal()).text, /ตัวชี้วัดที่ 2 ยังไม่มีเป้าหมายครบตามเกณฑ์ 50-75-100/)
  const weights = await hr.client.post(`${path}/weights`, {[`weight-${second.id}`]: '50'})
  t.is(weights.status, 422)
})

test('all indicator weights are set in one form and must total exactly 100', async (t) => {
  const {hr, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
  const form = (await hr.client.getJson(`${path}/weights`)).json()
  const [seen] = form.hidden
  const names = form.form.list.map(({name}: {name: string}) => name)
  const set = (...weights: string[]) => ({
    ...Object.fromEntries(names.map((name: string, at: number) => [name, weights[at]])),
    seen: seen.value,
  })
  const short = await hr.client.post(`${path}/weights`, set('33.33', '33.33', '33.33'))
  t.is(short.status, 422)
  t.regex(short.text, /น้ำหนักรวมเป็น 99\.99 โปรดปรับเพิ่มอีก 0\.01/)
  await postExpectingRedirect(t, hr.client, `${path}/weights`, set('33.33', '33.33', '33.34'))
  t.is((await readAgreementPage(hr, path)).total, '100')
  t.is((await hr.client.post(`${path}/weights`, set('50', '25', '25'))).status, 409, 'seen before the others were set')
})

test('when two users edit one indicator, the second gets a conflict that shows both versions', async (t) => {
  const {hr, head, drafted} = await setUpAgreementOffice(t)
  const path = await drafted()
  await postExpectingRedirect(t, hr.client, `${path}/indicators`, agreementIndicatorInputs[0])
  const [{href}] = (await readAgreementPage(hr, path)).indicators
  await postExpectingRedirect(t, hr.client, href, {...agreementIndicatorInputs[0], name: 'ชื่อใหม่', version: '1'})
  const late = await head.client.post(href, {...agreementIndicatorInputs[0], name: 'ชื่ออื่น', version: '1'})
  t.is(late.status, 409)
  t.regex(late.text, /ชื่อใหม่/)
  t.regex(late.text, /ชื่ออื่น/)
  await postExpectingRedirect(t, head.client, `${href}/removal`, {version: '2'})
  t.is((await readAgreementPage(hr, path)).indicators.length, 0)
})

test('a unit has one agreement per year and framework, and users can draft only within their scope', async (t) => {
  const {hr, head, governor, id, drafted, staff} = await setUpAgreementOffice(t)
  await drafted()
  const fields = {kind: 'governor.agency', fiscalYear: '2570', unitId: id('สำนักงานคลังจังหวัดมุกดาหาร')}
  t.is((await hr.client.post('/agreements', fields)).status, 409)
  const elsewhere = {...fields, unitId: id('สำนักงานเกษตรจังหวัดมุกดาหาร')}
  t.is((await head.client.post('/agreements', elsewhere)).status, 422)
  t.is((await governor.client.post('/agreements', elsewhere)).status, 403)
  const stranger = await staff(null, 'ผู้อื่น')
  t.is((await stranger.client.get('/agreements')).status, 404)
})

test('an agreement lists its approval requests to every reader, but links them only for users who may open them', async (t) => {
  const {hr, head, clerk, signed} = await setUpAgreementOffice(t)
  const path = await signed()
  for (const reader of [hr, head]) {
    const [paper] = (await readAgreementPage(reader, path)).papers
    t.is((await reader.client.get(paper.href)).status, 200)
  }
  const [paper] = (await readAgreementPage(clerk, path)).papers
  t.is(paper.href, null)
  t.regex((await clerk.client.get(path)).text, new RegExp(`<div>${paper.title}`))
})

test('submitting an indicator or weights after signing gets a conflict that keeps the input', async (t) => {
  const {hr, signed} = await setUpAgreementOffice(t)
  const path = await signed()
  const late = await hr.client.post(`${path}/indicators`, {...agreementIndicatorInputs[0], name: 'ตัวชี้วัดที่มาช้า'})
  t.is(late.status, 409)
  t.regex(late.text, /<textarea[^>]*>[^<]*ตัวชี้วัดที่มาช้า/)
  t.deepEqual(await listHtmlValidationErrors(late.text), [])
  const weights = await hr.client.post(`${path}/weights`, {'weight-a': '61.5', 'weight-b': '38.5'})
  t.regex(weights.text, /<textarea[^>]*>61\.5\s+38\.5</)
})
