import test, {type ExecutionContext} from 'ava'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {correctVoteInProceedings} from '../../../support/modules/committee/proceedings.ts'
import {postWithCurrentVersion} from '../../../support/modules/performance/appraisals.ts'

const reason = 'กดผิด'

async function office(t: ExecutionContext, options: Parameters<typeof setUpMeetingForToday>[1] = {}) {
  const made = await setUpMeetingForToday(t, options)
  const {deps, secretary, committeeId, members} = made
  const post = (path: string, fields = {}) => postAcceptedForm(t, secretary, path, fields)
  const rowOf = (path: string) =>
    deps.db
      .selectFrom(path.includes('items') ? 'agendaItem' : 'meeting')
      .select(['state', 'version'])
      .where('id', '=', path.slice(-26))
      .executeTakeFirstOrThrow()
  const agenda = (path: string) =>
    deps.db.selectFrom('agendaItem').selectAll().where('meetingId', '=', path.slice(-26)).orderBy('id').execute()
  return {
    ...made,
    item: made.items[0]!,
    post,
    rowOf,
    firstItem: async (path: string) => `${path}/items/${(await agenda(path))[0]?.id}`,
    states: async (path: string) => (await agenda(path)).map(({state}) => state),
    plan: (more = {}) =>
      post('/meetings', {committeeId, heldOn: '15/1/2570', startsAt: '14:00', place: 'ห้อง 2', ...more}),
    reopen: (path: string) => postWithCurrentVersion(t, secretary, `${path}/reopening`, {reason}),
    async refusal(path: string, form = 'reopening', fields = {}) {
      const version = String((await rowOf(path)).version)
      return extractErrorText((await secretary.post(`${path}/${form}`, {reason, version, ...fields})).text)
    },
    async begin(path: string) {
      await postWithCurrentVersion(t, secretary, `${path}/notice`, {letter: 'ว 2', sentOn: '5/1/2570'})
      for (const {id} of members) await post(`${path}/arrivals`, {memberId: id})
      await post(`${path}/opening`)
    },
  }
}

test('reopening a wrongly deferred item restores its numbered copies and keeps recusals added in the meantime', async (t) => {
  const secret = agendaItemInput({secrecy: 'secret'})
  const {secretary, members, meeting, item, items, post, plan, reopen, refusal, states, firstItem} = await office(t, {
    items: [secret, agendaItemInput()],
  })
  const next = await plan()
  await post(`${item}/copies`, {memberIds: members[0]!.id, givenOn: '15/1/2570'})
  for (const path of [meeting, item]) await post(`${path}/opening`)
  t.regex(await refusal(item), /เฉพาะเรื่องที่รับทราบ/)
  await post(`${item}/closing`, {as: 'deferred'})
  await postWithCurrentVersion(t, secretary, `${await firstItem(next)}/edit`, {...secret, part: '3', parties: 'ปิติ ยินดี'})
  await post(`${items[1]}/opening`)
  await refusal(item)
  t.deepEqual(await states(meeting), ['deferred', 'open'])
  await post(`${items[1]}/closing`, {as: 'noted'})
  for (const path of [meeting, item]) t.is((await members[0]!.client.post(`${path}/reopening`, {reason})).status, 403)
  t.regex(await refusal(item, 'reopening', {confirmed: 'none'}), /ครั้งที่ 2\/2570/)
  await reopen(item)
  t.deepEqual(await states(next), ['withdrawn'])
  t.is((await secretary.getJson(item)).json().copies.rows.length, 1)
  t.is((await members[3]!.client.get(item)).status, 404)
  await post(`${item}/resolution`, {way: 'assent', text: 'เห็นชอบ'})
  await reopen(items[1]!)
  t.deepEqual(await states(meeting), ['decided', 'open'])
})

test('reopening a meeting that was ended by mistake restores its attendance, and its minutes must be sent to the members again', async (t) => {
  const {deps, secretary, members, meeting, item, items, post, plan, reopen, refusal, states} = await office(t, {
    items: [agendaItemInput(), agendaItemInput()],
  })
  const next = await plan()
  const minutes = `${meeting}/minutes`
  for (const path of [meeting, item]) await post(`${path}/opening`)
  t.regex(await refusal(meeting), /ยังไม่ได้บันทึกการเลิก/)
  await post(`${item}/closing`, {as: 'deferred'})
  await post(`${meeting}/departures`, {memberId: members[5]!.id})
  for (const path of [`${items[1]}/opening`, `${meeting}/ending`, minutes, `${minutes}/sending`]) await post(path)
  t.regex(await refusal(item), /โปรดคืนสถานะการประชุมก่อน/)
  await reopen(meeting)
  t.deepEqual(await states(meeting), ['deferred', 'waiting'])
  t.is((await members[0]!.client.get(minutes)).status, 404)
  t.is((await secretary.post(`${minutes}/sending`, {})).status, 409)
  await post(`${items[1]}/opening`)
  await post(`${items[1]}/resolution`, {way: 'assent', text: 'ให้สำรวจ'})
  t.like(await deps.db.selectFrom('resolution').selectAll().execute(), [{present: 5}])
  for (const path of [`${meeting}/ending`, `${minutes}/sending`]) await post(path)
  t.regex((await members[0]!.client.get(minutes)).text, /ให้สำรวจ/)
  t.deepEqual(await states(next), ['waiting', 'withdrawn', 'waiting'], 'the minutes are on it once')
})

