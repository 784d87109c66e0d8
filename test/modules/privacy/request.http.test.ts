import {setTimeout as pause} from 'node:timers/promises'
import test from 'ava'
import {transact, translator} from '#core'
import {newId, Refusal} from '#lib'
import {buildPersonalDataCopy, zipPersonalDataCopy} from '#modules/privacy/copy/copy.ts'
import {yearlyPrivacyReport} from '#modules/privacy/live.store.ts'
import {submitOwnDataRequest} from '#modules/privacy/request/request.actions.ts'
import {requestRuleSubject} from '#modules/privacy/rule-subject.store.ts'
import {testDeps} from '../../support/app.ts'
import {listInvalidFields} from '../../support/modules/integrity/dockets.ts'
import {
  dataRequestsUrl,
  extractMainHtml,
  locationHeader,
  setUpDataProtectionOffice,
} from '../../support/modules/privacy/privacy.ts'
import {createTestPerson} from '../../support/people.ts'

const letter = {
  kind: 'see',
  from: 'public',
  applicant: 'นางบัว ริมโขง',
  contact: 'บ้านเลขที่ 1',
  identifiedBy: 'แสดงบัตร',
  words: 'ขอสำเนา',
  receivedOn: '10/12/2569',
}

test('an attachment that cannot be read fails the download of the data copy, even if nobody is reading yet', async (t) => {
  const {accused: he, deps, bySystem} = await setUpDataProtectionOffice(t)
  const {officialId} = he
  const {unitId} = await deps.db
    .selectFrom('official')
    .select('unitId')
    .where('id', '=', officialId)
    .executeTakeFirstOrThrow()
  const caller = await bySystem(async (tx) => tx.caller)
  const {model} = await buildPersonalDataCopy(deps, caller, {officialId, unitId, applicant: 'ก', back: '/'})
  const zip = await zipPersonalDataCopy(deps, {model, files: [{id: newId(), name: 'หาย.pdf'}]})
  // A response waits like this behind an earlier response on its connection.
  await pause(100)
  await t.throwsAsync(zip.toArray(), {instanceOf: Refusal})
})

test('a decoration nomination appears without HR’s reasons in the data copy, whether the official or the head of HR opens it', async (t) => {
  const {accused: he, guardian, head, grant, deps} = await setUpDataProtectionOffice(t)
  const {unitId} = await deps.db
    .selectFrom('official')
    .select('unitId')
    .where('id', '=', he.officialId)
    .executeTakeFirstOrThrow()
  const proposal = {
    unitId,
    officialId: he.officialId,
    year: 2570,
    family: 'order',
    decoration: 'ตริตาภรณ์มงกุฎไทย',
  } as const
  const recorded = {id: newId(), recordedAt: deps.clock.now(), recordedByName: 'x', version: 1}
  await deps.db
    .insertInto('decorationProposal')
    .values({...proposal, ...recorded, state: 'dropped', whyDropped: 'ถูกร้องเรียน'})
    .execute()
  const path = locationHeader(
    await guardian.postJson(`${dataRequestsUrl}/new`, {...letter, from: 'official', applicant: he.name}),
  )
  await grant(path)
  for (const who of [he, head]) {
    const copy = extractMainHtml(await who.get(`${path}/copy`))
    t.regex(copy, /ตริตาภรณ์มงกุฎไทย.*ถอนชื่อหรือไม่ได้รับพระราชทาน|ถอนชื่อหรือไม่ได้รับพระราชทาน.*ตริตาภรณ์มงกุฎไทย/s)
    t.notRegex(copy, /ถูกร้องเรียน/)
  }
})

test('an official’s personal data copy is identical whether or not a disciplinary case about them exists', async (t) => {
  const {accused: he, docket, grant, deps} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await he.postJson(`${dataRequestsUrl}/own`, {}))
  await grant(path)
  const copy = async () => extractMainHtml(await he.get(`${path}/copy`)).replace(/\d\d:\d\d/g, '')
  const before = await copy()
  const {put, take, accusedIds} = await docket()
  await put('screened', {end: 'ours', proposedOn: '2026-10-02'}, '2026-10-02')
  await take('grounds-decided', {grounds: 'serious', corruption: 'yes', words: 'มีมูล'}, undefined, accusedIds[0])
  await deps.db.updateTable('official').set({disciplinaryCaseOpenedOn: '2026-10-02'}).execute()
  t.regex(before, /ไม่ว่าจะมีอยู่หรือไม่/)
  t.is(await copy(), before)
})

