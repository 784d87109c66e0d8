// Referrals are what an engagement puts before the governor apart from its report: an obstruction, an accepted risk, or
// the use of an expert.
import type {Day} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import type {AuditRecordMetadataColumns} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    auditReferral: Referral
  }
}

export const referralKinds = ['obstruction', 'accepted-risk', 'expert'] as const

export type Referral = AuditRecordMetadataColumns & {
  id: string
  engagementId: string
  unitId: string
  kind: (typeof referralKinds)[number]
  particulars: string
  /**
   * The date on which the auditors noted the issue that they refer to the governor: an obstruction of the audit or an
   * accepted risk. If the referral is about engaging an expert, the date on which the expert starts, which may be in
   * the future.
   */
  arisesOn: Day
  /**
   * The date on which the auditors reported the obstruction or accepted risk to the governor. If the referral is about
   * using an expert, it is the date on which the governor approved the expert's terms.
   */
  settledOn: Day | null
  letter: string | null
  version: number
}

export const referralsPath = (engagementId: string): string => `${engagementPath(engagementId)}/referrals`

/**
 * Gives office-defined compliance rules the dates of the issues that an audit referred to the governor, such as an
 * obstruction. These rules can check only one referral of each type. They get the oldest one still open on `day`, or
 * else the latest one.
 */
export function buildGovernorReferralRuleData(rows: readonly Referral[], day: Day) {
  const isOpen = ({settledOn}: Referral) => settledOn === null || settledOn > day
  const noted = (kind: Referral['kind']) => {
    const some = rows.filter((row) => row.kind === kind && row.arisesOn <= day)
    return some.find(isOpen) ?? some.at(-1)
  }
  const obstruction = noted('obstruction')
  const risk = noted('accepted-risk')
  const experts = rows.filter(({kind}) => kind === 'expert')
  const expert = experts.find((row) => isOpen(row) || (row.settledOn ?? '') > row.arisesOn) ?? experts.at(-1)
  return {
    obstructedOn: obstruction?.arisesOn ?? null,
    obstructionReportedOn: obstruction?.settledOn ?? null,
    riskAcceptedOn: risk?.arisesOn ?? null,
    riskTakenUpOn: risk?.settledOn ?? null,
    expertStartsOn: expert?.arisesOn ?? null,
    expertApprovedOn: expert?.settledOn ?? null,
  }
}
