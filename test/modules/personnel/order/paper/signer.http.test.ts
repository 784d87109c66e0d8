import test, {type ExecutionContext} from 'ava'
import {translator} from '#core'
import type {Client} from '../../../../support/app.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../../../../support/modules/personnel/comparison.ts'
import {insertOfficialFromForm, prefilledValues} from '../../../../support/modules/personnel/official-form.ts'
import {setUpApprovalOffice} from '../../../../support/services/paper-office.ts'
import {extractErrorFields, sampleScanUpload} from '../../../../support/services/pen-office.ts'
import {signatureScan} from '../../../../support/services/signatures.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../../../support/services/wording.ts'

type Typed = Record<string, string>

const deputyName = 'นายวีระ รับมอบ'
const governorName = 'ผู้ว่า'
const reason = 'เลือกผู้ลงนามผิด'

async function setUp(t: ExecutionContext) {
  const office = await setUpApprovalOffice(t)
  const {client: hr} = await office.staff('hr-head', 'หัวหน้ากลุ่มงานบุคคล')
  const deputy = await office.staff(null, deputyName)
  await office.mandate(deputy, {matters: ['personnel-order']})
  const official = await insertOfficialFromForm(office.deps, 1, office.home)
  const page = async (path: string, client = hr) => (await client.getJson(path)).json()
  const shown = async (path: string, client = hr) => prefilledValues((await page(path, client)).form) as Typed
  const send = async (path: string, typed: Typed, client = hr) =>
    client.post(path, {...(await shown(path, client)), ...typed})
  const sendWithScan = async (path: string, typed: Typed, client: Client = hr) =>
    client.upload(
      path,
      {...(await shown(path, client)), ...typed},
      path.endsWith('/paper') ? sampleScanUpload : signatureScan,
    )
  async function propose(effectiveOn = '1/2/2570') {
    const order = (await hr.post('/personnel/orders', {kind: 'salary', subject: 'ทดสอบ', effectiveOn})).location ?? ''
    await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '26000'})
    const proposalPage = (await hr.get(`${order}/proposal`)).text
    const request = (await hr.post(`${order}/proposal`, {route: 'governor'})).location ?? ''
    async function record(signer: string, typed: Typed = {}) {
      const sent = await sendWithScan(`${request}/paper`, {signer, outcome: 'approve', signedOn: '15/1/2570', ...typed})
      t.is(sent.status, 303)
      return (await page(request)).steps[0].correct as string
    }
    const printed = () => Promise.all([order, request].map((path) => fetchPrintedDocumentText(hr, `${path}/print`)))
    return {order, request, proposalPage, record, printed}
  }
  return {...office, hr, deputy, official, page, shown, send, sendWithScan, propose}
}

