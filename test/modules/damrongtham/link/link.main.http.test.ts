import test from 'ava'
import {listUnlabelledEventFields} from '../../../support/history/readable.ts'
import {referralLetterInput, setUpReferralOffice} from '../../../support/modules/damrongtham/links.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const labels = {words: 'ซ่อมถนนแล้ว'}

test('a petition is referred to a district, and the centre can return the district’s answer for revision and later accept it', async (t) => {
  const {deps, officer, chief, contact, district, sorted} = await setUpReferralOffice(t)
  const matter = await sorted()
  const link = await matter.proposed()
  t.deepEqual(await matter.stands(), ['ours', null])
  t.is((await contact.get(link.address)).status, 404)
  t.true((await chief.get(`/decisions/${(await link.paper()).id}`)).text.includes(referralLetterInput.what))
  await link.sign()
  t.deepEqual(await matter.stands(), ['sent', district])
  const {text} = await contact.get(`${link.address}/print`)
  for (const message of ['มห 0017.1 (ศดธ.)/1', 'นายอำเภอดอนตาล', 'ภายใน 15 วัน', 'หัวหน้าสำนักงานจังหวัด'])
    t.true(text.includes(message), message)
  t.regex((await contact.get('/')).text, /ลงรับเรื่องจากศูนย์ดำรงธรรม/)
  await link.act(contact, 'receipt')
  await link.act(contact, 'progress', labels)
  const file = {field: 'files', name: 'ภาพ.pdf', bytes: sampleFileBytes.pdf}
  const version = String((await link.row()).version)
  t.is((await contact.upload(`${link.address}/answer`, {...labels, version}, file)).status, 303)
  t.deepEqual(await matter.stands(), ['answered', district])
  t.regex((await officer.get('/')).text, /ตรวจคำตอบของหน่วยงาน/)
  t.regex((await officer.get(matter.address)).text, /ซ่อมถนนแล้ว/)
  t.is((await officer.get((await link.page()).entries[0].files[0].href)).status, 200)
  t.is((await link.send(contact, 'accepted')).status, 403)
  await link.act(officer, 'more', {words: 'ขอภาพหลังซ่อม', dueOn: '20/1/2570'})
  t.like(await link.page(contact), {state: 'sent', dueOn: '2027-01-20', notice: {text: 'ขอภาพหลังซ่อม'}})
  await link.act(officer, 'answer', labels)
  t.regex((await link.page()).entries[0].by, /บันทึกจากหนังสือ/)
  await link.act(officer, 'accepted')
  t.deepEqual(await matter.stands(), ['checked', district])
  const events = await deps.db
    .selectFrom('event')
    .innerJoin('eventPayload', 'eventPayload.eventId', 'event.id')
    .select(['subject', 'body'])
    .where('subject', '=', 'Link')
    .execute()
  t.deepEqual(
    events.flatMap(({subject, body}) => listUnlabelledEventFields({subject, ...JSON.parse(body)})),
    [],
  )
})
