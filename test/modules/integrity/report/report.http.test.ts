import test from 'ava'
import {pino} from 'pino'
import {lockDocket} from '#modules/integrity/docket/lock.ts'
import {buildStepContext, writeStep} from '#modules/integrity/step/step-write.ts'
import {serve} from '../../../support/app.ts'
import {buildM4aWithMetadata, metadataAuthorName} from '../../../support/formats/files-with-metadata.ts'
import {
  complaintInput,
  dumpDatabaseJson,
  namedComplainantInput,
  setUpComplaintPortal,
  startIncompleteUpload,
} from '../../../support/modules/integrity/complaints.ts'
import {listInvalidFields, setUpComplaintCaseOffice} from '../../../support/modules/integrity/dockets.ts'

const follow = '/report/follow'
const wording = '/report/follow/words'
const files = '/report/follow/files'
const recording = (...tracks: string[]) => ({
  field: 'files',
  name: `${metadataAuthorName}.m4a`,
  bytes: buildM4aWithMetadata(...tracks),
})

test('the public complaint page exists only once the office has enabled it', async (t) => {
  const {nobody, colleague} = await setUpComplaintCaseOffice(t)
  const seen = async () => [
    (await nobody.get('/report')).status,
    (await nobody.get('/sign-in')).text.includes('"/report"'),
  ]
  t.deepEqual(await seen(), [404, false])
  t.is((await nobody.post('/report', complaintInput)).status, 404)
  const admin = await colleague('ดูแล ระบบ', ['administrator'])
  const set = (key: string, value: string) => admin.post(`/settings/${key}`, {value, reason: 'ตามคำสั่ง'})
  t.is((await set('report.open', 'on')).status, 303)
  t.deepEqual(await seen(), [200, true])
  t.deepEqual(
    [(await set('office.closesAt', '25:00')).status, (await set('office.closesAt', '๑๖.๐๐ น.')).status],
    [422, 303],
  )
})

test('a public complaint stores no account, IP address, request ID or receipt code, even from a signed-in user', async (t) => {
  const {deps, accused, head, report} = await setUpComplaintPortal(t)
  const lines: string[] = []
  const logging = await serve(t, {...deps, log: pino({level: 'trace'}, {write: (line) => void lines.push(line)})})
  const traces = async () => {
    const all = await dumpDatabaseJson(deps)
    return [accused.accountId, accused.name, '127.0.0.1'].map((trace) => all.split(trace).length)
  }
  const before = await traces()
  const {visitor, reference, code, address} = await report({}, logging.as(accused.cookie))
  const {submission} = (await visitor.getJson(follow)).json().files
  const sent = await visitor.upload(files, {reference, submission}, [recording(), recording('meta')])
  t.deepEqual([sent.location, sent.headers.get('x-request-id')], [follow, null])
  t.is((await visitor.upload(files, {reference, submission}, recording())).location, follow, 'sent twice, kept once')
  t.deepEqual([await traces(), lines], [before, []])
  t.false((await dumpDatabaseJson(deps)).includes(code))
  const events = await deps.db
    .selectFrom('event')
    .select(['address', 'requestId'])
    .where('actor', '=', 'ผู้ร้อง')
    .distinct()
    .execute()
  t.deepEqual(events, [{address: null, requestId: null}])
  const {steps} = (await head.getJson(address)).json()
  t.like(steps, [{kind: 'added', facts: [{value: '1'}], files: [{name: 'ไฟล์-1.m4a'}]}])
  t.deepEqual([steps.length, steps[0].files.length], [1, 1])
  t.false((await head.get(steps[0].files[0].href)).text.includes(metadataAuthorName))
})

test('a rejected complaint form keeps its input and shows all its errors', async (t) => {
  const {nobody} = await setUpComplaintPortal(t)
  t.deepEqual(listInvalidFields(await nobody.postJson('/report', {signed: 'yes', named: 'king'})), [
    'title',
    'category',
    'named',
    'what',
    'name',
  ])
  const back = await nobody.post('/report', {...complaintInput, what: '<b>ขอเงิน', phone: '081'})
  t.deepEqual([back.status, back.text.includes('&lt;b&gt;ขอเงิน')], [422, true])
  t.is((await nobody.upload('/report', complaintInput, recording())).status, 422, 'files are not read without a code')
  t.is((await nobody.upload(files, {}, recording())).status, 409)
})