test('a corrected signer of an issued order is on the step, the slip, the order and a further edition', async (t) => {
  const {deps, hr, governor, deputy, page, send, propose} = await setUp(t)
  const {order, request, record, printed} = await propose()
  const form = await record(governor.accountId, {manner: 'next', signerChanges: 'แก้คำสะกด'})
  const first = await fetchPrintedDocumentText(hr, `${order}/print`)
  t.regex((await hr.get(form)).text, /แก้ไขการลงนาม/)
  t.is((await send(form, {signer: deputy.accountId, reason})).status, 303)
  t.like((await page(request)).steps[0], {who: deputyName, signedOn: '2027-01-15'})
  for (const text of await printed()) {
    t.regex(text, /\(นายวีระ รับมอบ\)\s*ปลัดจังหวัดมุกดาหาร ปฏิบัติราชการแทน\s*ผู้ว่าราชการจังหวัด/)
    t.false(text.includes(`(${governorName})`))
  }
  t.regex((await printed())[0] ?? '', /ที่ 1\/2570.*ต้นฉบับ|ต้นฉบับ.*ที่ 1\/2570/s)
  t.like(await page(`${order}/print`), {signer: deputyName, postLines: {length: 2}})
  t.like(await deps.db.selectFrom('personnelOrder').selectAll().executeTakeFirst(), {signedByName: deputyName})
  t.true(first.includes(`(${governorName})`))
  t.true((await hr.get(`${order}/print?edition=1`)).text.includes(`(${governorName})`))
  t.regex((await hr.get(`${order}/print`)).text, /href="\/files\//)
  t.true((await hr.get(request)).text.includes(reason))

  t.is((await send(form, {signer: governor.accountId, reason})).status, 303)
  t.false((await printed()).join().includes('ปฏิบัติราชการแทน'))
})

test('a signer’s correction needs a reason, another signer with authority, and the right to record', async (t) => {
  const {governor, deputy, clerk, send, propose} = await setUp(t)
  const form = await (await propose()).record(governor.accountId, {manner: 'next'})
  for (const [typed, field] of [
    [{signer: deputy.accountId}, 'reason'],
    [{signer: clerk.accountId, reason}, 'signer'],
    [{signer: 'หัวหน้ากลุ่มงานบุคคล', reason}, 'signer'],
  ] as [Typed, string][])
    t.deepEqual(extractErrorFields(await send(form, typed)), [field])
  t.is((await send(form, {signer: governor.accountId, reason})).status, 409)
  t.is((await send(form, {signer: deputy.accountId, reason, version: '1'})).status, 409)
  t.is((await governor.client.post(form, {signer: deputy.accountId, reason})).status, 403)
  t.is((await clerk.client.get(form)).status, 404)
})

test('a signer’s correction on one’s own order waits for a second person', async (t) => {
  const {governor, deputy, official, staff, send, sendWithScan, propose} = await setUp(t)
  const {record, printed} = await propose()
  const form = await record(governor.accountId, {manner: 'next'})
  const {client: own} = await staff('hr-officer', 'นายสมชาย ใจดี', {officialId: official.id})
  const typed = {signer: deputy.accountId, reason}
  t.deepEqual(extractErrorFields(await send(form, typed, own)), ['scans'])
  const sent = await sendWithScan(form, typed, own)
  t.true(isAwaitingVerification(sent))
  t.false((await printed()).join().includes(deputyName))
  await confirmAsSecondPerson(governor.client, sent)
  for (const text of await printed()) t.true(text.includes(deputyName))
})

test('a pending order and its request name the signer who was last printed, whom the paper forms preselect', async (t) => {
  const {hr, governor, deputy, page, shown, propose} = await setUp(t)
  await (await propose('20/1/2570')).record(governor.accountId)
  const {request, proposalPage, printed} = await propose()
  t.notRegex(proposalPage, /ผู้ลงนาม หรือผู้รับ|ผู้ลงนามหรือผู้รับ/)
  const namesDeputy = async () => (await printed()).map((text) => text.includes(`(${deputyName})`))
  t.is((await shown(`${request}/paper`)).signer, undefined)
  t.deepEqual(await namesDeputy(), [false, false])
  t.is((await shown(`${request}/paper`)).signer, governor.accountId)
  await hr.get(`${request}/print?signer=${deputy.accountId}`)
  await governor.client.get(`${request}/print?part=document&signer=${governor.accountId}`)
  t.deepEqual(await namesDeputy(), [true, true])
  t.is((await shown(`${request}/paper`)).signer, deputy.accountId)
  const folder = await page(`/decisions/folder?papers=${request.slice(-26)}`)
  t.is(prefilledValues(folder.form)['signer-governor'], deputy.accountId)
})

test('the numbering form shows the recorded signer, hides the second scan, and asks once about another signer', async (t) => {
  const {hr, governor, page, send, propose} = await setUp(t)
  const {order, record} = await propose()
  await record(governor.accountId)
  const {fields} = (await page(`${order}/issue`)).form
  t.like(fields.signedByName.options[0], {label: governorName, selected: true})
  for (const name of ['signedByPost', 'scan']) t.truthy(fields[name].shownIf, name)
  const other = {signedByName: deputyName, confirmed: 'none'}
  const {text} = await send(`${order}/issue`, other)
  t.regex(text, /แต่คำสั่งจะระบุว่า นายวีระ รับมอบ/)
  const confirmed = /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''
  t.is((await send(`${order}/issue`, {...other, confirmed})).status, 303)
  t.like(await page(`${order}/print`), {signer: deputyName, postLines: {length: 2}})
  t.false('signer' in fields)

  const next = await propose('1/3/2570')
  await next.record(governor.accountId)
  const version = String((await page(`${next.order}/issue`)).form.version)
  const plain = {manner: 'next', orderedOn: '15/1/2570', version, confirmed: 'none'}
  t.is((await hr.post(`${next.order}/issue`, plain)).status, 303)
  t.is((await page(`${next.order}/print`)).signer, governorName)
})

test('an order that was reworded after printing raises a question at its paper approval, and an unchanged one none', async (t) => {
  const {hr, governor, send, sendWithScan, propose} = await setUp(t)
  const pen = {signer: governor.accountId, outcome: 'approve', signedOn: '15/1/2570', confirmed: 'none'}
  const unchanged = await propose('20/1/2570')
  await unchanged.printed()
  const signed = {
    outcome: 'approve',
    version: String((await hr.getJson(`${unchanged.request}/paper`)).json().form.version),
  }
  t.is((await governor.client.post(`${unchanged.request}/signature`, signed)).status, 303)
  t.is((await send(`${unchanged.order}/issue`, {confirmed: 'none'})).status, 303)

  const {order, request, printed} = await propose()
  await printed()
  const version = String((await hr.getJson(`${request}/paper`)).json().form.version)
  t.is((await hr.post(`${request}/recall`, {reason, version})).status, 303)
  const editor = `/documents/order/${order.slice(-26)}/wording`
  t.is((await submitEditedWording(hr, editor, (text) => `${text}\nประโยคใหม่`)).status, 303)
  const again = (await hr.post(`${order}/proposal`, {route: 'governor'})).location
  t.regex((await sendWithScan(`${again}/paper`, pen)).text, /เปลี่ยนไปจากฉบับที่พิมพ์/)
  await hr.get(`${again}/print`)
  t.is((await sendWithScan(`${again}/paper`, pen)).status, 303)
})

test('an order that was numbered with a third person as signer is corrected on its page', async (t) => {
  const {hr, governor, page, send, propose} = await setUp(t)
  const {order, record} = await propose()
  await record(governor.accountId)
  t.is((await send(`${order}/issue`, {signedByName: deputyName})).status, 303)
  const form = `${order}/signer/correction`
  t.true((await hr.get(order)).text.includes(form))
  t.regex((await hr.get(form)).location ?? '', /^\/signatures\/\w+\/correction$/)
  const correct = async (fields: object) => send((await hr.get(form)).location ?? form, {...fields, reason})
  t.deepEqual(extractErrorFields(await correct({signer: 'หัวหน้ากลุ่มงานบุคคล'})), ['signer'])
  t.deepEqual(extractErrorFields(await send((await hr.get(form)).location!, {signer: governorName})), ['reason'])
  const acting = {signer: 'นายสมหมาย มาใหม่', signerCapacity: 'acting-for', signerPost: 'ปลัดจังหวัด'}
  for (const [fields, post] of [
    [{signer: governorName}, /^ผู้ว่าราชการจังหวัด/],
    [acting, /^ปลัดจังหวัด รักษาราชการแทน ผู้ว่าราชการจังหวัด/],
    [{...acting, signerPost: 'รองผู้ว่าราชการจังหวัด'}, /^รองผู้ว่าราชการจังหวัด รักษาราชการแทน/],
  ] as const) {
    t.is((await correct(fields)).status, 303)
    const printed = await page(`${order}/print`)
    t.is(printed.signer, fields.signer)
    t.regex(printed.post, post)
    t.true((await fetchPrintedDocumentText(hr, `${order}/print`)).includes(`(${fields.signer})`))
  }
  t.is((await hr.get(`${(await propose('1/3/2570')).order}/signer/correction`)).status, 409)
})

test('an order whose signer is corrected to a delegate prints the delegate’s position, not the former signer’s', async (t) => {
  const {governor, page, send, propose} = await setUp(t)
  const {order, record} = await propose()
  await record(governor.accountId)
  t.is((await send(`${order}/issue`, {})).status, 303)
  const form = `${order}/signer/correction`
  t.is((await send(form, {signer: deputyName, signerCapacity: 'holder', reason})).status, 303)
  const {signer, post} = await page(`${order}/print`)
  t.is(signer, deputyName)
  t.regex(post, /ปฏิบัติราชการแทน ผู้ว่าราชการจังหวัด/)
})

test('a signature can be withdrawn until the order is numbered, and its scan is then marked', async (t) => {
  const {hr, governor, page, send, propose} = await setUp(t)
  const {order, request, record} = await propose()
  const correction = await record(governor.accountId)
  const {withdraw} = (await page(request)).steps[0]
  t.true((await hr.get(correction)).text.includes(withdraw))
  t.is((await send(withdraw, {reason})).status, 303)
  const again = await record(governor.accountId)
  const {files, steps} = await page(request)
  t.is((await page(again)).form.fields.wrongScans.options.length, 1, 'the withdrawn scan cannot be removed')
  t.deepEqual(files.map(({name}: Typed) => name?.endsWith('(ถอนการลงนามแล้ว)')).sort(), [false, true])

  t.is((await send(`${order}/issue`, {})).status, 303)
  t.is((await page(request)).steps[0].withdraw, null)
  t.false((await hr.get(again)).text.includes(steps[0].withdraw))
  t.is((await hr.get(steps[0].withdraw)).status, 409)
})

test('the history of a corrected signer shows no value that stayed the same', async (t) => {
  const {hr, governor, deputy, send, propose} = await setUp(t)
  const {request, record} = await propose()
  t.is((await send(await record(governor.accountId), {signer: deputy.accountId, reason})).status, 303)
  t.deepEqual((await hr.get(request)).text.match(/[^\s>]+ → [^\s<]+/g), [`${governorName} → นายวีระ`])
})

for (const signedByPost of ['ปลัดจังหวัด รักษาราชการแทนผู้ว่าราชการจังหวัดมุกดาหาร', 'ปลัดจังหวัด ทำการแทน'])
  test(`a corrected spelling of an order’s signer keeps the typed position ${signedByPost}`, async (t) => {
    const {hr, governor, page, send, propose} = await setUp(t)
    const {order, record} = await propose()
    await record(governor.accountId)
    t.is((await send(`${order}/issue`, {signedByName: 'นายสมหมาย มาไหม่', signedByPost})).status, 303)
    const form = (await hr.get(`${order}/signer/correction`)).location ?? ''
    t.is((await send(form, {signer: 'นายสมหมาย มาใหม่', reason})).status, 303)
    t.like(await page(`${order}/print`), {signer: 'นายสมหมาย มาใหม่', post: signedByPost})
  })

test('an order’s page says so if its approver is not listed', async (t) => {
  const {hr, send, propose} = await setUp(t)
  const {order, record} = await propose()
  await record('นายสมหมาย มาใหม่', {signerCapacity: 'acting-for', signerPost: 'ปลัดจังหวัด'})
  t.is((await send(`${order}/issue`, {})).status, 303)
  t.true((await hr.get(order)).text.includes(translator('th')('paperRecord.signer.unverified')))
})

async function draftOrder({hr, official}: Awaited<ReturnType<typeof setUp>>) {
  const heading = {kind: 'salary', subject: 'ทดสอบ', effectiveOn: '1/2/2570'}
  const order = (await hr.post('/personnel/orders', heading)).location ?? ''
  await hr.post(`${order}/lines`, {officialId: official.id, toSalary: '26000'})
  return {order, submit: async () => (await hr.post(`${order}/proposal`, {route: 'governor'})).location ?? ''}
}

test('the paper form preselects the signer for whom the draft was printed before its submission', async (t) => {
  const office = await setUp(t)
  const {order, submit} = await draftOrder(office)
  t.true((await office.hr.get(`${order}/print`)).text.includes(`(${deputyName})`))
  t.is((await office.shown(`${await submit()}/paper`)).signer, office.deputy.accountId)
})

for (const printed of ['draft', 'request'])
  test(`a signer’s capacity that changed after the ${printed} was printed raises a question`, async (t) => {
    const office = await setUp(t)
    const {deps, hr, deputy, sendWithScan} = office
    const {order, submit} = await draftOrder(office)
    if (printed === 'draft') await hr.get(`${order}/print`)
    const request = await submit()
    if (printed === 'request') await hr.get(`${request}/print`)
    const pen = {signer: deputy.accountId, outcome: 'approve', signedOn: '15/1/2570', confirmed: 'none'}
    await deps.db.updateTable('mandate').set({kind: 'acting-for', matters: null}).execute()
    t.regex((await sendWithScan(`${request}/paper`, pen)).text, /รักษาราชการแทน[^<]*ต่างจากฉบับที่พิมพ์/)
    await hr.get(`${request}/print`)
    t.is((await sendWithScan(`${request}/paper`, pen)).status, 303)
  })

test('a marked place that is still blank raises one question when the order is numbered', async (t) => {
  const office = await setUp(t)
  const {hr, governor, send, sendWithScan} = office
  const {order, submit} = await draftOrder(office)
  const blank = 'ตาม ................ (ระบุระเบียบ)'
  await submitEditedWording(hr, `/documents/order/${order.slice(-26)}/wording`, (text) => `${text}\n${blank} ${blank}`)
  await sendWithScan(`${await submit()}/paper`, {signer: governor.accountId, outcome: 'approve', signedOn: '15/1/2570'})
  const {text} = await send(`${order}/issue`, {confirmed: 'none'})
  t.regex(text, /ยังไม่ได้กรอก: ระบุระเบียบ [^ร]/)
  const confirmed = /name="confirmed" value="(\w+)"/.exec(text)?.[1] ?? ''
  t.is((await send(`${order}/issue`, {confirmed})).status, 303)
})

test('a long position is never broken inside the signer’s capacity', async (t) => {
  const office = await setUp(t)
  await office.deps.db.updateTable('mandate').set({position: 'รองผู้ว่าราชการจังหวัดมุกดาหาร'}).execute()
  const {text} = await office.hr.get(`${(await draftOrder(office)).order}/print`)
  t.true(text.includes('มุกดาหาร <span class="nowrap">ปฏิบัติราชการแทน</span>'))
})
