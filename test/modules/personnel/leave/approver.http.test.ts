// Who approves each type of leave: table 1 of the leave regulation (LV-12), and the office's changes to it.

import test from 'ava'
import {type LeaveApprover, type LeaveKind, officialLeavePath} from '#modules/personnel/leave/leave.ts'
import {runJobs} from '#services/jobs'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {evaluateRuleOnDays, readStoredRuleResult} from '../../../support/modules/compliance/rule-outcome.ts'
import {setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {prefilledValues} from '../../../support/modules/personnel/official-form.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {setRecordsBeginDate} from '../../../support/services/live.ts'

const count = (official: string, kind: string, from: string, to = from) =>
  `/personnel/leave/count?${new URLSearchParams({official, kind, from, to, birthOn: '2027-01-20'})}`

const titles = {
  head: /เกษตรอำเภอ/,
  above: /คลังจังหวัด/,
  governor: /ผู้ว่าราชการจังหวัด/,
  department: /กรมหรือกระทรวงต้นสังกัด/,
}

/** The approver of one day's leave for somebody in a district office. */
const approvers: Record<LeaveKind, LeaveApprover> = {
  sick: 'head',
  'long-illness': 'head',
  'duty-injury': 'head',
  personal: 'head',
  'child-care': 'head',
  vacation: 'above',
  maternity: 'above',
  paternity: 'governor',
  'call-up': 'governor',
  study: 'department',
  rehabilitation: 'department',
  ordination: 'department',
  spouse: 'department',
  international: 'department',
}

test('every type of leave goes to the approver that the regulation names', async (t) => {
  const {deps, as, named, treasury, province} = await setUpOfficeForLeaveTests(t)
  const office = named('ที่ทำการปกครองอำเภอดอนตาล').id
  const lower = {name: 'สำนักงานเกษตรอำเภอดอนตาล', reportsToId: treasury}
  await deps.db.updateTable('unit').set(lower).where('id', '=', office).execute()
  const id = await insertTestOfficial(deps, office)
  const hr = await as({roles: ['hr-head'], unitId: province})
  const approver = async (kind: string, to?: string) =>
    (await hr.getJson(count(id, kind, '2027-02-01', to))).json().count.items.at(-1).text
  for (const [kind, expected] of Object.entries(approvers)) t.regex(await approver(kind), titles[expected], kind)
  t.regex(await approver('child-care', '2027-03-17'), titles.governor)
  t.regex(await approver('child-care', '2027-03-18'), titles.department)
})

test('a unit head may approve paternity leave only from the date of a delegation', async (t) => {
  const {as, province, self, head} = await setUpOfficeForLeaveTests(t)
  const hr = await as({roles: ['hr-head'], unitId: province})
  const path = '/compliance/rules/interior/leave-approver/parameters/paternityApprover'
  const delegation = {from: '2027-02-02', reason: 'ตามคำสั่งมอบอำนาจ', version: '0'}
  for (const value of ['0', '5']) t.is((await hr.post(path, {...delegation, value})).status, 422)
  await postAcceptedForm(t, hr, path, {...delegation, value: '2'})
  async function approve(from: string) {
    const leave = await postAcceptedForm(t, self, '/personnel/leave/new', {
      kind: 'paternity',
      from,
      birthOn: '2027-01-20',
    })
    return (await head.post(`${leave}/decision`, {outcome: 'approve', version: '1'})).status
  }
  t.deepEqual([await approve('2027-02-01'), await approve('2027-02-02')], [403, 303])
})

test('study leave that the governor approved is reported as beyond the signer’s power', async (t) => {
  const {deps, as, province, id, clerk} = await setUpOfficeForLeaveTests(t)
  const decidedByName = 'นายผู้ว่า ราชการ'
  await as({roles: ['governor'], unitId: province, name: decidedByName})
  await postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, {
    ...{kind: 'study', from: '2027-02-01', to: '2029-01-31'},
    ...{decidedOn: '2027-01-15', decidedByName, signedAs: 'governor'},
  })
  t.deepEqual(await evaluateRuleOnDays(deps, 'interior/leave-within-delegation', '2027-01-15'), ['breached'])
})

