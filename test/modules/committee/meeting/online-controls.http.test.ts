import test from 'ava'
import {electronicMeetingSafeguards} from '#modules/committee/meeting/meeting.ts'
import {postAcceptedForm, setUpCommitteeWithMembers} from '../../../support/modules/committee/meetings.ts'
import {readStoredRuleResult} from '../../../support/modules/compliance/rule-outcome.ts'

const rule = 'prime-minister/electronic-meeting-controls'

test('an online meeting’s control is unknown until it is ticked or stated to be missing, and procurement is not asked about', async (t) => {
  const {deps, secretary, committeeId, members} = await setUpCommitteeWithMembers(t, {members: 1})
  const post = (path: string, fields = {}) => postAcceptedForm(t, secretary, path, fields)
  const plan = {committeeId, heldOn: '2027-01-15', startsAt: '09:30', electronic: 'yes'}
  const meeting = await post('/meetings', {...plan, controls: ['identity']})
  await post(`${meeting}/notice`, {letter: 'ว 2', sentOn: '2027-01-12', version: '1'})
  for (const {id} of members) await post(`${meeting}/arrivals`, {memberId: id})
  await post(`${meeting}/opening`)
  await post(`${meeting}/ending`)
  const form = `${meeting}/controls`
  t.like(await readStoredRuleResult(deps, secretary, rule), {outcome: 'undecided', mend: form})
  const {text} = await secretary.get(form)
  t.regex(text, /name="missingControls"/)
  t.notRegex(text, /no-procurement/)

  async function answer(fields: object) {
    const {version} = await deps.db.selectFrom('meeting').select('version').executeTakeFirstOrThrow()
    const {status} = await secretary.post(form, {...fields, reason: 'สอบถามแล้ว', version: String(version)})
    return status === 303 ? (await readStoredRuleResult(deps, secretary, rule)).outcome : status
  }
  t.is(await answer({controls: 'voting', missingControls: 'voting'}), 422)
  t.is(await answer({missingControls: 'voting'}), 'breached')
  const [event] = (await secretary.getJson(`/trail?subject=Meeting&id=${meeting.split('/').at(-1)}`)).json().items
  t.regex((await secretary.get(event.href)).text, /มาตรการที่ไม่ได้จัดให้มี.*ลงคะแนนได้/s)
  t.is(await answer({controls: electronicMeetingSafeguards.slice(1)}), 'undecided')
  t.is(await answer({controls: [...electronicMeetingSafeguards]}), 'met')
})
