import type {ExecutionContext} from 'ava'
import type {TestPersonWithClient} from './audit-office.ts'
import {postAndAssertAccepted, readPageJson} from './audit-plans.ts'

/** Builds the form fields of a finding by the State Audit Office. `more` overrides single values. */
export const externalFindingInput = (agencyId: string, more: Record<string, string> = {}) => ({
  source: 'state-audit-office',
  sourceLetter: 'ตผ 0056/12',
  issuedOn: '2/11/2569',
  receivedOn: '5/11/2569',
  replyDueOn: '4/1/2570',
  agencyId,
  title: 'ตรวจรับงานไม่ครบตามสัญญา',
  conditionFound: 'ถนนสั้นกว่าแบบ 120 เมตร',
  recommendation: 'ให้หาผู้รับผิดชดใช้',
  severity: 'สูง',
  dueOn: '31/3/2570',
  damage: '100,000',
  ...more,
})

/** Records a step of the tort case of a finding, as the page of the case would. */
export async function submitTortStep(
  t: ExecutionContext,
  who: TestPersonWithClient,
  finding: string,
  kind: string,
  form: Record<string, string>,
) {
  const address = `${finding}/tort/steps/new/${kind}`
  return postAndAssertAccepted(t, who, address, {
    letter: 'มห 1/1',
    version: await readFormVersion(who, address),
    ...form,
  })
}

export const readFormVersion = async (who: TestPersonWithClient, form: string): Promise<string> =>
  String((await readPageJson(who, form)).form.version)

/** Submits a form with a small text file called `name`. */
export const submitWithTextFile = (
  {client}: TestPersonWithClient,
  path: string,
  fields: Record<string, string>,
  name: string,
) => client.upload(path, fields, {field: 'files', name, bytes: Buffer.from('สำเนา')})
