import test, {type ExecutionContext} from 'ava'
import {handoverPath} from '#modules/personnel/handover/handover.ts'
import {editDocumentWordingPath} from '#services/documents'
import {setUpPersonnelOrderOffice} from '../../../../support/modules/personnel/hr-desk.ts'
import {type Fields, prefilledValues} from '../../../../support/modules/personnel/official-form.ts'
import {storeAsEarlierRelease} from '../../../../support/services/earlier-request.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'
import {recordSignedCopy} from '../../../../support/services/signed-copies.ts'
import {fetchPrintedDocumentText, submitEditedWording} from '../../../../support/services/wording.ts'

const sentence = 'ข้อความที่สำนักงานเพิ่มเอง'
const extended = (text: string) => `${text}\n${sentence}`
const scan = {field: 'scan', name: 'ลงนาม.pdf', bytes: sampleFileBytes.pdf}

async function office(t: ExecutionContext) {
  const desk = await setUpPersonnelOrderOffice(t)
  const {hr, official, page} = desk
  const governor = await desk.as({roles: ['governor'], name: 'นายวิชัย ปกครองดี'})
  async function drafted(kind = 'probation-passed', line: Fields = {}, head: Fields = {}) {
    const {location} = await hr.post('/personnel/orders', {kind, subject: 'ทดสอบ', effectiveOn: '1/2/2570', ...head})
    const at = location?.split('?')[0] ?? ''
    t.is((await hr.post(`${at}/lines`, {officialId: official.id, ...line})).status, 303)
    return {at, id: at.slice(-26)}
  }
  const propose = async (at: string, route = 'governor') => (await hr.post(`${at}/proposal`, {route})).location ?? ''
  const approve = async (request: string) =>
    t.is((await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})).status, 303)
  const withScan = async (path: string, typed: Record<string, string>) =>
    hr.upload(path, {...(prefilledValues((await page(path)).form) as Record<string, string>), ...typed}, scan)
  return {...desk, governor, drafted, propose, approve, withScan}
}

test('a delegation order’s reason and limits appear in the draft, the signer’s copy and the archived copy', async (t) => {
  const {hr, governor, province, treasury, drafted, propose, approve, send} = await office(t)
  const power = {office: 'governor', toUnitId: province, position: 'คลังจังหวัด', untilOn: '30/9/2570'}
  const {at} = await drafted(
    'delegate',
    {...power, matters: 'personnel-order', agencies: treasury, limit: '500000'},
    {preamble: 'มีงานเพิ่มขึ้น'},
  )
  const expected =
    /ด้วยมีงานเพิ่มขึ้น.*มอบอำนาจให้ นายสมชาย.*ปฏิบัติราชการแทนผู้ว่าราชการจังหวัดมุกดาหาร เฉพาะเรื่องคำสั่งด้านบุคลากร ในส่วนของสำนักงานคลัง.*500,000 บาท \(ห้าแสนบาทถ้วน\).*ถึงวันที่ 30 กันยายน/s
  t.regex(await fetchPrintedDocumentText(hr, `${at}/print`), expected)
  t.regex((await hr.getJson(at)).json().lines[0].after, /เฉพาะเรื่องคำสั่งด้านบุคลากร ในส่วนของสำนักงานคลัง.*500,000 บาท/)
  const request = await propose(at)
  for (const path of [request, `${request}/print`]) t.regex(await fetchPrintedDocumentText(governor, path), expected)
  await approve(request)
  t.is((await send(`${at}/issue`, {})).status, 303)
  t.regex(await fetchPrintedDocumentText(hr, `${at}/print`), expected)
})

test('an acting appointment prints the title under which the official signs only if the order’s main sentence does not already name that post', async (t) => {
  const {hr, province, drafted} = await office(t)
  async function printed(position: string) {
    const {at} = await drafted('act-for', {office: 'governor', toUnitId: province, position})
    return fetchPrintedDocumentText(hr, `${at}/print`)
  }
  for (const position of ['นักวิชาการเงินและบัญชีชำนาญการ', 'ผู้ว่าราชการจังหวัดมุกดาหาร'])
    t.notRegex(await printed(position), /โดยลงนาม/)
  t.regex(await printed('ปลัดจังหวัด'), /โดยลงนามในตำแหน่งปลัดจังหวัด/)
})

