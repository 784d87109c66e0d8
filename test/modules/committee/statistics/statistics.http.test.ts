import test from 'ava'
import {classifyTaskTimeliness} from '#modules/committee/statistics/statistics.ts'
import {countQueries} from '../../../support/databases/queries.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {
  createProceedingsFormActions,
  proceedingsRowInput,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'
import {createTestPerson} from '../../../support/people.ts'

type Row = {name: string; cells: {text: string; value: number | null}[]}

test('a committee’s annual statistics show attendance, items considered and whether tasks were done on time', async (t) => {
  const {
    deps,
    unitId,
    committeeId,
    meeting,
    secretary,
    members,
    items: [first = '', second = ''],
  } = await setUpMeetingForToday(t, {
    items: [agendaItemInput({parties: 'ปิติ ยินดี'}), agendaItemInput({title: 'อีกเรื่อง', kind: ''})],
    there: 5,
  })
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${first}/opening`)
  await postAcceptedForm(t, secretary, `${first}/resolution`, {
    way: 'show',
    for: '2',
    against: '2',
    casting: 'for',
    text: 'เห็นชอบ',
  })
  await postAcceptedForm(t, secretary, `${first}/tasks`, {what: 'แจ้ง', who: 'สำนักงานจังหวัด', dueOn: '31/1/2570'})
  await postAcceptedForm(t, secretary, `${meeting}/departures`, {memberId: members[1]?.id ?? ''})
  await postAcceptedForm(t, secretary, `${meeting}/arrivals`, {memberId: members[1]?.id ?? ''})
  await postAcceptedForm(t, secretary, `${second}/opening`)
  await postAcceptedForm(t, secretary, `${second}/closing`, {as: 'deferred'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)

  const path = `/committees/${committeeId}/statistics`
  const queries = countQueries(deps)
  const {tables, lead} = (await secretary.getJson(path)).json()
  const asked = queries.count()
  t.regex(lead, /พ\.ศ\. 2570 มีการประชุม 1 ครั้ง และมีมติ 1 เรื่อง/)
  const rows = (at: number): Row[] => tables[at].rows
  const valuesOf = (row: Row | undefined) => row && [row.name, ...row.cells.map(({value, text}) => value ?? text)]
  t.deepEqual(valuesOf(rows(1)[1]), ['นายวีระ กล้าหาญ', 'รองประธาน', 1, 0, 0, 100], 'once, though he went and came back')
  t.deepEqual(valuesOf(rows(1)[5]), ['นายมานะ อดทน', 'ข้าราชการที่ได้รับเลือก', 0, 0, 1, 0])
  t.deepEqual(rows(2).map(valuesOf), [
    ['กำหนดแนวทางการบริหารทรัพยากรบุคคล', 1, 1, 0],
    ['เรื่องเสนอเพื่อพิจารณา', 1, 0, 1],
  ])
  t.deepEqual(
    rows(3).map((row) => row.cells[0]?.value),
    [1, 0, 1, 1],
  )
  t.deepEqual(
    rows(4).map((row) => row.cells[0]?.value),
    [0, 0, 0, 1, 0, 0],
  )

  const recused = (await members[3]?.client.getJson(path))?.json().tables
  t.is(recused[2].rows.length, 1, 'whom an item concerns does not find it among the figures either')
  t.is((await secretary.get(`${path}/print?as=word`)).status, 200)
  t.regex((await secretary.get(`${path}/print`)).text, /นายมานะ อดทน/)
  t.is((await secretary.get(`${path}/export.xlsx`)).status, 200)
  const governor = await createTestPerson(deps, {roles: ['governor'], unitId})
  t.is((await secretary.as(governor.cookie).get(`/committees/${committeeId}`)).status, 200)
  t.is((await secretary.as(governor.cookie).get(path)).status, 404, 'he does not follow its meetings')

  await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '26/2/2570',
    startsAt: '09:30',
    place: 'ที่เดิม',
  })
  // Planning the next meeting copied a recusal, which makes the next request reload the secretary's permissions. That
  // request is sent first, so that its extra queries are not counted.
  await secretary.getJson(path)
  queries.reset()
  await secretary.getJson(path)
  t.is(queries.count(), asked, 'as many questions whatever happened')
})

test('a task is on time on its due date, and overdue from the next day', (t) => {
  const dueOn = '2027-01-15'
  t.is(classifyTaskTimeliness({dueOn, doneOn: '2027-01-15'}, '2027-03-01'), 'inTime')
  t.is(classifyTaskTimeliness({dueOn, doneOn: '2027-01-16'}, '2027-03-01'), 'late')
  t.is(classifyTaskTimeliness({dueOn, doneOn: null}, '2027-01-15'), 'open')
  t.is(classifyTaskTimeliness({dueOn, doneOn: null}, '2027-01-16'), 'overdue')
  t.is(classifyTaskTimeliness({dueOn: null, doneOn: null}, '2030-01-01'), 'openUndated')
})

test('each holder of the governor’s seat is credited only with the meetings of his own time in office', async (t) => {
  const office = await setUpUnrecordedPastMeeting(t, [])
  const {deps, unitId, committeeId, members, record, plain, post, read} = office
  const seat = deps.db.updateTable('committeeMember').where('id', '=', members[0]?.id ?? '')
  await seat.set({office: 'governor', name: 'ผู้ว่าราชการจังหวัด', accountId: null}).execute()
  for (const [name, term] of [
    ['นายเดิม ก่อนหน้า', {toDay: '2027-01-17'}],
    ['นายใหม่ ต่อมา', {fromDay: '2027-01-18'}],
  ] as const) {
    const {accountId} = await createTestPerson(deps, {roles: ['governor'], unitId, name})
    await deps.db.updateTable('roleGrant').set(term).where('accountId', '=', accountId).execute()
  }
  await record(plain)
  const meeting = await post('/meetings', {committeeId, heldOn: '20/1/2570', startsAt: '09:30', place: 'ห้องเดิม'})
  await post(`${meeting}/notice`, {letter: 'มห 2', sentOn: '16/1/2570', version: '1'})
  const confirming = proceedingsRowInput((await read(meeting)).agenda[1].items[0].href, {outcome: 'noted'})
  const absent = proceedingsRowInput(members[0]?.id, {attendance: 'absent', absence: 'ติดราชการ'})
  await createProceedingsFormActions(t, {...office, meeting}).record({...plain, ...confirming, ...absent})
  const rows: Row[] = (await read(`/committees/${committeeId}/statistics`)).tables[1].rows
  t.deepEqual(
    rows.slice(0, 3).map(({name, cells}) => [name, cells[1]?.value, cells[3]?.value]),
    [
      ['นายเดิม ก่อนหน้า', 1, 0],
      ['นายใหม่ ต่อมา', 0, 1],
      ['นายวีระ กล้าหาญ', 2, 0],
    ],
  )
})
