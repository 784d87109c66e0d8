import test from 'ava'
import {plannedRiskInput, setUpRiskPlanForPaperSigning} from '../../support/modules/control/paper-year.ts'
import {readLastActionSignedOnPaper, sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

test('for a control report signed on paper, the rule that requires all forms stays undecided until the forms are recorded', async (t) => {
  const office = await setUpRiskPlanForPaperSigning(t)
  await office.send(`${await office.signedReport()}/sending`, {letter: 'มห 1', sentOn: '2026-11-25'})
  t.like(await checkAndListRuleResults(office, 'comptroller-general/internal-control-forms-complete'), [
    {state: 'undecided'},
  ])
})

test('a risk plan that was approved late is shown as done late, not as outstanding, while the report on the plan is not yet due', async (t) => {
  const office = await setUpRiskPlanForPaperSigning(t)
  setToday(office.deps, '2027-01-15')
  await office.send(`${office.plan}/risks/new`, plannedRiskInput)
  await office.sign(office.plan, '2027-01-05')
  t.like(await checkAndListRuleResults(office, 'comptroller-general/risk-plan-yearly'), [
    {state: 'late', dueOn: '2027-09-30'},
  ])
})

test('a risk report that was signed on paper can be corrected, and withdrawing it returns the risk plan to the approved status', async (t) => {
  const {deps, owner, plan, send, sign, recordResult} = await setUpRiskPlanForPaperSigning(t)
  const stored = () =>
    deps.db
      .selectFrom('riskPlan')
      .select(['state', 'signedOn', 'signatureId', 'reportedOn', 'figures'])
      .executeTakeFirst()
  await send(`${plan}/risks/new`, plannedRiskInput)
  await sign(plan, '2026-10-05')
  const approved = await stored()
  await recordResult()
  await sign(`${plan}/results`, '2026-11-20')
  const {correct, withdraw} = await readLastActionSignedOnPaper(owner, plan)
  const fields = {signer: 'นายสมชาย ใจดี', reason: 'พิมพ์ผิด'}
  t.is((await sendWithScan(owner, correct, {...fields, doneOn: '2026-10-04'}, [])).status, 422)
  t.is((await sendWithScan(owner, correct, {...fields, doneOn: '2026-11-10'}, [])).status, 303)
  t.like(await stored(), {reportedOn: '2026-11-10'})
  t.is((await sendWithScan(owner, withdraw, fields, [])).status, 303)
  t.deepEqual(await stored(), approved)
})