test('the signer sees the edited wording of an order and its memorandum, and one form records the number, the scan and the signer’s changes', async (t) => {
  const {deps, hr, governor, as, drafted, propose, approve, withScan} = await office(t)
  const {at, id} = await drafted('salary', {toSalary: '26000'})
  const order = editDocumentWordingPath('order', id)
  const memo = editDocumentWordingPath('personnel-order-request', id)
  for (const editor of [order, memo]) {
    t.true((await hr.get(`${at}/proposal`)).text.includes(editor))
    t.is((await governor.get(editor)).status, 404)
  }
  t.is((await submitEditedWording(hr, order, (text) => text.replace('{รายละเอียด}', ''))).status, 422)
  t.is((await submitEditedWording(hr, order, (text) => `${text} 26,000`)).status, 422)
  t.is((await submitEditedWording(hr, memo, (text) => text.replace('{ข้อควรตรวจสอบ}', ''))).status, 422)
  t.is((await submitEditedWording(hr, order, extended)).status, 303)
  t.is((await submitEditedWording(hr, memo, (text) => text.replace('เห็นควร', 'มีผลงานดี จึงเห็นควร'))).status, 303)
  const request = await propose(at)
  t.is((await hr.get(order)).status, 409)
  for (const path of [request, `${request}/print`]) {
    const text = await fetchPrintedDocumentText(governor, path)
    t.regex(text, new RegExp(`มีผลงานดี.*${sentence}`, 's'))
    t.notRegex(text, /ไม่พบข้อขัดข้อง|เงินเดือน เงินเดือน/)
  }
  await approve(request)
  t.notRegex(await fetchPrintedDocumentText(hr, `${request}/print`), /แก้ไขเอกสารด้วยลายมือ/)
  t.is((await withScan(`${at}/issue`, {manner: 'external', number: '138', signerChanges: 'แก้คำสะกด'})).status, 303)
  t.regex(await fetchPrintedDocumentText(hr, `${at}/print`), new RegExp(`138/2570.*26,000.*${sentence}`, 's'))
  t.regex(await fetchPrintedDocumentText(hr, `${request}/print`), /แก้ไขเอกสารด้วยลายมือ/)
  const files = await deps.db.selectFrom('file').select('id').execute()
  t.is(files.length, 1)
  const deputy = await as({roles: ['deputy-governor']})
  t.true((await fetchPrintedDocumentText(deputy, `${at}/print`)).includes(sentence))
  for (const part of [String(files[0]?.id), 'แก้คำสะกด', '26,000']) {
    t.true((await hr.get(`${at}/print`)).text.includes(part))
    t.false((await deputy.get(`${at}/print`)).text.includes(part))
  }
})

test('a salary typed into an order’s memorandum is hidden from unauthorised readers, and a warning that arises after submission is printed', async (t) => {
  const {deps, hr, as, drafted, propose} = await office(t)
  const head = await as({roles: ['head-of-office']})
  const {at, id} = await drafted('salary', {toSalary: '26000'})
  await submitEditedWording(
    hr,
    editDocumentWordingPath('personnel-order-request', id),
    (text) => `${text} ในอัตรา 26,000 บาท`,
  )
  const request = await propose(at, 'head-of-office')
  t.regex(await fetchPrintedDocumentText(hr, request), /ในอัตรา 26,000/)
  t.regex(await fetchPrintedDocumentText(head, request), /ในอัตรา ไม่แสดง/)
  t.notRegex(await fetchPrintedDocumentText(head, request), /26,000/)
  t.notRegex(await fetchPrintedDocumentText(hr, `${request}/print`), /พบภายหลัง/)
  await deps.db.updateTable('officialSalary').set({salary: 2_700_000}).execute()
  t.regex(await fetchPrintedDocumentText(hr, `${request}/print`), /พบภายหลัง.*ต่ำกว่าเงินเดือนปัจจุบัน/s)
})

