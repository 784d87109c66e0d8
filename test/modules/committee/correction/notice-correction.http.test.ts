import test from 'ava'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {submitWithOverrides} from '../../../support/modules/salary/salary.ts'

test('correcting the venue after the invitation asks members who had replied to reply again', async (t) => {
  const {secretary, members, meeting} = await setUpMeetingForToday(t, {members: 2, there: 0, items: []})
  const {client, id} = members[1]!
  await postAcceptedForm(t, client, `${meeting}/members/${id}/reply`, {answer: 'attends'})
  t.notRegex((await client.get('/')).text, /#reply/)
  const path = `${meeting}/correction`
  const shown = prefilledValues((await secretary.getJson(path)).json().form)
  const fields = {...shown, place: 'ห้องภูผาเทิบ', reason: 'พิมพ์ผิด'}
  t.is((await client.post(path, fields)).status, 403)
  t.is((await secretary.post(path, {...fields, place: 'ห้องประชุมแก้วมุกดา'})).status, 409)
  t.regex(
    (await secretary.post(path, {...fields, heldOn: '6/1/2570'})).text,
    /วันประชุมผ่านไปแล้ว[\s\S]*ต้องส่งหนังสือเชิญก่อนประชุม/,
  )
  await postAcceptedForm(t, secretary, path, fields)
  t.regex((await secretary.get(`${meeting}/invitation`)).text, /ห้องภูผาเทิบ/)
  t.regex((await client.get('/')).text, /#reply/)
  await postAcceptedForm(t, secretary, `${meeting}/cancellation`, {reason: 'งด', version: '3'})
  t.is((await secretary.post(path, {...fields, place: 'ห้อง 2', version: '4'})).status, 409)
})

test('correcting a notice’s number and date does not require members to reply again', async (t) => {
  const {secretary, members, meeting} = await setUpMeetingForToday(t, {members: 2, there: 0, items: []})
  const {client, id} = members[1]!
  await postAcceptedForm(t, client, `${meeting}/members/${id}/reply`, {answer: 'attends'})
  const correct = (typed: Record<string, string>) =>
    submitWithOverrides(secretary, `${meeting}/correction`, {reason: 'พิมพ์ผิด', ...typed})
  t.is((await correct({})).status, 409)
  t.regex((await correct({sentOn: '14/1/2570'})).text, /ต้องส่งหนังสือเชิญก่อนประชุม/)
  t.regex((await correct({heldOn: '13/1/2570', sentOn: '14/1/2570'})).text, /วันเดียวกับหรือก่อนวันประชุม/)
  t.is((await correct({letter: 'มห 0017.5/ว 987', sentOn: '7/1/2570'})).status, 303)
  t.regex((await secretary.get(`${meeting}/invitation`)).text, /ว (987|๙๘๗)[\s\S]*[7๗] มกราคม/)
  t.notRegex((await client.get('/')).text, /#reply/)
})
