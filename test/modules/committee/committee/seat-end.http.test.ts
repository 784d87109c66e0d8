import test from 'ava'
import {loadPresentOrExcusedMembers} from '#modules/committee/meeting/meeting-facts.store.ts'
import {postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {
  isTextOnTodayPage,
  readPanelModel,
  setUpUpcomingMeeting,
} from '../../../support/modules/committee/member-acts.ts'
import {createCalendarLink, fetchCalendarFeed} from '../../../support/services/calendars.ts'
import {setConfirmedEmail, startTestMailServer} from '../../../support/services/smtp.ts'

const toRelease = 'ยกเลิกการเชิญผู้ที่พ้นจากตำแหน่ง'
const toInvite = 'ส่งหนังสือเชิญอีกครั้ง'
const reason = 'ลาออก'

test('a member whose seat ends before a meeting is left out of its expected attendance, and their calendar feed shows the meeting as cancelled', async (t) => {
  const {deps, secretary, chair, mali, piti, meeting, committeeId} = await setUpUpcomingMeeting(t)
  const reply = ({id}: {id: string}) => `${meeting}/members/${id}/reply`
  for (const member of [chair, mali]) await postAcceptedForm(t, member.client, reply(member), {answer: 'attends'})
  await postAcceptedForm(t, piti.client, reply(piti), {answer: 'cannot', reason: 'ป่วย'})
  const expected = () => readPanelModel(secretary, meeting, '_expected')
  t.like(await expected(), {entitled: 5, present: 2, absent: 1, unanswered: 2, needed: 3, leavers: null})
  t.is(await readPanelModel(chair.client, meeting, '_expected'), undefined)
  for (const {id} of [mali, piti])
    await postAcceptedForm(t, secretary, `/committees/${committeeId}/members/${id}/end`, {
      lastDay: '20/1/2570',
      reason,
      version: '1',
    })
  t.like(await expected(), {entitled: 3, present: 1, absent: 0, unanswered: 2, needed: 2})
  t.true((await expected()).leavers.includes(mali.name))
  t.is((await loadPresentOrExcusedMembers(deps.db, [meeting.slice(-26)])).size, 0)
  t.is((await mali.client.post(reply(mali), {answer: 'attends'})).status, 404)
  for (const [{client}, status] of [[mali, 'CANCELLED'] as const, [chair, 'CONFIRMED'] as const])
    t.like((await fetchCalendarFeed(t, client, await createCalendarLink(client))).entries, [{status}])
})

test('a member whose seat ends is emailed a cancellation, and a new invitation if the seat is restored', async (t) => {
  const {deps, secretary, chair, mali, meeting, committeeId} = await setUpUpcomingMeeting(t)
  const smtp = await startTestMailServer(t, deps)
  await setConfirmedEmail(deps, mali.accountId, 'mali@example.go.th')
  await setConfirmedEmail(deps, chair.accountId, 'chair@example.go.th')
  const dispatch = `/dispatch/Meeting/${meeting.slice(-26)}`
  async function mail(paper: string) {
    await postAcceptedForm(t, secretary, `${dispatch}/${paper}`, {accounts: mali.accountId})
    const [{attachments = []} = {}] = await smtp.deliver()
    return attachments.map(({content}) => content.toString()).filter((text) => text.includes('VCALENDAR'))[0] ?? ''
  }
  t.regex(await mail('invitation'), /METHOD:REQUEST[\s\S]*SEQUENCE:2/)
  t.is((await secretary.get(`${dispatch}/release`)).status, 404)
  t.false(await isTextOnTodayPage(secretary, toRelease))

  const seat = `/committees/${committeeId}/members/${mali.id}`
  await postAcceptedForm(t, secretary, `${seat}/end`, {lastDay: '10/1/2570', reason, version: '1'})
  t.true(await isTextOnTodayPage(secretary, toRelease))
  t.is((await secretary.post(`${dispatch}/release`, {accounts: chair.accountId})).status, 422)
  t.is((await chair.client.get(`${dispatch}/release`)).status, 404)
  t.regex(await mail('release'), new RegExp(`METHOD:CANCEL[^]*UID:meeting-${meeting.slice(-26)}[^]*SEQUENCE:3`))
  t.false(await isTextOnTodayPage(secretary, toRelease))

  const {version} = await deps.db
    .selectFrom('committeeMember')
    .select('version')
    .where('id', '=', mali.id)
    .executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${seat}/resumption`, {reason: 'บันทึกผิดคน', version: String(version)})
  t.true(await isTextOnTodayPage(secretary, toInvite))
  t.regex(await mail('invitation'), /METHOD:REQUEST[\s\S]*SEQUENCE:4/)
  t.false(await isTextOnTodayPage(secretary, toInvite))
})

test('a postponement clears the attendance, and no arrival can be recorded before the new date', async (t) => {
  const {deps, secretary, members, meeting} = await setUpMeetingForToday(t, {there: 2})
  const moved = {heldOn: '29/1/2570', startsAt: '13:30', place: 'ห้องเดิม', letter: 'ว 13', sentOn: '15/1/2570'}
  await postAcceptedForm(t, secretary, `${meeting}/postponement`, {...moved, reason: 'ประธานติดราชการ', version: '2'})
  t.deepEqual(await deps.db.selectFrom('attendance').select('id').execute(), [])
  t.like((await secretary.getJson(`${meeting}/room`)).json(), {
    begin: null,
    members: [{arrive: null, substitutes: null}],
  })
  const memberId = members[0]?.id ?? ''
  t.is((await secretary.post(`${meeting}/arrivals`, {memberId})).status, 409)
  t.is((await secretary.post(`${meeting}/substitutes`, {memberId, substitute: 'นายแทน มาเอง'})).status, 409)
})