test('a reader from whom pay is withheld gets no hash against which amounts could be tried', async (t) => {
  const {deps, hr, as, drafted, propose} = await office(t)
  const head = await as({roles: ['head-of-office']})
  const request = await propose((await drafted('salary', {toSalary: '26000'})).at, 'head-of-office')
  const {id, contentHash} = await deps.db.selectFrom('decision').selectAll().executeTakeFirstOrThrow()
  const events = await deps.db.selectFrom('event').select('id').where('subjectId', '=', id).execute()
  const code = contentHash.slice(0, 16)
  for (const path of [request, `${request}/print`]) t.true((await hr.get(path)).text.includes(code), path)
  for (const path of [request, `${request}/print`, ...events.map((event) => `/trail/${event.id}`)])
    for (const {status, text} of [await head.get(path), await head.getJson(path)])
      t.deepEqual([status, text.includes(code)], [200, false], path)
})

test('an order number from the external correspondence system may leave a reusable gap; a duplicate is rejected and a large gap needs confirmation', async (t) => {
  const {hr, drafted, propose, approve, send} = await office(t)
  async function issued(number: string, manner = 'external') {
    const {at} = await drafted()
    await approve(await propose(at))
    const {status, text} = await send(`${at}/issue`, {manner, number, confirmed: 'none'})
    return status === 303 ? fetchPrintedDocumentText(hr, `${at}/print`) : text
  }
  t.regex(await issued('138'), /ที่ 138\/2570/)
  t.regex(await issued('138'), /138\/2570 ใช้แล้ว/)
  t.regex(await issued('20'), /ที่ 20\/2570/)
  t.regex(await issued('1390'), /ห่างจากเลขล่าสุด.*name="confirmed"/s)
  t.regex(await issued('', 'next'), /ที่ 139\/2570/)
})

test('an order submitted before wording became editable is signed and archived with its original wording', async (t) => {
  const {deps, hr, drafted, propose, approve, send} = await office(t)
  const {at} = await drafted('salary', {toSalary: '26000'})
  const request = await propose(at)
  await storeAsEarlierRelease(deps)
  const expected = /มีคำสั่งให้เลื่อนเงินเดือน นายสมชาย ใจดี ตำแหน่ง นักวิชาการ.* ได้รับเงินเดือน 26,000 บาท/
  t.regex(await fetchPrintedDocumentText(hr, `${request}/print`), expected)
  await approve(request)
  t.is((await send(`${at}/issue`, {})).status, 303)
  t.regex(await fetchPrintedDocumentText(hr, `${at}/print`), expected)
})

test('HR rewords a certificate, the retirement announcement and a handover, and numbers the signed certificate', async (t) => {
  const {hr, as, official, province, withScan} = await office(t)
  const auditor = await as({roles: ['auditor']})
  const issue = (await hr.post(`/personnel/officials/${official.id}/certificates`, {})).location ?? ''
  const certificate = issue.replace(/issue$/, 'print')
  const editors = {
    [certificate]: editDocumentWordingPath('certificate', issue.split('/').at(-2) ?? ''),
    '/personnel/officials/retirements/notice': editDocumentWordingPath(
      'retirement-notice',
      `${province.slice(0, -4)}2570`,
    ),
    [`${handoverPath(official.id)}/print`]: editDocumentWordingPath('work-handover', official.id),
  }
  for (const [print, editor] of Object.entries(editors)) {
    t.true((await hr.get(print)).text.includes(editor), print)
    t.is((await auditor.get(editor)).status, 404)
    t.is((await submitEditedWording(hr, editor, extended)).status, 303)
    t.true((await fetchPrintedDocumentText(hr, print)).includes(sentence))
    if (print === certificate) continue
    await recordSignedCopy(t, hr, auditor, print)
    t.is(
      (await fetchPrintedDocumentText(hr, print)).includes(sentence),
      print.endsWith('/notice'),
      'a year keeps its wording',
    )
  }
  t.is((await withScan(issue, {number: '45', issuedOn: '16/1/2570'})).status, 422)
  t.is((await withScan(issue, {number: '45', issuedOn: '14/1/2570'})).status, 303)
  t.regex(await fetchPrintedDocumentText(hr, certificate), new RegExp(`45/2570.*${sentence}.*14 มกราคม`, 's'))
  t.is((await hr.get(`${certificate}?as=scan`)).status, 200)
})

