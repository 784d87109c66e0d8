import test from 'ava'
import {wordMediaType} from '#services/documents'
import type {Client} from '../../../support/app.ts'
import {buildJpegWithMetadata, metadataAuthorName} from '../../../support/formats/files-with-metadata.ts'
import {
  complaintInput,
  dumpDatabaseJson,
  namedComplainantInput,
  setUpComplaintPortal,
} from '../../../support/modules/integrity/complaints.ts'
import {listInvalidFields} from '../../../support/modules/integrity/dockets.ts'
import {submitWithReason} from '../../../support/pages/retype.ts'

const entry = '/integrity/complaints/new'
const byPost = {
  ...complaintInput,
  ...namedComplainantInput,
  channel: 'letter',
  receivedOn: '14/1/2570',
  accused: 'จำเลย สมมุติ',
}

const sectionOf = async (who: Client, path: string) =>
  (await who.getJson(path)).json().sections.aside.find(({view}: {view: string}) => view.includes('complainant')).model

test('an officer enters a complaint letter and can work on it, and the complainant is never stored in plain text', async (t) => {
  const {officer, deps} = await setUpComplaintPortal(t)
  const what = 'ข้าพเจ้า สมศรี  กล้าพูด โทร 0812345678 ถูกขอเงิน'
  const {location} = await officer.upload(entry, {...byPost, what, related: '2569-ABC'}, [
    {field: 'files', name: 'สมศรี.jpg', bytes: buildJpegWithMetadata()},
    {field: 'sealedFiles', name: 'หนังสือของสมศรี.txt', bytes: Buffer.from('ลงชื่อ สมศรี')},
  ])
  const page = (await officer.getJson(location ?? '')).json()
  t.like(page, {accused: [{name: 'นายจำเลย สมมุติ'}], texts: [{value: 'ข้าพเจ้า [ผู้ร้อง] โทร [ผู้ร้อง] ถูกขอเงิน'}]})
  t.deepEqual(
    page.files.map(({name}: {name: string}) => name),
    ['ไฟล์-1.jpg'],
  )
  t.false((await officer.get(page.files[0].href)).text.includes(metadataAuthorName))
  t.notRegex(await dumpDatabaseJson(deps), /กล้าพูด|ของสมศรี|234-?5678/)
  for (const lang of ['th', 'en']) t.is((await officer.get(`${location}?lang=${lang}`)).status, 200)
  t.is((await officer.post(entry, {...byPost, what})).location, location, 'the same letter again')
})

test('all errors in a complaint form are shown at once, and nothing is stored', async (t) => {
  const {officer, accused, deps} = await setUpComplaintPortal(t)
  const wrong = {channel: 'damrongtham', receivedOn: '16/1/2570', accused: 'ไม่มี ตัวตน', what: '', signed: 'no'}
  const fields = ['accused', 'centreOn', 'handedBy', 'letter', 'name', 'phone', 'receivedOn', 'what']
  t.deepEqual(listInvalidFields(await officer.postJson(entry, {...byPost, ...wrong})).sort(), fields)
  t.deepEqual(listInvalidFields(await officer.postJson(entry, {...byPost, sender: 'สมศรี', name: ''})).sort(), [
    'name',
    'sender',
  ])
  const back = await officer.upload(entry, byPost, {
    field: 'sealedFiles',
    name: 'a.txt',
    bytes: buildJpegWithMetadata(),
  })
  t.deepEqual([back.status, back.text.includes(namedComplainantInput.name)], [422, true])
  t.is((await accused.postJson(entry, byPost)).status, 404)
  t.deepEqual(await deps.db.selectFrom('docket').select('id').execute(), [])
})

test('a user who enters a complaint that concerns them is redirected to the list and cannot open it', async (t) => {
  const {officer, head, deps} = await setUpComplaintPortal(t)
  const own = [
    [officer, {accused: officer.name}],
    [officer, {what: `${officer.name} รู้เห็นด้วย`}],
    [head, {named: 'hr-head'}],
  ] as const
  for (const [who, fields] of own) {
    t.is((await who.post(entry, {...byPost, ...fields})).location, '/integrity/complaints')
    const {id} = await deps.db.selectFrom('docket').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
    t.is((await who.get(`/integrity/dockets/${id}`)).status, 404)
  }
})

test('entering a complaint that came from the Damrongtham centre creates a handover document', async (t) => {
  const {officer} = await setUpComplaintPortal(t)
  const handed = {channel: 'damrongtham', letter: 'ศดธ. 12/2570', centreOn: '12/1/2570', handedBy: 'นายส่ง มอบดี'}
  const [{paper}] = (await officer.postJson(entry, {...byPost, ...handed})).json().steps
  t.regex((await officer.get(paper)).text, /ศดธ. 12\/2570[\s\S]*12 มกราคม[\s\S]*นายส่ง มอบดี[\s\S]*อุทัย รับเรื่อง/)
})

test('the receipt shows its code once, and the code opens the complaint’s progress page', async (t) => {
  const {officer, nobody, deps} = await setUpComplaintPortal(t)
  const {receipt} = await sectionOf(officer, (await officer.post(entry, byPost)).location ?? '')
  const {text} = await officer.post(receipt)
  const [code = ''] = /(\w{4}-){4}\w{4}/.exec(text) ?? []
  t.notRegex(text, /สมศรี|as=word/)
  t.is((await officer.post(receipt)).status, 409)
  t.like((await nobody.postJson('/report/follow', {code})).json(), {progress: 'received', code: null})
  t.false((await dumpDatabaseJson(deps)).includes(code))
  const other = await sectionOf(officer, (await officer.post(entry, {...byPost, what: 'อีกเรื่อง'})).location ?? '')
  t.is((await officer.post(`${other.receipt}?as=word`)).headers.get('content-type'), wordMediaType)
})

