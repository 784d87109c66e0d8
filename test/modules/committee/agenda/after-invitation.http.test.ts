import test, {type ExecutionContext} from 'ava'
import {
  resolutionTaskInput,
  setUpMeetingWithResolution,
  treasuryOfficeName,
} from '../../../support/modules/committee/assignments.ts'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {
  agendaItemInput,
  postAcceptedForm,
  setUpCommitteeWithMembers,
} from '../../../support/modules/committee/meetings.ts'
import {sampleFileBytes} from '../../../support/services/files.ts'

const link = 'https://meet.example/j/123?pwd=secret'
const called = {
  heldOn: '15/1/2570',
  startsAt: '09:30',
  place: 'ห้องประชุมแก้วมุกดา',
  letter: 'มห 0017.5/ว 1',
  sentOn: '5/1/2570',
}

test('a meeting can be moved online after the invitation; members see its link, which stays out of documents and history', async (t) => {
  const {secretary, meeting, members, edit, post, end, versionOf} = await setUpMeetingWithManualClock(
    t,
    [agendaItemInput()],
    5,
  )
  const path = `${meeting}/correction`
  const sendWith = async (fields: object) =>
    secretary.post(path, {...called, reason: 'น้ำท่วม', version: await versionOf(path), ...fields})
  t.is((await sendWith({manner: 'electronic', link: 'javascript:alert(1)'})).status, 422)
  t.is((await sendWith({manner: 'room', link})).status, 422)
  await edit(path, {...called, manner: 'electronic', link})
  const shown = await members[0]?.client.getJson(meeting)
  t.true(shown?.json().facts.some(({href}: {href: string}) => href === link))
  await edit(path, {...called, place: 'ห้อง 2', manner: 'electronic', link})
  t.regex((await secretary.get(`${meeting}/invitation`)).text, /ณ ห้อง 2 และผ่านสื่ออิเล็กทรอนิกส์/)

  await post(`${meeting}/arrivals`, {memberId: members[5]?.id, online: 'yes'})
  await post(`${meeting}/opening`)
  t.regex((await end()).present[5], /\(ผ่านสื่ออิเล็กทรอนิกส์\)$/)
  for (const page of ['', '/invitation', '/print', '/minutes/print']) {
    const answer = await secretary.get(`${meeting}${page}`)
    t.is(answer.status, 200)
    t.notRegex(answer.text, /meet\.example/, page)
  }
})

test('an invitation can be recorded after the meeting with its actual date, and the Today page prompts for it until then', async (t) => {
  const {deps, secretary, committeeId} = await setUpCommitteeWithMembers(t)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...called})
  await deps.db.updateTable('meeting').set({heldOn: '2027-01-08'}).execute()
  t.regex((await secretary.get('/')).text, new RegExp(`href="${meeting}/notice"`))
  const notice = {letter: 'มห 0017/ว 12', announcedBefore: 'yes', version: '1'}
  t.is((await secretary.post(`${meeting}/notice`, {...notice, sentOn: '9/1/2570'})).status, 422)
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {...notice, sentOn: '4/1/2570'})
  t.regex((await secretary.get('/')).text, new RegExp(`href="${meeting}/proceedings"`))
})

test('printed minutes say that they are a draft until a meeting confirms them', async (t) => {
  const {deps, secretary, meeting, post, end} = await setUpMeetingWithManualClock(t)
  await post(`${meeting}/opening`)
  await end()
  const printed = async () => (await secretary.get(`${meeting}/minutes/print`)).text
  t.regex(await printed(), /\(ร่าง\) รายงานการประชุม[\s\S]*ยังไม่ได้รับรอง/)
  await deps.db.updateTable('minutes').set({state: 'confirmed', confirmedOn: '2027-02-15'}).execute()
  t.regex(await printed(), /รับรองรายงานการประชุมนี้แล้วเมื่อวันที่ 15 กุมภาพันธ์/)
  t.notRegex(await printed(), /\(ร่าง\)/)
})

test('a task can be assigned on an acknowledged agenda item but not on a deferred one, and appears in the minutes and the next agenda', async (t) => {
  const {secretary, meeting, items, committeeId, post, read, end, minutes} = await setUpMeetingWithManualClock(t, [
    agendaItemInput(),
    agendaItemInput(),
  ])
  await post(`${meeting}/opening`)
  await post(`${items[0]}/closing`, {as: 'noted'})
  await post(`${items[1]}/closing`, {as: 'deferred'})
  await end()
  t.is((await secretary.post(`${items[1]}/tasks`, resolutionTaskInput)).status, 404)
  await post((await read(items[0] ?? '')).task, resolutionTaskInput)
  const [noting, given, ...more] = (await minutes()).parts[3].items[0].resolution
  t.deepEqual([noting, more], ['ที่ประชุมรับทราบ', []])
  t.regex(given, /^มอบหมายให้สำนักงานคลัง.*สำรวจครุภัณฑ์/)
  const next = await post('/meetings', {committeeId, ...called, heldOn: '15/2/2570'})
  t.regex(JSON.stringify((await read(next)).agenda[2]), /ติดตามมติ/)
})

