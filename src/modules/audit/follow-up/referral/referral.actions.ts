import type {Tx} from '#core'
import {notFound} from '#lib'
import {engagements} from '../../fieldwork/engagement/engagement.store.ts'
import {referrals} from './referral.store.ts'
import type {Referral} from './referral.ts'

type ReferralInput = Pick<Referral, 'kind' | 'particulars' | 'arisesOn' | 'settledOn' | 'letter'>

/**
 * Locks an engagement in order to record a matter that must be referred to the governor, such as obstruction of the
 * audit. Closed and cancelled engagements are accepted, because such matters must still be reported.
 */
async function lockEngagement(tx: Tx, id: string) {
  const engagement = await engagements.lockForUpdate(tx, id, 'lead', null)
  if (engagement.destroyedOn) throw notFound()
  return engagement
}

export async function addReferral(tx: Tx, engagementId: string, input: ReferralInput): Promise<string> {
  const {unitId} = await lockEngagement(tx, engagementId)
  return referrals.add(tx, {...input, engagementId, unitId})
}

export const referralCorrection = referrals.correction({parent: lockEngagement, verb: 'changed'})

export const referralWithdrawal = referrals.withdrawal({parent: lockEngagement, version: 'none'})
