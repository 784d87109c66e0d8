// Decides who may review audit work: another auditor of the unit, an outside peer, or the preparer in a self-check
// ('second-look').
import type {Message} from '#lib'
import {addDays, type Day} from '#thai'
import type {SignOffMethod} from '../engagement/tables.ts'

export type ReviewMethod = Exclude<SignOffMethod, 'own' | 'paper'>

/** A user who can sign: the account, and the official linked to it, if any. */
export type Signer = {accountId: string; officialId: string | null}

export type ReviewerEligibilityParams = {
  /** The unit's auditors who are in service on the day and can sign. */
  auditors: readonly Signer[]
  /** The account ids and official ids of everyone who helped to prepare the work. */
  preparerIds: readonly string[]
  /** The peer reviewers of this engagement on the day. */
  peers: readonly {accountId: string}[]
  /** The date on which the preparer signed the work, or null if it is unsigned. */
  preparedOn: Day | null
  today: Day
  /** The number of days that a preparer must wait before a self-check. The office sets it. */
  secondLookDays: number
  /**
   * The number of auditors who were excluded from `auditors`, and so cannot review, because their objectivity is
   * impaired.
   */
  barred?: number
  /** How many auditors are missing from `auditors` because they have no account with an auditor's role. */
  withoutAccount?: number
}

/** Whether a review method is available. `reason` explains who can review by this method, or why no one can. */
export type ReviewMethodStatus = {way: ReviewMethod; open: boolean; reason: Message}

/**
 * Lists every review method, with whether it is available and why. A self-check is available only if all auditors in
 * service helped to prepare the work (as in a one-auditor unit) and there is no peer. A review is therefore always
 * possible, if necessary by waiting or appointing a peer.
 */
export function listReviewMethodStatuses(params: ReviewerEligibilityParams): ReviewMethodStatus[] {
  if (params.preparedOn === null) return methods.map((method) => unavailableMethod(method, 'notPrepared'))
  return [colleagueReviewStatus(params), peerReviewStatus(params), selfCheckStatus(params, params.preparedOn)]
}

const methods: readonly ReviewMethod[] = ['colleague', 'peer', 'second-look']

function colleagueReviewStatus(params: ReviewerEligibilityParams): ReviewMethodStatus {
  const count = eligibleColleagues(params).length
  if (count > 0) return availableMethod('colleague', 'colleague', {count})
  if (params.withoutAccount) return unavailableMethod('colleague', 'withoutAccount', {count: params.withoutAccount})
  if (params.barred) return unavailableMethod('colleague', 'barred', {count: params.barred})
  return unavailableMethod('colleague', params.auditors.length > 1 ? 'allPrepared' : 'singleAuditor')
}

function peerReviewStatus(params: ReviewerEligibilityParams): ReviewMethodStatus {
  const count = eligiblePeers(params).length
  return count > 0 ? availableMethod('peer', 'peer', {count}) : unavailableMethod('peer', 'noPeer')
}

function selfCheckStatus(params: ReviewerEligibilityParams, preparedOn: Day): ReviewMethodStatus {
  const method = 'second-look'
  if (eligibleColleagues(params).length > 0) return unavailableMethod(method, 'colleagueThere')
  if (eligiblePeers(params).length > 0) return unavailableMethod(method, 'peerThere')
  const from = addDays(preparedOn, params.secondLookDays)
  const values = {day: from, days: params.secondLookDays}
  return params.today < from
    ? unavailableMethod(method, 'tooEarly', values)
    : availableMethod(method, 'secondLook', values)
}

/** Returns the review method available to this account, or null if there is none. */
export function findAvailableReviewMethod(
  params: ReviewerEligibilityParams,
  accountId: string | null,
): ReviewMethod | null {
  const open = (method: ReviewMethod) =>
    listReviewMethodStatuses(params).some((found) => found.way === method && found.open)
  const among = (some: readonly {accountId: string}[]) => some.some((each) => each.accountId === accountId)
  if (among(eligibleColleagues(params)) && open('colleague')) return 'colleague'
  if (among(eligiblePeers(params)) && open('peer')) return 'peer'
  return among(params.auditors) && open('second-look') ? 'second-look' : null
}

/**
 * Whether the account is eligible to review: an auditor of the unit or a peer reviewer who did not help to prepare the
 * work.
 */
export const isReviewer = (params: ReviewerEligibilityParams, accountId: string | null): boolean =>
  [...eligibleColleagues(params), ...eligiblePeers(params)].some((each) => each.accountId === accountId)

const eligibleColleagues = ({auditors, preparerIds}: ReviewerEligibilityParams): Signer[] =>
  auditors.filter(
    ({accountId, officialId}) =>
      !preparerIds.includes(accountId) && (officialId === null || !preparerIds.includes(officialId)),
  )

const eligiblePeers = ({peers, auditors, preparerIds}: ReviewerEligibilityParams) =>
  peers.filter(
    ({accountId}) => !preparerIds.includes(accountId) && !auditors.some((each) => each.accountId === accountId),
  )

const availableMethod = (method: ReviewMethod, key: string, values: Message['values'] = {}): ReviewMethodStatus => ({
  way: method,
  open: true,
  reason: {key: `reviewWay.open.${key}`, values},
})

const unavailableMethod = (method: ReviewMethod, key: string, values: Message['values'] = {}): ReviewMethodStatus => ({
  way: method,
  open: false,
  reason: {key: `reviewWay.closed.${key}`, values},
})
