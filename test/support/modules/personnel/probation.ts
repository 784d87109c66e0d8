import type {ExecutionContext} from 'ava'
import {probationEvaluationPath} from '#modules/personnel/probation/probation.ts'
import {runJobs} from '#services/jobs'
import type {Day} from '#thai'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'
import {setUpOfficeForLeaveTests} from './leave.ts'
import {type Fields, postOfficialCorrection} from './official-form.ts'

/** An office with a head of HR and one official, whose file has been corrected with the given fields. */
export async function setUpOfficeWithPersonnelFile(t: ExecutionContext, fields?: Fields) {
  const {deps, id, as, province} = await setUpOfficeForLeaveTests(t)
  const owner = await as({roles: ['hr-head'], unitId: province})
  const change = async (typed: Fields) => t.is((await postOfficialCorrection(owner, id, typed)).status, 303)
  if (fields) await change(fields)
  return {
    deps,
    owner,
    as,
    id,
    change,
    evaluate: (evaluatedOn: Day, more: Record<string, string> = {}) =>
      createFormSubmitterForLink(t, owner, probationEvaluationPath(id)).send({evaluatedOn, ...more}),
    /** Records and applies the department's order that the official has passed probation. */
    async pass(day: Day) {
      const {location} = await owner.post('/personnel/orders/recorded', {
        ...{kind: 'probation-passed', subject: 'พ้นการทดลอง', effectiveOn: day, orderedOn: day, official: id},
        ...{issuer: 'กรมบัญชีกลาง', number: '1', numberYear: '2570', signedByName: 'นายก', signedByPost: 'อธิบดี'},
      })
      t.is((await owner.post(`${location}/enforcement`, {version: '1'})).status, 303)
      await runJobs(deps)
    },
  }
}
