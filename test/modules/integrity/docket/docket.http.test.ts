import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

const grounds = {grounds: 'serious', words: 'มีหลักฐานการโอนเงิน'}

async function takenUp(t: ExecutionContext) {
  const office = await setUpComplaintCaseOffice(t)
  const open = async (...args: Parameters<typeof office.docket>) => {
    const docket = await office.docket(...args)
    await docket.put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
    return docket
  }
  return {...office, open}
}

test('the head of HR and the assigned officer can read a docket, and the governor can read it only once a step is submitted for decision', async (t) => {
  const {head, officer, chief, governor, accused, colleague, docket} = await setUpComplaintCaseOffice(t)
  const {address: path, put} = await docket()
  const people = [head, officer, governor, chief, accused, await colleague('อื่น ไกลเรื่อง', ['hr-officer'])]
  const statuses = () => Promise.all(people.map(async (who) => (await who.get(path)).status))
  t.deepEqual(await statuses(), [200, 200, 404, 404, 404, 404])
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  t.deepEqual(await statuses(), [200, 200, 200, 404, 404, 404])
})

test('a case is assigned to another manager if the usual case manager is accused, named or identified by position in it', async (t) => {
  const {head, chief, governor, docket} = await setUpComplaintCaseOffice(t)
  const against = [
    await docket({}, [head]),
    await docket({what: 'นาย หาญ  ดูแลคน รู้เห็นด้วย'}),
    await docket({against: 'ผอ.กลุ่มงานบริหารทรัพยากรบุคคล'}, []),
  ]
  for (const {address: path} of against)
    t.deepEqual([(await head.get(path)).status, (await chief.get(path)).status], [404, 200])
  const both = await docket({}, [head, chief])
  t.deepEqual([(await chief.get(both.address)).status, (await governor.get(both.address)).status], [404, 200])
})

test('a step that needs a signature takes effect when it is signed, and its document is archived', async (t) => {
  const {open, officer} = await takenUp(t)
  const {send, sign, page} = await open()
  t.deepEqual(listInvalidFields(await send('grounds-decided', {grounds: 'minor', corruption: 'yes'})), [
    'words',
    'grounds',
  ])
  t.is((await send('grounds-decided', grounds)).status, 200)
  t.like(await page(), {state: 'investigating', waiting: [{kind: 'grounds-decided'}]})
  t.is((await send('grounds-decided', grounds)).status, 409, 'the second of two people')
  await sign()
  const {state, steps} = await page(officer)
  t.is(state, 'serious')
  t.true((await officer.get(steps[0].paper.split('/steps')[0])).text.includes(steps[0].number))
  t.is((await officer.post(steps[0].number, {letter: 'มห 0017.5/ลับ 9'})).status, 303)
  t.regex((await officer.get(steps[0].paper)).text, /ลับ[\s\S]*มห 0017.5\/ลับ 9[\s\S]*เกรียง เมืองมั่น/)
  t.is((await officer.get(`${steps[0].paper}?as=word`)).status, 200)
  for (const lang of ['th', 'en'])
    t.is((await officer.get(`${steps[0].paper.split('/steps')[0]}?lang=${lang}`)).status, 200)
})

test('the form for resubmitting a returned document is prefilled with the earlier input', async (t) => {
  const {open, officer, chief} = await takenUp(t)
  const {send, sign, page} = await open()
  await send('grounds-decided', grounds)
  await sign([chief], {outcome: 'return', returnTo: '0', words: 'ขอหลักฐานเพิ่ม'})
  const [returned] = (await page(officer)).steps
  t.like(returned, {state: 'returned', withdrawnReason: 'ขอหลักฐานเพิ่ม'})
  t.like((await officer.getJson(returned.again)).json().form.fields, {words: {value: grounds.words}})
})

