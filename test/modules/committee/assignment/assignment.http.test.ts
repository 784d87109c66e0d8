import test from 'ava'
import {downloadPdfPages} from '../../../support/formats/pdf.ts'
import {
  isLinkedFromTodayPage,
  resolutionTaskInput,
  setUpMeetingWithResolution,
  toTaskCorrectionPath,
  treasuryOfficeName,
} from '../../../support/modules/committee/assignments.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {createTestPerson} from '../../../support/people.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'
import {enableTestEmailNotifications, testEmailAddress} from '../../../support/services/notices.ts'

const pdf = {field: 'files', name: 'บัญชีครุภัณฑ์.pdf', bytes: sampleFileBytes.pdf}
const done = {state: 'done', outcome: 'สำรวจครบ 40 รายการ', version: '1'}

test('a unit’s task appears on the Today page of its head and contact, who can answer with files and correct the answer', async (t) => {
  const {secretary, head, contact, staff, give, item, meeting, members, deps} = await setUpMeetingWithResolution(t)
  // Send the minutes first, so that answering the task has to regenerate them. That must work even though the user who
  // answers may not read the minutes.
  await postAcceptedForm(t, secretary, `${await postAcceptedForm(t, secretary, `${meeting}/minutes`)}/sending`)
  const path = await give()
  const district = await deps.db.selectFrom('unit').select('id').where('kind', '=', 'district-office').execute()
  const other = await staff('unit-head', 'นายอื่น ไกล', district[0]?.id)
  t.deepEqual([await isLinkedFromTodayPage(head, path), await isLinkedFromTodayPage(contact, path)], [true, true])
  t.is((await contact.getJson(path)).json().resolution.text, 'เห็นชอบแผนจำหน่ายพัสดุ')
  t.is((await contact.get(item)).status, 404)
  t.regex((await secretary.getJson(path)).json().reach.text, /นางคลัง มั่นคง, นายประสาน งานดี/)
  t.is((await other.get(path)).status, 404)
  for (const stranger of [other, secretary]) t.is((await stranger.post(`${path}/answer`, done)).status, 404)

  const wrong = await contact.postJson(`${path}/answer`, {...done, outcome: '', doneOn: '1/1/2570'})
  t.deepEqual(Object.keys(wrong.json().error.fields).sort(), ['doneOn', 'outcome'])
  t.is((await contact.postJson(`${path}/answer`, {...done, doneOn: '16/1/2570'})).status, 422)
  t.is((await contact.upload(`${path}/answer`, done, {...pdf, bytes: sampleFileBytes.exe})).status, 422)
  t.is((await contact.upload(`${path}/answer`, done, pdf)).status, 303)
  t.is((await head.post(`${path}/answer`, done)).status, 409, 'he did not see that answer')
  t.false(await isLinkedFromTodayPage(head, path))
  t.is((await head.getJson('/assignments')).json().items[0].href, path)
  const [file] = (await secretary.getJson(path)).json().files
  for (const reader of [head, secretary, members[0]?.client]) t.is((await reader?.get(file.href))?.status, 200)
  t.is((await other.get(file.href)).status, 404)

  await postAcceptedForm(t, head, `${path}/answer`, {
    state: 'underway',
    outcome: 'ยังเหลือ 5 รายการ',
    wrongScans: file.id,
    version: '2',
  })
  t.true(await isLinkedFromTodayPage(contact, path))
  t.like((await secretary.getJson(path)).json(), {files: [], answer: {text: 'ยังเหลือ 5 รายการ'}})
  const letter = {doneOn: '15/1/2570', outcome: 'แจ้งผลเป็นหนังสือ', paperNumber: 'มห 0003/9', version: '3'}
  await postAcceptedForm(t, secretary, path.replace('/assignments', '/resolutions'), letter)
  t.is((await head.get(`${path}/answer`)).status, 409)
  t.is((await head.post(`${path}/answer`, {...done, version: '4'})).status, 409)
})

