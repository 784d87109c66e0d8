import test from 'ava'
import {resend} from '../../support/audit/audit-corrections.ts'
import {read} from '../../support/audit/audit-plans.ts'
import {invited} from '../../support/quality/assessors.ts'

test('an assessor entered by mistake is withdrawn from the team, loses access, and can then be removed from the register', async (t) => {
  const {deps, chief, auditor, outsider, assessment} = await invited(t)
  const [{href, withdraw}] = (await read(chief, `${assessment}/assessors`)).members
  await resend(t, chief, `${href}/removal`, {}, 409)
  await resend(t, auditor, withdraw, {}, 403)
  await deps.db.updateTable('qualityAssessment').set({state: 'proposed'}).execute()
  await resend(t, chief, withdraw, {}, 409)
  await deps.db.updateTable('qualityAssessment').set({state: 'scoring'}).execute()
  t.is((await outsider.client.get(assessment)).status, 200)
  await resend(t, chief, withdraw)
  t.not((await outsider.client.get(assessment)).status, 200)
  t.deepEqual((await read(chief, `${assessment}/assessors`)).members, [])
  await resend(t, chief, (await read(chief, href)).remove)
  t.is((await chief.client.get(href)).status, 404)
})
