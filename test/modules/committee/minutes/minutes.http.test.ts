import test from 'ava'
import {findNonStandardTerms} from '#modules/committee/minutes/minutes.ts'
import {setUpMeetingWithResolutions} from '../../../support/modules/committee/decided-meeting.ts'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'

/**
 * Opens the committee's next meeting on the same date.
 * @returns the paths of that meeting and of its item for confirming the minutes
 */
async function nextMeeting(
  t: Parameters<typeof setUpMeetingForToday>[0],
  office: Awaited<ReturnType<typeof setUpMeetingForToday>>,
) {
  const {secretary, members, committeeId} = office
  const plan = {committeeId, heldOn: '15/1/2570', startsAt: '13:30', place: 'ห้องเดิม'}
  const next = await postAcceptedForm(t, secretary, '/meetings', plan)
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'})
  for (const {id} of members.slice(0, 5)) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  const confirming: string = (await secretary.getJson(next)).json().agenda[1].items[0].href
  await postAcceptedForm(t, secretary, `${confirming}/opening`)
  return {next, confirming}
}

const assent = {way: 'assent', text: 'รับรองรายงานการประชุม'}

test('passing a resolution to confirm the previous minutes marks those minutes as confirmed', async (t) => {
  const office = await setUpMeetingWithResolutions(t)
  const {secretary, meeting, minutes} = office
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const {next, confirming} = await nextMeeting(t, office)
  t.truthy((await secretary.getJson(`${confirming}/resolution`)).json().form.fields.corrected)
  t.is(await postAcceptedForm(t, secretary, `${confirming}/resolution`, assent), `${next}/room`)
  const {badge, facts} = (await secretary.getJson(minutes)).json()
  t.is(badge.label, 'รับรองแล้ว')
  t.is(facts[1].value, '15 มกราคม พ.ศ. 2570')
  t.is((await secretary.getJson(`${next}/room`)).json().items[0].confirm, null)
})

test('members’ comments on the minutes are answered at the confirming meeting, with a reason if the minutes are left unchanged', async (t) => {
  const office = await setUpMeetingForToday(t, {items: []})
  const {secretary, members, meeting} = office
  const minutes = `${meeting}/minutes`
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  await postAcceptedForm(t, members[0]?.client ?? secretary, `${minutes}/remarks`, {text: 'ขอให้เพิ่มเหตุผล'})
  const {confirming} = await nextMeeting(t, office)
  const {fields} = (await secretary.getJson(`${confirming}/resolution`)).json().form
  const [answer = ''] = Object.keys(fields).filter((name) => name.startsWith('answer-'))
  t.regex(fields[answer].label, /ข้อสังเกตของ.*“ขอให้เพิ่มเหตุผล”/)
  const tooLong = await secretary.post(`${confirming}/resolution`, {...assent, [answer]: 'ก'.repeat(8001)})
  t.is(tooLong.status, 422)
  await postAcceptedForm(t, secretary, `${confirming}/resolution`, {...assent, [answer]: 'ที่ประชุมเห็นว่าเหตุผลครบแล้ว'})
  const {remarks, badge} = (await secretary.getJson(minutes)).json()
  t.regex(JSON.stringify(remarks), /ที่ประชุมเห็นว่าเหตุผลครบแล้ว/)
  t.is(badge.label, 'รับรองแล้ว')
})

test('minutes approved with corrections stay unconfirmed until they are corrected, and the agenda links to them', async (t) => {
  const office = await setUpMeetingWithResolutions(t)
  const {secretary, members, meeting, minutes} = office
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  const {next, confirming} = await nextMeeting(t, office)
  await postAcceptedForm(t, secretary, `${confirming}/resolution`, {...assent, corrected: 'yes'})
  t.is((await secretary.getJson(minutes)).json().badge.label, 'ส่งให้กรรมการแล้ว')
  t.is((await secretary.getJson(`${next}/room`)).json().items[0].confirm, `${meeting}/proceedings`)
  t.is((await secretary.getJson(next)).json().agenda[1].items[0].confirm, `${meeting}/proceedings`)
  t.is((await members[0]?.client.getJson(next))?.json().agenda[1].items[0].confirm, null, 'the secretary’s affair')
})

test('sent minutes stay on a member’s Today page until the member comments or agrees', async (t) => {
  const {secretary, members, meeting, minutes} = await setUpMeetingWithResolutions(t)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, minutes)
  const [chair, vice] = members
  if (!chair || !vice) return t.fail()
  const waits = async ({client}: typeof chair) => (await client.get('/')).text.includes(`href="${minutes}"`)
  t.false(await waits(chair), 'a draft is the secretary’s')
  await postAcceptedForm(t, secretary, `${minutes}/sending`)
  t.true(await waits(chair))
  const {agree} = (await chair.client.getJson(minutes)).json()
  t.is(agree.label, 'ไม่มีข้อแก้ไข')
  await postAcceptedForm(t, chair.client, agree.action, {text: 'ไม่มีข้อแก้ไข'})
  t.false(await waits(chair))
  t.true(await waits(vice))
  t.is((await chair.client.getJson(minutes)).json().agree, null)
  t.is((await secretary.getJson(minutes)).json().remarks[0].reply, null, 'nothing to answer')
  t.false((await secretary.get('/')).text.includes(`href="${minutes}"`))
})

test('a task stays in the list of open tasks until its outcome is recorded, and a recused member sees neither the task nor its resolution', async (t) => {
  const {secretary, members, items} = await setUpMeetingWithResolutions(t)
  const [secret = ''] = items
  await postAcceptedForm(t, secretary, `${secret}/tasks`, {
    what: 'แจ้งผู้เกี่ยวข้อง',
    who: 'สำนักงานจังหวัด',
    dueOn: '15/1/2570',
  })
  const recused = members.find(({name}) => name.includes('ปิติ'))?.client ?? secretary
  t.is((await recused.getJson('/resolutions')).json().items.length, 1)
  t.is((await recused.getJson('/resolutions/tasks')).json().items.length, 0)
  t.is((await secretary.getJson('/resolutions?q=นายปิติ')).json().items.length, 1)
  const [task] = (await secretary.getJson('/resolutions/tasks')).json().items
  const done = task.actions[0].link.href
  t.is(task.state, 'ยังไม่เกินกำหนด', 'due today is not overdue')
  t.is((await recused.get(done)).status, 404)
  t.is((await members[0]?.client.get(done))?.status, 403)
  t.is((await secretary.post(done, {doneOn: '16/1/2570', outcome: 'แจ้งแล้ว', version: '1'})).status, 422)
  await postAcceptedForm(t, secretary, done, {doneOn: '15/1/2570', outcome: 'แจ้งแล้ว', version: '1'})
  t.is((await secretary.getJson('/resolutions/tasks')).json().items.length, 0)
})

test('findNonStandardTerms reports each term that differs from the official template for minutes, together with the prescribed term', (t) => {
  t.deepEqual(findNonStandardTerms(['ระเบียบวาระการประชุม', 'รายงานการประชุม', null]), [])
  t.deepEqual(findNonStandardTerms(['ปิดประชุมเวลา 12.00 น.', 'ตามวาระการประชุม']), [
    {said: 'ปิดประชุมเวลา', better: 'เลิกประชุมเวลา'},
    {said: 'วาระการประชุม', better: 'ระเบียบวาระการประชุม'},
  ])
})
