import test from 'ava'
import {verifyTrail} from '#services/seals'
import type {Client} from '../../../support/app.ts'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {
  isTextOnTodayPage,
  readPanelModel,
  setUpUpcomingMeeting,
} from '../../../support/modules/committee/member-acts.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

const toAnswer = 'ตอบข้อซักถามของกรรมการ'
const toRead = 'อ่านคำตอบข้อซักถามของท่าน'
const text = 'ใช้งบประมาณจากที่ใด'
const answer = {answer: 'งบดำเนินงาน', answeredOn: '15/1/2570', version: '1'}

const questionsOn = async (client: Client, item: string) =>
  (await readPanelModel(client, item, 'question/_panel')).questions
const firstOn = async (client: Client, item: string) => `${item}/questions/${(await questionsOn(client, item))[0].id}`

test('a question appears on the secretary’s Today page, and the answer stays on the member’s until it is read', async (t) => {
  const {deps, secretary, mali, piti, item} = await setUpUpcomingMeeting(t)
  await postAcceptedForm(t, mali.client, `${item}/questions`, {text, memberId: piti.id, askedOn: '1/1/2570'})
  t.like(await questionsOn(piti.client, item), [{name: mali.name, askedOn: '2027-01-15', text, withdraw: null}])
  t.deepEqual(
    [await isTextOnTodayPage(secretary, toAnswer), await isTextOnTodayPage(mali.client, toAnswer)],
    [true, false],
  )
  const question = await firstOn(secretary, item)
  t.is((await piti.client.post(`${question}/answer`, answer)).status, 403)
  t.is((await piti.client.post(`${question}/withdrawal`, {})).status, 403)
  t.is((await mali.client.post(`${question}/acknowledgement`, {version: '1'})).status, 409)

  await postAcceptedForm(t, secretary, `${question}/answer`, answer)
  t.is((await secretary.post(`${question}/answer`, answer)).status, 409)
  t.false(await isTextOnTodayPage(secretary, toAnswer))
  t.deepEqual(
    [await isTextOnTodayPage(mali.client, toRead), await isTextOnTodayPage(piti.client, toRead)],
    [true, false],
  )
  t.deepEqual(await listHtmlValidationErrors((await mali.client.get(item)).text), [])
  t.is((await mali.client.post(`${question}/withdrawal`, {})).status, 409)
  t.is((await piti.client.post(`${question}/acknowledgement`, {version: '2'})).status, 403)
  await postAcceptedForm(t, mali.client, `${question}/acknowledgement`, {version: '2'})
  t.false(await isTextOnTodayPage(mali.client, toRead))

  await postAcceptedForm(t, secretary, `${question}/answer`, {...answer, answer: 'งบลงทุน', version: '3'})
  t.true(await isTextOnTodayPage(mali.client, toRead), 'a corrected answer is read anew')
  await postAcceptedForm(t, secretary, `${question}/answer`, {...answer, answer: '', version: '4'})
  t.true(await isTextOnTodayPage(secretary, toAnswer))
  await postAcceptedForm(t, mali.client, `${question}/withdrawal`)
  t.deepEqual(await questionsOn(secretary, item), [])
  t.like((await verifyTrail(deps)) as object, {problems: []})
})

test('a member who is recused later cannot see the questions on a secret item, not even their own', async (t) => {
  const {deps, secretary, mali, piti, meeting, secret} = await setUpUpcomingMeeting(t)
  await postAcceptedForm(t, mali.client, `${secret}/questions`, {text})
  t.false(await isTextOnTodayPage(secretary, 'เรื่องปกปิด'))
  const question = await firstOn(secretary, secret)
  await postAcceptedForm(t, secretary, `${question}/answer`, answer)
  await postAcceptedForm(t, secretary, `${secret}/recusals`, {memberId: mali.id, way: 'declared', ground: 'kin'})
  t.false(await isTextOnTodayPage(mali.client, toRead))
  for (const path of [secret, `${secret}/questions`]) t.is((await mali.client.get(path)).status, 404)
  for (const path of [`${secret}/questions`, `${question}/withdrawal`, `${question}/acknowledgement`])
    t.is((await mali.client.post(path, {text, version: '2'})).status, 404)
  t.false((await mali.client.getJson(meeting)).text.includes(text))
  t.false(JSON.stringify(await deps.db.selectFrom('event').selectAll().execute()).includes(text))
  t.is((await secretary.post(`${secret}/questions`, {text, memberId: mali.id, askedOn: '15/1/2570'})).status, 422)
  t.like(await questionsOn(piti.client, secret), [{text}])
})

test('after a meeting, members can no longer submit questions, but the secretary can still enter a question received on paper', async (t) => {
  const {secretary, members, meeting, items} = await setUpMeetingForToday(t)
  const [item = ''] = items
  const [member] = members
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  t.is((await member?.client.post(`${item}/questions`, {text}))?.status, 409)
  t.is((await member?.client.post(`${item}/declaration`, {ground: 'kin'}))?.status, 409)
  const wrong = await secretary.post(`${item}/questions`, {text, memberId: 'nobody', askedOn: '16/1/2570'})
  t.deepEqual([wrong.status, wrong.text.match(/class="field-error/g)?.length], [422, 2])
  t.true(wrong.text.includes(text))
  await postAcceptedForm(t, secretary, `${item}/questions`, {text, memberId: member?.id ?? '', askedOn: '8/1/2570'})
  t.like(await questionsOn(secretary, item), [{name: member?.name, askedOn: '2027-01-08'}])
  const question = await firstOn(secretary, item)
  for (const bad of [{answeredOn: '7/1/2570'}, {answeredOn: '16/1/2570'}, {answer: ''}])
    t.is((await secretary.post(`${question}/answer`, {...answer, ...bad})).status, 422)
  await postAcceptedForm(t, secretary, `${question}/withdrawal`)
})
