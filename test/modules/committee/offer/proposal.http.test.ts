import test from 'ava'
import type {Client} from '../../../support/app.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {isTextOnTodayPage, setUpUpcomingMeeting} from '../../../support/modules/committee/member-acts.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

const news = 'ดูผลของเรื่องที่ท่านเสนอ'
const idea = {title: 'แผนสืบทอดตำแหน่ง', proposal: 'ให้สำรวจตำแหน่งที่จะว่าง'}

const listed = async (client: Client, path: string) => (await client.getJson(path)).json().proposals

test('a member who proposes an item is notified that it was added to the agenda, or why it was rejected', async (t) => {
  const {deps, unitId, secretary, mali, piti, meeting, committeeId} = await setUpUpcomingMeeting(t)
  const path = `/committees/${committeeId}/proposals`
  await postAcceptedForm(t, mali.client, path, {...idea, parties: piti.name})
  await postAcceptedForm(t, mali.client, path, {title: 'ดูงานต่างประเทศ'})
  t.deepEqual(await listed(piti.client, path), [])
  const governor = secretary.as((await createTestPerson(deps, {roles: ['governor'], unitId})).cookie)
  t.deepEqual([(await governor.get(path)).status, (await governor.post(path, idea)).status], [404, 404])
  const [first, second] = (await secretary.getJson('/meetings/offers')).json().items
  t.like(first, {...idea, by: mali.name})
  t.is((await piti.client.post(`${path}/${first.id}/withdrawal`, {})).status, 404)
  t.is((await mali.client.post(`${path}/${first.id}/acknowledgement`, {})).status, 404)
  t.false(await isTextOnTodayPage(mali.client, news))

  const item = await postAcceptedForm(t, secretary, first.actions[0].link.href, {
    meetingId: meeting.slice(-26),
    part: '5',
    version: '1',
  })
  await postAcceptedForm(t, secretary, second.actions[1].link.href, {reason: 'ไม่มีงบประมาณ', version: '1'})
  t.is((await piti.client.get(item)).status, 404, 'it concerns him')
  t.like(await listed(mali.client, path), [{reason: 'ไม่มีงบประมาณ'}, {state: 'placed', item: {href: item}}])
  t.deepEqual(await listHtmlValidationErrors((await mali.client.get(path)).text), [])
  t.is((await mali.client.post(`${path}/${first.id}/withdrawal`, {})).status, 409)
  t.is((await piti.client.post(`${path}/${first.id}/acknowledgement`, {})).status, 404)
  for (const {id} of [first, second]) {
    t.true(await isTextOnTodayPage(mali.client, news))
    await postAcceptedForm(t, mali.client, `${path}/${id}/acknowledgement`)
  }
  t.false(await isTextOnTodayPage(mali.client, news))
  await postAcceptedForm(t, mali.client, `${item}/declaration`, {ground: 'kin'})
  t.like((await listed(mali.client, path))[1], {state: 'placed', item: null})
})

test('the secretary can enter and withdraw an agenda proposal received on paper, but cannot see a proposal that concerns the secretary', async (t) => {
  const {secretary, mali, committeeId} = await setUpUpcomingMeeting(t)
  const path = `/committees/${committeeId}/proposals`
  const wrong = await secretary.post(path, {proposal: idea.proposal, proposedOn: '16/1/2570'})
  t.deepEqual([wrong.status, wrong.text.match(/class="field-error/g)?.length], [422, 3])
  await postAcceptedForm(t, secretary, path, {...idea, memberId: mali.id, proposedOn: '20/12/2569'})
  await postAcceptedForm(t, mali.client, path, {title: 'การทำงานของเลขานุการ', parties: 'นางเลขา ถนัดจด', secret: 'on'})
  const [hidden, entered] = await listed(mali.client, path)
  t.like([hidden, entered], [{secret: true}, {name: mali.name, proposedOn: '2026-12-20'}])
  t.like(await listed(secretary, path), [{id: entered.id}, undefined])
  t.is((await secretary.post(hidden.withdraw.action, {})).status, 404)
  await postAcceptedForm(t, secretary, entered.withdraw.action)
  await postAcceptedForm(t, mali.client, hidden.withdraw.action)
  t.like(await listed(mali.client, path), [{state: 'withdrawn'}, {state: 'withdrawn'}])
})
