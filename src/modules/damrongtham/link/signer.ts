// Who signs a letter: the first of the Chief, a deputy and the governor whom its matter does not concern.
import type {Deps, Reader} from '#core'
import {letterSignature, nameLine, officeNames, openDecision, postOf, stepsOf} from '#services/approvals'
import type {Day} from '#thai'
import {barsOf, holdersOn} from '../concern/concern.store.ts'
import {stops, unbarred} from '../concern/concern.ts'
import {linkSubject, signingOffices} from './link.ts'

/** `office` is null where the matter concerns them all. */
export async function signingOf(db: Reader, matterId: string, day: Day) {
  const bars = await barsOf(db, matterId)
  const holders = bars.length > 0 ? await holdersOn(db, day) : []
  const free = unbarred(holders, bars)
  const isConcerned = (office: string) =>
    bars.some(({post}) => post === office) ||
    (holders.some(({role}) => role === office) && !free.some(({role}) => role === office))
  // a vacant Chief's post may have a stand-in; a province may have no deputy at all
  const isThere = (office: string) => office !== 'deputy-governor' || free.some(({role}) => role === office)
  const office = signingOffices.find((each) => !isConcerned(each) && isThere(each)) ?? null
  const heads = holders.filter(({role}) => role === 'unit-head')
  return {
    office,
    isSecret: bars.length > 0,
    /** Nobody signs in the name of a governor whom it concerns, and nobody is told to report to him. */
    concernsGovernor: isConcerned('governor'),
    /** A letter to an agency is addressed to its head. */
    concernsHeadOf: (agencyId: string | null) =>
      agencyId !== null &&
      bars.some(
        (bar) => bar.agencyId === agencyId || heads.some((head) => head.scopeId === agencyId && stops(bar, head)),
      ),
  }
}

type Letter = {unitId: string; day: Day; matter?: string}

/**
 * Returns the signature of a letter that passes through no approval request. Where the matter concerns somebody, only
 * the post is printed, because the one known holder of an office may be that person.
 */
export async function signatureInMatter(deps: Deps, db: Reader, matterId: string, letter: Letter) {
  const {office, isSecret} = await signingOf(db, matterId, letter.day)
  if (!isSecret) return letterSignature(deps, db, letter)
  const post = office ? postOf(office, await officeNames(deps, db, letter.unitId)) : `ตำแหน่ง ${'.'.repeat(40)}`
  return {signerName: null, signature: [nameLine(), post]}
}

/** The decision that waits for a signature, with the office at which it waits. */
export async function pendingApproval(db: Reader, linkId: string) {
  const approvalRequest = await openDecision(db, linkSubject, linkId)
  return approvalRequest && {...approvalRequest, office: (await stepsOf(db, approvalRequest.id))[0]?.office}
}

export type PendingApproval = Awaited<ReturnType<typeof pendingApproval>>
