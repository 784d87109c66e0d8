import test, {type ExecutionContext} from 'ava'
import {newId, pluckIds} from '#lib'
import {apiPageSize} from '#services/api'
import {insertTestCommittee} from '../../../support/modules/committee/committees.ts'
import {setUpMeetingWithManualClock} from '../../../support/modules/committee/meeting-room.ts'
import {agendaItemInput} from '../../../support/modules/committee/meetings.ts'
import {createTestPerson} from '../../../support/people.ts'
import {answerAll, createApiClient, readAllPages} from '../../../support/services/tokens.ts'

const reason = 'พิมพ์ผิด'

/** An ended meeting of six, with an open item, a secret item, and an item from which the fourth member is recused. */
async function setUpEndedMeeting(t: ExecutionContext) {
  const office = await setUpMeetingWithManualClock(t, [
    agendaItemInput({title: 'แนวทางการพัฒนา'}),
    agendaItemInput({title: 'เรื่องปกปิด', secrecy: 'secret'}),
    agendaItemInput({title: 'เรื่องของนายปิติ', parties: 'ปิติ ยินดี'}),
  ])
  const {meeting, items, secretary, members, post, at, end} = office
  const program = await createApiClient(secretary)
  const recused = await createApiClient(members[3]!.client)
  await post(`${meeting}/opening`)
  const votes = [{way: 'show', for: '4', against: '2'}, {way: 'assent'}, {way: 'assent'}]
  for (const [nth, item] of items.entries()) {
    await post(`${item}/opening`)
    await post(`${item}/resolution`, {...votes[nth], text: `เห็นชอบเรื่องที่ ${nth + 1}`})
  }
  at('09:38')
  await end()
  return {...office, program, recused, seatIds: pluckIds(members)}
}

const titlesOf = ({items}: {items: {title: string}[]}) => items.map(({title}) => title).sort()

test('a program gets neither a secret item nor an item from which its account is recused, nor their resolutions', async (t) => {
  const {meeting, items, program, recused, read, post} = await setUpEndedMeeting(t)
  const onPage = (await read('/resolutions')).items.toReversed()
  t.is(onPage.length, 3)
  const expected = [
    [program, ['เรื่องของนายปิติ', 'แนวทางการพัฒนา'], ['4.2'], [200, 404, 200]],
    [recused, ['แนวทางการพัฒนา'], ['4.2', '4.3'], [200, 404, 404]],
  ] as const
  for (const [client, titles, withheld, statuses] of expected) {
    const answer = (await client.get(meeting)).json()
    t.deepEqual([titlesOf(answer), answer.withheld], [titles, withheld])
    for (const query of ['', '?q=เห็นชอบเรื่อง', '?sort=title', '?countBy=outcome'])
      t.deepEqual(titlesOf((await client.get(`/resolutions${query}`)).json()), [...titles], query)
    for (const [nth, status] of statuses.entries())
      t.is((await client.get(`/resolutions/${onPage[nth].id}`)).status, status)
  }
  await post(`${items[0]}/tasks`, {what: 'จัดทำแผน', who: 'สำนักงานจังหวัด', dueOn: '1/3/2570'})
  t.like((await recused.get(`/resolutions/${onPage[0].id}`)).json(), {
    text: onPage[0].text,
    votes: {for: 4, against: 2, abstained: 0},
    tasks: [{what: 'จัดทำแผน', dueOn: '2027-03-01', doneOn: null}],
  })
})

