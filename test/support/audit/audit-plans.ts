import type {ExecutionContext} from 'ava'
import {auditOffice, type Staff} from './audit-office.ts'
import {scores, thing} from './auditables.ts'

export const read = async ({client}: Pick<Staff, 'client'>, path: string) => (await client.getJson(path)).json()

/** Sends a form that must be accepted. @returns where it leads */
export async function send(
  t: ExecutionContext,
  {client}: Pick<Staff, 'client'>,
  path: string,
  fields: Record<string, string | string[]> = {},
): Promise<string> {
  const sent = await client.post(path, fields)
  t.is(sent.status, 303, `${path}: ${problemsOf(sent.text)}`)
  return sent.location ?? ''
}

/** The problems that a refused form reports, without the rest of the page. */
export const problemsOf = (html: string): string =>
  [...html.matchAll(/<li><a href="#f-[^"]*">([^<]*)|<p class="notice-title">([^<]*)/g)]
    .map(([, problem, refused]) => problem ?? refused)
    .join('; ')

/** The id at the end of an address. */
export const idIn = (address: string): string => address.split('/').at(-1) ?? ''

const auditorsOf = async (who: Staff): Promise<string[]> =>
  (await read(who, '/audit/auditors')).items.map(({id}: {id: string}) => id)

/** The form of one item of a plan; `more` replaces single values. */
export const item = (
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

export const approval = {outcome: 'approve', words: '', returnTo: '', version: '1'}
export const takenNote = {...approval, outcome: 'note'}
export const ordered = {...approval, outcome: 'order'}
export const sendBack = {outcome: 'return', words: 'เพิ่มงานตรวจยานพาหนะ', returnTo: '0', version: '1'}

/** A unit with two high-risk things, whose assessment by two auditors is concluded, and with a plan begun. */
export async function planned(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await auditOffice(t, options)
  const {chief, auditor, id} = office
  const agency = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const road = await send(t, chief, '/audit/universe', thing(agency))
  const well = await send(t, auditor, '/audit/universe', thing(agency, {name: 'โครงการขุดบ่อบาดาล'}))
  for (const who of [chief, auditor]) for (const path of [road, well]) await send(t, who, `${path}/risk`, scores('3'))
  await send(t, chief, '/audit/risk/conclusion', {year: '2571', summary: 'สองเรื่องเสี่ยงสูง'})
  const plan = await send(t, auditor, '/audit/plans', {year: '2571'})
  const auditors = await auditorsOf(chief)
  /** Proposes the plan. @returns the address of its paper */
  const propose = () => send(t, chief, `${plan}/proposal`, {route: 'governor', note: ''})
  return {...office, agency, auditors, road, well, plan, propose}
}