test('when an official requests their personal data in writing, the head of HR produces the copy, which contains only data that the head of HR may read', async (t) => {
  const {accused: he, guardian, head, grant, colleague, deps} = await setUpDataProtectionOffice(t)
  const his = {...letter, from: 'official', applicant: he.name}
  t.deepEqual(
    listInvalidFields(
      await guardian.postJson(`${dataRequestsUrl}/new`, {
        ...his,
        applicant: 'ไม่มี คนนี้',
        contact: '',
        receivedOn: '16/1/2570',
      }),
    ).sort(),
    ['applicant', 'contact', 'receivedOn'],
  )
  const path = locationHeader(await guardian.postJson(`${dataRequestsUrl}/new`, his))
  await grant(path)
  t.is((await guardian.get(`${path}/copy`)).status, 403)
  const handed = extractMainHtml(await head.get(`${path}/copy`))
  t.regex(handed, /ผู้อื่นจัดทำแทน.*วันเกิด/s)
  t.notRegex(handed, /ชื่อผู้ใช้|อุปกรณ์ที่เข้าสู่ระบบ/)
  t.regex(extractMainHtml(await he.get(`${path}/copy`)), /อุปกรณ์ที่เข้าสู่ระบบ/)
  const looks = deps.db.selectFrom('event').select('subjectId').where('type', '=', 'personnel.official.viewed')
  t.deepEqual(await looks.execute(), [{subjectId: he.officialId}])
  await colleague('จำเลย สมมุติ')
  t.deepEqual(listInvalidFields(await guardian.postJson(`${dataRequestsUrl}/new`, his)), ['postNumber'])
  await deps.db.updateTable('official').set({positionNumber: '9,001'}).where('id', '=', he.officialId).execute()
  t.is((await guardian.postJson(`${dataRequestsUrl}/new`, {...his, postNumber: '9001'})).status, 201)
})