test('a program lists the meetings of the page in its order, and only those that its account may read', async (t) => {
  const {deps, unitId, nobody, meeting, program, recused, read, post} = await setUpEndedMeeting(t)
  const held = await deps.db.selectFrom('meeting').selectAll().executeTakeFirstOrThrow()
  for (let number = 2; number <= apiPageSize + 1; number++) {
    const copy = {...held, id: newId(), number, heldOn: `2027-01-0${1 + (number % 3)}`}
    await deps.db.insertInto('meeting').values(copy).execute()
  }
  const committeeId = await insertTestCommittee(deps, unitId, {name: 'คณะทำงานอื่น'})
  const other = await post('/meetings', {committeeId, heldOn: '20/1/2570', startsAt: '13:30', place: 'ห้อง 2'})
  const onPages = []
  for (let next = '/meetings'; next;) {
    const page = await read(next)
    onPages.push(...page.items)
    next = page.pager.next
  }
  const pages = await readAllPages(program, '/meetings')
  const listed = pages.flatMap(({items}) => items)
  t.deepEqual([pages.length, listed.length], [2, onPages.length])
  t.like(
    listed,
    onPages.map(({id, href, number, committee, heldOn, place, state}) => ({
      id,
      href,
      name: number,
      committee,
      heldOn,
      place,
      badge: {label: state},
    })),
  )
  t.like((await program.get('/meetings?countBy=state')).json().counts.lines, [
    {keys: ['draft'], label: 'เตรียมการ'},
    {keys: ['ended'], label: 'ประชุมแล้ว'},
  ])
  t.like((await program.get('/meetings?committee=คณะทำงานอื่น')).json(), {
    total: 1,
    items: [{href: other, state: 'draft'}],
  })
  t.is((await program.get('/meetings?year=2569')).json().total, 0)
  t.is((await program.get('/meetings?before=yesterday')).status, 422)

  const countCommittees = async (client: typeof program) => (await client.get('/committees')).json().total
  t.deepEqual([await countCommittees(program), await countCommittees(recused)], [2, 1])
  t.deepEqual([(await program.get(other)).status, (await recused.get(other)).status], [200, 404])
  t.is((await recused.get(`/meetings?committee=${committeeId}`)).status, 422)
  const hr = await createApiClient(nobody.as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie))
  t.is(await countCommittees(hr), 2)
  for (const path of ['/meetings', '/resolutions', meeting, `${meeting}/pack.pdf`])
    t.is((await hr.get(path)).status, 404, path)
})

test('a program’s correction of a meeting’s record keeps omitted fields, and must confirm that a vote no longer fits', async (t) => {
  const {meeting, program, recused, seatIds} = await setUpEndedMeeting(t)
  const path = `${meeting}/record`
  const readRecord = async () => {
    const {opened, ended, came} = (await program.get(path)).json().form.fields
    return [opened.value, ended.value, came.options.filter(({selected}: {selected: boolean}) => selected).length]
  }
  const {version} = (await program.get(meeting)).json()
  t.is((await recused.postJson(path, {ended: '11:00', reason})).status, 403)
  t.is((await program.postJson(path, {ended: '11:00', reason, version, stayed: '', presiderId: ''})).status, 200)
  t.deepEqual(await readRecord(), ['09:30', '11:00', 6])
  t.is((await program.postJson(path, {ended: '12:00', reason, version})).status, 409)

  const correction = {came: seatIds.slice(0, 5), reason}
  const asked = await program.postJson(path, correction)
  t.regex(asked.json().error.questions[0].question, /ไม่ตรงกับรายชื่อผู้มาประชุม.*4\.1/)
  t.deepEqual(await readRecord(), ['09:30', '11:00', 6])
  t.is((await program.postJson(path, {...correction, answers: answerAll(asked)})).status, 200)
  t.deepEqual(await readRecord(), ['09:30', '11:00', 5])
})

test('a correction of a meeting’s record refuses an attendee without a seat, and the clearing of a chosen presider', async (t) => {
  const {meeting, program, seatIds} = await setUpEndedMeeting(t)
  const refused = async (fields: object) =>
    Object.keys((await program.postJson(`${meeting}/record`, {...fields, reason})).json().error?.fields ?? {})
  t.deepEqual((await refused({came: [...seatIds, newId()], stayed: [newId()]})).sort(), ['came', 'stayed'])
  t.deepEqual(await refused({came: seatIds, presiderId: seatIds[2]}), [])
  t.deepEqual(await refused({presiderId: null}), ['presiderId'])
})

test('a program reopens an ended meeting with a reason, which returns its sent minutes to draft', async (t) => {
  const {deps, meeting, program, recused} = await setUpEndedMeeting(t)
  const path = `${meeting}/reopening`
  t.is((await recused.postJson(path, {reason})).status, 403)
  t.deepEqual(Object.keys((await program.postJson(path)).json().error.fields), ['reason'])
  t.is((await program.postJson(path, {reason})).json().state, 'open')
  t.deepEqual(await deps.db.selectFrom('minutes').select('state').execute(), [{state: 'draft'}])
  t.is((await program.postJson(path, {reason})).status, 409)
})