test('a docket’s approval request is hidden from the front office and from anyone whom the docket concerns', async (t) => {
  const {open, colleague, chief, governor, head} = await takenUp(t)
  const front = await colleague('หน้า ห้องดี', ['front-office'])
  const {send, sign, page} = await open({}, [chief])
  await send('grounds-decided', grounds)
  const paper = (await page()).waiting[0].decision
  const statuses = await Promise.all([front, chief, governor, head].map(async (who) => (await who.get(paper)).status))
  t.deepEqual(statuses, [404, 404, 200, 200])
  await sign([governor])
  t.is((await page()).state, 'serious')
})

test('a decision in a case about the governor cannot be submitted to the governor', async (t) => {
  const {open, governor} = await takenUp(t)
  const answer = await (await open({}, [governor])).send('grounds-decided', grounds)
  t.is(answer.status, 409)
  t.regex(answer.text, /ปลัดกระทรวงมหาดไทย/)
})

test('a submitted step cannot be signed once a later step has made it obsolete', async (t) => {
  const {open} = await takenUp(t)
  const {send, sign, put, accusedIds} = await open()
  await send('grounds-decided', grounds)
  await put('accused-died', {}, '2026-12-01', accusedIds[0])
  t.is((await sign()).status, 409)
})

test('a step recorded by mistake is withdrawn and stays in the docket', async (t) => {
  const {docket, officer} = await setUpComplaintCaseOffice(t)
  const {send, page} = await docket()
  t.deepEqual(listInvalidFields(await send('note', {onDay: '1/1/2580'})), ['words', 'onDay'])
  await send('note', {words: 'โทรนัดพยาน'})
  t.is((await officer.post((await page(officer)).steps[0].withdraw, {reason: 'ผิดแฟ้ม'})).status, 303)
  t.like((await page()).steps, [{state: 'withdrawn', words: 'โทรนัดพยาน', withdraw: null}])
})

test('a file whose content does not match its extension is reported together with the form’s other errors', async (t) => {
  const {docket, officer} = await setUpComplaintCaseOffice(t)
  const file = {field: 'files', name: 'ไม่ใช่.pdf', bytes: new TextEncoder().encode('only words')}
  const {status, text} = await officer.upload(`${(await docket()).address}/steps/new/note`, {onDay: '31/2/2570'}, file)
  t.is(status, 422)
  for (const field of ['onDay', 'words', 'files']) t.regex(text, new RegExp(`id="f-${field}-error"`))
})

test('recording a paper signature redirects to a page the user can open, and recording it again gets a conflict', async (t) => {
  const {open, head, chief, governor, deps} = await takenUp(t)
  const {send, sign, page} = await open()
  await send('grounds-decided', grounds)
  await sign([chief], {outcome: 'agree'})
  const form = `${(await page()).waiting[0].decision}/paper`
  const {version} = await deps.db.selectFrom('decision').select('version').executeTakeFirstOrThrow()
  const fields = {outcome: 'approve', signer: governor.accountId, signedOn: '15/1/2570', version: String(version)}
  const scan = {field: 'scan', name: 'scan.pdf', bytes: new TextEncoder().encode('%PDF-1.4\n%%EOF\n')}
  const {status, location} = await head.upload(form, fields, scan)
  t.is(status, 303)
  t.is((await head.get(location ?? '')).status, 200)
  t.is((await head.upload(form, fields, scan)).status, 409)
  t.is((await page()).state, 'serious')
})

test('a general delegation from the governor does not let the head of HR sign a docket’s documents', async (t) => {
  const {deps, province, open, head, chief} = await takenUp(t)
  const order = {orderNumber: '1/2569', orderedOn: '2026-01-01', fromDay: '2026-01-01', position: 'นักทรัพยากรบุคคล'}
  const recorded = {recordedByName: 'ทดสอบ', recordedAt: deps.clock.now(), awaitsSecond: 0, version: 1}
  const given = {accountId: head.accountId, unitId: province, agencies: JSON.stringify([province])}
  await deps.db
    .insertInto('mandate')
    .values({id: newId(), kind: 'delegated', office: 'governor', ...order, ...recorded, ...given})
    .execute()
  const {send, sign} = await open()
  await send('grounds-decided', grounds)
  await sign([chief], {outcome: 'agree'})
  t.is((await sign([head])).status, 403)
})
