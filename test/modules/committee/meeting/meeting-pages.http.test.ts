import test from 'ava'
import {wordMediaType} from '#services/documents'
import {countQueries} from '../../../support/databases/queries.ts'
import {agendaItemInput, postAcceptedForm, setUpMeetingForToday} from '../../../support/modules/committee/meetings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'

test('every page and form of a meeting is valid HTML in both languages, before, during and after it', async (t) => {
  const items = [agendaItemInput({parties: 'ปิติ ยินดี', secrecy: 'secret'}), agendaItemInput({title: 'เรื่องที่สอง'})]
  const {
    committeeId,
    meeting,
    secretary,
    members,
    items: [first = '', second = ''],
  } = await setUpMeetingForToday(t, {items})
  const member = members[0]?.client ?? secretary
  const draft = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId,
    heldOn: '1/3/2570',
    startsAt: '9:30',
    place: 'ที่เดิม',
  })
  const look = async (client: typeof secretary, pages: string[]) => {
    for (const page of pages)
      for (const lang of ['th', 'en']) {
        const {status, text} = await client.get(`${page}${page.includes('?') ? '&' : '?'}lang=${lang}`)
        t.is(status, 200, page)
        t.deepEqual(await listHtmlValidationErrors(text), [], `${page} ${lang}`)
      }
  }
  await look(secretary, [
    '/',
    '/meetings',
    `/meetings?committee=${committeeId}&year=2570`,
    '/meetings/new',
    ...['', '/edit', '/notice', '/cancellation', '/items/new?part=3'].map((page) => draft + page),
    ...['', '/room', '/now', '/attendance', '/substitutes', `/members/${members[0]?.id}/reply`].map(
      (page) => meeting + page,
    ),
    ...['', '/edit', '/withdrawal', '/papers', '/recusals'].map((page) => first + page),
  ])
  await look(member, ['/', '/meetings', meeting, first, `${first}/note`, `${meeting}/members/${members[0]?.id}/reply`])
  t.like(
    (await member.getJson(meeting)).json().main,
    {href: first, icon: 'eye'},
    'a member is offered the agenda first',
  )
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${second}/opening`)
  const ways = ['assent', 'show', 'by-name', 'secret'].map((way) => `${second}/resolution?way=${way}`)
  await look(secretary, [`${meeting}/room`, `${second}/discussion`, ...ways])
  await look(member, [meeting, `${meeting}/now`])
  await postAcceptedForm(t, secretary, `${second}/resolution`, {way: 'show', for: '4', against: '2', text: 'เห็นชอบ'})
  await look(secretary, [`${second}/dissents`, `${second}/tasks`])
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await look(secretary, [meeting, second, `${meeting}/room`])
  await look(member, [meeting, second])
  const word = await member.get(`${meeting}/print?as=word&digits=thai`)
  t.is(word.status, 200)
  t.regex(word.headers.get('content-type') ?? '', new RegExp(wordMediaType.replace(/[.+]/g, '.')))
})

test('the meeting, room and live pages run as many queries for a long agenda as for a short one', async (t) => {
  const {deps, meeting, secretary, members} = await setUpMeetingForToday(t, {
    items: [agendaItemInput(), agendaItemInput()],
  })
  const queries = countQueries(deps)
  const asked = async () => {
    const counts: number[] = []
    for (const [client, path] of [
      [secretary, `${meeting}/room`],
      [secretary, meeting],
      [members[0]?.client ?? secretary, `${meeting}/now`],
    ] as const) {
      await client.get(path)
      queries.reset()
      t.is((await client.get(path)).status, 200)
      counts.push(queries.count())
    }
    return counts
  }
  const few = await asked()
  for (let at = 0; at < 12; at++)
    await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title: `เรื่องที่ ${at}`}))
  t.deepEqual(await asked(), few)
})

test('the meeting list marks today’s meeting and shows the days remaining until a later one', async (t) => {
  const {committeeId, secretary} = await setUpMeetingForToday(t, {items: []})
  const plan = {committeeId, heldOn: '18/1/2570', startsAt: '09:30', place: 'ที่เดิม'}
  await postAcceptedForm(t, secretary, '/meetings', plan)
  const {quickFilters} = (await secretary.getJson('/meetings')).json()
  t.deepEqual(
    quickFilters.map(({value}: {value: string}) => value),
    ['วันนี้', 'อีก 3 วัน'],
  )
})
