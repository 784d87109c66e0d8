import type {ExecutionContext} from 'ava'
import type {Staff} from './audit/audit-office.ts'
import {read, send} from './audit/audit-plans.ts'

/** Builds the form fields of a finding by the State Audit Office. `more` overrides single values. */
export const letter = (agencyId: string, more: Record<string, string> = {}) => ({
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
export async function step(
  t: ExecutionContext,
  who: Staff,
  finding: string,
  kind: string,
  form: Record<string, string>,
) {
  const address = `${finding}/tort/steps/new/${kind}`
  return send(t, who, address, {letter: 'มห 1/1', version: await versionAt(who, address), ...form})
}

export const versionAt = async (who: Staff, form: string): Promise<string> =>
  String((await read(who, form)).form.version)

/** Submits a form with a small text file called `name`. */
export const upload = ({client}: Staff, path: string, fields: Record<string, string>, name: string) =>
  client.upload(path, fields, {field: 'files', name, bytes: Buffer.from('สำเนา')})