test('of the assigned staff, only the identity custodian can reveal who complained, must give a reason, and the head of HR is notified each time', async (t) => {
  const {officer, head, accused, deps, pass} = await setUpComplaintPortal(t)
  const file = {field: 'sealedFiles', name: 'หนังสือ.txt', bytes: Buffer.from('ลงชื่อ สมศรี')}
  const path = (await officer.upload(entry, byPost, file)).location ?? ''
  const naming = `${path}/complainant/custodian`
  const opening = `${path}/complainant/opening`
  const reason = 'นัดให้ถ้อยคำ'
  const opens = async (who: Client) => (await who.post(opening, {reason})).status
  t.deepEqual([await opens(officer), await opens(accused)], [403, 404])
  t.is((await officer.post(naming, {accountId: officer.accountId})).status, 403)
  t.is((await head.post(naming, {accountId: head.accountId})).status, 422)
  t.is((await head.post(naming, {accountId: officer.accountId})).status, 303)
  t.deepEqual(listInvalidFields(await officer.postJson(opening, {})), ['reason'])

  const once = {reason, submission: '01ARZ3NDEKTSV4RRFFQ69G5FAV'}
  const shown = await officer.post(opening, once)
  t.deepEqual([shown.text.includes(namedComplainantInput.name), shown.headers.get('cache-control')], [true, 'no-store'])
  t.is((await officer.post(opening, once)).location, path, 'a reload shows nothing')
  const [, href = '', id] = /href="([^"]*\/files\/(\w+))"/.exec(shown.text) ?? []
  t.is((await officer.get(href)).text, 'ลงชื่อ สมศรี')
  t.deepEqual([(await head.get(href)).status, (await officer.get(`/files/${id}`)).status], [403, 404])
  pass(16 * 60)
  t.is((await officer.get(href)).status, 403)

  const isTold = async () => (await head.get('/')).text.includes('รับทราบการเปิดผนึกข้อมูลผู้ร้อง')
  t.true(await isTold())
  const {openings, note} = await sectionOf(head, path)
  t.like(openings, [{by: officer.name, reason}])
  await opens(officer)
  await head.post(note.action, {latest: note.latest})
  t.true(await isTold(), 'of the one that he has not seen')
  await head.post(note.action, {latest: (await sectionOf(head, path)).note.latest})
  t.false(await isTold())
  const events = await deps.db
    .selectFrom('event')
    .select('actor')
    .where('type', 'like', '%complainant-opened')
    .execute()
  t.deepEqual(events, [{actor: officer.name}, {actor: officer.name}])
})

test('the custodian can replace a named complainant’s lost code, which invalidates all their earlier codes', async (t) => {
  const {officer, head, nobody} = await setUpComplaintPortal(t)
  const path = (await officer.post(entry, byPost)).location ?? ''
  const codeOf = async () => (await officer.postJson((await sectionOf(officer, path)).receipt)).json().code
  const codes = [await codeOf()]
  await officer.post(entry, byPost)
  codes.push(await codeOf())
  await head.post(`${path}/complainant/custodian`, {accountId: officer.accountId})
  const {people} = (await officer.postJson(`${path}/complainant/opening`, {reason: 'รหัสหาย'})).json()
  t.is(people.length, 1)
  t.is((await head.postJson(people[0].replace.action)).status, 403)
  codes.push((await officer.postJson(people[0].replace.action)).json().code)
  const answers = await Promise.all(codes.map((code) => nobody.postJson('/report/follow', {code})))
  t.deepEqual(
    answers.map(({status}) => status),
    [422, 422, 200],
  )
})

test('a complaint entered from a Damrongtham centre letter can be reworded and withdrawn, but its intake channel cannot be changed', async (t) => {
  const {deps, officer, head} = await setUpComplaintPortal(t)
  const handed = {channel: 'damrongtham', letter: 'ศดธ. 12/2570', centreOn: '12/1/2570', handedBy: 'นายส่ง มอบดี'}
  const address = (await officer.post(entry, {...byPost, ...handed})).location ?? ''
  const what = 'เรียกรับเงินค่าออกใบอนุญาตจากผู้ประกอบการ'
  t.true((await officer.get(address)).text.includes(`${address}/rewording`))
  t.is(await submitWithReason(officer, `${address}/rewording`, {what, channel: 'letter'}), 303)
  t.is((await head.post((await head.getJson(address)).json().withdrawal.href, {reason: 'บันทึกซ้ำ'})).status, 303)
  t.like(await deps.db.selectFrom('docket').selectAll().execute(), [{what, channel: 'damrongtham', state: 'withdrawn'}])
})

test('the reason for revealing a complainant is stored without the complainant’s name', async (t) => {
  const {head, officer, deps} = await setUpComplaintPortal(t)
  const path = (await officer.upload(entry, byPost, [])).location ?? ''
  const reason = `นัด ${namedComplainantInput.name} ให้ถ้อยคำ`
  t.is((await head.post(`${path}/complainant/opening`, {reason})).status, 200)
  t.like((await sectionOf(head, path)).openings, [{reason: 'นัด นาง[ผู้ร้อง] ให้ถ้อยคำ'}])
  t.notRegex(await dumpDatabaseJson(deps), /กล้าพูด/)
})
