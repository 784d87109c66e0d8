import test from 'ava'
import type {Client} from '../../../support/app.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {correctVoteInProceedings} from '../../../support/modules/committee/proceedings.ts'
import {postWithCurrentVersion} from '../../../support/modules/performance/appraisals.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const reason = 'บันทึกผิด'
const page = async (client: Client, path: string) => (await client.getJson(path)).json()

test('withdrawing a mistaken appointment removes access and leaves no vacancy, and the member stays recused if reappointed', async (t) => {
  const office = await setUpMeetingForToday(t, {items: [agendaItemInput({parties: 'ปิติ ยินดี'})], there: 1})
  const {deps, secretary, members, committeeId, meeting, items} = office
  const path = `/committees/${committeeId}`
  const wrong = members[3]!
  const withdrawal = `${path}/members/${wrong.id}/withdrawal`
  await postAcceptedForm(t, wrong.client, `${meeting}/members/${wrong.id}/reply`, {answer: 'attends'})
  t.is((await wrong.client.post(withdrawal, {reason, version: '1'})).status, 403)
  const attended = await secretary.post(`${path}/members/${members[0]!.id}/withdrawal`, {reason, version: '1'})
  t.regex(attended.text, /ผู้มาประชุมครั้งที่ 1\/2570/)
  await postWithCurrentVersion(t, secretary, withdrawal, {reason})
  const after = await page(secretary, path)
  t.deepEqual([after.members.length, after.former], [5, []])
  t.false(JSON.stringify(after.warnings).includes(wrong.name))
  t.is((await wrong.client.get(meeting)).status, 404)
  t.is((await secretary.get(withdrawal)).status, 404)
  const {accountName} = await deps.db
    .selectFrom('account')
    .selectAll()
    .where('id', '=', wrong.accountId)
    .executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${path}/members`, {
    way: 'person',
    capacity: 'elected',
    name: wrong.name,
    ministry: 'กระทรวงการคลัง',
    accountName,
    fromDay: '1/1/2570',
  })
  t.is((await wrong.client.get(meeting)).status, 200)
  t.is((await wrong.client.get(items[0]!)).status, 404)
})

test('a mistaken successor, end of seat and committee closure can each be undone', async (t) => {
  const {secretary, members, committeeId} = await setUpCommitteeWithMembers(t, {members: 1})
  const path = `/committees/${committeeId}`
  const chair = members[0]!
  const own = `${path}/members/${chair.id}`
  const status = async () => (await chair.client.get(path)).status
  await postAcceptedForm(t, secretary, `${path}/members`, {
    way: 'person',
    capacity: 'chair',
    name: 'นายผิด คน',
    replacesId: chair.id,
    fromDay: '1/1/2570',
  })
  t.is(await status(), 404)
  t.regex((await secretary.post(`${own}/resumption`, {reason, version: '2'})).text, /ถอนรายชื่อนั้นก่อน/)
  const {href} = (await page(secretary, path)).members[0].menu.items.at(-1)
  t.regex((await secretary.post(href, {reason, version: '1', confirmed: 'none'})).text, /นายสมชาย ใจดี ·/)
  await postWithCurrentVersion(t, secretary, href, {reason})
  t.is(await status(), 200)
  t.regex((await secretary.post(`${own}/resumption`, {reason, version: '3'})).text, /ยังไม่พ้น/)
  await postWithCurrentVersion(t, secretary, `${own}/end`, {lastDay: '1/1/2570', reason})
  await postWithCurrentVersion(t, secretary, (await page(secretary, path)).former[0].resume, {reason})
  t.is(await status(), 200)
  t.is((await secretary.post(`${path}/reopening`, {reason, version: '1'})).status, 409)
  await postWithCurrentVersion(t, secretary, `${path}/closure`, {closedOn: '1/1/2570', reason})
  await postWithCurrentVersion(t, secretary, (await page(secretary, path)).menu[0].href, {reason})
  t.is(await status(), 200)
})

test('the register entry of a secret copy can be corrected or removed, even after the meeting', async (t) => {
  const {secretary, members, meeting, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput({secrecy: 'secret'})],
  })
  const copies = async () => (await page(secretary, items[0]!)).copies.rows
  await postAcceptedForm(t, secretary, `${items[0]}/copies`, {memberIds: members[0]!.id, givenOn: '14/1/2570'})
  for (const step of ['opening', 'ending']) await postAcceptedForm(t, secretary, `${meeting}/${step}`)
  const [{correct}] = await copies()
  const fields = {givenOn: '12/1/2570', reason}
  t.is((await members[0]!.client.post(correct, fields)).status, 403)
  for (const wrong of [{givenOn: '16/1/2570', returnedOn: ''}, {returnedOn: '16/1/2570'}, {returnedOn: '11/1/2570'}])
    t.is((await secretary.post(correct, {...fields, ...wrong})).status, 422)
  await postAcceptedForm(t, secretary, correct, fields)
  t.like(await copies(), [{givenOn: '2027-01-12', returnedOn: null}])
  await postAcceptedForm(t, secretary, correct, {...fields, remove: 'on'})
  t.deepEqual(await copies(), [])
})

test('a decided item and a comment on it can be corrected until the minutes are confirmed', async (t) => {
  const {deps, secretary, members, meeting, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput({parties: 'ปิติ ยินดี'})],
  })
  const item = items[0]!
  const author = members[0]!.client
  const recused = members[3]!.client
  const minutes = `${meeting}/minutes`
  const correction = `${item}/correction`
  t.is((await secretary.post(correction, {title: 'ก', reason, version: '1'})).status, 409)
  for (const path of [meeting, item]) await postAcceptedForm(t, secretary, `${path}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  for (const path of [`${meeting}/ending`, minutes, `${minutes}/sending`]) await postAcceptedForm(t, secretary, path)

  const remark = async (by: Client) => (await page(by, minutes)).remarks[0]
  await postAcceptedForm(t, author, `${minutes}/remarks`, {itemId: item.slice(-26), text: 'ถ้อยคำเฉพาะ'})
  await postWithCurrentVersion(t, secretary, (await remark(secretary)).reply, {answer: 'ถ้อยคำแรก'})
  await postWithCurrentVersion(t, secretary, (await remark(secretary)).correct, {answer: 'ถ้อยคำหลัง'})
  const {withdraw, answer} = await remark(author)
  t.is(answer, 'ถ้อยคำหลัง')
  for (const other of [secretary, members[1]!.client]) t.is((await other.post(withdraw, {reason})).status, 403)
  await postAcceptedForm(t, author, withdraw, {reason})
  t.is(await remark(author), undefined)
  t.regex((await author.getJson(item)).text, /ถ้อยคำเฉพาะ/, 'the history keeps the withdrawn comment')
  t.notRegex((await recused.get(minutes)).text, /ถ้อยคำ(เฉพาะ|แรก|หลัง)/)

  const {version, list} = (await page(secretary, correction)).form
  const fields = {title: 'ย้ายข้าราชการ', recusalIds: list.at(-2).options[0].value, reason, version: String(version)}
  t.is((await author.post(correction, fields)).status, 403)
  t.is((await secretary.post(correction, {...fields, parties: 'ปิติ ยินดี'})).status, 422, 'it is still about him')
  await postAcceptedForm(t, secretary, correction, {...fields, parties: 'ปิติ ยินดีมาก'})
  t.regex(JSON.stringify((await page(recused, minutes)).document), /ย้ายข้าราชการ/)
  t.is((await page(secretary, '/resolutions?q=ย้ายข้าราชการ')).items.length, 1)
  await correctVoteInProceedings(t, secretary, item, {outcome: 'resolved', text: 'เห็นชอบ'})
  t.like(await deps.db.selectFrom('resolution').selectAll().execute(), [{present: 6, entitled: 6}])

  await postAcceptedForm(t, author, `${minutes}/remarks`, {text: 'ไม่มีข้อแก้ไข'})
  const last = await remark(author)
  await deps.db.updateTable('minutes').set({state: 'confirmed'}).execute()
  t.is((await author.post(last.withdraw, {reason})).status, 409)
  t.is((await secretary.post(correction, {title: 'ก', reason, version: String(Number(version) + 2)})).status, 409)
})

