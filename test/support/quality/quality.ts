import type {ExecutionContext} from 'ava'
import {transact} from '#core'
import {grantOverRecord} from '#services/accounts'
import {auditOffice} from '../audit/audit-office.ts'
import {idIn, send} from '../audit/audit-plans.ts'
import {consoleCaller} from '../console.ts'

export const externals = '/audit/quality/external-assessments'

/** The form of an external assessment; `more` replaces single values. */
export const external = (more: Record<string, string> = {}) => ({
  kind: 'peer',
  form: 'full',
  year: '2570',
  dueOn: '30/9/2570',
  ...more,
})

/**
 * Sets up a started peer assessment by another province, with an assessor whose account can open only this assessment.
 */
export async function assessed(t: ExecutionContext, options: {today?: string} = {}) {
  const office = await auditOffice(t, options)
  const {chief, deps, staff, unit} = office
  const assessment = await send(t, chief, externals, external())
  await send(t, chief, `${assessment}/start`)
  const assessor = await staff(null, 'ผู้ประเมินจากนครพนม')
  const grant = {role: 'external-assessor', scopeKind: 'quality-assessment', scopeId: idIn(assessment)} as const
  await transact(deps, await consoleCaller(deps), (tx) =>
    grantOverRecord(tx, assessor.accountId, {...grant, fromDay: '2026-10-01', toDay: null, reason: null}, unit),
  )
  return {...office, assessment, assessor}
}
