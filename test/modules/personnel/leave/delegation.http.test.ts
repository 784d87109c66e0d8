import test from 'ava'
import {leavePath, officialLeavePath} from '#modules/personnel/leave/leave.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {evaluateRuleOnDays, readStoredRuleResult} from '../../../support/modules/compliance/rule-outcome.ts'
import {extractFieldError} from '../../../support/modules/personnel/hr-papers.ts'
import {insertTestLeave, setUpOfficeForLeaveTests} from '../../../support/modules/personnel/leave.ts'
import {createTestPerson} from '../../../support/people.ts'

const rule = 'interior/leave-within-delegation'

test('leave that a unit head approved beyond their delegated authority remains a breach after the leave ends', async (t) => {
  const {deps, id, clerk} = await setUpOfficeForLeaveTests(t)
  const leave = {kind: 'personal', from: '2/11/2569', to: '4/12/2569'}
  const signed = {decidedOn: '30/10/2569', decidedByName: 'นางคลัง จังหวัด', signedAs: 'head'}
  await postAcceptedForm(t, clerk, `${officialLeavePath(id)}/paper`, {...leave, ...signed})
  const {outcome, mend} = await readStoredRuleResult(deps, clerk, rule)
  t.is(outcome, 'breached')
  await postAcceptedForm(t, clerk, mend, {...leave, why: 'ไม่ได้ส่งฐานะมา', version: '1'})
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2026-10-29', '2027-06-01'), ['not-applicable', 'breached'])
  const higher = {...leave, signedAs: 'governor', why: 'ปฏิบัติราชการแทน', version: '2'}
  t.regex(
    extractFieldError(await clerk.post(mend, higher), 'signedAs'),
    /อำนาจ/,
    'nothing shows that she had that power',
  )
  const {provinceId} = await deps.db.selectFrom('unit').select('provinceId').executeTakeFirstOrThrow()
  await createTestPerson(deps, {roles: ['deputy-governor'], unitId: provinceId, name: signed.decidedByName})
  await postAcceptedForm(t, clerk, mend, higher)
  t.deepEqual(await evaluateRuleOnDays(deps, rule, '2026-11-02', '2027-06-01'), ['met'])
})

test('the rule on authority to approve leave is undecided if the signer’s role is not recorded, and approving on screen records the role', async (t) => {
  const {deps, id, clerk, head} = await setUpOfficeForLeaveTests(t)
  const path = leavePath(
    await insertTestLeave(deps, id, ['personal', '2027-02-01', '2027-02-01'], {decidedOn: '2027-01-10'}),
  )
  t.like(await readStoredRuleResult(deps, clerk, rule), {outcome: 'undecided', mend: `${path}/correction`})
  await postAcceptedForm(t, clerk, `${path}/mistake`, {wrong: 'decision', why: 'ยังไม่ได้ลงนาม', version: '1'})
  await postAcceptedForm(t, head, `${path}/decision`, {outcome: 'approve', signedAs: 'department', version: '2'})
  t.like(await readStoredRuleResult(deps, clerk, rule), {outcome: 'met'})
  t.deepEqual(await deps.db.selectFrom('officialLeave').select('signedAs').execute(), [{signedAs: 'head'}])
})
