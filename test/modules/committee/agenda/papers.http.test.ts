import test from 'ava'
import {buildMeetingHeading} from '#modules/committee/meeting/agenda.paper.ts'
import {wordMediaType} from '#services/documents'
import type {Client} from '../../../support/app.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

test('the attendance sheet has a signature line for each invited member or their substitute', async (t) => {
  const {secretary, members, meeting} = await setUpMeetingForToday(t, {there: 0, kind: 'working-group', items: []})
  const sheet = `${meeting}/attendance`
  const [chair, , third] = members
  await postAcceptedForm(t, secretary, `${meeting}/members/${third?.id}/reply`, {
    answer: 'substitute',
    substitute: 'นางสาวแทน มาแล้ว',
  })
  t.true((await secretary.getJson(meeting)).json().menu.some(({href}: {href: string}) => href === sheet))
  const [called] = (await secretary.getJson(sheet)).json().groups
  t.is(called.items.length, members.length)
  t.is(called.items[2].name, `นางสาวแทน มาแล้ว แทน ${third?.name}`)
  t.is((await secretary.get(`${sheet}?as=word`)).headers.get('content-type'), wordMediaType)
  t.is((await chair?.client.get(sheet))?.status, 403, 'the secretary’s')
})

test('the invitation letter is generated for the secretary, and shows its number once it is sent', async (t) => {
  const {secretary, members, meeting} = await setUpMeetingForToday(t, {there: 0, items: []})
  const letter = `${meeting}/invitation`
  const sheet = await secretary.get(letter)
  t.deepEqual(await listHtmlValidationErrors(sheet.text), [])
  t.regex(sheet.text, /ขอเชิญประชุม อ\.ก\.พ\.จังหวัดมุกดาหาร ครั้งที่ 1\/2570/)
  t.regex(sheet.text, /วันที่ 15 มกราคม พ\.ศ\. 2570 เวลา 09\.30 น\. ณ ห้องประชุมแก้วมุกดา/)
  t.regex(sheet.text, /มห 0017\/ว 12/)
  t.is((await secretary.get(`${letter}?as=word`)).headers.get('content-type'), wordMediaType)
  t.is((await members[0]?.client.get(letter))?.status, 403)
})

test('a document’s heading states whether the meeting is in a room or online', (t) => {
  const held = {number: 1, year: 2570, heldOn: '2027-01-25', startsAt: '09:30', electronic: 0}
  t.is(buildMeetingHeading({...held, place: 'ห้องประชุมแก้วมุกดา'}).where, 'ณ ห้องประชุมแก้วมุกดา')
  t.is(buildMeetingHeading({...held, place: null, electronic: 1}).where, 'ผ่านสื่ออิเล็กทรอนิกส์')
})

test('a reader of an item can print its extract from the minutes, which states whether they are confirmed', async (t) => {
  const items = [
    agendaItemInput({title: 'เรื่องของนายปิติ', parties: 'ปิติ ยินดี', secrecy: 'secret'}),
    agendaItemInput({title: 'แนวทางการพัฒนา'}),
  ]
  const {secretary, members, meeting, items: addresses} = await setUpMeetingForToday(t, {items})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const item of addresses) {
    await postAcceptedForm(t, secretary, `${item}/opening`)
    await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบตามที่เสนอ', version: '1'})
  }
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  const [secret = '', other = ''] = addresses.map(
    (item) => `${meeting}/minutes/items/${item.split('/').at(-1)}/extract`,
  )
  const chair = members[0]?.client ?? secretary
  const recused = members.find(({name}) => name.includes('ปิติ'))?.client ?? secretary
  t.is((await chair.get(secret)).status, 404, 'a draft is the secretary’s')
  t.false((await chair.get(addresses[0] ?? '')).text.includes(secret), 'nor is he led there')
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  t.true((await chair.get(addresses[0] ?? '')).text.includes(secret), 'linked where the resolution stands')
  const sheet = await chair.get(secret)
  t.deepEqual(await listHtmlValidationErrors(sheet.text), [])
  t.regex(sheet.text, /เห็นชอบตามที่เสนอ/)
  t.regex(sheet.text, /<strong>ลับ<\/strong>/)
  t.regex(sheet.text, /ยังไม่ได้รับรอง/)
  t.notRegex(sheet.text, /แนวทางการพัฒนา/)
  const marks = async (reader: Client, paper: string) =>
    (await reader.get(paper)).text.match(/<strong>ลับ<\/strong>/g)?.length ?? 0
  t.is(await marks(chair, `${meeting}/minutes/print`), 2, 'the mark stands above and below what tells a secret item')
  t.is(await marks(recused, `${meeting}/minutes/print`), 0, 'whoever may not know of it finds no mark of it')
  t.is((await chair.get(`${secret}?as=word`)).headers.get('content-type'), wordMediaType)
  t.is((await recused.get(secret)).status, 404)
  t.is((await recused.get(other)).status, 200)
})

test('the file name of the minutes includes the meeting’s number', async (t) => {
  const {secretary, meeting} = await setUpMeetingForToday(t, {items: []})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  const file = await secretary.get(`${meeting}/minutes/print?as=word`)
  const named = decodeURIComponent(file.headers.get('content-disposition') ?? '')
  t.regex(named, /รายงานการประชุม ครั้งที่ 1-2570 อ\.ก\.พ\.จังหวัดมุกดาหาร\.docx/)
})
