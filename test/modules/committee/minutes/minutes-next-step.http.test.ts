import test from 'ava'
import {approveMinutesWithCorrections} from '../../../support/modules/committee/meeting-room.ts'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

test('after minutes are sent to the members, their page explains what to do next until a later meeting can confirm them', async (t) => {
  const {secretary, members, meeting, committeeId} = await setUpMeetingForToday(t, {items: []})
  const minutes = `${meeting}/minutes`
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const step = async () => {
    const {confirm, notices} = (await secretary.getJson(minutes)).json()
    return {confirm, leads: notices.map(({items}: {items: {href: string}[]}) => items[0]?.href)}
  }
  t.deepEqual(await step(), {confirm: null, leads: [`/meetings/new?committee=${committeeId}`]})
  t.deepEqual((await members[0]?.client.getJson(minutes))?.json().notices, [], 'the secretary’s affair')
  const plan = {committeeId, heldOn: '15/1/2570', startsAt: '13:30', place: 'ห้องเดิม'}
  const next = await postAcceptedForm(t, secretary, '/meetings', plan)
  t.deepEqual(await step(), {confirm: null, leads: [next]})
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'})
  for (const {id} of members) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  await approveMinutesWithCorrections(t, secretary, next)
  t.deepEqual(await step(), {confirm: `${minutes}/confirmation`, leads: []})
})
