import test, {type ExecutionContext} from 'ava'
import {resubmitForm} from '../../../../support/modules/audit/audit-corrections.ts'
import {postAndAssertAccepted} from '../../../../support/modules/audit/audit-plans.ts'
import {
  engagementLifecycleStages,
  setUpEngagementWithUsers,
  submitLinkedForm,
  today,
} from '../../../../support/modules/audit/engagement-walk.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {open, wrongFields} from '../../../../support/modules/audit/stage-forms.ts'

async function setUpNotified(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  await engagementLifecycleStages[1]?.come(t, office)
  const correct = (typed: Record<string, string>, status?: number) =>
    resubmitForm(t, office.chief, `${office.engagement}/correction`, typed, status)
  return {...office, correct}
}

test('the notice’s date cannot be corrected to after a request for documents', async (t) => {
  const {chief, engagement, correct} = await setUpNotified(t)
  await correct({notifiedOn: '5/1/2570'})
  await submitLinkedForm(t, chief, `${engagement}/requests/new`, {
    what: 'สัญญา',
    askedOn: '8/1/2570',
    dueOn: '30/1/2570',
  })
  const text = await correct({notifiedOn: '11/1/2570'}, 422)
  t.deepEqual(wrongFields({text}), ['notifiedOn'])
  t.regex(text, /8 ม.ค. 2570[^<]*ต้องไม่อยู่ก่อน[^<]*11 ม.ค. 2570/)
  await correct({notifiedOn: '8/1/2570'})
})

test('dates that an earlier release stored out of order can be corrected in part, but not made worse', async (t) => {
  const {deps, correct} = await setUpNotified(t)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('engagement').set({state: 'fieldwork', startedOn: '2027-01-08'}).execute(),
  )
  await correct({noticeLetter: 'มห 2'})
  t.deepEqual(wrongFields({text: await correct({startedOn: '7/1/2570'}, 422)}), ['startedOn'])
  await correct({notifiedOn: '12/1/2570'})
})

test('the signature that began fieldwork cannot be redated to before the notice or after the end of fieldwork', async (t) => {
  const {deps, chief, engagement} = await setUpEngagementWithUsers(t)
  const days = {notifiedOn: '4/1/2570', programmeApprovedOn: '5/1/2570', startedOn: '6/1/2570'}
  const paper = {...days, leadId: chief.caller.actor.officialId ?? '', scope: 'ปี 2570', noticeLetter: 'มห 1'}
  const form = await open(chief, `${engagement}/from-paper`)
  t.is((await form.upload({...paper, procedures: 'ตรวจสัญญา', signer: chief.caller.actor.name}, 'scans')).status, 303)
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('engagement').set({fieldworkEndedOn: '2027-01-12'}).execute(),
  )
  const {id} = await deps.db
    .selectFrom('signature')
    .select('id')
    .where('act', '=', 'fieldwork-begun')
    .executeTakeFirstOrThrow()
  const redate = (doneOn: string, status?: number) =>
    resubmitForm(t, chief, `/signatures/${id}/correction`, {doneOn}, status)
  for (const doneOn of ['3/1/2570', '13/1/2570'])
    t.deepEqual(wrongFields({text: await redate(doneOn, 422)}), ['doneOn'])
  await redate('12/1/2570')
})

test('a former lead’s last day cannot be moved into the time of the next lead', async (t) => {
  const {deps, chief, auditor, engagement} = await setUpNotified(t)
  const memberOf = ({caller}: typeof chief) =>
    deps.db
      .selectFrom('engagementMember')
      .selectAll()
      .where('officialId', '=', caller.actor.officialId)
      .executeTakeFirstOrThrow()
  const remove = async (who: typeof chief, toDay: string) => {
    const {id, version} = await memberOf(who)
    return chief.client.post(`${engagement}/team/members/${id}/removal`, {toDay, reason: 'ย้าย', version: `${version}`})
  }
  for (const who of [chief, auditor]) t.is((await remove(who, today)).status, 303)
  const next = {officialId: auditor.caller.actor.officialId ?? '', role: 'lead', fromDay: '20/1/2570'}
  await postAndAssertAccepted(t, chief, `${engagement}/team/members`, next)
  t.deepEqual(wrongFields(await remove(chief, '20/1/2570')), ['toDay'])
  t.is((await remove(chief, '19/1/2570')).status, 303)
})

test('a correction that puts the programme’s approval out of its usual order raises a question', async (t) => {
  const {deps, correct} = await setUpNotified(t)
  const days = {notifiedOn: '2027-01-04', programmeApprovedOn: '2027-01-06', startedOn: '2027-01-11'}
  await writeFixtureInTransaction(deps, (db) =>
    db
      .updateTable('engagement')
      .set({state: 'fieldwork', ...days})
      .execute(),
  )
  for (const typed of [{notifiedOn: '7/1/2570'}, {startedOn: '5/1/2570'}] as Record<string, string>[])
    t.regex(await correct({...typed, confirmed: 'none'}, 409), /ไม่เป็นไปตามลำดับปกติ/)
  await correct({notifiedOn: '6/1/2570', confirmed: 'none'})
  await correct({notifiedOn: '7/1/2570'})
})
