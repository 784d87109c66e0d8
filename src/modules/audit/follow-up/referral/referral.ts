// What an engagement has to put before the governor apart from its report.
import type {Day} from '#thai'
import {engagementPath} from '../../fieldwork/engagement/engagement.ts'
import type {Recorded} from '../../paper-columns.ts'

declare module '#core' {
  interface Database {
    auditReferral: Referral
  }
}

export const referralKinds = ['obstruction', 'accepted-risk', 'expert'] as const

export type Referral = Recorded & {
  id: string
  engagementId: string
  unitId: string
  kind: (typeof referralKinds)[number]
  particulars: string
  /** When it was noted. For an expert, the first day of his work, which may lie ahead. */
  arisesOn: Day
  /** When it was reported to the governor. For an expert, when the governor approved his terms. */
  settledOn: Day | null
  letter: string | null
  version: number
}

export const referralsPath = (engagementId: string): string => `${engagementPath(engagementId)}/referrals`

/** An office's own rules see one referral of each kind: the oldest that is open on that day, or else the last. */
export function referralFacts(rows: readonly Referral[], day: Day) {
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