test('rejecting a data request needs a reason, no one answers their own request, and the yearly report includes file correction requests', async (t) => {
  const {accused: he, guardian, chief, head, grant, deps} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataRequestsUrl}/new`, letter))
  t.is((await guardian.getJson(path)).json().badge.tone, 'danger')
  t.is((await head.get(path)).status, 404)
  const refusal = {state: 'refused', answeredOn: '15/1/2570'}
  t.deepEqual(listInvalidFields(await guardian.postJson(`${path}/answer`, {...refusal, answeredOn: '9/12/2569'})), [
    'answer',
    'answeredOn',
  ])
  t.deepEqual(listInvalidFields(await grant(path)), ['answer'])
  await guardian.postJson(`${path}/answer`, {...refusal, answer: 'กระทบสิทธิของผู้อื่น'})
  t.regex(extractMainHtml(await guardian.get(`${path}/letter`)), /นางบัว ริมโขง.*ไม่อาจดำเนินการ.*กระทบสิทธิของผู้อื่น/s)

  const own = locationHeader(await guardian.postJson(`${dataRequestsUrl}/own`, {}))
  t.is((await grant(own)).status, 403)
  t.is((await chief.postJson(`${own}/answer`, {state: 'granted', answeredOn: '15/1/2570'})).status, 200)

  t.is(
    (await he.post(`/personnel/officials/${he.officialId}/correction-requests/file`, {request: 'วันเกิดผิด'})).status,
    303,
  )
  const list = (await guardian.get(dataRequestsUrl)).text
  t.regex(list, /จำเลย สมมุติ.*รอฝ่ายบุคคลตอบ/)
  t.notRegex(list, /วันเกิดผิด/)
  const {unitId: provinceId} = await deps.db.selectFrom('dataRequest').select('unitId').executeTakeFirstOrThrow()
  await deps.db.updateTable('correctionRequest').set({askedAt: '2027-01-10T03:00:00.000Z'}).execute()
  const report = await yearlyPrivacyReport({
    deps,
    db: deps.db,
    provinceId,
    fiscalYear: 2570,
    on: '2027-01-15',
    t: translator('th'),
  })
  t.deepEqual(
    report?.[0]?.table?.rows.map((row) => row.slice(1).join()),
    ['2,1,1,0,1', '1,0,0,1,0', '0,0,0,0,0', '0,0,0,0,0'],
  )
})

test('a written request’s receipt date can be corrected even after the answer, and the 30-day deadline moves with it', async (t) => {
  const {guardian, accused: he} = await setUpDataProtectionOffice(t)
  const path = locationHeader(await guardian.postJson(`${dataRequestsUrl}/new`, letter))
  const correct = (at: string, receivedOn: string, reason = 'พิมพ์ผิด') =>
    guardian.post(`${at}/receipt`, {receivedOn, reason})
  t.regex((await guardian.get(path)).text, /\/receipt"/)
  const wrong = await correct(path, '16/1/2570', '')
  t.deepEqual(new Set(wrong.text.match(/(?<=href="#f-)\w+/g)), new Set(['receivedOn', 'reason']))
  t.is((await correct(path, '10/1/2570')).status, 303)
  const page = (await guardian.getJson(path)).json()
  t.is(page.callout.text, 'ต้องตอบภายใน 9 ก.พ. 2570')
  t.regex(page.history[0].note, /พิมพ์ผิด.*10 ธันวาคม พ\.ศ\. 2569 → 10 มกราคม พ\.ศ\. 2570/)

  const own = locationHeader(await he.postJson(`${dataRequestsUrl}/own`, {}))
  t.is((await correct(own, '10/1/2570')).status, 403, 'the program itself noted that day')
  await guardian.post(`${path}/answer`, {state: 'granted', answeredOn: '15/1/2570', answer: 'ส่งมอบแล้ว'})
  t.is((await correct(path, '11/1/2570')).status, 303)
})

test('an account without a personnel file cannot ask for its own data', async (t) => {
  const deps = await testDeps(t)
  const asking = transact(deps, (await createTestPerson(deps)).caller, (tx) =>
    submitOwnDataRequest(tx, deps, 'see', null),
  )
  t.like(await t.throwsAsync(asking), {kind: 'forbidden'})
})

test('erasure and objection requests need a written answer, produce no data copy, and are checked by their own rule', async (t) => {
  const {accused: he, guardian, grant, deps} = await setUpDataProtectionOffice(t)
  const ask = (kind: string, words = 'รูปถ่ายบนเว็บไซต์') => he.postJson(`${dataRequestsUrl}/objection`, {kind, words})
  t.deepEqual(Object.keys((await ask('see', '')).json().error.fields), ['kind', 'words'])
  for (const [kind, named, caution] of [
    ['erase', /ขอให้ลบ/, /ระบบจะไม่ลบข้อมูลโดยอัตโนมัติ/],
    ['object', /คัดค้าน/, /การตอบคำขอไม่ทำให้การใช้ข้อมูลหยุดลง/],
  ] as const) {
    const path = locationHeader(await ask(kind))
    t.is((await ask(kind)).status, 409)
    t.regex((await guardian.get(`${path}/answer`)).text, caution)
    t.is((await grant(path)).status, 422)
    await guardian.postJson(`${path}/answer`, {state: 'granted', answer: 'นำรูปออกแล้ว', answeredOn: '15/1/2570'})
    t.regex(extractMainHtml(await he.get(`${path}/letter`)), named)
    t.is((await he.get(`${path}/copy`)).status, 409)
  }
  const path = locationHeader(await guardian.postJson(`${dataRequestsUrl}/new`, {...letter, kind: 'erase'}))
  t.regex((await guardian.get(path)).text, /9 ม\.ค\. 2570/)
  const judged = await requestRuleSubject.facts(deps, {ids: [path.slice(-26)]}, deps.clock.today())
  t.like(judged, [{facts: {asksToStop: true}}])
})