test('a task assigned to a name that matches no official or unit has no assignee until the secretary corrects the name', async (t) => {
  const {deps, secretary, nobody, give, treasuryId} = await setUpMeetingWithResolution(t)
  const officialId = await insertTestOfficial(deps, treasuryId, {title: 'นาย', firstName: 'ก้อง', surname: 'เกียรติไกร'})
  const official = nobody.as((await createTestPerson(deps, {officialId})).cookie)
  const path = await give({who: 'หอการค้า'})
  t.is((await secretary.getJson('/resolutions/tasks')).json().items[0].actions[1].link.href, toTaskCorrectionPath(path))
  t.is((await secretary.getJson(path)).json().reach.tone, 'attention')
  t.is((await official.get('/assignments')).status, 404)
  await postAcceptedForm(t, secretary, toTaskCorrectionPath(path), {
    ...resolutionTaskInput,
    who: 'ก้อง เกียรติไกร',
    reason: 'ระบุตัว',
    version: '1',
  })
  t.true(await isLinkedFromTodayPage(official, path))
  t.is((await official.upload(`${path}/answer`, {...done, version: '2'}, pdf)).status, 303)
  await postAcceptedForm(t, secretary, toTaskCorrectionPath(path), {
    ...resolutionTaskInput,
    remove: 'yes',
    reason: 'บันทึกผิด',
    version: '3',
  })
  t.deepEqual(await deps.db.selectFrom('file').select('id').where('subject', '=', 'ResolutionTask').execute(), [])
})

test('assigning a task to a name that two officials share asks the secretary to choose between them', async (t) => {
  const {deps, secretary, item, treasuryId} = await setUpMeetingWithResolution(t)
  for (const positionNumber of ['71', '72'])
    await insertTestOfficial(deps, treasuryId, {firstName: 'ก้อง', surname: 'เกียรติไกร', positionNumber})
  const refused = await secretary.postJson(`${item}/tasks`, {
    ...resolutionTaskInput,
    who: 'ก้อง เกียรติไกร',
    dueOn: '1/1/2570',
  })
  t.deepEqual(Object.keys(refused.json().error.fields).sort(), ['dueOn', 'who'])
  await postAcceptedForm(t, secretary, `${item}/tasks`, {...resolutionTaskInput, who: 'ก้อง เกียรติไกร (72)'})
  t.is((await secretary.getJson('/resolutions/tasks')).json().items[0].actions.length, 1, 'no button to assign it')
})

test('a unit’s task from a secret agenda item is shown to the unit head but not the unit’s contact, and omits the resolution’s text', async (t) => {
  const {head, contact, give} = await setUpMeetingWithResolution(t, {secrecy: 'secret', title: 'พัสดุสูญหาย'})
  const path = await give()
  t.is((await contact.get(path)).status, 404)
  t.false(await isLinkedFromTodayPage(contact, path))
  t.true(await isLinkedFromTodayPage(head, path))
  t.false((await head.get('/')).text.includes(resolutionTaskInput.what))
  const {text} = await head.get(path)
  t.true(text.includes(resolutionTaskInput.what))
  t.notRegex(text, /พัสดุสูญหาย|แผนจำหน่ายพัสดุ/)
  await head.upload(`${path}/answer`, done, pdf)
  const [file] = (await head.getJson(path)).json().files
  t.truthy(file.sealed)
  t.is((await contact.get(file.href)).status, 404)
})

test('a unit head who is a party to the item cannot see its task, and other heads see the task without the resolution', async (t) => {
  const {deps, secretary, nobody, head, give, item, treasuryId} = await setUpMeetingWithResolution(t)
  const officialId = await insertTestOfficial(deps, treasuryId, {firstName: 'ก้อง', surname: 'เกียรติไกร'})
  const party = nobody.as((await createTestPerson(deps, {officialId, roles: ['unit-head'], unitId: treasuryId})).cookie)
  const path = await give()
  t.is((await party.get(path)).status, 200)
  const {version} = await deps.db.selectFrom('agendaItem').select('version').executeTakeFirstOrThrow()
  const correction = {title: 'พัสดุสูญหาย', parties: 'ก้อง เกียรติไกร', reason: 'ตกหล่น', version: String(version)}
  await postAcceptedForm(t, secretary, `${item}/correction`, correction)
  t.is((await party.get(path)).status, 404)
  t.is((await party.post(`${path}/answer`, done)).status, 404)
  t.is((await head.getJson(path)).json().resolution, null)
})

