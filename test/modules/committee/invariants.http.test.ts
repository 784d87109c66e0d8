import test, {type ExecutionContext} from 'ava'
import {resolutionTaskPath} from '#modules/committee/register/register.ts'
import type {Client} from '../../support/app.ts'
import {insertTestMember} from '../../support/modules/committee/committees.ts'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpCommitteeWithMembers,
} from '../../support/modules/committee/meetings.ts'
import {proceedingsRowInput, setUpUnrecordedPastMeeting} from '../../support/modules/committee/proceedings.ts'
import {openRenderedForm} from '../../support/pages/long-form.ts'

const submit = async (client: Client, path: string, typed: Record<string, string>) =>
  (await openRenderedForm(client, path)).submit(typed)

/** All six members attended the meeting of 15 January 2570, which passed one resolution. It is a week later. */
async function heldMeeting(t: ExecutionContext) {
  const office = await setUpUnrecordedPastMeeting(t, [agendaItemInput()])
  const {secretary, members, committeeId, record, plain, items, minutes} = office
  await record({...plain, ...proceedingsRowInput(items[0], {outcome: 'resolved'})})
  const committee = `/committees/${committeeId}`
  const replacesId = members[5]?.id ?? ''
  const successor = {way: 'person', capacity: 'elected', ministry: 'มหาดไทย', replacesId}
  return {
    ...office,
    committee,
    seat: `${committee}/members/${replacesId}`,
    replace: (fromDay: string, name = 'นายใหม่ มาแทน') =>
      secretary.post(`${committee}/members`, {...successor, name, fromDay}),
    readMinutes: async () => JSON.stringify(await minutes()),
  }
}

const attended = /นายมานะ อดทน เป็นผู้มาประชุมครั้งที่ 1\/2570/

test('a member is replaced only after the last meeting that he attended, and by one successor', async (t) => {
  const {deps, secretary, committee, replace, readMinutes} = await heldMeeting(t)
  const minutes = await readMinutes()
  const refused = await replace('15/1/2570')
  t.is(refused.status, 422)
  t.regex(refused.text, attended)
  t.is((await replace('16/1/2570')).status, 303)
  t.regex(extractErrorText((await replace('18/1/2570', 'นายสอง ซ้อนกัน')).text), /มีผู้ดำรงตำแหน่งแทน/)
  const {id} = await deps.db.selectFrom('committeeMember').select('id').orderBy('id', 'desc').executeTakeFirstOrThrow()
  t.regex(await submit(secretary, `${committee}/members/${id}/change`, {fromDay: '10/1/2570'}), attended)
  t.is(await readMinutes(), minutes)
})

test('a membership cannot be ended before, or begin after, a meeting that the member attended', async (t) => {
  const {secretary, seat} = await heldMeeting(t)
  t.regex(await submit(secretary, `${seat}/change`, {fromDay: '16/1/2570', ministry: 'มหาดไทย'}), attended)
  t.regex(await submit(secretary, `${seat}/end`, {lastDay: '14/1/2570', reason: 'ลาออก'}), attended)
  t.is(await submit(secretary, `${seat}/end`, {lastDay: '15/1/2570', reason: 'ลาออก'}), 'saved')
})

test('a backdated renewal, or a successor stored by an earlier release, adds no seat to the minutes', async (t) => {
  const {deps, secretary, committeeId, members, seat, readMinutes} = await heldMeeting(t)
  const minutes = await readMinutes()
  t.is(await submit(secretary, `${seat}/renewal`, {fromDay: '1/1/2570'}), 'saved')
  t.is(await readMinutes(), minutes)
  const successor = {capacity: 'elected', fromDay: '2027-01-15', replacesId: members[4]?.id ?? ''}
  await insertTestMember(deps, committeeId, successor)
  t.is(await readMinutes(), minutes)
})

