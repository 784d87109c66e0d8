import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {approveMinutesWithCorrections} from '../../support/modules/committee/meeting-room.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../support/modules/committee/meetings.ts'
import {listBrokenPages} from '../../support/pages/page-faults.ts'
import {createTestPerson} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'

/** Lists the URLs of all pages and downloads that could reveal an agenda item, including searches for `word`. */
const wherever = (meeting: string, word: string) => [
  '/',
  '/meetings',
  meeting,
  `${meeting}/now`,
  `${meeting}/projector`,
  `${meeting}/print`,
  `${meeting}/print?as=word`,
  `${meeting}/minutes`,
  `${meeting}/minutes/print`,
  '/resolutions',
  `/resolutions?${new URLSearchParams({q: word})}`,
  '/resolutions/tasks',
  '/trail',
  '/compliance',
  '/compliance/results',
  `/compliance/results?${new URLSearchParams({q: word})}`,
  '/compliance/results/export.xlsx',
]

test('a party to an item sees no trace of it on any page, even after the resolution and the compliance check', async (t) => {
  const secret = 'ย้ายปิติไปต่างอำเภอ'
  const {
    deps,
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t, {
    items: [agendaItemInput({title: secret, parties: 'นายปิติ ยินดี'})],
  })
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'show', for: '4', against: '1', text: secret})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await runComplianceCheck(deps, {full: true})
  const resolution = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  const [chair, , , concerned] = members
  t.deepEqual(await listBrokenPages([secretary], wherever(meeting, 'ปิติ')), [])
  t.is((await concerned?.client.get(meeting))?.status, 200)
  for (const path of wherever(meeting, 'ปิติ'))
    for (const answer of [await concerned?.client.get(path), await concerned?.client.getJson(path)])
      t.false(answer?.text.includes(secret), path)
  for (const path of [item, `/resolutions/${resolution.id}`, `/trail?subject=Resolution&id=${resolution.id}`]) {
    const answer = await concerned?.client.get(path)
    t.true(answer?.status === 404 || !answer?.text.includes(secret), path)
  }
  t.regex((await chair?.client.get('/compliance/results'))?.text ?? '', new RegExp(secret), 'the others read it')
  t.is((await chair?.client.get(`/resolutions/${resolution.id}`))?.location, item)
})

test('the projector and the shared agenda hide items that are secret or have a recusal, whoever is signed in', async (t) => {
  const hidden = {title: 'ห้ามเผยชื่อ', background: 'ห้ามเผยที่มา', proposal: 'ห้ามเผยข้อเสนอ'}
  const {deps, meeting, secretary, members, items} = await setUpMeetingForToday(t, {
    items: [
      agendaItemInput({...hidden, secrecy: 'secret'}),
      agendaItemInput({...hidden, parties: 'ปิติ ยินดี'}),
      agendaItemInput(hidden),
      agendaItemInput(hidden),
      agendaItemInput({title: 'เรื่องเปิดเผย'}),
    ],
  })
  const [, concerning = '', declared = '', followUp = ''] = items
  await postAcceptedForm(t, secretary, `${declared}/recusals`, {
    memberId: members[4]?.id ?? '',
    way: 'declared',
    ground: 'kin',
  })
  const source = {sourceSubject: 'AgendaItem', sourceId: concerning.slice(-26)}
  await deps.db.updateTable('agendaItem').set(source).where('id', '=', followUp.slice(-26)).execute()
  async function shows(
    path: string,
    words: string,
    clients = [secretary, ...members.slice(2, 4).map((it) => it.client)],
  ) {
    for (const client of clients)
      for (const {text} of [await client.get(path), await client.getJson(path)]) {
        t.true(text.includes(words), words)
        t.notRegex(text, /ห้ามเผย/)
      }
  }
  await shows(`${meeting}/print`, 'เรื่องเปิดเผย', [secretary])
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  for (const item of items.slice(0, 4)) {
    await shows(`${meeting}/projector`, 'ไม่แสดงบนจอ')
    await postAcceptedForm(t, secretary, `${item}/opening`)
    await shows(`${meeting}/projector`, 'ไม่แสดงบนจอ')
    await postAcceptedForm(t, secretary, `${item}/resolution`, {way: 'assent', text: 'ห้ามเผยมติ'})
  }
  await shows(`${meeting}/projector`, 'เรื่องเปิดเผย')
})

