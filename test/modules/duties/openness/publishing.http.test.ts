import test, {type ExecutionContext} from 'ava'
import {loadOpennessComplianceFacts} from '#modules/duties/openness/index.ts'
import {serve, type TestResponse} from '../../../support/app.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {setUpYearlyDutiesOffice} from '../../../support/modules/duties/duties.ts'
import {
  addAntiCorruptionMeasure,
  initiallyReadyItemCodes,
  postDisclosureLink,
  publishReadyDisclosures,
} from '../../../support/modules/duties/openness.ts'
import {readPreviewHash} from '../../../support/pages/html.ts'

const refusedAt = (answer: TestResponse) => Object.keys(answer.json().error?.fields ?? {})

async function opened(t: ExecutionContext, items?: object[]) {
  const office = await setUpYearlyDutiesOffice(t)
  if (items) office.list('openness', 2570, items)
  const year = await office.year('openness')
  const {hr, deps, province} = office
  async function publish(code: string, met: string[] = []) {
    const {address: path, version} = await year.item(code)
    const form = `${path}/disclosure/pages`
    return hr.postJson(form, {version, met, seen: readPreviewHash(await hr.get(form))})
  }
  async function withdrawal(code: string): Promise<string> {
    const {otherWays} = (await hr.getJson((await year.item(code)).address)).json()
    return otherWays.find(({name}: {name: string}) => name === 'openness-withdrawal').href
  }
  return {...office, open: year, publish, withdrawal, facts: () => loadOpennessComplianceFacts(deps.db, province, 2570)}
}

test('all ready items are published in one step, and anyone can read them', async (t) => {
  const {hr, head, nobody, open, facts} = await opened(t)
  t.like((await nobody.getJson('/open')).json(), {items: [], year: null})
  t.notRegex((await nobody.get('/sign-in')).text, /href="\/open"/)
  t.deepEqual(await facts(), {
    disclosureClosesOn: '2027-04-30',
    disclosureItemsUnpublished: 21,
    giftReportPublishedOn: null,
  })
  t.is((await head.postJson(`${open.address}/publication`, {items: ['O1']})).status, 403)
  const seen = readPreviewHash(await hr.get(`${open.address}/publication`))
  t.is(
    (await hr.postJson(`${open.address}/publication`, {items: ['O1', 'O23'], seen})).status,
    409,
    'there is no plan yet',
  )
  t.is((await nobody.get('/open/2570/O1')).status, 404, 'all or none')
  t.regex((await hr.get(`${open.address}/publication`)).text, /ดูตัวอย่าง: O17/)
  await publishReadyDisclosures(hr, open.address, initiallyReadyItemCodes)
  t.is((await hr.postJson(`${open.address}/publication`, {items: ['O1']})).status, 409, 'a second tab')
  t.deepEqual(
    (await nobody.getJson('/open')).json().items.map(({href}: {href: string}) => href),
    initiallyReadyItemCodes.map((code) => `/open/2570/${code}`),
  )
  t.regex((await nobody.get('/open/2570/O17')).text, /ฉบับที่ 1 เผยแพร่เมื่อ 15 ม.ค. 2570.*พ.ศ. 2570/s)
  t.regex((await nobody.get('/sign-in')).text, /href="\/open"/)
  t.like((await hr.getJson((await open.item('O17')).address)).json(), {state: 'done', evidence: [{form: 'page'}]})
  t.like(await facts(), {disclosureItemsUnpublished: 18})
  for (const path of ['/open/2569', '/open/x', '/open/2570/O3', '/open/2570/ก'])
    t.is((await nobody.get(path)).status, 404, path)
})

test('the public sees a stored snapshot until a new version replaces it at the same URL', async (t) => {
  const {hr, nobody, open, publish} = await opened(t)
  await addAntiCorruptionMeasure(hr, {title: '<b>มาตรการแรก</b>'})
  const stale = await open.item('O23')
  t.like((await publish('O23', ['0'])).json(), {state: 'open'}, 'a demand is not ticked')
  await addAntiCorruptionMeasure(hr, {title: 'มาตรการที่สอง'})
  const first = (await nobody.get('/open/2570/O23')).text
  t.true(first.includes('&lt;b&gt;มาตรการแรก') && !first.includes('มาตรการที่สอง'))
  t.is((await hr.postJson(`${stale.address}/disclosure/pages`, {version: stale.version})).status, 409)
  t.like((await publish('O23', ['0', '1'])).json(), {state: 'done'})
  t.regex((await nobody.get('/open/2570/O23')).text, /ฉบับที่ 2.*90,000 บาท.*มาตรการที่สอง/s)
  const earlier = (await hr.getJson(stale.address)).json().sections.main[0].model.facts.at(-1).href
  t.notRegex((await hr.get(earlier)).text, /มาตรการที่สอง/)
  t.is((await nobody.get(earlier)).status, 303)
})

