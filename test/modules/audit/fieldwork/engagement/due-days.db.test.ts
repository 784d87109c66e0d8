import test from 'ava'
import {newId} from '#lib'
import {postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {
  openTestEngagement,
  procedureInput,
  setUpEngagementWithTeam,
  writeEngagementFixture,
} from '../../../../support/modules/audit/programmes.ts'

test('procedures copied from another programme or from the library get due dates within the new engagement', async (t) => {
  const {deps, head, headId, unit, agency, base} = await setUpEngagementWithTeam(t)
  for (const [what, dueOn] of Object.entries({ก: '29/1/2570', ข: '20/1/2570', ค: '29/1/2570'}))
    await postAndAssertAccepted(t, head, `${base}/procedures`, procedureInput({what, dueOn}))
  const engagementId = await openTestEngagement(deps, head.caller, unit, agency, 'ครั้งต่อไป')
  const slot = {engagementId, officialId: headId, fromDay: '2027-04-05', toDay: '2027-04-18', personDays: 6}
  await writeEngagementFixture(deps, ({db, now}) =>
    db
      .insertInto('engagementSlot')
      .values({...slot, id: newId(), reason: null, recordedAt: now, recordedByName: 'นภา', version: 1})
      .execute(),
  )
  const next = `/audit/engagements/${engagementId}/programme`
  const days = async () => (await readPageJson(head, next)).items.map(({dueOn}: {dueOn: string}) => dueOn)
  const said = (await readPageJson(head, next)).copy.follows[0]
  await postAndAssertAccepted(t, head, `${next}/copy`)
  // 6 April and 13 to 15 April are holidays
  t.deepEqual(await days(), ['2027-04-16', '2027-04-08', '2027-04-16'])
  t.regex(said, /5 เม\.ย\. 2570 ถึง 16 เม\.ย\. 2570/)
  for (const what of ['ง', 'จ', 'ฉ']) await postAndAssertAccepted(t, head, '/audit/procedures', procedureInput({what}))
  const ids = (await readPageJson(head, '/audit/procedures')).items.map(({id}: {id: string}) => id)
  await postAndAssertAccepted(t, head, `${next}/library`, {ids})
  t.deepEqual((await days()).slice(3), ['2027-04-07', '2027-04-09', '2027-04-16'])
})