test('a member recused from a follow-up item can read the resolution, but cannot see the task’s answer on any page', async (t) => {
  const {deps, secretary, head, members, item, give, plan, followUps} = await setUpMeetingWithResolution(t)
  const path = await give()
  const [followUp] = await followUps(await plan())
  await postAcceptedForm(t, head, `${path}/answer`, {state: 'done', outcome: 'พบของหายสามรายการ', version: '1'})
  await postAcceptedForm(t, secretary, `${followUp?.path}/recusals`, {
    memberId: members[2]?.id ?? '',
    way: 'declared',
    ground: 'kin',
  })
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const event = await deps.db
    .selectFrom('event')
    .select('id')
    .where('subjectId', '=', id)
    .orderBy('id', 'desc')
    .executeTakeFirstOrThrow()
  for (const page of [item, path, `/trail/${event.id}`]) {
    t.regex((await members[3]?.client.get(page))?.text ?? '', /พบของหาย/, page)
    t.notRegex((await members[2]?.client.get(page))?.text ?? '', /พบของหาย/, page)
  }
  t.regex((await members[2]?.client.get(item))?.text ?? '', /เห็นชอบแผนจำหน่ายพัสดุ/)
})

/**
 * Sets up an oversight letter with a follow-up item on the agenda of today's meeting. One member is recused from that
 * item.
 */
async function followedLetter(t: ExecutionContext) {
  const office = await setUpMeetingWithResolution(t, {}, 'good-governance')
  const {secretary, members, committeeId, treasuryId, plan, followUps} = office
  const chosen = {fiscalYear: '2570', name: 'ถนนสายหลัก', agency: treasuryOfficeName}
  const project = await postAcceptedForm(t, secretary, `/committees/${committeeId}/oversight`, chosen)
  const letter = {addressee: 'agency', ownerUnitId: treasuryId, letter: 'มห 1/1', sentOn: '5/1/2570', text: 'ให้ติดป้าย'}
  await postAcceptedForm(t, secretary, `${project}/advice`, letter)
  const {id, href: path} = (await secretary.getJson(project)).json().letters[0]
  const next = await plan('15/1/2570')
  const followUp = (await followUps(next))[0]?.path ?? ''
  await postAcceptedForm(t, secretary, `${followUp}/recusals`, {
    memberId: members[2]?.id ?? '',
    way: 'declared',
    ground: 'kin',
  })
  return {...office, project, path, next, followUp, answerForm: `${project}/letters/${id}/answer`}
}

test('a member recused from the follow-up of an oversight letter can read the letter, but cannot see its answer on any page', async (t) => {
  const {deps, secretary, head, members, committeeId, project, path} = await followedLetter(t)
  const scan = {field: 'files', name: 'ป้ายหาย.pdf', bytes: sampleFileBytes.pdf}
  t.is((await head.upload(`${path}/answer`, {answer: 'ป้ายหายไป', version: '1'}, scan)).status, 303)
  const events = deps.db.selectFrom('event').select('id')
  const event = await events.where('type', '=', 'committee.oversight.answered').executeTakeFirstOrThrow()
  const report = `/committees/${committeeId}/oversight/report?year=2570&half=1`
  for (const page of [project, path, report, `/trail/${event.id}`]) {
    t.regex((await members[3]?.client.get(page))?.text ?? '', /ป้ายหาย/, page)
    t.notRegex((await members[2]?.client.get(page))?.text ?? '', /ป้ายหาย/, page)
  }
  for (const page of [project, path, report])
    t.regex((await members[2]?.client.get(page))?.text ?? '', /ให้ติดป้าย[\s\S]*ไม่แสดงคำตอบ/, page)
  const [file] = (await secretary.getJson(path)).json().files
  t.is((await members[3]?.client.get(file.href))?.status, 200)
  t.is((await members[2]?.client.get(file.href))?.status, 404)
})

test('a secretary who is a party to a letter’s follow-up item cannot open the letter’s answer forms', async (t) => {
  const {deps, secretary, followUp, answerForm} = await followedLetter(t)
  await postAcceptedForm(t, secretary, answerForm, {answeredOn: '14/1/2570', answer: 'ป้ายหายไป', version: '1'})
  t.is((await secretary.get(answerForm)).status, 200)
  const {version} = (await secretary.getJson(`${followUp}/edit`)).json().form
  await secretary.post(`${followUp}/edit`, {
    ...agendaItemInput({part: '3', kind: '', parties: 'เลขา ถนัดจด'}),
    version: String(version),
  })
  t.is((await deps.db.selectFrom('keeperRecusal').select('id').execute()).length, 1)
  for (const page of [answerForm, `${answerForm}/withdrawal`]) t.is((await secretary.get(page)).status, 404)
})

test('a member who is recused from an agenda item that follows up a letter is also recused from the next item that follows up that letter', async (t) => {
  const {secretary, members, next, followUp, plan, followUps} = await followedLetter(t)
  const notice = {letter: 'มห 0017/ว 13', sentOn: '15/1/2570', announcedBefore: 'yes', version: '1'}
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  for (const {id} of members) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  await postAcceptedForm(t, secretary, `${followUp}/opening`)
  await postAcceptedForm(t, secretary, `${followUp}/closing`, {as: 'noted'})
  await postAcceptedForm(t, secretary, `${next}/ending`)
  const later = await plan()
  await postAcceptedForm(t, secretary, `${later}/notice`, {...notice, letter: 'มห 0017/ว 14'})
  const again = (await followUps(later))[0]?.path ?? ''
  t.is((await members[3]?.client.get(again))?.status, 200)
  t.is((await members[2]?.client.get(again))?.status, 404)
})