test('the meeting room page shows a secret item’s title only while that item is under discussion', async (t) => {
  const {meeting, secretary, items} = await setUpMeetingForToday(t, {
    items: [agendaItemInput({title: 'ห้ามเผย', secrecy: 'secret'})],
  })
  const named = []
  for (const step of [`${meeting}/opening`, `${items[0]}/opening`, `${items[0]}/closing`]) {
    await postAcceptedForm(t, secretary, step, {as: 'noted'})
    named.push((await secretary.get(`${meeting}/room`)).text.includes('ห้ามเผย'))
  }
  t.deepEqual(named, [false, true, false])
})

test('a renewed term does not lift a member’s recusal, on the original item or when it is carried over', async (t) => {
  const {
    deps,
    committeeId,
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t)
  const concerned = members[3]
  await postAcceptedForm(t, secretary, `${item}/recusals`, {
    memberId: concerned?.id ?? '',
    way: 'declared',
    ground: 'kin',
  })
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const renewal = {fromDay: '15/1/2570', toDay: '', letter: 'คำสั่งที่ 7/2570', version: '1'}
  await postAcceptedForm(t, secretary, `/committees/${committeeId}/members/${concerned?.id}/renewal`, renewal)
  t.is((await concerned?.client.get(meeting))?.status, 200, 'he is a member still')
  t.is((await concerned?.client.get(item))?.status, 404)
  await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '26/2/2570',
    startsAt: '09:30',
    place: 'ที่เดิม',
  })
  const out = await deps.db
    .selectFrom('recusal')
    .innerJoin('committeeMember', 'committeeMember.id', 'recusal.memberId')
    .select('committeeMember.replacesId')
    .orderBy('recusal.id')
    .execute()
  t.deepEqual(out, [{replacesId: null}, {replacesId: concerned?.id ?? ''}], 'his new seat neither counts nor votes')
})

test('a member recused from a carried-over item also loses access to it in the earlier meeting', async (t) => {
  const {
    committeeId,
    meeting,
    secretary,
    members,
    items: [item = ''],
  } = await setUpMeetingForToday(t)
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  const plan = {committeeId, heldOn: '26/2/2570', startsAt: '09:30', place: 'ที่เดิม'}
  const next = await postAcceptedForm(t, secretary, '/meetings', plan)
  const again = (await secretary.getJson(next)).json().agenda[2].items[0].href
  const [, , , concerned] = members
  t.is((await concerned?.client.get(item))?.status, 200)
  const recusal = {memberId: concerned?.id ?? '', way: 'declared', ground: 'kin'}
  await postAcceptedForm(t, secretary, `${again}/recusals`, recusal)
  t.is((await concerned?.client.get(item))?.status, 404)
  t.is((await members[0]?.client.get(item))?.status, 200)
})

