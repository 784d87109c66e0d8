import test from 'ava'
import {agendaItemInput, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  createProceedingsFormActions,
  proceedingsRowInput,
  setUpUnrecordedPastMeeting,
} from '../../../support/modules/committee/proceedings.ts'

const place = {startsAt: '09:30', place: 'ห้องประชุมแก้วมุกดา'}

test('a meeting that was held without Mukda can be entered afterwards, and draft minutes can be generated for it', async (t) => {
  const office = await setUpUnrecordedPastMeeting(t, [agendaItemInput()])
  const {secretary, committeeId, members} = office
  await office.record(office.plain)
  const planned = {...place, committeeId, heldOn: '18/1/2570'}
  t.is((await secretary.post('/meetings', {...planned, confirmed: 'none'})).status, 409)
  const meeting = await postAcceptedForm(t, secretary, '/meetings', planned)
  const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title: 'เรื่องที่จดไว้ในสมุด'}))
  await postAcceptedForm(t, secretary, `${meeting}/notice`, {letter: 'มห 0017/ว 13', sentOn: '8/1/2570', version: '1'})
  const agenda = await office.deps.db
    .selectFrom('agendaItem')
    .select('id')
    .where('meetingId', '=', meeting.slice(-26))
    .execute()
  const {record, plain} = createProceedingsFormActions(t, {...office, meeting, members, items: [item]})
  await record(Object.assign({}, ...agenda.map(({id}) => proceedingsRowInput(id, {outcome: 'skipped'})), plain))
  const minutes = JSON.stringify((await office.read(`${meeting}/minutes`)).document)
  t.regex(minutes, /18 มกราคม.*เรื่องที่จดไว้ในสมุด/)
})

test('a past meeting that is entered late does not receive agenda items that were deferred at a more recent meeting', async (t) => {
  const office = await setUpUnrecordedPastMeeting(t, [agendaItemInput({title: 'เรื่องที่เลื่อนไป'})])
  const {secretary, committeeId, items} = office
  await office.record({...office.plain, ...proceedingsRowInput(items[0], {outcome: 'deferred'})})
  const earlier = await postAcceptedForm(t, secretary, '/meetings', {...place, committeeId, heldOn: '8/1/2570'})
  t.notRegex((await secretary.getJson(earlier)).text, /เรื่องที่เลื่อนไป/)
  const later = await postAcceptedForm(t, secretary, '/meetings', {...place, committeeId, heldOn: '25/2/2570'})
  t.regex((await secretary.getJson(later)).text, /เรื่องที่เลื่อนไป/)
})
