import test from 'ava'
import type {Client} from '../../../support/app.ts'
import {setUpMeetingWithResolution} from '../../../support/modules/committee/assignments.ts'
import {setUpMeetingWithResolutions} from '../../../support/modules/committee/decided-meeting.ts'
import {
  agendaItemInput,
  type Member,
  postAcceptedForm,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {lastPathSegment} from '../../../support/modules/committee/page-labels.ts'

const notice = {letter: 'มห 0017/ว 13', sentOn: '15/1/2570', announcedBefore: 'yes', version: '1'}
const laterPlan = {heldOn: '15/2/2570', startsAt: '09:30', place: 'ห้อง 1'}

const earlier = async (client: Client, item: string): Promise<string[]> =>
  (await client.getJson(item)).json().earlierDecisions.map(({text}: {text: string}) => text)

test('a follow-up item shows the resolution that it follows, with its meeting and date', async (t) => {
  const {secretary, members, give, plan, followUps} = await setUpMeetingWithResolution(t)
  await give()
  const next = await plan()
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  const [item] = await followUps(next)
  const {text} = await (members[0] as Member).client.get(item?.path ?? '')
  t.regex(text, /id="earlier-decisions".*การประชุมครั้งที่ 1\/2570.*15 ม\.ค\. 2570.*แผนจำหน่ายพัสดุ/s)
})

test('an item that was carried over shows the deferral, and the deferred item shows nothing later', async (t) => {
  const {deps, secretary, committeeId, meeting, items} = await setUpMeetingForToday(t)
  for (const step of ['opening', 'ending']) await postAcceptedForm(t, secretary, `${meeting}/${step}`)
  const next = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...laterPlan})
  const {id} = await deps.db.selectFrom('agendaItem').select('id').where('part', '=', 3).executeTakeFirstOrThrow()
  t.regex((await earlier(secretary, `${next}/items/${id}`)).join('|'), /^เลื่อน[^|]*$/)
  t.deepEqual(await earlier(secretary, items[0] ?? ''), [])
})

test('decisions on the same record are listed newest first, as they stand now and as far as the reader may read them', async (t) => {
  const {deps, secretary, committeeId, members, items} = await setUpMeetingWithResolutions(t)
  const [first = '', second = ''] = items
  const [, , {client: mali}, {client: recused}] = members as [Member, Member, Member, Member]
  const next = await postAcceptedForm(t, secretary, '/meetings', {committeeId, ...laterPlan})
  const item = await postAcceptedForm(t, secretary, `${next}/items`, agendaItemInput())
  await postAcceptedForm(t, secretary, `${next}/notice`, notice)
  t.deepEqual(await earlier(mali, item), [])
  const change = (paths: string[], values: {secrecy?: string; sourceSubject?: string; sourceId?: string}) =>
    deps.db.updateTable('agendaItem').set(values).where('id', 'in', paths.map(lastPathSegment)).execute()
  await change([first, second, item], {sourceSubject: 'Finding', sourceId: committeeId})
  const corrected = {text: 'ให้ย้าย', carried: 0, instead: 'ให้ทบทวน'}
  await deps.db.updateTable('resolution').set(corrected).where('itemId', '=', lastPathSegment(first)).execute()
  t.regex((await earlier(mali, item)).join('|'), /^เห็นชอบตามที่เสนอ\|.+ให้ย้าย.*ให้ทบทวน$/s)
  t.deepEqual(await earlier(recused, item), ['เห็นชอบตามที่เสนอ'])

  await change([first], {secrecy: 'secret'})
  const {text} = await mali.get(item)
  t.regex(text, /ชั้นความลับสูงกว่า/)
  t.notRegex(text, /ให้ย้าย|เรื่องของนายปิติ/)

  const {version} = await deps.db
    .selectFrom('agendaItem')
    .select('version')
    .where('id', '=', lastPathSegment(second))
    .executeTakeFirstOrThrow()
  await postAcceptedForm(t, secretary, `${second}/vote/withdrawal`, {reason: 'ผิดเรื่อง', version: String(version)})
  t.deepEqual(await earlier(recused, item), [])
})
