import type {ExecutionContext} from 'ava'
import {runJobs} from '#services/jobs'
import {serve, testDeps} from '../../support/app.ts'
import {extractErrorText} from '../../support/modules/committee/meetings.ts'
import {sendWithScan} from '../../support/modules/performance/paper-rounds.ts'
import {prefilledValues} from '../../support/modules/personnel/official-form.ts'
import {createTestPerson} from '../../support/people.ts'
import {insertCompliantOfficial, insertProvinceOrAgency} from './support.ts'

export const absenceRuleId = 'civil-service/absence-over-15-days'
export const absenceRulePath = `/compliance/rules/${absenceRuleId}`

/**
 * Sets up a province on 15 January 2570 with an official who has been absent since the 5th. The absence is a breach
 * from the 20th.
 */
export async function setUpComplianceOffice(t: ExecutionContext) {
  const deps = await testDeps(t, {today: '2027-01-15'})
  const province = await insertProvinceOrAgency(deps, 'จังหวัดมุกดาหาร')
  const treasury = await insertProvinceOrAgency(deps, 'สำนักงานคลังจังหวัดมุกดาหาร', province)
  const absent = await insertCompliantOfficial(deps, treasury, {
    firstName: 'หายไป',
    absentSince: '2027-01-05',
    absenceExcused: 0,
    noDisciplinaryCase: 1,
  })
  const nobody = await serve(t, deps)
  const as = async (who: Parameters<typeof createTestPerson>[1]) =>
    nobody.as((await createTestPerson(deps, {unitId: province, ...who})).cookie)
  const hr = await as({roles: ['hr-head']})
  const governor = await as({roles: ['governor']})
  const model = async (path: string, by = hr) => (await by.getJson(path)).json()

  /** Submits a form with its prefilled values and a scan, overriding the fields in `typed`. */
  const send = async (path: string, typed: Record<string, string> = {}, by = hr) =>
    sendWithScan(by, path, {...(prefilledValues((await model(path, by)).form) as Record<string, string>), ...typed})

  async function save(path: string, typed: Record<string, string> = {}, by = hr) {
    const answer = await send(path, typed, by)
    t.is(answer.status, 303, `${path}: ${extractErrorText(answer.text)}`)
    return answer.location?.replace(/\?.*/, '') ?? ''
  }

  async function approve(change: string, by = hr) {
    await runJobs(deps)
    const request = await save(`${change}/proposal`, {route: 'governor'}, by)
    t.is((await governor.post(`${request}/signature`, {outcome: 'approve', version: '1'})).status, 303)
    await runJobs(deps)
  }

  const outcome = async (ruleId = absenceRuleId) =>
    (
      await deps.db
        .selectFrom('ruleResult')
        .select('outcome')
        .where('subjectId', '=', absent)
        .where('ruleId', '=', ruleId)
        .executeTakeFirst()
    )?.outcome

  return {deps, province, treasury, absent, as, hr, governor, model, send, save, approve, outcome}
}
