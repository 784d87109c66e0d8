import test, {type ExecutionContext} from 'ava'
import {calculateBreachForecast} from '#modules/compliance'
import {up} from '../../../migrations/0172-duty-occurrences.ts'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {createFormSubmitterForLink} from '../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

const rule = 'comptroller-general/finding-followed-up'

/** A finding whose follow-ups were due on 11 March and 10 May. */
async function neglectedFinding(t: ExecutionContext) {
  const {deps, chief, governor, issued} = await setUpAuditedAgency(t)
  const id = await issued()
  setToday(deps, '2027-05-20')
  const results = (options?: {full: true}) => checkAndListRuleResults({deps}, rule, options)
  const [first, second] = (await results()).map((result) => `/compliance/results/${result.id}`) as [string, string]
  return {
    ...{deps, chief, governor, results, first, second},
    read: async (path: string) => (await chief.client.getJson(path)).json(),
    followUp: (onDay: string) =>
      createFormSubmitterForLink(t, chief.client, `/audit/findings/${id}/follow-ups`).send({
        onDay,
        words: 'โทรศัพท์ติดตาม',
      }),
    assignFirst: () =>
      createFormSubmitterForLink(t, chief.client, `${first}/assignment`).send({
        assigneeId: chief.accountId,
        dueOn: '2027-06-30',
      }),
  }
}

test('a duty done late stays a breach, but leaves the to-do lists and its assignee’s Today page', async (t) => {
  const {chief, results, read, followUp, assignFirst, first, second} = await neglectedFinding(t)
  const listed = async (query: string) =>
    (await read(`/compliance/results?rule=${rule}&outcome=breached${query}`)).items.map(
      ({href}: {href: string}) => href,
    )
  const toDo = async () =>
    (await read('/compliance')).pressedRules.find(({id}: {id: string}) => id === rule).counts[0].count
  await assignFirst()
  t.is(await toDo(), 1, 'both rounds count as one')
  t.true((await chief.client.get('/')).text.includes(first))
  await followUp('2027-03-20')
  await results()
  t.deepEqual(
    [await listed(''), await listed('&progress=open'), await listed('&progress=late')],
    [[second, first], [second], [first]],
  )
  t.is(await toDo(), 1)
  t.false((await chief.client.get('/')).text.includes(first))
  t.like(await read(first), {outcome: 'breached', isLate: true, remedy: null, title: 'ไม่ได้ติดตามผลข้อตรวจพบภายในกำหนด'})
  t.regex((await chief.client.get(first)).text, /ดำเนินการแล้วแต่ล่าช้า.*9 วัน/s)
})

test('a user who may not submit the form that fixes a breach is told which role can', async (t) => {
  const {governor, read, first} = await neglectedFinding(t)
  t.regex((await read(first)).mend.href, /follow-ups\?round=1$/)
  const {mend, ask} = (await governor.client.getJson(first)).json()
  t.is(mend, null)
  t.regex(ask, /ผู้ที่ดำเนินการเรื่องนี้ได้: .*ตรวจสอบ/)
})

test('the forecast includes a recurring duty’s next deadline even if its earlier deadlines were missed', async (t) => {
  const {deps} = await neglectedFinding(t)
  t.regex(JSON.stringify(await calculateBreachForecast(deps, '2027-08-01', {})), /finding-followed-up[^}]*2027-07-10/)
})

test('a result that was stored before recurring duties had one result per occurrence keeps its URL and its assignee', async (t) => {
  const {deps, results, read, assignFirst, first} = await neglectedFinding(t)
  await assignFirst()
  await deps.db.deleteFrom('ruleResult').where('ruleId', '=', rule).where('occurrence', '<>', '1').execute()
  for (const table of ['ruleResult', 'resultFollowUp'] as const)
    await deps.db.updateTable(table).set({occurrence: ''}).where('ruleId', '=', rule).execute()
  const {id: followUpId} = await deps.db.selectFrom('resultFollowUp').select('id').executeTakeFirstOrThrow()
  const texts = {ruleTitle: 'ก', recordLabel: 'ข', justification: 'ค', evidence: 'ง', recordedByName: 'จ'}
  const exception = {id: followUpId, followUpId, unitId: followUpId, approvedOn: '2027-05-20', untilOn: '2027-06-30'}
  await deps.db
    .insertInto('resultException')
    .values({...exception, ...texts, state: 'approved', recordedAt: deps.clock.now()})
    .execute()
  await up(deps.db.withoutPlugins())
  t.is((await results({full: true})).length, 3)
  const {items} = await read(`/compliance/results?rule=${rule}&columns=assignee,exceptedUntil`)
  t.like(
    items.filter(({assignee}: {assignee: string}) => assignee),
    [{href: first, exceptedUntil: '2027-06-30'}],
  )
  t.is((await read(first)).occurrence, '1')
  t.deepEqual(await deps.db.selectFrom('removedBreach').select('id').execute(), [])
})

test('a result found under a rule’s former conditions is not explained with the current wording', async (t) => {
  const {deps, read, first} = await neglectedFinding(t)
  t.regex((await read(first)).sentence, /11 มีนาคม/)
  const grounds = JSON.stringify({reasons: [['issuedOn', 'known', true, '2027-01-10', true]]})
  await deps.db.updateTable('ruleResult').set({grounds}).where('ruleId', '=', rule).execute()
  t.regex((await read(first)).sentence, /^ระบบกำลังตรวจรายการนี้/)
})