test('a meeting that failed for lack of a quorum can be reopened once the reconvened meeting is cancelled', async (t) => {
  const {secretary, meeting, post, plan, reopen, refusal, states, rowOf} = await office(t, {there: 2})
  await post(`${meeting}/failure`)
  const recall = await plan({recallOf: meeting.slice(-26), heldOn: '22/1/2570'})
  const third = await plan({heldOn: '22/2/2570'})
  t.regex(await refusal(meeting), /งดประชุมครั้งนั้นก่อน/)
  await postWithCurrentVersion(t, secretary, `${recall}/cancellation`, {reason})
  await reopen(meeting)
  t.like(await rowOf(meeting), {state: 'called'})
  for (const path of [recall, third]) t.deepEqual(await states(path), ['withdrawn'])
  t.regex(await refusal(recall), /กำหนดการประชุมใหม่แทน/)
})

test('undoing a cancellation asks members to reply again, and is rejected if a later meeting has considered the items', async (t) => {
  const {deps, secretary, members, meeting, post, plan, reopen, refusal, rowOf, begin, firstItem} = await office(t, {
    there: 0,
  })
  const cancel = (path: string) => postWithCurrentVersion(t, secretary, `${path}/cancellation`, {reason})
  await post(`${meeting}/members/${members[1]!.id}/reply`, {answer: 'attends'})
  await cancel(meeting)
  await reopen(meeting)
  t.regex((await members[1]!.client.get('/')).text, /#reply/)
  await cancel(meeting)
  const next = await plan()
  await cancel(next)
  await deps.db.updateTable('committee').set({closedOn: '2027-01-15'}).execute()
  await refusal(next)
  t.like(await rowOf(next), {state: 'cancelled'})
  await deps.db.updateTable('committee').set({closedOn: null}).execute()
  await reopen(next)
  await begin(next)
  await post(`${next}/ending`)
  t.regex(await refusal(meeting), /โปรดบันทึกผลในการประชุมครั้งนั้น/)
  await reopen(next)
  await post(`${await firstItem(next)}/opening`)
  t.regex(await refusal(meeting), /เรื่องที่เลื่อนไว้ได้นำเข้าพิจารณา/)
})

test('a member’s recusal can be recorded after a vote only once that member’s vote has been corrected to an abstention', async (t) => {
  const {deps, secretary, members, meeting, item, items, post, refusal, plan, begin, firstItem} = await office(t, {
    items: [agendaItemInput(), agendaItemInput()],
  })
  const {id, client} = members[3]!
  const next = await plan()
  const vote = {way: 'by-name', text: 'เห็นชอบ', ...Object.fromEntries(members.map(({id}) => [`choice-${id}`, 'for']))}
  for (const path of [meeting, item]) await post(`${path}/opening`)
  await post(`${item}/resolution`, vote)
  await post(`${items[1]}/opening`)
  for (const step of ['ending', 'minutes', 'minutes/sending']) await post(`${meeting}/${step}`)
  const fields = {title: 'ย้าย', recusedId: id, ground: 'kin', reason}
  for (const wrong of [{ground: ''}, {recusedId: ''}, {recusedId: 'x'}])
    t.regex(await refusal(item, 'correction', {...fields, ...wrong}), /เลือก/)
  t.regex(await refusal(item, 'correction', fields), /ยังนับเสียง/)
  await correctVoteInProceedings(t, secretary, item, {abstainers: [id]})
  for (const path of items) await postWithCurrentVersion(t, secretary, `${path}/correction`, fields)
  t.regex(await refusal(item, 'correction', fields), /นายปิติ/)
  t.like(await deps.db.selectFrom('resolution').selectAll().execute(), [{entitled: 5, present: 5, abstained: 0}])
  t.is((await secretary.getJson(item)).json().decision.ballots.length, 5)
  t.regex((await secretary.get(`${meeting}/minutes`)).text, /นายปิติ ยินดี ออกจากห้องประชุม/)
  await begin(next)
  for (const path of [item, await firstItem(next)]) t.is((await client.get(path)).status, 404)
})

test('a later resolution can amend confirmed minutes, and both the original text and the amendment are kept', async (t) => {
  const {secretary, meeting, item, post, plan, refusal, begin, firstItem} = await office(t)
  async function decide(path: string, text: string) {
    await post(`${path}/opening`)
    await post(`${path}/resolution`, {way: 'assent', text})
  }
  await post(`${meeting}/opening`)
  await decide(item, 'ให้สำรวจ 9 อำเภอ')
  for (const step of ['ending', 'minutes', 'minutes/sending']) await post(`${meeting}/${step}`)
  const next = await plan()
  await begin(next)
  await decide(await firstItem(next), 'รับรอง')
  t.regex(await refusal(meeting), /เพื่อลงมติแก้ไข/)
  await decide(await post(`${next}/items`, agendaItemInput({title: 'แก้ไขมติครั้งที่ 1/2570'})), 'ให้สำรวจ 6 อำเภอ')
  t.regex((await secretary.get(`${meeting}/minutes`)).text, /เพื่อลงมติแก้ไข[\s\S]*ให้สำรวจ 9 อำเภอ/)
  t.is((await secretary.getJson('/resolutions?q=สำรวจ')).json().items.length, 2)
})

test('a vote on the wrong item is withdrawn with its tasks, unless another record depends on it', async (t) => {
  const {deps, secretary, members, meeting, item, items, post, reopen, refusal, states} = await office(t, {
    items: [agendaItemInput(), agendaItemInput()],
  })
  const form = 'vote/withdrawal'
  const choices = Object.fromEntries(members.map(({id}) => [`choice-${id}`, 'for']))
  async function vote(path = item) {
    await post(`${path}/opening`)
    await post(`${path}/resolution`, {way: 'by-name', text: 'ให้สำรวจ', ...choices})
  }
  await post(`${meeting}/opening`)
  await vote()
  await post(`${item}/tasks`, {what: 'สำรวจถนน', who: 'อำเภอ'})
  for (const path of [`${meeting}/ending`, `${meeting}/minutes`]) await post(path)
  t.regex(await refusal(item, form), /โปรดคืนสถานะการประชุมก่อน/)
  await reopen(meeting)
  await deps.db.updateTable('minutes').set({state: 'confirmed'}).execute()
  t.regex(await refusal(item, form), /รับรองรายงานนี้แล้ว/)
  await deps.db.updateTable('minutes').set({state: 'draft'}).execute()
  await deps.db.updateTable('agendaItem').set({sourceSubject: 'DocketStep'}).execute()
  t.regex(await refusal(item, form), /บันทึกในสำนวนแล้ว/)
  await deps.db.updateTable('agendaItem').set({sourceSubject: null}).execute()
  t.is((await members[0]!.client.post(`${item}/${form}`, {reason})).status, 403)
  t.regex(await refusal(item, form, {confirmed: 'none'}), /สำรวจถนน/)
  await postWithCurrentVersion(t, secretary, (await secretary.getJson(item)).json().menu.at(-1).href, {reason})
  await vote(items[1])
  t.deepEqual(await states(meeting), ['waiting', 'decided'])
  t.deepEqual(await deps.db.selectFrom('resolutionTask').select('id').execute(), [])
  await vote()
})

test('a withdrawn vote stays hidden from the member whom its item concerns', async (t) => {
  const {deps, secretary, members, meeting, item, post} = await office(t, {
    items: [agendaItemInput({secrecy: 'secret', parties: 'ปิติ ยินดี'})],
  })
  for (const path of [meeting, item]) await post(`${path}/opening`)
  await post(`${item}/resolution`, {way: 'assent', text: 'ให้สำรวจ'})
  const {id} = await deps.db.selectFrom('resolution').select('id').executeTakeFirstOrThrow()
  const {memberId} = await deps.db.selectFrom('recusal').select('memberId').executeTakeFirstOrThrow()
  await postWithCurrentVersion(t, secretary, `${item}/vote/withdrawal`, {reason})
  const {client} = members.find((member) => member.id === memberId)!
  // Ignores `<option>` text, because the audit trail's filters list every event type for every user.
  const trace = /ให้สำรวจ|ถอนมติที่บันทึกผิดเรื่อง(?!<\/option>)/
  t.regex((await secretary.get('/trail')).text, trace)
  for (const path of ['/trail', `/trail?subject=Resolution&id=${id}`]) t.notRegex((await client.get(path)).text, trace)
})