test('a resolution recorded from paper is visible to the unit that it names, unless its minutes are secret', async (t) => {
  const {secretary, head, committeeId, members, plan, followUps} = await setUpMeetingWithResolution(t)
  const resolution = {'title-1': 'พัสดุสูญหาย', 'text-1': 'ให้สอบข้อเท็จจริง', 'who-1': treasuryOfficeName}
  const paper = {committeeId, number: '9', doneOn: '1/12/2569', signer: 'นายสมชาย ใจดี', ...resolution}
  const past = await postAcceptedForm(t, secretary, '/meetings/from-paper', paper)
  const [{href}] = (await head.getJson('/assignments')).json().items
  const next = await plan()
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '15/1/2570', version: '1'})
  const [followUp] = await followUps(next)
  const statusFor = async () => (await members[0]?.client.get(followUp?.path ?? ''))?.status
  t.is(await statusFor(), 200)
  await postAcceptedForm(t, secretary, `${past}/secrecy`, {secret: 'yes', reason: 'มีเรื่องลับ', version: '1'})
  t.is((await head.get(href)).status, 404)
  t.is(await statusFor(), 404)
  await postAcceptedForm(t, secretary, `${next}/pack/paper`, {memberId: members[0]?.id ?? ''})
  const printed = (await downloadPdfPages(secretary, `${next}/pack.pdf?member=${members[0]?.id}`)).join()
  t.regex(printed, /ไม่แสดงให้ท่าน/)
  t.notRegex(printed, /พัสดุสูญหาย/)
  await postAcceptedForm(t, secretary, `${past}/withdrawal`, {reason: 'บันทึกผิด', version: '2'})
  t.like(await followUps(next), [{secrecy: 'secret', state: 'withdrawn'}])
  t.is(await statusFor(), 404)
})

test('a task’s owner is emailed on assignment and when it is overdue, and the secretary’s reminder letter says it is overdue', async (t) => {
  const {deps, secretary, head, give} = await setUpMeetingWithResolution(t)
  const {soon, morning} = await enableTestEmailNotifications(t, deps)
  const mailTo = (mails: unknown[]) =>
    mails.map((it) => JSON.stringify(it)).filter((it) => it.includes(testEmailAddress(head.accountId)))
  const path = await give()
  t.is(mailTo(await soon()).length, 1)
  t.is(mailTo(await morning('2027-01-20')).length, 0)
  const [late = ''] = mailTo(await morning('2027-02-01'))
  t.true(late.includes(path))
  t.false(late.includes(resolutionTaskInput.what))
  const {href} = (await secretary.getJson(path)).json().reach.items.at(-1)
  t.regex((await secretary.get(href)).text, /พ้นกำหนดเวลาแล้ว/)
})

