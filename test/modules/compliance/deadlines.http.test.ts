import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {formatResultKey} from '#modules/compliance'
import {buildTaskQueue, collectTasks} from '#services/tasks'
import type {Client} from '../../support/app.ts'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {loadCallerOfClient} from '../../support/services/tasks.ts'
import {assertOpensForm} from '../../sweeps/duties/linked-form.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'
import {absenceRuleId, setUpComplianceOffice} from './law-office.ts'
import {setUpNeglectedFindings} from './neglected-finding.ts'
import {insertProvinceOrAgency} from './support.ts'

const ownRule = {
  ...{title: 'เริ่มสืบสวนโดยเร็ว', remedy: 'เริ่มสืบสวน', authority: 'interior', severity: 'high'},
  ...{instrument: 'หนังสือทดสอบ', clause: 'ข้อ 1'},
  ...{fact: 'disciplinaryCaseOpenedOn', since: 'absentSince', limit: '12', fromDay: '1/1/2570'},
  ...{'met-day': '1/2/2570', 'met-laterDay': '13/2/2570', 'breached-day': '1/2/2570', 'breached-laterDay': '14/2/2570'},
}

/** Lists the rows of a user's Today page that stand for one of these results. */
async function listRows(deps: Deps, who: Client, results: Parameters<typeof formatResultKey>[0][]) {
  const queue = buildTaskQueue(await collectTasks(deps, await loadCallerOfClient(deps, who)), deps.clock.today())
  return queue.filter(({duty}) => results.some((result) => formatResultKey(result) === duty))
}

/** Sets up an office that has written a rule of its own, under which an inquiry must begin by 17 January. */
async function setUpOwnRule(t: ExecutionContext) {
  const office = await setUpComplianceOffice(t)
  const {deps, save, approve, model} = office
  const change = await save('/compliance/rule-changes/new/official/within', ownRule)
  await approve(change)
  const {ruleId} = await model(change)
  const results = await checkAndListRuleResults(office, ruleId)
  async function passDeadline() {
    setToday(deps, '2027-01-18')
    await checkAndListRuleResults(office, ruleId)
  }
  const rowsOf = (who: Client) => listRows(deps, who, results)
  return {...office, passDeadline, rowsOf, path: `/compliance/results/${results[0]?.id}`}
}

const listOverdueInBriefing = async (who: Client): Promise<{label: string; note: string; href: string}[]> =>
  (await who.getJson('/monday')).json().parts.find(({part}: {part: string}) => part === 'late').items

test('the deadline of an office’s own rule is on its owner’s Today page and on nobody else’s, before and after it passes', async (t) => {
  const {deps, hr, governor, as, province, absent, rowsOf, passDeadline} = await setUpOwnRule(t)
  const others = [
    governor,
    await as({roles: ['auditor']}),
    await as({officialId: absent}),
    await as({roles: ['hr-officer'], unitId: await insertProvinceOrAgency(deps, 'หน่วยอื่น', province)}),
  ]
  for (const heading of ['soon', 'overdue']) {
    t.deepEqual(
      (await rowsOf(hr)).map((row) => [row.heading, row.dueOn]),
      [[heading, '2027-01-17']],
    )
    t.is((await hr.get('/')).text.split(ownRule.title).length - 1, 1, heading)
    for (const who of others) t.deepEqual(await rowsOf(who), [], heading)
    await passDeadline()
  }
})

test('an approved exception moves a deadline to the exception’s last day and out of the briefing, until it is revoked', async (t) => {
  const {hr, governor, save, path, rowsOf, passDeadline} = await setUpOwnRule(t)
  await passDeadline()
  const isShown = async () => [
    (await rowsOf(hr))[0]?.heading === 'overdue',
    (await listOverdueInBriefing(governor)).some(({label}) => label.includes(ownRule.title)),
  ]
  const grounds = {justification: 'รอคำวินิจฉัยของกรม', evidence: 'หนังสือที่ 12/2570', untilOn: '2027-02-15'}
  const request = await save(`${path}/exception`, grounds)
  t.deepEqual(await isShown(), [true, true])
  t.is((await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})).status, 303)
  t.deepEqual(await isShown(), [false, false])
  t.like(await rowsOf(hr), {length: 1, 0: {dueOn: '2027-02-15'}})
  await save(`${path}/exception/end`, {reason: 'กรมตอบแล้ว'})
  t.deepEqual(await isShown(), [true, true])
})

test('a result that is assigned to the person who owes it is one row', async (t) => {
  const {deps, hr, path, rowsOf, passDeadline} = await setUpOwnRule(t)
  const {accountId} = (await loadCallerOfClient(deps, hr)).actor
  t.is((await hr.post(`${path}/assignment`, {assigneeId: accountId ?? '', assignedOn: '2027-01-15'})).status, 303)
  t.is((await rowsOf(hr)).length, 1)
  await passDeadline()
  t.is((await rowsOf(hr)).length, 1)
})

test('a breach without a deadline that is assigned to its owner is one row, which has the assignment’s date', async (t) => {
  const office = await setUpComplianceOffice(t)
  const {deps, hr} = office
  setToday(deps, '2027-01-20')
  const results = await checkAndListRuleResults(office, absenceRuleId)
  t.like(await listRows(deps, hr, results), {length: 1, 0: {heading: 'overdue'}})
  const {accountId} = (await loadCallerOfClient(deps, hr)).actor
  const assignment = {assigneeId: accountId ?? '', assignedOn: '2027-01-20', dueOn: '2027-01-25'}
  t.is((await hr.post(`/compliance/results/${results[0]?.id}/assignment`, assignment)).status, 303)
  t.like(await listRows(deps, hr, results), {length: 1, 0: {heading: 'soon', dueOn: '2027-01-25'}})
})

test('a result’s address with open=form leads to the form only for a user who may send it', async (t) => {
  const {chief, governor, stranger, missed} = await setUpNeglectedFindings(t)
  const path = `/compliance/results/${missed[0]?.id}`
  const {mend} = (await chief.client.getJson(path)).json()
  t.like(await chief.client.get(`${path}?open=form`), {status: 303, location: mend.href})
  await assertOpensForm(t, chief.client, mend.href)
  const page = await governor.client.get(`${path}?open=form`)
  t.is(page.status, 200)
  t.false(page.text.includes('/follow-ups'))
  t.is((await stranger.client.get(`${path}?open=form`)).status, 404)
})

test('the overdue rounds of a duty share one row, which has the date of the oldest', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  setToday(deps, '2027-04-20')
  const head = await signedInClient(deps, await serve(t, deps), 'centre-head')
  const missed = (await checkAndListRuleResults({deps}, 'interior/monthly-report-sent')).filter(
    ({state}) => state === 'open',
  )
  t.is(missed.length, 3)
  t.like(await listRows(deps, head, missed), {length: 1, 0: {heading: 'overdue', dueOn: '2027-02-10'}})
})

test('overdue results reach the governor’s briefing instead of their Today page, counted as in the linked list', async (t) => {
  const {governor, rowsOf, passDeadline} = await setUpOwnRule(t)
  const findLine = async () => (await listOverdueInBriefing(governor)).find(({label}) => label === ownRule.title)
  t.is(await findLine(), undefined)
  await passDeadline()
  t.deepEqual(await rowsOf(governor), [])
  const line = await findLine()
  t.regex(line?.note ?? '', /^1 /)
  t.is((await governor.getJson(line?.href ?? '')).json().items.length, 1)
})
