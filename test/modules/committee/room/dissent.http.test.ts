import test from 'ava'
import {extractErrorText, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

const reason = 'ยังไม่มีข้อมูลเพียงพอ'

/** An item decided by three votes to one, without a member who was recused and one who had left before. */
async function decided(t: Parameters<typeof setUpMeetingForToday>[0], vote: Record<string, string> = {}) {
  const office = await setUpMeetingForToday(t)
  const {
    secretary,
    meeting,
    members,
    items: [item = ''],
  } = office
  const ids = members.map(({id}) => id)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/recusals`, {memberId: ids[3] ?? '', way: 'declared', ground: 'kin'})
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/departures`, {memberId: ids[5] ?? ''})
  const choices = Object.fromEntries(ids.map((id, at) => [`choice-${id}`, at === 4 ? 'against' : 'for']))
  await postAcceptedForm(t, secretary, `${item}/resolution`, {
    way: 'show',
    for: '3',
    against: '1',
    text: 'x',
    ...choices,
    ...vote,
  })
  await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId: ids[5] ?? ''})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  return {...office, item, ids}
}

test('only members who took part in an item may dissent from its resolution', async (t) => {
  const {secretary, item, ids} = await decided(t)
  const {form} = (await secretary.getJson(`${item}/dissents`)).json()
  const offered = form.fields.memberId.options.map(({value}: {value: string}) => value).filter(Boolean)
  t.deepEqual(offered, [ids[0], ids[1], ids[2], ids[4]])
  for (const memberId of [ids[3] ?? '', ids[5] ?? '']) {
    const refused = await secretary.post(`${item}/dissents`, {memberId, reason})
    t.is(refused.status, 422)
    t.regex(extractErrorText(refused.text), /ไม่ได้ร่วมพิจารณาเรื่องนี้/)
  }
})

test('a dissent recorded for the wrong member can be removed, with an audit trail event, and recorded for the right member', async (t) => {
  const {secretary, members, item, ids} = await decided(t)
  await postAcceptedForm(t, secretary, `${item}/dissents`, {memberId: ids[1] ?? '', reason})
  t.is((await secretary.post(`${item}/dissents`, {memberId: ids[4] ?? '', reason})).status, 422, 'one voted against')
  const [wrong] = (await secretary.getJson(item)).json().decision.ballots
  t.is((await members[0]?.client.post(wrong.remove.action))?.status, 403)
  await postAcceptedForm(t, secretary, wrong.remove.action)
  t.is((await secretary.post(wrong.remove.action)).status, 404, 'once')
  await postAcceptedForm(t, secretary, `${item}/dissents`, {memberId: ids[4] ?? '', reason})
  const {decision} = (await secretary.getJson(item)).json()
  t.deepEqual(
    decision.ballots.map(({name}: {name: string}) => name),
    [members[4]?.name],
  )
  t.regex((await secretary.get('/trail')).text, /ลบความเห็นแย้ง/)
})

test('a member’s roll-call vote stays when their dissent is removed', async (t) => {
  const {secretary, item, ids} = await decided(t, {way: 'by-name'})
  const {form} = (await secretary.getJson(`${item}/dissents`)).json()
  t.deepEqual(
    form.fields.memberId.options.map(({value}: {value: string}) => value).filter(Boolean),
    [ids[4]],
    'he alone voted against',
  )
  await postAcceptedForm(t, secretary, `${item}/dissents`, {memberId: ids[4] ?? '', reason})
  const dissents = async () => (await secretary.getJson(item)).json().decision.ballots.slice(-1)
  const [{remove}] = await dissents()
  await postAcceptedForm(t, secretary, remove.action)
  t.like((await dissents())[0], {choice: 'ไม่เห็นชอบ', reason: null, remove: null})
})
