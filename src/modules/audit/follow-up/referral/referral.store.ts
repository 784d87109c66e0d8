import {type Reader, withEvents} from '#core'
import type {Referral} from './referral.ts'

export const referrals = withEvents('auditReferral', {
  subject: 'Engagement',
  of: 'engagementId',
  event: 'audit.referral',
  as: {kind: 'referralKind'},
  known: ['kind'],
})

/** Lists the referrals of these engagements, oldest first. */
export const listEngagementReferrals = (db: Reader, engagementIds: readonly string[]): Promise<Referral[]> =>
  db
    .selectFrom('auditReferral')
    .selectAll()
    .where('engagementId', 'in', engagementIds)
    .orderBy('arisesOn')
    .orderBy('id')
    .execute()
