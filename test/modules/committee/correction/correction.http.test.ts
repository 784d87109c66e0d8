import test from 'ava'
import * as fc from 'fast-check'
import {rescaleMeetingTime} from '#modules/committee/correction/correction.ts'
import {
  agendaItemInput,
  extractErrorText,
  postAcceptedForm,
  setUpMeetingForToday,
} from '../../../support/modules/committee/meetings.ts'
import {correctVoteInProceedings, submitVoteCorrection} from '../../../support/modules/committee/proceedings.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {createTestPerson} from '../../../support/people.ts'

const text = (html: string) =>
  (/<main[\s\S]*<\/main>/.exec(html)?.[0] ?? '').replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')

test('a meeting’s record can be corrected with a reason, even after the minutes are sent, until they are confirmed', async (t) => {
  const {deps, secretary, members, meeting, items} = await setUpMeetingForToday(t, {
    there: 5,
    items: [agendaItemInput()],
  })
  const [item = ''] = items
  const record = `${meeting}/record`
  t.is((await secretary.get(record)).status, 409, 'it is not over')
  await postAcceptedForm(t, secretary, `${meeting}/opening`)
  await postAcceptedForm(t, secretary, `${item}/opening`)
  const vote = {way: 'show', for: '3', against: '2', text: 'เห็นชอบให้ย้าย'}
  await postAcceptedForm(t, secretary, `${item}/resolution`, vote)
  await postAcceptedForm(t, secretary, `${meeting}/ending`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes`)
  await postAcceptedForm(t, secretary, `${meeting}/minutes/sending`)

  const came = members.filter((_, at) => at !== 1).map(({id}) => id)
  const {version: seen} = await deps.db
    .selectFrom('meeting')
    .select('version')
    .where('id', '=', meeting.split('/').at(-1) ?? '')
    .executeTakeFirstOrThrow()
  const real = {opened: '๐๗:๓๐', ended: '08.15 น.', reason: 'บันทึกย้อนหลัง', version: String(seen)}
  const form = await secretary.get(record)
  t.deepEqual(await listHtmlValidationErrors(form.text), [])
  t.regex(
    extractErrorText((await secretary.post(record, {...real, came, ended: '07:00'})).text),
    /เวลาเลิกประชุมต้องอยู่หลังเวลาเริ่มประชุม/,
  )
  t.regex(extractErrorText((await secretary.post(record, {...real, came: came.slice(0, 1)})).text), /องค์ประชุม/)
  t.regex(extractErrorText((await secretary.post(record, {...real, came, reason: ''})).text), /เหตุผล/)
  t.is((await secretary.post(record, {...real, came})).status, 303)
  t.is(
    (await secretary.post(record, {...real, came, opened: '08:00'})).status,
    409,
    'another window showed it as it was',
  )
  const minutes = text((await secretary.get(`${meeting}/minutes/print`)).text)
  t.regex(minutes, /เริ่มประชุมเวลา 07\.30 น\./)
  t.regex(minutes, /เลิกประชุมเวลา 08\.15 น\./)
  t.regex(minutes, new RegExp(`ผู้ไม่มาประชุม[\\s\\S]*${members[1]?.name}`))

  const correction = `${meeting}/proceedings`
  t.deepEqual(await listHtmlValidationErrors((await secretary.get(correction)).text), [])
  const miscounted = await submitVoteCorrection(secretary, item, {for: '9', against: '3'})
  t.is(miscounted.status, 422)
  t.regex(extractErrorText(miscounted.text), /คะแนน|เสียง/)
  await correctVoteInProceedings(t, secretary, item, {for: '2', against: '3'})
  t.regex(text((await secretary.get(`${meeting}/minutes/print`)).text), /ไม่เห็นชอบ/)

  const next = await postAcceptedForm(t, secretary, '/meetings', {
    committeeId: (await deps.db.selectFrom('committee').select('id').executeTakeFirstOrThrow()).id,
    ...{heldOn: '15/1/2570', startsAt: '13:30', place: 'ห้องเดิม'},
  })
  await deps.db
    .updateTable('meeting')
    .set({state: 'ended'})
    .where('id', '=', next.split('/').at(-1) ?? '')
    .execute()
  await deps.db.updateTable('agendaItem').set({state: 'noted'}).where('part', '=', 2).execute()
  const sent = await deps.db.selectFrom('minutes').select('version').executeTakeFirstOrThrow()
  const confirmed = {meetingId: next.split('/').at(-1) ?? '', corrections: '', version: String(sent.version)}
  const seal = async () =>
    /mukda-seal \d+( [\da-f]{8}){8}/.exec((await secretary.get(`${meeting}/minutes/print?digits=thai`)).text)?.[0]
  t.falsy(await seal())
  await postAcceptedForm(t, secretary, `${meeting}/minutes/confirmation`, confirmed)
  const sealed = await seal()
  t.truthy(sealed)
  await createTestPerson(deps, {roles: ['administrator']})
  t.is(await seal(), sealed, 'confirmed minutes keep their seal while the trail grows')
  for (const path of [record, correction]) t.is((await secretary.get(path)).status, 409, path)
  t.is((await secretary.post(record, {...real, came})).status, 409)
})

test('correcting a meeting’s start and end times keeps its events in order and within those times', async (t) => {
  const at = fc.integer({min: 0, max: 10_000}).map((minutes) => new Date(minutes * 60_000).toISOString())
  const span = fc.tuple(at, at).map((pair) => {
    const [from = '', to = ''] = pair.toSorted()
    return {from, to}
  })
  await fc.assert(
    fc.property(fc.array(at), span, span, (moments, was, is) => {
      const moved = moments.toSorted().map((each) => rescaleMeetingTime(each, was, is))
      t.deepEqual(moved, moved.toSorted())
      t.true(moved.every((each) => each >= is.from && each <= is.to))
    }),
    {seed: 24, numRuns: 300},
  )
})
