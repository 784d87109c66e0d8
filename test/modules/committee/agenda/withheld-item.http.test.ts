import test from 'ava'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

test('a recused member sees a notice that an agenda item is withheld, but not the item’s title, on the agenda and in the minutes', async (t) => {
  const title = 'ย้ายนายปิติไปต่างอำเภอ'
  const office = await setUpMeetingForToday(t, {
    items: [agendaItemInput({title, background: 'ความเป็นมา', proposal: 'ให้ย้าย', parties: 'ปิติ ยินดี'})],
  })
  const {
    secretary,
    members,
    meeting,
    items: [item = ''],
  } = office
  const [chair, , , concerned] = members
  if (!chair || !concerned) return t.fail()
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  const text = 'เรื่องที่ 4.1 ไม่แสดงให้ท่าน เพราะท่านไม่มีส่วนร่วมในเรื่องนั้น'
  const sheet = (await concerned.client.get(`${meeting}/print`)).text
  t.regex(sheet, /4\.1 ไม่แสดง/)
  t.is(/<main.*<\/main>/s.exec(sheet)?.[0].match(/ไม่แสดง/g)?.length, 1)
  t.false(sheet.includes(title))
  t.true((await chair.client.get(`${meeting}/print`)).text.includes(title))
  for (const path of [meeting, `${meeting}/minutes`, `${meeting}/minutes/print`]) {
    const his = await concerned.client.get(path)
    const hers = await chair.client.get(path)
    t.true(his.text.includes(text), path)
    t.false(his.text.includes(title), path)
    t.false(hers.text.includes('ไม่แสดงให้ท่าน'), path)
  }
  const parts = (await concerned.client.getJson(`${meeting}/minutes`)).json().document.parts
  t.deepEqual(
    parts.map(({none}: {none: string | null}) => none),
    ['ไม่มี', 'ไม่มี', 'ไม่มี', text, 'ไม่มี'],
  )
})

test('items of a meeting cancelled before its notice are not shown to members as withheld', async (t) => {
  const {secretary, members, committeeId} = await setUpMeetingForToday(t, {items: []})
  const plan = {committeeId, heldOn: '26/2/2570', startsAt: '09:30', place: 'ที่เดิม'}
  const draft = await postAcceptedForm(t, secretary, '/meetings', plan)
  await postAcceptedForm(t, secretary, `${draft}/items`, agendaItemInput())
  await postAcceptedForm(t, secretary, `${draft}/cancellation`, {reason: 'ประธานติดราชการ', version: '1'})
  const {agenda} = (await members[0]?.client.getJson(draft))?.json() ?? {}
  t.is(agenda[3].withheld, null)
})