test('publishing gets a conflict if the content has changed since the preview', async (t) => {
  const {hr, nobody, open} = await opened(t)
  const {address: path, version} = await open.item('O23')
  await addAntiCorruptionMeasure(hr)
  const forms = [`${path}/disclosure/pages`, `${open.address}/publication`]
  const send = (form: string, seen: string, items = ['O1', 'O23']) =>
    hr.post(form, {version: `${version}`, seen, items})
  for (const [at, form] of forms.entries()) {
    const seen = readPreviewHash(await hr.get(form))
    await addAntiCorruptionMeasure(hr, {title: `มาตรการที่เพิ่ม ${at}`})
    const refused = await send(form, seen)
    t.is(refused.status, 409)
    t.regex(refused.text, new RegExp(`ข้อมูลเปลี่ยนไป.*มาตรการที่เพิ่ม ${at}`, 's'))
    t.deepEqual((await nobody.getJson('/open')).json().items, [])
  }
  const all = `${open.address}/publication`
  const ready = (await hr.getJson(all)).json().ready.map(({code}: {code: string}) => code)
  t.is((await send(all, readPreviewHash(await hr.get(all)), ready)).status, 303)
  t.regex((await nobody.get('/open/2570/O23')).text, /มาตรการที่เพิ่ม 1/)
})

test('a withdrawn item leaves the public page at once, even in a closed year, and earlier years stay public', async (t) => {
  const items = ['A', 'B'].map((code) => ({code, title: 'ช่องทาง', due: '04-30', page: 'complaint-channel'}))
  const {hr, head, nobody, open, publish, withdrawal, facts, year} = await opened(t, items)
  await publishReadyDisclosures(hr, (await year('openness', 2569)).address, ['O17'])
  await publishReadyDisclosures(hr, open.address)
  const path = await withdrawal('A')
  t.is((await head.postJson(path, {reason: 'ผิด'})).status, 403)
  t.deepEqual(refusedAt(await hr.postJson(path)), ['reason'])
  t.like((await hr.postJson(path, {reason: 'ที่อยู่ผิด'})).json(), {state: 'open'})
  t.is((await hr.postJson(path, {reason: 'อีกครั้ง'})).status, 409)
  t.is((await nobody.get('/open/2570/A')).status, 404)
  t.like(await facts(), {disclosureItemsUnpublished: 1, disclosureClosesOn: '2027-04-30'})
  await publish('A')
  const {version} = (await hr.getJson(`${open.address}/closing`)).json().form
  t.like((await hr.postJson(`${open.address}/closing`, {version})).json(), {closedOn: '2027-01-15'})
  t.is((await publish('A')).status, 409)
  for (const code of 'AB') t.like((await hr.postJson(await withdrawal(code), {reason: 'ผิด'})).json(), {state: 'done'})
  t.like((await nobody.getJson('/open')).json(), {year: 2569, items: [{code: 'O17'}]})
})

test('publishing a link requires a screenshot, which is not made public', async (t) => {
  const {hr, nobody, open} = await opened(t)
  const {address: path, version} = await open.item('O3')
  t.deepEqual(refusedAt(await hr.postJson(`${path}/disclosure/link`, {version, url: 'javascript:x'})), ['url', 'files'])
  t.is((await hr.get(`${path}/disclosure/pages`)).status, 404)
  t.is(await postDisclosureLink(hr, path), 200)
  const {state, evidence} = (await hr.getJson(path)).json()
  t.deepEqual([state, evidence.length, evidence[0].files.length], ['done', 1, 1])
  const page = (await nobody.get('/open/2570/O3')).text
  t.true(page.includes('href="https://www.example.org/about"') && !page.includes('/files/'))
  const again = async (url: string) =>
    hr.postJson(`${path}/disclosure/link`, {url, version: (await open.item('O3')).version})
  t.deepEqual(refusedAt(await again('https://www.example.org/other')), ['files'])
  t.is((await again('https://www.example.org/about')).status, 200)
  await hr.postJson(evidence[0].withdraw, {reason: 'ภาพผิดหน้า'})
  t.regex((await hr.get(path)).text, /ยังแสดงต่อสาธารณะ/)
})