test('a complaint is hidden from the office holders it names, and the complainant is told if it must go elsewhere', async (t) => {
  const {head, chief, report} = await setUpComplaintPortal(t)
  const past = await report({named: 'hr-head'})
  t.deepEqual(
    [past.elsewhere, (await head.get(past.address)).status, (await chief.get(past.address)).status],
    [null, 404, 200],
  )
  t.regex((await report({against: 'ผู้ว่าฯ'})).elsewhere.text, /ปลัดกระทรวงมหาดไทย/)
  t.regex((await report({named: ['hr-head', 'head-of-office', 'governor']})).elsewhere.title, /จังหวัดจึงรับไว้ดำเนินการไม่ได้/)
  const later = await report()
  await later.visitor.post(wording, {reference: later.reference, words: 'เขารู้เห็นด้วย', named: 'hr-head'})
  t.is((await head.get(later.address)).status, 404)
  await later.visitor.post(wording, {reference: later.reference, words: `${chief.name} ด้วย`})
  t.is((await chief.get(later.address)).status, 404)
})

test('a complaint submitted on Friday night gets Monday as its receipt date, but staff can record steps before Monday', async (t) => {
  const {deps, head, report} = await setUpComplaintPortal(t)
  const {now} = deps.clock
  deps.clock.now = () => '2027-01-15T15:00:00.000Z'
  const {receivedOn, address} = await report()
  deps.clock.now = now
  t.is(receivedOn, '2027-01-18')
  t.is((await head.post(`${address}/steps/new/note`, {onDay: '15/1/2570', words: 'อ่านแล้ว'})).status, 303)
})

test('the same complaint sent five times creates one docket, and each receipt code opens it', async (t) => {
  const {deps, nobody, report} = await setUpComplaintPortal(t)
  const sent = []
  for (const what of ['ขอ เงิน', 'ขอเงิน', 'ขอ\nเงิน', 'ขอเงิน', 'ขอเงิน'])
    sent.push(await report({what, ...namedComplainantInput}))
  t.is((await deps.db.selectFrom('docket').select('id').execute()).length, 1)
  t.is(new Set(sent.map(({code}) => code)).size, 5)
  for (const {code, reference} of sent)
    t.like((await nobody.postJson(follow, {code: code.toLowerCase().replaceAll('-', ' ')})).json(), {reference})
})

test('the words of a complaint that is being screened, or came on an earlier day, give no code for its case', async (t) => {
  const {deps, report} = await setUpComplaintPortal(t)
  const first = await report()
  t.is((await report()).reference, first.reference)
  await deps.db.updateTable('docket').set({state: 'screening'}).execute()
  const second = await report()
  t.not(second.reference, first.reference)
  await deps.db.updateTable('docket').set({receivedOn: '2026-10-02'}).execute()
  t.false([first.reference, second.reference].includes((await report()).reference))
})

test('after a complaint is merged, the complainant’s progress page shows the status of the surviving docket, but no messages meant for other complainants', async (t) => {
  const {deps, head, bySystem, docket, report} = await setUpComplaintPortal(t)
  const {id, visitor, reference} = await report(namedComplainantInput)
  const first = await docket()
  await bySystem(async (tx) =>
    writeStep(tx, buildStepContext(tx, deps, await lockDocket(tx, id)), {
      kind: 'joined',
      details: {docketId: first.id},
    }),
  )
  await first.put('screened', {end: 'ours', proposedOn: '2026-10-02'})
  await first.take('told', {what: 'progress', words: 'ถึงผู้ร้องคนแรก'})
  await visitor.post(wording, {reference, words: 'สมศรี กล้าพูด มีใบโอนเงิน'})
  t.like((await first.page()).steps, [{kind: 'added', words: '[ผู้ร้อง] มีใบโอนเงิน'}])
  t.like((await visitor.getJson(follow)).json(), {progress: 'underWay', reference})
  t.is((await visitor.post(wording, {reference: first.reference, words: 'จากอีกหน้าต่าง'})).status, 409)

  await first.put('closed', {})
  t.deepEqual(listInvalidFields(await first.send('told', {what: 'result'})), ['words'])
  await first.take('told', {what: 'result', words: 'ได้ดำเนินการทางวินัยแล้ว'})
  t.regex((await head.get((await first.page()).steps[0].paper)).text, /ผู้ร้องเรียน[\s\S]*ได้ดำเนินการทางวินัยแล้ว/)
  const {text} = await visitor.get(follow)
  t.regex(text, /สิ้นสุดแล้ว[\s\S]*ได้ดำเนินการทางวินัยแล้ว/)
  t.notRegex(text, new RegExp(`จำเลย|อุทัย|คนแรก|สมศรี|${first.reference}`))
  const late = await visitor.post(wording, {reference, words: 'มาช้าไป'})
  t.deepEqual([late.status, late.text.includes('มาช้าไป')], [409, true])
})

