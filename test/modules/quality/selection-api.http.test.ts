import test from 'ava'
import {newId} from '#lib'
import {postAndAssertAccepted} from '../../support/modules/audit/audit-plans.ts'
import {setUpUnitUnderAssessment} from '../../support/modules/quality/assessors.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from '../../support/modules/quality/quality.ts'
import {createApiClient} from '../../support/services/tokens.ts'

test('an omitted `declaredOn` gives the declaration in the register, unless it is outdated or was used before', async (t) => {
  const {chief, auditor, register} = await setUpUnitUnderAssessment(t)
  const plan = (kind: string) =>
    postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput({kind}))
  const assessment = await plan('comptroller-general')
  const program = await createApiClient(chief.client)
  const [recent, stale] = [await register(), await register({name: 'นายวิทยา แสงอรุณ', declaredOn: '5/1/2565'})]
  const selection = {assessorId: recent, reason: 'มีประสบการณ์', toDay: '2027-06-30'}
  const select = async (path: string, more = {}) =>
    (await program.postJson(`${path}/assessors`, {...selection, ...more})).json()
  t.is((await (await createApiClient(auditor.client)).postJson(`${assessment}/assessors`, selection)).status, 403)
  t.deepEqual(Object.keys((await select(assessment, {assessorId: stale})).error.fields), ['declaredOn'])
  const submission = newId()
  const first = await select(assessment, {submission})
  t.like(first, {assessorId: recent, role: 'member', fromDay: '2027-01-15', declaredOn: '2027-01-05'})
  t.deepEqual(await select(assessment, {submission}), first)
  const next = await plan('ministry')
  t.deepEqual(Object.keys((await select(next)).error.fields), ['declaredOn'])
  t.like(await select(next, {declaredOn: '2027-01-14'}), {declaredOn: '2027-01-14'})
})
