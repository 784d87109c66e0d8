import type {ExecutionContext} from 'ava'
import {demo as nameOffice} from '#example/settings.ts'
import type {Client} from '../../app.ts'
import {signRequestOnScreen} from '../../services/paper-office.ts'
import {setUpAuditOffice, type TestPersonWithClient} from '../audit/audit-office.ts'
import {insertTestOfficial} from '../personnel/officials.ts'

const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'

/** One indicator of each kind: rising, falling, yes or no. The weights add up to 100. */
export const agreementIndicatorInputs: Record<string, string>[] = [
  {
    name: 'ร้อยละของการเบิกจ่ายงบลงทุน',
    weight: '40',
    measure: 'ร้อยละ',
    direction: 'rising',
    target1: '70',
    target2: '75',
    target3: '80',
    target4: '85',
    target5: '90',
  },
  {
    name: 'วันเฉลี่ยที่ใช้จ่ายเงิน',
    weight: '35.5',
    measure: 'วัน',
    direction: 'falling',
    target1: '5',
    target2: '4',
    target3: '3',
    target4: '2',
    target5: '1',
  },
  {name: 'ส่งรายงานบัญชีทันกำหนดทุกเดือน', weight: '24.5', measure: 'ทำได้', direction: 'yes-no'},
]

/**
 * Posts a form and asserts that it is accepted.
 * @returns The redirect path.
 */
export async function postExpectingRedirect(
  t: ExecutionContext,
  client: Client,
  path: string,
  fields: Record<string, string | string[]> = {},
): Promise<string> {
  const answer = await client.post(path, fields)
  t.is(
    answer.status,
    303,
    `${path}: ${(answer.text.match(/<div class="(?:errors|callout)[\s\S]*?<\/div>/) ?? [answer.text.slice(0, 400)])[0]}`,
  )
  return answer.location ?? ''
}

export const readAgreementPage = async ({client}: Pick<TestPersonWithClient, 'client'>, path: string) =>
  (await client.getJson(path)).json()

/** The province with HR, the treasury's head and clerk, and the governor. */
export async function setUpAgreementOffice(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpAuditOffice(t, options)
  const {deps, id, staff} = office
  await nameOffice(deps)
  const unitId = id(treasury)
  const hr = await staff('hr-head', 'ฝ่ายบุคคล', {
    officialId: await insertTestOfficial(deps, id('สำนักงานจังหวัดมุกดาหาร'), {firstName: 'สาม'}),
  })
  const head = await staff('unit-head', 'คลังจังหวัด', {
    unitId,
    officialId: await insertTestOfficial(deps, unitId, {firstName: 'สี่'}),
  })
  const clerk = await staff('agency-hr-clerk', 'เจ้าหน้าที่คลัง', {unitId})
  /** A draft of the treasury's agreement with the governor. */
  const drafted = async (input: Record<string, string> = {}) => {
    const fields = {kind: 'governor.agency', fiscalYear: '2570', unitId, ...input}
    return postExpectingRedirect(t, hr.client, '/agreements', fields)
  }
  /** Creates the treasury's agreement with its indicators, signed by both parties. */
  const signed = async () => {
    const path = await drafted()
    for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${path}/indicators`, each)
    await proposed(path)
    return path
  }
  /**
   * Submits an agreement as HR, and signs it as the treasury's head and as the governor.
   * @returns The approval request's path.
   */
  const proposed = async (path: string) => {
    const {version} = await pageVersion(path)
    const paper = await postExpectingRedirect(t, hr.client, `${path}/proposal`, {version: String(version)})
    t.is((await signRequestOnScreen(office, head, paper, {outcome: 'sign'})).status, 303)
    t.is((await signRequestOnScreen(office, office.governor, paper, {outcome: 'sign'})).status, 303)
    return paper
  }
  const pageVersion = (address: string) =>
    deps.db
      .selectFrom('agreement')
      .select('version')
      .where('id', '=', address.split('/').at(-1) ?? '')
      .executeTakeFirstOrThrow()
  return {...office, unitId, hr, head, clerk, drafted, signed, proposed, pageVersion}
}