test('a site visit and a letter that were recorded on the wrong project can be removed, provided that the letter is removed first', async (t) => {
  const {deps, secretary, members, committeeId} = await setUpCommitteeWithMembers(t, {kind: 'good-governance'})
  const choose = (name: string) =>
    postAcceptedForm(t, secretary, `/committees/${committeeId}/oversight`, {fiscalYear: '2570', name, agency: 'แขวง'})
  const project = await choose('ถนน')
  const seen = {visitedOn: '12/1/2570', others: 'กำนัน', observations: 'ทิ้งงาน', found: 'neglect'}
  await secretary.upload(`${project}/visits`, seen, {field: 'pictures', name: 'ถนน.png', bytes: sampleFileBytes.png})
  const visit = (await page(secretary, project)).visits[0].edit
  await postAcceptedForm(t, secretary, `${visit}/notice`, {
    addressee: 'governor',
    letter: 'ว 1',
    sentOn: '13/1/2570',
    text: 'แจ้ง',
  })
  t.is((await secretary.post(`${visit}/removal`, {reason})).status, 409)
  const other = await choose('ฝาย')
  for (const path of [(await page(secretary, project)).letters[0].edit, visit]) {
    t.is((await members[0]!.client.post(`${path}/removal`, {reason})).status, 403)
    t.is((await secretary.post(`${path.replace(project, other)}/removal`, {reason})).status, 404)
    await postAcceptedForm(t, secretary, `${path}/removal`, {reason})
  }
  t.deepEqual(await deps.db.selectFrom('file').select('id').execute(), [])
  await postWithCurrentVersion(t, secretary, `${project}/removal`, {reason})
})

test('a vote recorded after its meeting has the meeting’s date, and is listed as recorded later', async (t) => {
  const {deps, secretary, meeting, items} = await setUpMeetingForToday(t)
  await deps.db.updateTable('meeting').set({heldOn: '2027-01-12'}).execute()
  for (const path of [meeting, items[0]]) await postAcceptedForm(t, secretary, `${path}/opening`)
  await postAcceptedForm(t, secretary, `${items[0]}/resolution`, {way: 'assent', text: 'ให้สำรวจ'})
  t.like((await page(secretary, '/resolutions?q=สำรวจ')).items, [{resolvedOn: '2027-01-12'}])
  const late = deps.db.selectFrom('lateEntry').selectAll().where('subject', '=', 'Resolution')
  t.like(await late.execute(), [{doneOn: '2027-01-12', recordedOn: '2027-01-15'}])
})
