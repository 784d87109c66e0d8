import test from 'ava'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

const confirms = (number: number) => `รับรองรายงานการประชุม ครั้งที่ ${number}/2570`

test('the agenda item for confirming minutes is kept up to date with the unconfirmed minutes, even if an urgent meeting is held after the agenda was sent', async (t) => {
  const {secretary, members, committeeId, meeting} = await setUpMeetingForToday(t, {items: []})
  const plan = (heldOn: string) =>
    postAcceptedForm(t, secretary, '/meetings', {committeeId, heldOn, startsAt: '13:30', place: 'ห้องเดิม'})
  const second = await plan('15/1/2570')
  const third = await plan('26/2/2570')
  const sent = await plan('26/3/2570')
  const titles = async (of: string) =>
    (await secretary.getJson(of)).json().agenda[1].items.map(({title}: {title: string}) => title)
  t.deepEqual(await titles(third), [], 'no meeting was held before')

  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  t.deepEqual(await titles(second), [confirms(1)])
  t.deepEqual(await titles(third), [confirms(1)])

  const notice = {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'}
  await postAcceptedForm(t, secretary, `${sent}/notice`, notice)
  await postAcceptedForm(t, secretary, `${second}/notice`, notice)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  for (const {id} of members) await postAcceptedForm(t, secretary, `${second}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${second}/opening`)
  const [{href}] = (await secretary.getJson(second)).json().agenda[1].items
  await postAcceptedForm(t, secretary, `${href}/opening`)
  await postAcceptedForm(t, secretary, `${href}/resolution`, {way: 'assent', text: 'รับรองรายงานการประชุม'})
  t.deepEqual(await titles(third), [], 'they are confirmed')
  await postAcceptedForm(t, secretary, `${second}/ending`)
  t.deepEqual(await titles(third), [confirms(2)])
  t.deepEqual(await titles(sent), [confirms(1), confirms(2)], 'what was taken off it stays readable')
  const changes = (await members[0]?.client.get(sent))?.text ?? ''
  t.regex(changes, /รับรองรายงานการประชุม ครั้งที่ 2/, 'members who have the agenda are told')
})

test('the agenda item for confirming the previous minutes links to those minutes only after they are sent to the members', async (t) => {
  const {secretary, members, committeeId, meeting} = await setUpMeetingForToday(t, {items: []})
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '15/1/2570',
    startsAt: '9:30',
    place: 'ห้อง',
  })
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'})
  const [{href}] = (await secretary.getJson(next)).json().agenda[1].items
  const isLinked = async () => (await members[0]?.client.get(href))?.text.includes(`href="${meeting}/minutes"`)
  t.false(await isLinked(), 'a draft is the secretary’s')
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  t.true(await isLinked())
})