test('only a delegation from before the signature removes a signer’s breach, and it raises an alert', async (t) => {
  const {deps, as, province, id, clerk} = await setUpOfficeForLeaveTests(t)
  const hr = await as({roles: ['hr-head'], unitId: province})
  await postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, {
    ...{kind: 'paternity', from: '2026-11-02', to: '2026-11-06', birthOn: '2026-11-01'},
    ...{decidedOn: '2026-10-30', decidedByName: 'นางคลัง จังหวัด', signedAs: 'head'},
  })
  const rule = 'interior/leave-within-delegation'
  await setRecordsBeginDate(deps, 'records.office', '2026-12-01')
  t.like(await readStoredRuleResult(deps, clerk, rule), {outcome: 'breached'})
  const path = '/compliance/rules/interior/leave-approver/numbers'
  t.regex((await hr.get(path)).text, /name="number-paternityApprover"(?:(?!<\/select>).)*value="3" selected>ผู้ว่า/s)
  const order = {source: 'office', reason: 'ตามคำสั่งมอบอำนาจ', title: 'ตาราง', remedy: 'เสนอ'}
  async function delegate(value: string, fromDay: string) {
    const shown = prefilledValues((await hr.getJson(path)).json().form)
    await postAcceptedForm(t, hr, path, {...shown, ...order, 'number-paternityApprover': value, fromDay})
    await runJobs(deps)
    const results = await deps.db.selectFrom('ruleResult').select('outcome').where('ruleId', '=', rule).execute()
    return results.some(({outcome}) => outcome === 'breached')
  }
  t.true(await delegate('2', '2026-11-01'))
  t.false(await delegate('2', '2026-10-01'))
  t.like(await deps.db.selectFrom('removedBreach').selectAll().execute(), [{ruleId: rule, cause: 'rule'}])
  t.is((await deps.db.selectFrom('alert').select('id').where('subject', '=', 'Check').execute()).length, 1)
  t.true(await delegate('3', '2026-10-01'), 'taking back a mistaken delegation restores the breach')

  const target = {value: '5', from: '2026-10-01', reason: 'เป้าหมาย', version: '0'}
  t.is((await hr.post('/compliance/rules/prime-minister/long-leave/parameters/spouseYears', target)).status, 422)
})

test('a pending request goes to the approver of the table as it is now', async (t) => {
  const {deps, as, province, self, head} = await setUpOfficeForLeaveTests(t)
  const hr = await as({roles: ['hr-head'], unitId: province})
  const request = {kind: 'paternity', from: '2027-02-02', birthOn: '2027-01-20'}
  const leave = await postAcceptedForm(t, self, '/personnel/leave/new', request)
  const path = '/compliance/rules/interior/leave-approver/parameters/paternityApprover'
  let version = 0
  async function awaitsHeadAfter(value: string) {
    await postAcceptedForm(t, hr, path, {value, from: '2027-02-01', reason: 'ตามคำสั่ง', version: `${version++}`})
    return [(await head.get('/personnel/leave')).text.includes(leave), (await head.get(`${leave}/decision`)).status]
  }
  t.deepEqual(await awaitsHeadAfter('2'), [true, 200])
  t.deepEqual(await awaitsHeadAfter('3'), [false, 403])
  await awaitsHeadAfter('2')
  await postAcceptedForm(t, head, `${leave}/decision`, {outcome: 'approve', version: '1'})
  t.deepEqual(await evaluateRuleOnDays(deps, 'interior/leave-within-delegation', '2027-01-15'), ['met'])
})

test('the pending request of a head who has only the role stays with the governor, whoever looks at it', async (t) => {
  const {deps, as, treasury, head} = await setUpOfficeForLeaveTests(t)
  const applicant = await as({roles: ['unit-head'], officialId: await insertTestOfficial(deps, treasury)})
  const leave = await postAcceptedForm(t, applicant, '/personnel/leave/new', {kind: 'vacation', from: '2027-02-02'})
  t.is((await head.get(`${leave}/decision`)).status, 403)
})
