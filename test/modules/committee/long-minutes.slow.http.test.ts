import test from 'ava'
import {agendaItemInput, setUpMeetingForToday} from '../../support/modules/committee/meetings.ts'
import {openRenderedForm, thaiText} from '../../support/pages/long-form.ts'

test('the proceedings of 100 items and 40 members are drafted, saved and corrected with every text at full length', async (t) => {
  t.timeout(480_000)
  const items = Array.from({length: 100}, () => agendaItemInput())
  const {deps, secretary, meeting} = await setUpMeetingForToday(t, {items, members: 40, there: 0})
  const path = `${meeting}/proceedings`
  const typed = {opened: '06.00', ended: '06.30', attendance: 'room', outcome: 'noted'}
  const form = await openRenderedForm(secretary, path)
  const names = form.fields.flatMap(({name}) => (name.startsWith('discussion-') ? name : []))
  const draft = (length: number) =>
    secretary.post(`${path}/draft`, Object.fromEntries(names.map((name) => [name, thaiText(length)])))
  const tooLong = await draft(60_000)
  t.deepEqual([tooLong.status, tooLong.text.includes('ร่างอัตโนมัติ')], [413, true])
  t.is((await draft(30_000)).status, 303)

  const countDiscussions = async (text: string) =>
    (await deps.db.selectFrom('agendaItem').select('id').where('discussion', '=', text).execute()).length
  t.is(await form.submitAtFullLength(typed), 'saved')
  t.is(await countDiscussions(thaiText(60_000)), names.length)
  t.true(names.length >= 100)
  t.is(await (await openRenderedForm(secretary, path)).submit({discussion: thaiText(59_000)}), 'saved')
  t.is(await countDiscussions(thaiText(59_000)), names.length)
  t.is((await secretary.get(`${meeting}/minutes`)).status, 200)
})
