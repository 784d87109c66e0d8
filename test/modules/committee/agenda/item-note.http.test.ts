import test from 'ava'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

test('a member’s private note is hidden from everyone else, on pages and in the audit trail', async (t) => {
  const wording = 'ถามเรื่องงบประมาณก่อนลงมติ'
  const {deps, secretary, members, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput({parties: 'ปิติ ยินดี'})],
  })
  const [item = ''] = items
  const [chair, other, , concerned] = members.map(({client}) => client)
  if (!chair || !other || !concerned) return t.fail()
  await postAcceptedForm(t, chair, `${item}/note`, {text: wording, version: '0'})
  t.is((await chair.getJson(item)).json().note.text, wording)
  for (const client of [secretary, other]) {
    t.is((await client.getJson(item)).json().note.text, null)
    for (const path of [item, `${item}/note`, '/trail', `/trail?subject=AgendaItem&id=${item.split('/').at(-1)}`]) {
      const {text} = await client.get(path)
      t.false(text.includes(wording), path)
      t.false(text.includes('item-note'), `${path}: that he wrote, or that such could be looked for`)
    }
  }
  t.is((await concerned.post(`${item}/note`, {text: wording, version: '0'})).status, 404)
  const kept = await deps.db.selectFrom('itemNote').selectAll().execute()
  const payloads = await deps.db.selectFrom('eventPayload').selectAll().execute()
  t.false(JSON.stringify([kept, payloads]).includes(wording))

  const late = await chair.post(`${item}/note`, {text: 'จากหน้าต่างเดิม', version: '0'})
  t.is(late.status, 409)
  t.true(late.text.includes('จากหน้าต่างเดิม') && late.text.includes(wording), 'both stand before him')
  await postAcceptedForm(t, chair, `${item}/note`, {text: '', version: '1'})
  t.is((await chair.getJson(item)).json().note.text, null)
})