test('a project oversight letter becomes a task for its addressee and an item on the next agenda, and a wrong answer to it can be withdrawn', async (t) => {
  const office = await setUpMeetingWithResolution(t, {}, 'good-governance')
  const {secretary, head, contact, staff, committeeId, treasuryId, unitId, plan, followUps} = office
  const governor = await staff('governor', 'นายเมือง ปกครอง', unitId)
  const project = await postAcceptedForm(t, secretary, `/committees/${committeeId}/oversight`, {
    fiscalYear: '2570',
    name: 'ถนนสายหลัก',
    agency: treasuryOfficeName,
  })
  t.is((await secretary.getJson(`${project}/advice`)).json().form.fields.ownerUnitId.value, treasuryId)
  const letter = {addressee: 'agency', ownerUnitId: treasuryId, letter: 'มห 1/1', sentOn: '5/1/2570', text: 'ให้ติดป้าย'}
  const refused = await secretary.postJson(`${project}/advice`, {
    ...letter,
    ownerUnitId: committeeId,
    dueOn: '1/1/2570',
  })
  t.deepEqual(Object.keys(refused.json().error.fields).sort(), ['dueOn', 'ownerUnitId'])
  await postAcceptedForm(t, secretary, `${project}/advice`, {...letter, dueOn: '12/1/2570'})
  const latest = async () => (await secretary.getJson(project)).json().letters[0]
  const {id, href: path} = await latest()
  for (const reader of [head, contact, secretary]) t.true(await isLinkedFromTodayPage(reader, path))
  t.is((await governor.get(path)).status, 404)
  t.is((await head.get(project)).status, 404)
  const next = await plan()
  const state = async () => (await followUps(next))[0]?.background ?? ''
  t.regex(await state(), /ให้ติดป้าย\nสรุปผลการติดตาม: ยังไม่ได้รับคำตอบ/)

  t.is((await contact.upload(`${path}/answer`, {answer: 'ติดแล้ว', version: '1'}, pdf)).status, 303)
  const longAnswer = `ติดสองป้าย${'ตามแบบ'.repeat(600)}`
  await postAcceptedForm(t, head, `${path}/answer`, {answer: longAnswer, version: '2'})
  t.true((await state()).includes(`คำตอบ: ${longAnswer}`))
  t.is((await office.deps.db.selectFrom('answerCopy').selectAll().execute()).length, 1)
  const [file] = (await secretary.getJson(path)).json().files
  t.deepEqual([(await head.get(file.href)).status, (await governor.get(file.href)).status], [200, 404])
  const answer = `${project}/letters/${id}/answer`
  await postAcceptedForm(t, secretary, `${answer}/withdrawal`, {reason: 'ตอบผิดเรื่อง', version: '3'})
  t.is((await secretary.post(`${answer}/withdrawal`, {reason: 'อีกครั้ง', version: '4'})).status, 409)
  t.is((await head.get(file.href)).status, 404)
  t.true(await isLinkedFromTodayPage(head, path))
  await postAcceptedForm(t, secretary, answer, {answeredOn: '14/1/2570', answer: 'ตอบเป็นหนังสือ', version: '4'})
  t.is((await head.post(`${path}/answer`, {answer: 'แก้เอง', version: '5'})).status, 409)

  const visit = {visitedOn: '6/1/2570', others: 'นายช่าง', observations: 'วัสดุไม่ตรงแบบ', found: 'corruption'}
  await postAcceptedForm(t, secretary, `${project}/visits`, visit)
  const {duty} = (await secretary.getJson(project)).json().visits[0]
  await postAcceptedForm(t, secretary, duty.fix.href, {...letter, sentOn: '7/1/2570'})
  const notice = await latest()
  const readers = () => Promise.all([head, contact, governor].map(async (it) => (await it.get(notice.href)).status))
  t.deepEqual(await readers(), [200, 404, 404])
  await postAcceptedForm(t, secretary, notice.edit, {
    ...letter,
    addressee: 'governor',
    sentOn: '7/1/2570',
    version: '1',
  })
  t.deepEqual(await readers(), [404, 404, 200])
})

test('the auditors’ list of late entries hides a secret meeting’s details, even after the meeting’s record is withdrawn', async (t) => {
  const {deps, nobody, secretary, committeeId, treasuryId} = await setUpMeetingWithResolution(t)
  const auditor = nobody.as((await createTestPerson(deps, {roles: ['auditor'], unitId: treasuryId})).cookie)
  for (const [signer, secret] of [
    ['นายเปิด เผยได้', ''],
    ['นายปิด ไว้ก่อน', 'yes'],
  ] as const) {
    const past = await postAcceptedForm(t, secretary, '/meetings/from-paper', {
      committeeId,
      number: '9',
      doneOn: '1/12/2569',
      signer,
      secret,
    })
    await postAcceptedForm(t, secretary, `${past}/withdrawal`, {reason: 'บันทึกผิด', version: '1'})
    t.is((await auditor.get('/recorded-later')).text.includes(signer), secret === '')
  }
})
