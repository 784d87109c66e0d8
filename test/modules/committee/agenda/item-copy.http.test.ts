import test from 'ava'
import type {Client} from '../../../support/app.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

/** The on-screen notice that lists the members who have not returned their numbered copy of a secret document. */
async function copiesOut(secretary: Client, meeting: string): Promise<{items: {text: string}[]}[]> {
  const {notices} = (await secretary.getJson(meeting)).json()
  return notices.filter(({items}: {items: unknown[]}) => items.length > 0)
}

test('copies of secret documents are numbered, issued to members and due for return once the meeting is over', async (t) => {
  const items = [agendaItemInput({title: 'เรื่องลับ', secrecy: 'secret', parties: 'ปิติ ยินดี'}), agendaItemInput()]
  const office = await setUpMeetingForToday(t, {items})
  const {secretary, members, meeting} = office
  const [secret = '', open = ''] = office.items
  const copies = `${secret}/copies`
  const [chair, vice, , concerned] = members
  if (!chair || !vice || !concerned) return t.fail()
  t.is((await secretary.get(`${open}/copies`)).status, 409, 'not secret')
  t.is((await chair.client.get(copies)).status, 403)
  t.is((await chair.client.getJson(secret)).json().copies, null, 'the secretary’s')
  t.false((await secretary.get(copies)).text.includes(concerned.id), 'who is out of it gets none')
  const refused = await secretary.post(copies, {memberIds: [chair.id, concerned.id], givenOn: '16/1/2570'})
  t.is(refused.status, 422)
  t.regex(refused.text, /ผู้รับที่เลือกบางคนไม่ได้ร่วมพิจารณาเรื่องนี้/)
  t.regex(refused.text, /วันที่ต้องไม่เกินวันนี้/)
  t.is((await secretary.post(copies, {givenOn: ''})).status, 422)
  t.is((await secretary.post(copies, {memberIds: [chair.id, vice.id], givenOn: '14/1/2570'})).status, 303)
  t.is((await secretary.post(copies, {memberIds: chair.id, givenOn: '14/1/2570'})).status, 422, 'he has one')

  const out = (await secretary.getJson(`${copies}/returns`)).json().form.list[0].options
  t.deepEqual(
    out.map(({label}: {label: string}) => label),
    [`ฉบับที่ 1 ${chair.name}`, `ฉบับที่ 2 ${vice.name}`],
  )
  const [first] = out
  t.is((await secretary.post(`${copies}/returns`, {copyIds: first.value, returnedOn: '13/1/2570'})).status, 422)
  await postAcceptedForm(t, secretary, `${copies}/returns`, {copyIds: first.value, returnedOn: '15/1/2570'})
  t.is((await secretary.post(`${copies}/returns`, {copyIds: first.value, returnedOn: '15/1/2570'})).status, 422)
  t.deepEqual((await secretary.getJson(meeting)).json().notices, [], 'while it lasts members need them')
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const [notice] = await copiesOut(secretary, meeting)
  t.is(notice?.items.length, 1)
  t.regex(notice?.items[0]?.text ?? '', new RegExp(`ฉบับที่ 2 ${vice.name}`))
  t.deepEqual((await vice.client.getJson(meeting)).json().notices, [])
  for (const path of [meeting, secret, `${copies}/returns`])
    for (const lang of ['th', 'en'])
      t.deepEqual(await listHtmlValidationErrors((await secretary.get(`${path}?lang=${lang}`)).text), [], path)
  const last = (await secretary.getJson(`${copies}/returns`)).json().form.list[0].options[0].value
  await postAcceptedForm(t, secretary, `${copies}/returns`, {copyIds: last, returnedOn: '15/1/2570'})
  t.deepEqual(await copiesOut(secretary, meeting), [])
})

test('numbered copies of a deferred item carry over with it to the next meeting', async (t) => {
  const office = await setUpMeetingForToday(t, {items: [agendaItemInput({title: 'เรื่องลับ', secrecy: 'secret'})]})
  const {secretary, members, meeting, committeeId} = office
  const [item = ''] = office.items
  const [chair, vice] = members.map(({id}) => id)
  await postAcceptedForm(t, secretary, `${item}/copies`, {memberIds: chair ?? '', givenOn: '14/1/2570'})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  t.is((await copiesOut(secretary, meeting)).length, 1)
  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '26/2/2570',
    startsAt: '09:30',
    place: 'ที่เดิม',
  })
  const again = (await secretary.getJson(next)).json().agenda[2].items[0].href
  t.deepEqual(await copiesOut(secretary, meeting), [], 'he needs it for the next meeting')
  await postAcceptedForm(t, secretary, `${again}/copies`, {memberIds: vice ?? '', givenOn: '15/1/2570'})
  const {rows} = (await secretary.getJson(again)).json().copies
  t.deepEqual(
    rows.map(({number}: {number: number}) => number),
    [1, 2],
  )
})
