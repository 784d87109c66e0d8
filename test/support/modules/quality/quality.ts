import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {grantRecordScopedRole} from '#services/accounts'
import {consoleCaller} from '../../console.ts'
import {setUpAuditOffice} from '../audit/audit-office.ts'
import {idFromPath, postAndAssertAccepted} from '../audit/audit-plans.ts'

export const externalAssessmentsUrl = '/audit/quality/external-assessments'

/** The form of an external assessment; `more` replaces single values. */
export const externalAssessmentInput = (more: Record<string, string> = {}) => ({
  kind: 'peer',
  form: 'full',
  year: '2570',
  dueOn: '30/9/2570',
  ...more,
})

/**
 * Sets up a started peer assessment by another province, with an assessor whose account can open only this assessment.
 */
export async function setUpStartedPeerAssessment(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await setUpAuditOffice(t, options)
  const {chief, deps, staff, unit} = office
  const assessment = await postAndAssertAccepted(t, chief, externalAssessmentsUrl, externalAssessmentInput())
  await postAndAssertAccepted(t, chief, `${assessment}/start`)
  const assessor = await staff(null, 'ผู้ประเมินจากนครพนม')
  const grant = {role: 'external-assessor', scopeKind: 'quality-assessment', scopeId: idFromPath(assessment)} as const
  await transact(deps, await consoleCaller(deps), (tx) =>
    grantRecordScopedRole(tx, assessor.accountId, {...grant, fromDay: '2026-10-01', toDay: null, reason: null}, unit),
  )
  return {...office, assessment, assessor}
}
