import type {DefineAbilities, Mandate} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'
import {assessmentSubject, controlApprovalTypes, reportSubject, reviewSubject, riskPlanSubject} from './control.ts'

declare module '#core' {
  interface Permissions {
    ControlReport: 'read' | 'edit'
    RiskPlan: 'read' | 'edit'
    ControlAssessment: 'read' | 'return' | 'write' | 'submit' | 'transcribe'
    ControlReview: 'read' | 'write' | 'sign'
  }
}

const auditors = ['chief-auditor', 'auditor'] as const
const heads = ['unit-head', 'head-of-office'] as const

export const isActingHeadMandate = ({kind, office}: Mandate): boolean =>
  kind !== 'delegated' && heads.some((head) => head === office)

/**
 * The permissions of internal control. An agency writes and sees only its own assessment, and its head submits it. The
 * secretary maintains the province's report and risk plan, and enters what an agency sent by letter (`transcribe`).
 * Only auditors write the review, and they may not edit anything that they review, whatever other roles they have.
 */
export const abilities: DefineAbilities = ({allow, forbid, has, units, provinces, mandates}) => {
  const overseers = ['control-secretary', 'governor', 'deputy-governor', 'head-of-office', ...auditors] as const
  const overseen = {$in: provinces(...overseers)}
  allow('read', reportSubject, {unitId: overseen})
  allow('read', riskPlanSubject, {unitId: overseen})
  allow('read', assessmentSubject, {provinceId: overseen})
  allow('read', 'Decision', {
    unitId: {$in: provinces('control-secretary', ...auditors)},
    matter: {$in: Object.values(controlApprovalTypes)},
  })

  const ownProvinces = {$in: provinces('control-secretary')}
  allow('edit', reportSubject, {unitId: ownProvinces})
  allow('edit', riskPlanSubject, {unitId: ownProvinces})
  if (!has(...auditors))
    allow(approvalSubmitterPermissions, 'Decision', {
      unitId: ownProvinces,
      matter: {$in: Object.values(controlApprovalTypes)},
    })
  allow(['return', 'transcribe'], assessmentSubject, {provinceId: ownProvinces})

  const actedFor = mandates()
    .filter(({mandate}) => isActingHeadMandate(mandate))
    .flatMap((each) => each.units)
  allow(['read', 'write'], assessmentSubject, {unitId: {$in: units('control-contact')}})
  allow(['read', 'write', 'submit'], assessmentSubject, {unitId: {$in: [...units(...heads), ...actedFor]}})

  allow(['read', 'write'], reviewSubject, {unitId: {$in: provinces(...auditors)}})
  allow('sign', reviewSubject, {unitId: {$in: provinces('chief-auditor')}})
  if (!has(...auditors)) return
  forbid('edit', reportSubject)
  forbid('edit', riskPlanSubject)
  forbid(['write', 'submit', 'return', 'transcribe'], assessmentSubject)
}