test('a corrected start date cannot give a committee two chairs', async (t) => {
  const {deps, secretary, committeeId, members} = await setUpCommitteeWithMembers(t)
  const seats = `/committees/${committeeId}/members`
  await submit(secretary, `${seats}/${members[0]?.id}/end`, {lastDay: '31/12/2569', reason: 'ย้าย'})
  await deps.db.updateTable('committeeMember').set({toDay: null}).execute()
  const id = await insertTestMember(deps, committeeId, {capacity: 'chair', fromDay: '2027-01-10', toDay: null})
  t.regex(await submit(secretary, `${seats}/${id}/change`, {fromDay: '31/12/2569'}), /^422.*มีประธานอยู่แล้ว/)
  t.is(await submit(secretary, `${seats}/${id}/change`, {fromDay: '1/1/2570'}), 'saved')
})

test('a committee’s dates cannot be moved past one of its meetings', async (t) => {
  const {secretary, committee} = await heldMeeting(t)
  t.regex(await submit(secretary, `${committee}/change`, {establishedOn: '16/1/2570'}), /^422.*จัดตั้งเมื่อ/)
  t.regex(await submit(secretary, `${committee}/closure`, {closedOn: '10/1/2570', reason: 'ยุบ'}), /^422.*จึงมีการประชุม/)
  t.is(await submit(secretary, `${committee}/closure`, {closedOn: '16/1/2570', reason: 'ยุบ'}), 'saved')
})

test('a meeting cannot be moved before the meeting whose minutes it confirms', async (t) => {
  const {secretary, committeeId, post} = await heldMeeting(t)
  const next = await post('/meetings', {committeeId, heldOn: '20/2/2570', startsAt: '09:30', place: 'ห้องเดิม'})
  t.regex(await submit(secretary, `${next}/edit`, {heldOn: '10/1/2570'}), /^422.*ซึ่งประชุมภายหลัง/)
  t.is(await submit(secretary, `${next}/edit`, {heldOn: '16/1/2570'}), 'saved')
})

test('the secretary cannot record a task as done before its resolution', async (t) => {
  const {deps, items, post, secretary} = await heldMeeting(t)
  await post(`${items[0]}/tasks`, {what: 'แจ้ง', who: 'สำนักงานจังหวัด'})
  const {id} = await deps.db.selectFrom('resolutionTask').select('id').executeTakeFirstOrThrow()
  const done = (doneOn: string) => submit(secretary, resolutionTaskPath(id), {doneOn, outcome: 'แจ้งแล้ว'})
  t.regex(await done('14/1/2570'), /^422.*หลังวันประชุม/)
  t.is(await done('15/1/2570'), 'saved')
})

test('a corrected visit or letter stays before the letter and the answer that follow it', async (t) => {
  const {deps, secretary, committeeId} = await setUpCommitteeWithMembers(t, {kind: 'good-governance'})
  const post = (path: string, fields: Record<string, string>) => postAcceptedForm(t, secretary, path, fields)
  const project = await post(`/committees/${committeeId}/oversight`, {fiscalYear: '2570', name: 'ถนน', agency: 'แขวง'})
  await post(`${project}/visits`, {visitedOn: '4/1/2570', others: 'กำนัน', observations: 'ทิ้งงาน', found: 'neglect'})
  const idOf = async (table: 'oversightVisit' | 'oversightLetter') =>
    (await deps.db.selectFrom(table).select('id').executeTakeFirstOrThrow()).id
  const visit = `${project}/visits/${await idOf('oversightVisit')}`
  await post(`${visit}/notice`, {addressee: 'governor', letter: 'กธจ 1', sentOn: '6/1/2570', text: 'โปรดตรวจสอบ'})
  const letter = `${project}/letters/${await idOf('oversightLetter')}`
  await submit(secretary, `${letter}/answer`, {answeredOn: '8/1/2570', answer: 'แก้แล้ว'})
  t.regex(await submit(secretary, visit, {visitedOn: '7/1/2570'}), /^422.*หลังวันที่ลงพื้นที่/)
  t.regex(await submit(secretary, letter, {sentOn: '11/1/2570'}), /^422.*วันที่ตอบ/)
  t.is(await submit(secretary, visit, {visitedOn: '6/1/2570'}), 'saved')
})
