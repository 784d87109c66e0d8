import test from 'ava'
import {newId} from '#lib'
import {buildPdfUpload} from '../../../support/formats/pdf.ts'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {agendaItemInput} from '../../../support/modules/committee/meetings.ts'
import {listTodayRows} from '../../../support/services/tasks.ts'

const three = ['หนึ่ง', 'สอง', 'สาม'].map((title) => agendaItemInput({title}))

test('finishing an agenda item makes the next unfinished item current, and the minutes say that an item with no record was not considered', async (t) => {
  const {meeting, items, post, read, end} = await setUpMeetingWithManualClock(t, three)
  await post(`${meeting}/opening`)
  await post(`${items[1]}/closing`, {as: 'noted'})
  t.is((await read(`${meeting}/room`)).current.place, '4.3')
  await post(`${items[2]}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  t.is((await read(`${meeting}/room`)).current.place, '4.1')
  const [skipped, noted] = (await end()).parts[3].items
  t.regex(JSON.stringify(skipped), /ไม่ได้นำขึ้นพิจารณา/)
  t.regex(JSON.stringify(noted), /ที่ประชุมรับทราบ/)
})

test('an agenda item that was closed by mistake can be reset, and the minutes then say that it was not considered', async (t) => {
  const {meeting, items, post, edit, secretary, end} = await setUpMeetingWithManualClock(t, three)
  await post(`${meeting}/opening`)
  await post(`${items[0]}/closing`, {as: 'noted'})
  t.is((await secretary.post(`${items[0]}/opening/removal`)).status, 409)
  await edit(`${items[0]}/reopening`, {})
  await post(`${items[0]}/opening/removal`)
  t.regex(JSON.stringify((await end()).parts[3].items[0]), /ไม่ได้นำขึ้นพิจารณา/)
})

test('saving discussion notes marks an agenda item as under discussion, and no other item can be concluded until it is finished', async (t) => {
  const {meeting, items, post, secretary, end} = await setUpMeetingWithManualClock(t, three)
  const notes = {discussion: 'ซักถาม', was: ''}
  t.is((await secretary.post(`${items[0]}/discussion`, notes)).status, 409)
  await post(`${meeting}/opening`)
  await post(`${items[0]}/discussion`, notes)
  t.is((await secretary.post(`${items[1]}/closing`, {as: 'noted'})).status, 409)
  t.is((await secretary.post(`${items[0]}/opening/removal`)).status, 409)
  t.regex(JSON.stringify((await end()).parts[3].items[0]), /ซักถาม.*ไม่ได้มีมติ/)
})

test('an item with a recused member must be opened explicitly, and that member’s live page does not link to it', async (t) => {
  const {meeting, items, post, secretary, members} = await setUpMeetingWithManualClock(t, [
    agendaItemInput({parties: 'ปิติ ยินดี'}),
    agendaItemInput(),
  ])
  const running = async () => (await listTodayRows(secretary)).filter(({when}) => when === 'อยู่ระหว่างดำเนินการ')
  t.deepEqual(await running(), [])
  await post(`${meeting}/opening`)
  t.like(await running(), [{href: `${meeting}/room`}])
  t.is((await secretary.get(`${items[0]}/resolution`)).status, 409)
  t.is((await secretary.post(`${items[0]}/closing`, {as: 'noted'})).status, 409)
  await post(`${items[0]}/opening`)
  t.is((await members[0]?.client.get(`${meeting}/now?to=item`))?.location, items[0])
  t.is((await members[3]?.client.getJson(`${meeting}/now?to=item`))?.json().now.current, null)
  await post(`${items[0]}/closing`, {as: 'noted'})
})

test('the roll call records each selected member’s attendance, and rejects an empty selection or a non-member', async (t) => {
  const {deps, meeting, post, secretary, members} = await setUpMeetingWithManualClock(t, three, 1)
  for (const fields of [{memberIds: []}, {memberIds: [newId()]}])
    t.is((await secretary.post(`${meeting}/roll-call`, fields)).status, 422)
  for (const {id} of members.slice(0, 2)) await post(`${meeting}/roll-call`, {memberIds: id})
  t.is((await deps.db.selectFrom('attendance').select('id').execute()).length, 2)
})

test('files uploaded with a secret item are encrypted, even if the secretary is a party to the item', async (t) => {
  const {deps, meeting, secretary} = await setUpMeetingWithManualClock(t, [], 0)
  const fields = agendaItemInput({secrecy: 'secret', parties: 'เลขา ถนัดจด'})
  t.is(
    (await secretary.upload(`${meeting}/items`, fields, [await buildPdfUpload('สำนวน.pdf', 'พยาน')])).location,
    meeting,
  )
  t.truthy((await deps.db.selectFrom('file').select('sealed').executeTakeFirstOrThrow()).sealed)
})

test('the projector view shows the meeting pack’s page numbers and marks a defeated motion as not passed', async (t) => {
  const {deps, meeting, post, read, secretary} = await setUpMeetingWithManualClock(t, [])
  const {location: item} = await secretary.upload(`${meeting}/items`, agendaItemInput(), [
    await buildPdfUpload('แผน.pdf', 'ตาราง'),
  ])
  await post(`${meeting}/opening`)
  const file = await deps.db.selectFrom('file').select(['id', 'subjectId']).executeTakeFirstOrThrow()
  const section = {meetingId: meeting.slice(-26), fingerprint: '0'.repeat(64), edition: 1}
  await deps.db.deleteFrom('packSection').execute()
  for (const [sectionId, labels] of Object.entries({[file.subjectId]: '4', [file.id]: '5 5ก'}))
    await deps.db
      .insertInto('packSection')
      .values({...section, id: newId(), sectionId, labels})
      .execute()
  t.deepEqual((await read(`${meeting}/projector`)).current.pages, ['หน้า 4', 'เอกสารประกอบ 4.1-1 หน้า 5–5ก'])
  await secretary.postJson(`${item}/resolution`, {way: 'show', for: '1', against: '5', text: 'เห็นชอบตามที่เสนอ'})
  t.regex((await read(`${meeting}/projector`)).result.outcome, /ไม่ผ่าน/)
})