test('guessing receipt codes is rate-limited, and a complainant’s session expires', async (t) => {
  const {nobody, pass, report} = await setUpComplaintPortal(t)
  const {code, visitor, reference} = await report()
  const tries = async (code: string) => (await nobody.post(follow, {code})).status
  for (let time = 0; time < 10; time++) t.deepEqual([await tries(code), await tries('2222')], [303, 422])
  t.is(await tries(code), 429)
  pass(31 * 60)
  t.is(await tries(code), 303)
  const back = await visitor.post(wording, {reference, words: 'เขียนนานมาก'})
  t.deepEqual([back.status, back.text.includes('เขียนนานมาก'), back.text.includes(code)], [409, true, false])
})

test('a flood of complaints is rate-limited, but a visitor who spent time on the form can submit, even from the same network', async (t) => {
  const {deps, nobody, pass} = await setUpComplaintPortal(t)
  const ticketNow = async () => String((await nobody.getJson('/report')).json().ticket)
  const own = await ticketNow()
  const stolen = await ticketNow()
  pass(60)
  const flood = await Promise.all(
    Array.from({length: 40}, (_, at) => nobody.post('/report', {...complaintInput, what: `ที่ ${at}`, ticket: stolen})),
  )
  t.is(flood.filter(({status}) => status === 429).length, 34)
  t.is((await deps.db.selectFrom('docket').select('id').execute()).length, 6)
  t.is((await nobody.post('/report', {...complaintInput, ticket: own})).status, 303)
  const quick = {...complaintInput, what: 'วางข้อความที่เตรียมไว้', ticket: await ticketNow()}
  const back = await nobody.post('/report', quick)
  t.deepEqual([back.status, back.text.includes(quick.what), back.text.includes(quick.ticket)], [429, true, true])
  pass(Number(back.headers.get('retry-after')))
  t.is((await nobody.post('/report', quick)).status, 303)
})

test('an interrupted upload stores nothing, and the recording can be uploaded again', async (t) => {
  const {deps, report} = await setUpComplaintPortal(t)
  const {visitor, reference} = await report()
  const kept = () => deps.db.selectFrom('file').select('size').execute()
  const broken = startIncompleteUpload(visitor, files, 25)
  await broken.begun
  await visitor.get(follow)
  broken.cut()
  const silent = startIncompleteUpload(visitor, files, 25)
  await silent.begun
  await visitor.get(follow)
  t.deepEqual(await kept(), [])
  const bytes = Buffer.concat([Buffer.from('fffb9064', 'hex')], 25 * 1024 * 1024)
  t.is((await visitor.upload(files, {reference}, {field: 'files', name: 'a.mp3', bytes})).status, 303)
  t.deepEqual([await kept(), await silent.status], [[{size: bytes.length}], null])
  t.is(await startIncompleteUpload(visitor, files, 90).status, 422, 'too much is refused before it travels')
  const cutShort = await fetch(visitor.url + files, {
    method: 'POST',
    headers: {origin: visitor.url, cookie: visitor.cookie ?? '', 'content-type': 'multipart/form-data; boundary=b'},
    body: '--b\r\nContent-Disposition: form-data; name="files"; filename="a.txt"\r\n\r\nhalf',
  })
  t.is(cutShort.status, 400)
})

test('a public upload with more than 600 parts and no closing line is refused', async (t) => {
  const {deps, report} = await setUpComplaintPortal(t)
  const {visitor} = await report()
  for (const part of ['Content-Disposition: form-data; name="words"', 'Content-Type: text/plain']) {
    const {status} = await fetch(visitor.url + files, {
      method: 'POST',
      headers: {origin: visitor.url, cookie: visitor.cookie ?? '', 'content-type': 'multipart/form-data; boundary=b'},
      body: `--b\r\n${part}\r\n\r\ntext\r\n`.repeat(602),
    })
    t.is(status, 413)
  }
  t.is((await visitor.get(follow)).status, 200)
  t.deepEqual(await deps.db.selectFrom('file').select('id').execute(), [])
})

test('the number of concurrent public uploads is limited', async (t) => {
  const {report} = await setUpComplaintPortal(t)
  const travelling = []
  for (let time = 0; time < 4; time++) {
    const {visitor} = await report()
    travelling.push(startIncompleteUpload(visitor, files, 40))
    await travelling[time]?.begun
    await visitor.get(follow)
  }
  t.is(await travelling[3]?.status, 429)
  for (const {cut} of travelling) cut()
})
