import test from 'ava'
import {resubmitForm} from '../../support/modules/audit/audit-corrections.ts'
import {readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {setUpAssessmentWithAssessor} from '../../support/modules/quality/assessors.ts'

test('an assessor entered by mistake is withdrawn from the team, loses access, and can then be removed from the register', async (t) => {
  const {deps, chief, auditor, outsider, assessment} = await setUpAssessmentWithAssessor(t)
  const [{href, withdraw}] = (await readPageJson(chief, `${assessment}/assessors`)).members
  await resubmitForm(t, chief, `${href}/removal`, {}, 409)
  await resubmitForm(t, auditor, withdraw, {}, 403)
  await deps.db.updateTable('qualityAssessment').set({state: 'proposed'}).execute()
  await resubmitForm(t, chief, withdraw, {}, 409)
  await deps.db.updateTable('qualityAssessment').set({state: 'scoring'}).execute()
  t.is((await outsider.client.get(assessment)).status, 200)
  await resubmitForm(t, chief, withdraw)
  t.not((await outsider.client.get(assessment)).status, 200)
  t.deepEqual((await readPageJson(chief, `${assessment}/assessors`)).members, [])
  await resubmitForm(t, chief, (await readPageJson(chief, href)).remove)
  t.is((await chief.client.get(href)).status, 404)
})