test('a secretary who is a party to an item cannot see it, and another secretary or the chair manages it', async (t) => {
  const {deps, unitId, meeting, secretary, members, items} = await setUpMeetingForToday(t)
  disablePermissionReplay(deps)
  const name = 'ให้เลขานุการไปช่วยราชการ'
  const sent = await secretary.post(`${meeting}/items`, agendaItemInput({title: name, parties: 'เลขา ถนัดจด'}))
  t.is(sent.location, meeting)
  const [, text = ''] = /mukda_said=([\w-]+)/.exec(sent.headers.getSetCookie().join()) ?? []
  t.is(JSON.parse(Buffer.from(text, 'base64url').toString()).key, 'agenda.said.concernsYou')
  const other = secretary.as(
    (await createTestPerson(deps, {roles: ['committee-secretary'], unitId, name: 'นายช่วย งานดี'})).cookie,
  )
  const item = (await other.getJson(meeting)).json().agenda[3].items[1].href
  t.regex((await other.get(item)).text, /นางเลขา ถนัดจด เป็นเลขานุการที่มีส่วนได้เสียในเรื่องนี้/)
  for (const path of [meeting, `${meeting}/room`, `${meeting}/print`, '/trail', '/resolutions'])
    t.false((await secretary.get(path)).text.includes(name), path)
  for (const path of ['', '/edit', '/papers', '/recusals', '/resolution'])
    t.is((await secretary.get(item + path)).status, 404, path)
  t.is((await secretary.post(`${item}/withdrawal`, {reason: 'ถอน', version: '1'})).status, 404)

  const [chair, vice] = members
  if (!chair || !vice) return t.fail()
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  t.is((await vice.client.get(`${meeting}/room`)).status, 403)
  const room = (await chair.client.getJson(`${meeting}/room`)).json()
  t.deepEqual(
    room.items.map(({open}: {open: object | null}) => open !== null),
    [false, true],
    'he deals with this one alone',
  )
  t.is((await chair.client.post(`${items[0]}/opening`)).status, 403)
  await postAcceptedForm(t, chair.client, `${item}/opening`)
  await postAcceptedForm(t, chair.client, `${item}/resolution`, {way: 'assent', text: `เห็นชอบ${name}`})
  await postAcceptedForm(t, other, `${item}/tasks`, {what: `ทำคำสั่ง${name}`, who: 'สำนักงานจังหวัด'})
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await runComplianceCheck(deps, {full: true})
  const resolution = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  for (const path of [...wherever(meeting, 'ช่วยราชการ'), `/trail?subject=AgendaItem&id=${item.split('/').at(-1)}`])
    for (const answer of [await secretary.get(path), await secretary.getJson(path)])
      t.false(answer.text.includes(name), path)
  t.is((await secretary.get(`/resolutions/${resolution.id}`)).status, 404)
  t.is((await secretary.get(`${meeting}/minutes/items/${item.split('/').at(-1)}/extract`)).status, 404)
  for (const path of ['/resolutions', '/resolutions/tasks', `${meeting}/minutes`, '/compliance/results'])
    t.regex((await other.get(path)).text, new RegExp(name), path)
})

test('a chair who managed an item in place of the secretary loses that permission once the minutes are confirmed', async (t) => {
  const {deps, committeeId, meeting, secretary, members} = await setUpMeetingForToday(t)
  disablePermissionReplay(deps)
  const [chair] = members
  if (!chair) return t.fail()
  await secretary.post(`${meeting}/items`, agendaItemInput({title: 'ให้เลขานุการไปช่วยราชการ', parties: 'เลขา ถนัดจด'}))
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)
  const plan = {committeeId, heldOn: '15/1/2570', startsAt: '13:30', place: 'ห้องเดิม'}
  const next = await postAcceptedForm(t, secretary, '/meetings', plan)
  await postAcceptedForm(t, secretary, `${next}/notice`, {letter: 'มห 0017/ว 13', sentOn: '6/1/2570', version: '1'})
  for (const {id} of members) await postAcceptedForm(t, secretary, `${next}/arrivals`, {memberId: id})
  await postAcceptedForm(t, secretary, `${next}/opening`)
  await approveMinutesWithCorrections(t, secretary, next)
  const version = String((await secretary.getJson(`${meeting}/minutes/confirmation`)).json().form.version)
  const confirmation = {meetingId: next.split('/').at(-1) ?? '', version}
  t.is((await chair.client.get(`${meeting}/room`)).status, 200)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/confirmation`, confirmation)
  t.is((await chair.client.get(`${meeting}/room`)).status, 403)
})