test('compliance rules treat the gift report as published until it is withdrawn from the public disclosure page', async (t) => {
  const {hr, open, facts, withdrawal, deps, province} = await opened(t)
  await postDisclosureLink(hr, (await open.item('O20')).address)
  t.like(await facts(), {giftReportPublishedOn: '2027-01-15'})
  await hr.postJson(await withdrawal('O20'), {reason: 'ผิดฉบับ'})
  t.like(await facts(), {giftReportPublishedOn: null})
  t.deepEqual(Object.values(await loadOpennessComplianceFacts(deps.db, province, 2569)), [null, null, null])
})

test('the office can record an assessor’s score, its own explanation and the final score, none of which is public', async (t) => {
  const {hr, nobody, open} = await opened(t)
  await publishReadyDisclosures(hr, open.address, ['O1', 'O16'])
  const score = async (code: string, fields: object) =>
    hr.postJson(`${(await open.item(code)).address}/disclosure/score`, fields)
  t.deepEqual(refusedAt(await score('O1', {score: '101', finalScore: 'x'})), ['score', 'finalScore'])
  await score('O1', {score: '0', remark: 'ไม่พบแผนผัง'})
  t.is((await score('O1', {score: '50', version: 0})).status, 409)
  await score('O1', {score: '0', explanation: 'อยู่ในตารางแรก', finalScore: '100', version: 1})
  await score('O16', {score: '25'})
  t.regex((await hr.get(open.address)).text, /62\.50/)
  const [first] = (await hr.getJson(`${open.address}/disclosures`)).json().items
  t.like(first, {cells: [{lines: [{text: `${hr.url}/open/2570/O1`}]}], score: 0, finalScore: 100})
  t.notRegex((await nobody.getJson('/open/2570/O1')).text, /ตารางแรก|score/)
})

test('the query count does not grow with the number of published items', async (t) => {
  const {hr, open, deps} = await opened(t)
  const queries = countQueries(deps)
  const client = (await serve(t, deps)).as(hr.cookie)
  async function asked() {
    await client.get(open.address)
    queries.reset()
    for (const path of [open.address, `${open.address}/disclosures`, '/open']) await client.get(path)
    return queries.count()
  }
  await publishReadyDisclosures(hr, open.address, ['O1'])
  const few = await asked()
  await publishReadyDisclosures(hr, open.address)
  t.is(await asked(), few)
})

test('a published version keeps its title when the checklist reassigns its code', async (t) => {
  const {hr, nobody, open, list, publish} = await opened(t, [
    {code: 'O1', title: 'โครงสร้าง', due: '04-30', page: 'structure'},
  ])
  await publish('O1')
  list('openness', 2570, [{code: 'O1', title: 'แผนบุคลากร', due: '04-30', page: 'hr-plan'}])
  const [{value: seen}] = (await hr.getJson(`${open.address}/list`)).json().hidden
  await hr.postJson(`${open.address}/list`, {seen})
  const titles = async () => [
    (await nobody.getJson('/open')).json().items[0].title,
    (await nobody.getJson('/open/2570/O1')).json().title,
  ]
  t.deepEqual(await titles(), ['โครงสร้าง', 'O1 โครงสร้าง'])
  await postDisclosureLink(hr, (await open.item('O1')).address)
  t.deepEqual(await titles(), ['แผนบุคลากร', 'O1 แผนบุคลากร'])
})

test('every page for ticking requirements or check points warns if the checklist was not verified against its source', async (t) => {
  const {hr, open, year, list} = await opened(t)
  const item = (await open.item('O1')).address
  const pmqa = await year('pmqa')
  const point = (await pmqa.item('1.1')).address
  for (const path of [
    item,
    `${item}/answer`,
    `${item}/disclosure/pages`,
    `${item}/disclosure/link`,
    `${open.address}/publication`,
  ])
    t.regex((await hr.get(path)).text, /ไม่ใช่ถ้อยคำของคู่มือ/, path)
  for (const path of [point, `${point}/pmqa/answer`, `${point}/pmqa/gap`, `${pmqa.address}/pmqa/review`])
    t.regex((await hr.get(path)).text, /เขียนโดยแบบจำลองภาษา/, path)
  list('openness', 2571, [{code: 'O1', title: 'โครงสร้าง', due: '04-30', demands: ['มีแผนผัง']}])
  t.notRegex((await hr.get((await (await year('openness', 2571)).item('O1')).address)).text, /ที่มาของบัญชีรายการ/)
})
