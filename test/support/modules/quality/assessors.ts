import type {ExecutionContext} from 'ava'
import {setUpAuditOffice, type TestPersonWithClient} from '../audit/audit-office.ts'
import {idFromPath, postAndAssertAccepted} from '../audit/audit-plans.ts'
import {insertTestEngagement} from '../compliance/rule-subjects.ts'
import {externalAssessmentInput, externalAssessmentsUrl} from './quality.ts'

export const assessorsUrl = '/audit/quality/assessors'

/** The form of an independent and qualified assessor; `more` replaces single values. */
export const assessorInput = (more: Record<string, string | string[]> = {}) => ({
  name: 'นางสาวพิมพ์ใจ รัตนากร',
  office: 'หน่วยตรวจสอบภายในจังหวัดนครพนม',
  post: 'หัวหน้าหน่วยตรวจสอบภายใน',
  qualifications: ['internal-audit', 'assessment-training'],
  experience: '',
  declaredOn: '5/1/2570',
  workedUntil: '',
  kin: '',
  assessedByUsOn: '',
  version: '0',
  ...more,
})

/** Builds the form fields that appoint an assessor to an assessment. `more` overrides single values. */
export const assessorAppointmentInput = (assessorId: string, more: Record<string, string> = {}) => ({
  assessorId,
  role: 'lead',
  reason: 'มีประสบการณ์ประเมินสามจังหวัด',
  accountName: '',
  fromDay: '15/1/2570',
  toDay: '30/6/2570',
  ...more,
})

export const engagementSampleInput = (more: Record<string, string> = {}) => ({
  fromDay: '1/10/2566',
  toDay: '15/1/2570',
  strata: 'kind',
  size: '3',
  seed: 'มุกดาหาร 2570',
  reason: '',
  version: '0',
  ...more,
})

const kinds = ['compliance', 'compliance', 'compliance', 'compliance', 'financial', 'financial', 'performance'] as const

/**
 * Sets up an audit unit that has seven completed engagements and is undergoing a quality assessment by another
 * province's auditors.
 */
export async function setUpUnitUnderAssessment(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpAuditOffice(t, options)
  const {deps, unit, id, chief, staff} = office
  const agencyId = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const {provinceId} = await deps.db
    .selectFrom('unit')
    .select('provinceId')
    .where('id', '=', unit)
    .executeTakeFirstOrThrow()
  const place = {unitId: unit, provinceId, agencyId}
  const done = {state: 'follow-up', reportSubmittedOn: '2026-02-01', reportDecidedOn: '2026-02-10'} as const
  const engagements: string[] = []
  for (const [at, kind] of kinds.entries())
    engagements.push(
      await insertTestEngagement(deps, place, {...done, kind, title: `งานที่ ${at + 1}`, fiscalYear: 2569}),
    )
  const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput())
  const register = async (more: Record<string, string | string[]> = {}) =>
    idFromPath(await postAndAssertAccepted(t, chief, assessorsUrl, assessorInput(more)))
  const accountNameOf = async ({accountId}: Pick<TestPersonWithClient, 'accountId'>) =>
    (await deps.db.selectFrom('account').select('accountName').where('id', '=', accountId).executeTakeFirstOrThrow())
      .accountName
  const choose = async (assessorId: string, more: Record<string, string> = {}) =>
    chief.client.post(`${assessment}/assessors`, assessorAppointmentInput(assessorId, more))
  return {...office, place, engagements, assessment, register, choose, accountNameOf, agencyId, staff}
}

/**
 * Sets up the unit of `setUpUnitUnderAssessment` with an appointed assessor who has an account, and a sample of three engagements.
 */
export async function setUpAssessmentWithAssessor(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpUnitUnderAssessment(t, options)
  const {chief, assessment, staff, register, choose, accountNameOf} = office
  const outsider = await staff(null, 'นางสาวพิมพ์ใจ รัตนากร')
  const sent = await choose(await register(), {accountName: await accountNameOf(outsider)})
  t.is(sent.status, 303, sent.text)
  await postAndAssertAccepted(t, chief, `${assessment}/sample`, engagementSampleInput())
  const {items} = (await chief.client.getJson(`${assessment}/sample`)).json()
  const sampled: string[] = items.map(({id}: {id: string}) => id)
  return {...office, outsider, sampled, others: office.engagements.filter((id) => !sampled.includes(id))}
}
