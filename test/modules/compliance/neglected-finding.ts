import type {ExecutionContext} from 'ava'
import {setUpAuditedAgency} from '../../support/modules/audit/follow-up.ts'
import {checkAndListRuleResults, setToday} from '../../sweeps/duties/scenarios.ts'

export const followUpRuleId = 'comptroller-general/finding-followed-up'

/** Sets up two findings on 20 May, whose follow-ups were due on 11 March and 10 May. Returns the four missed rounds. */
export async function setUpNeglectedFindings(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  await office.add({title: 'พัสดุไม่ตรงกับทะเบียน'})
  await office.issued()
  setToday(office.deps, '2027-05-20')
  const results = await checkAndListRuleResults(office, followUpRuleId)
  const missed = results.filter(({outcome}) => outcome === 'breached')
  t.is(missed.length, 4)
  return {...office, missed}
}
