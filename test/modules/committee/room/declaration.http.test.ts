import test from 'ava'
import type {Client} from '../../../support/app.ts'
import {agendaItemInput, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {readPanelModel, setUpUpcomingMeeting} from '../../../support/modules/committee/member-acts.ts'

const retractionOn = async (client: Client, meeting: string): Promise<string> =>
  (await readPanelModel(client, meeting, '_declarations')).declarations[0].retract.action

test('declaring an interest recuses the member at once, and no other member can retract the declaration', async (t) => {
  const {secretary, mali, piti, meeting, secret} = await setUpUpcomingMeeting(t)
  t.is((await mali.client.post(`${secret}/declaration`, {ground: 'other'})).status, 422)
  t.is((await secretary.post(`${secret}/declaration`, {ground: 'kin'})).status, 403)
  t.is(await postAcceptedForm(t, mali.client, `${secret}/declaration`, {ground: 'kin', note: 'เป็นหลาน'}), meeting)
  t.is((await mali.client.get(secret)).status, 404)
  t.false((await mali.client.get(meeting)).text.includes('เรื่องปกปิด'))
  t.like((await secretary.getJson(secret)).json().concerned.recusals, [{name: mali.name, way: 'กรรมการแจ้งเอง'}])
  t.like((await readPanelModel(secretary, meeting, '_expected')).items, [{href: secret, number: '4.2'}])
  t.false((await piti.client.get(secret)).text.includes('เป็นหลาน'))
  t.is(await readPanelModel(piti.client, meeting, '_declarations'), undefined)

  const retraction = await retractionOn(mali.client, meeting)
  t.is((await piti.client.post(retraction, {})).status, 404)
  await postAcceptedForm(t, mali.client, retraction)
  t.is((await mali.client.get(secret)).status, 200)
})

test('a member cannot lift a recusal that the secretary recorded', async (t) => {
  const {deps, secretary, mali, item} = await setUpUpcomingMeeting(t)
  await postAcceptedForm(t, secretary, `${item}/recusals`, {memberId: mali.id, way: 'declared', ground: 'kin'})
  const {id} = await deps.db.selectFrom('recusal').select('id').executeTakeFirstOrThrow()
  t.is((await mali.client.post(`${item}/declaration/${id}/retraction`, {})).status, 404)
})

test('a member whom the secretary lists as a party to an item cannot regain access to it by retracting their declaration of interest', async (t) => {
  const {secretary, mali, piti, meeting, item} = await setUpUpcomingMeeting(t)
  for (const {client} of [mali, piti]) await postAcceptedForm(t, client, `${item}/declaration`, {ground: 'party'})
  await postAcceptedForm(t, piti.client, await retractionOn(piti.client, meeting))
  await postAcceptedForm(
    t,
    secretary,
    `${item}/edit`,
    agendaItemInput({parties: `${mali.name}\n${piti.name}`, version: '1'}),
  )
  t.is((await piti.client.get(item)).status, 404)
  const retraction = await retractionOn(mali.client, meeting)
  t.is((await mali.client.post(retraction, {})).status, 409)
  await postAcceptedForm(t, secretary, retraction.replace('declaration', 'recusals').replace('retraction', 'lifting'))
  t.is((await mali.client.get(item)).status, 404)
})

test('a member cannot retract a declaration once the meeting has begun', async (t) => {
  const {deps, mali, meeting, item} = await setUpUpcomingMeeting(t)
  await postAcceptedForm(t, mali.client, `${item}/declaration`, {ground: 'kin'})
  const retraction = await retractionOn(mali.client, meeting)
  await deps.db.updateTable('meeting').set({state: 'open'}).execute()
  t.is((await mali.client.post(retraction, {})).status, 409)
})
