import type {ExecutionContext} from 'ava'
import {setUpAuditOffice, type TestPersonWithClient} from './audit-office.ts'
import {auditableInput, riskScoreInput} from './auditables.ts'

export const readPageJson = async ({client}: Pick<TestPersonWithClient, 'client'>, path: string) =>
  (await client.getJson(path)).json()

/**
 * Posts a form and asserts that it is accepted.
 * @returns The redirect path.
 */
export async function postAndAssertAccepted(
  t: ExecutionContext,
  {client}: Pick<TestPersonWithClient, 'client'>,
  path: string,
  fields: Record<string, string | string[]> = {},
): Promise<string> {
  const sent = await client.post(path, fields)
  t.is(sent.status, 303, `${path}: ${extractFormErrors(sent.text)}`)
  return sent.location ?? ''
}

/** Extracts the error messages from the HTML of a rejected form. */
export const extractFormErrors = (html: string): string =>
  [...html.matchAll(/<li><a href="#f-[^"]*">([^<]*)|<p class="notice-title">([^<]*)/g)]
    .map(([, problem, refused]) => problem ?? refused)
    .join('; ')

/** Returns the id at the end of a path. */
export const idFromPath = (address: string): string => address.split('/').at(-1) ?? ''

const auditorsOf = async (who: TestPersonWithClient): Promise<string[]> =>
  (await readPageJson(who, '/audit/auditors')).items.map(({id}: {id: string}) => id)

/** Builds the form fields of an annual plan item. `more` overrides single values. */
export const planItemInput = (
  office: {agency: string; auditors: string[]},
  more: Record<string, string | string[]> = {},
): Record<string, string | string[]> => ({
  what: 'ตรวจสอบโครงการปรับปรุงถนน',
  agencyId: office.agency,
  auditableId: '',
  kind: 'compliance',
  objective: 'ให้มั่นใจว่าจัดซื้อจัดจ้างถูกต้อง',
  why: '',
  months: ['11', '12'],
  times: '1',
  auditors: office.auditors,
  personDays: '30',
  budget: '20,000',
  orderedBy: '',
  orderLetter: '',
  orderedOn: '',
  version: '0',
  ...more,
})

export const approveInput = {outcome: 'approve', words: '', returnTo: '', version: '1'}
export const acknowledgeDecisionInput = {...approveInput, outcome: 'note'}
export const instructionDecisionInput = {...approveInput, outcome: 'order'}
export const returnForRevisionInput = {outcome: 'return', words: 'เพิ่มงานตรวจยานพาหนะ', returnTo: '0', version: '1'}

/**
 * Sets up an audit unit with two high-risk auditable areas, a risk assessment finalised by two auditors, and a draft
 * annual plan.
 */
export async function setUpAuditPlanning(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpAuditOffice(t, options)
  const {chief, auditor, id} = office
  const agency = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const road = await postAndAssertAccepted(t, chief, '/audit/universe', auditableInput(agency))
  const well = await postAndAssertAccepted(
    t,
    auditor,
    '/audit/universe',
    auditableInput(agency, {name: 'โครงการขุดบ่อบาดาล'}),
  )
  for (const who of [chief, auditor])
    for (const path of [road, well]) await postAndAssertAccepted(t, who, `${path}/risk`, riskScoreInput('3'))
  await postAndAssertAccepted(t, chief, '/audit/risk/conclusion', {year: '2571', summary: 'สองเรื่องเสี่ยงสูง'})
  const plan = await postAndAssertAccepted(t, auditor, '/audit/plans', {year: '2571'})
  const auditors = await auditorsOf(chief)
  /**
   * Submits the plan for approval.
   * @returns The approval request's path.
   */
  const propose = () => postAndAssertAccepted(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  return {...office, agency, auditors, road, well, plan, propose}
}
