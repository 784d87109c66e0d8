import type {DefineAbilities} from '#core'
import {approvalSubmitterPermissions} from '#services/approvals'
import {excludeFormerUnitRecords, getServingOfficialId} from './actor-links.store.ts'
import {agreementDocumentType} from './agreement/agreement.ts'
import {appraisalRoundApprovalKindName} from './round/round.ts'

declare module '#core' {
  interface Permissions {
    Agreement: 'read' | 'draft' | 'propose' | 'report' | 'reopen' | 'verify' | 'offer'
    Indicator: 'read' | 'report'
    AppraisalRound: 'read' | 'edit' | 'remind'
    Appraisal:
      | 'read'
      | 'edit'
      | 'witness'
      | 'transcribe'
      | 'review'
      | 'develop'
      | 'acknowledge'
      | 'grieve'
      | 'follow'
      | 'calibrate'
    AppraisalGrievance: 'read' | 'edit' | 'withdraw'
    UnitAssessor: 'read' | 'edit'
    /** `inspect` adds the history from before the result was passed on. */
    AppraisalResult: 'read' | 'inspect'
    AppraisalShare: 'read' | 'transcribe' | 'assess' | 'self-assess'
    AppraisalScreening: 'read' | 'opine' | 'edit'
  }
}

/** The permission condition for the agreements of offices, which more people may see than individual agreements. */
const officeLevelCondition = {level: {$in: ['province', 'agency', 'group']}}

/**
 * Defines the permissions on performance agreements. HR manages the agreements of the offices in its scope. The head of
 * an office signs that office's agreement, and countersigns the agreements of its staff. An agency's clerk reports the
 * agency's progress, and officials report on their own indicators. The governor and deputy governors can read the
 * agreements of offices but not of individuals. Everyone has access to their own agreement. Draft results are visible
 * only to users who may report them, and no one verifies their own report.
 */
export const abilities: DefineAbilities = ({actor, allow, forbid, has, tied, units}) => {
  if (actor.kind !== 'account') return
  const hrRoles = ['hr-head', 'hr-officer'] as const
  if (has(...hrRoles)) {
    const inOwnUnits = {unitId: {$in: units(...hrRoles)}}
    allow(['read', 'draft', 'propose', 'report', 'reopen', 'verify'], 'Agreement', inOwnUnits)
    allow(approvalSubmitterPermissions, 'Decision', {...inOwnUnits, matter: appraisalRoundApprovalKindName})
    // An office's agreement may be put before a committee, but an individual's agreement may not.
    allow('offer', 'Agreement', {...inOwnUnits, ...officeLevelCondition})
    // HR records what agency heads signed on paper. The governor's front office records the governor's signatures.
    const ofHeads = {office: {$in: ['unit-head', 'head-of-office']}, matter: agreementDocumentType}
    allow(['follow', 'record'], 'DecisionStep', {...ofHeads, ...inOwnUnits})
  }
  const heads = ['unit-head', 'head-of-office'] as const
  if (has(...heads)) {
    const headed = {unitId: {$in: units(...heads)}}
    allow('read', 'Agreement', headed)
    allow(['draft', 'propose', 'report'], 'Agreement', {...headed, ...officeLevelCondition})
  }
  if (has('agency-hr-clerk'))
    allow(['read', 'report'], 'Agreement', {unitId: {$in: units('agency-hr-clerk')}, ...officeLevelCondition})
  const sending = {unitId: {$in: units(...hrRoles, ...heads, 'agency-hr-clerk')}}
  allow(['read', 'edit'], 'TableAnswer', {area: 'performance', ...sending})
  if (has(...hrRoles, ...heads, 'agency-hr-clerk') || actor.officialId !== null)
    allow('read', 'SentTable', {area: 'performance', accountId: actor.accountId, kind: 'agreement'})
  allow('read', 'SentTable', {area: 'performance', accountId: actor.accountId, unitId: {$in: units(...hrRoles)}})
  const rulers = ['governor', 'deputy-governor'] as const
  if (has(...rulers)) allow('read', 'Agreement', {unitId: {$in: units(...rulers)}, ...officeLevelCondition})
  if (actor.officialId === null) return
  if (!getServingOfficialId({actor, tied})) {
    allow('read', 'Agreement', {officialId: actor.officialId})
    return
  }
  allow(['read', 'draft', 'propose', 'report'], 'Agreement', {officialId: actor.officialId})
  if (has(...hrRoles)) forbid('verify', 'Agreement', {officialId: actor.officialId})
  allow(['read', 'report'], 'Indicator', {ownerOfficialId: actor.officialId, ...excludeFormerUnitRecords(tied)})
}
