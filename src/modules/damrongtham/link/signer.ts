// Chooses who signs a letter: the Chief of the Provincial Office, a deputy governor or the governor, in that order,
// skipping anyone whom the matter concerns.
import type {Reader} from '#core'
import {findOpenDecision, listDecisionSteps} from '#services/approvals'
import type {Day} from '#thai'
import {listMatterAccessExclusions, listMatterRoleHolders} from '../concern/concern.store.ts'
import {filterUnbarredHolders, isRoleHolderBarredBy} from '../concern/concern.ts'
import {referralSignerPositions, referralSubject} from './link.ts'

/**
 * Chooses the position that signs a matter's letters, skipping signers who are themselves involved in the matter. Also
 * returns who is involved. The chosen position, `office`, is null if every possible signer is involved.
 */
export async function resolveMatterSigner(db: Reader, matterId: string, day: Day) {
  const bars = await listMatterAccessExclusions(db, matterId)
  const holders = bars.length > 0 ? await listMatterRoleHolders(db, day) : []
  const free = filterUnbarredHolders(holders, bars)
  const isConcerned = (office: string) =>
    bars.some(({post}) => post === office) ||
    (holders.some(({role}) => role === office) && !free.some(({role}) => role === office))
  // A province may have no deputy governor, so choose that signer only if a user has the role and is not excluded from
  // this petition. The other positions can be chosen even when vacant, because someone may be acting in them.
  const isAvailable = (office: string) => office !== 'deputy-governor' || free.some(({role}) => role === office)
  const office = referralSignerPositions.find((each) => !isConcerned(each) && isAvailable(each)) ?? null
  const heads = holders.filter(({role}) => role === 'unit-head')
  return {
    office,
    isSecret: bars.length > 0,
    /**
     * Whether the matter concerns the governor. If so, no one signs in the governor's name or is told to report to the
     * governor.
     */
    concernsGovernor: isConcerned('governor'),
    /** Whether the matter concerns the head of this agency, to whom a letter would be addressed. */
    concernsHeadOf: (agencyId: string | null) =>
      agencyId !== null &&
      bars.some(
        (bar) =>
          bar.agencyId === agencyId ||
          heads.some((head) => head.scopeId === agencyId && isRoleHolderBarredBy(bar, head)),
      ),
  }
}

/** Finds a referral's open approval request, with the position that must sign it. */
export async function findPendingReferralApproval(db: Reader, linkId: string) {
  const approvalRequest = await findOpenDecision(db, referralSubject, linkId)
  return approvalRequest && {...approvalRequest, office: (await listDecisionSteps(db, approvalRequest.id))[0]?.office}
}

export type PendingReferralApproval = Awaited<ReturnType<typeof findPendingReferralApproval>>