test('an order that removes an official for failing probation states how to challenge it, unless it was submitted without that sentence', async (t) => {
  const {deps, hr, drafted, propose} = await office(t)
  const {at} = await drafted('probation-failed')
  const remedy = /หากไม่เห็นด้วยกับคำสั่งนี้.*?ที่กฎหมายกำหนด/
  t.regex(await fetchPrintedDocumentText(hr, `${at}/print`), remedy)
  await propose(at)
  t.regex(await fetchPrintedDocumentText(hr, `${at}/print`), remedy)
  const {names} = await deps.db.selectFrom('decision').select('names').executeTakeFirstOrThrow()
  await deps.db
    .updateTable('decision')
    .set({names: JSON.stringify({orderText: JSON.parse(names ?? '{}').orderText.replace(remedy, '')})})
    .execute()
  t.notRegex(await fetchPrintedDocumentText(hr, `${at}/print`), remedy)
})

for (const [kind, line] of [
  ['salary', {toSalary: '26000'}],
  ['probation-passed', {}],
] as const)
  test(`a ${kind} order’s edited wording may not contain the former salary, and a salary in its preamble is hidden from unauthorised readers`, async (t) => {
    const {deps, hr, as, drafted, propose, governor, send} = await office(t)
    await deps.db.updateTable('officialSalary').set({salary: 2_513_000}).execute()
    const head = await as({roles: ['head-of-office']})
    const preamble = 'เดิมได้รับ 25130 หรือ ๒๕,๑๓๐'
    const {at, id} = await drafted(kind, line, {preamble})
    const editor = editDocumentWordingPath('order', id)
    for (const pay of ['25,130', '๒๕๑๓๐'])
      t.is((await submitEditedWording(hr, editor, (text) => `${text} ${pay}`)).status, 422)
    t.is((await submitEditedWording(hr, editor, extended)).status, 303)
    async function assertWithheld(...paths: string[]) {
      for (const path of paths) {
        t.regex(await fetchPrintedDocumentText(hr, path), /เดิมได้รับ 25130/, path)
        t.regex(await fetchPrintedDocumentText(head, path), /เดิมได้รับ ไม่แสดง/, path)
        for (const {text} of [await head.get(path), await head.getJson(path)]) t.notRegex(text, /25,?130|๒๕,?๑๓๐/, path)
      }
    }
    const request = await propose(at, 'head-of-office')
    await assertWithheld(request, `${request}/print`)
    await head.post(`${request}/signature`, {outcome: 'agree', version: '1'})
    await governor.post(`${request}/signature`, {outcome: 'approve', version: '2'})
    t.is((await send(`${at}/issue`, {})).status, 303)
    await assertWithheld(at, `${at}/print`)
    const cancellation = {kind: 'cancel', subject: 'ยกเลิก', effectiveOn: '1/2/2570', correctsOrderId: id, preamble}
    const {location} = await hr.post('/personnel/orders', cancellation)
    await assertWithheld(`${await propose(location?.split('?')[0] ?? '', 'head-of-office')}/print`)
  })

test('each year’s retirement announcement has its own wording, and an editor URL without a year edits the current year', async (t) => {
  const {hr, province} = await office(t)
  const print = (year: number) => `/personnel/officials/retirements/notice?year=${year}`
  const [editor = ''] = /\/documents\/[\w/-]+\/wording/.exec((await hr.get(print(2571))).text) ?? []
  t.is((await submitEditedWording(hr, editor, (text) => `${text}\nพิธีปีหน้า`)).location, print(2571))
  await submitEditedWording(hr, editDocumentWordingPath('retirement-notice', province), (text) => `${text}\nพิธีปีนี้`)
  const added = async (year: number) => (await fetchPrintedDocumentText(hr, print(year))).match(/พิธี\S+/g)?.join()
  t.deepEqual(await Array.fromAsync([2570, 2571, 2572], added), ['พิธีปีนี้', 'พิธีปีหน้า', undefined])
  t.is((await hr.get(editor.replace('2571/', '2500/'))).status, 404)
})
