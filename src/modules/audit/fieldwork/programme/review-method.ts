// Decides who may review audit work: another auditor of the unit, an outside peer, or the preparer in a self-check
// ('second-look').
import type {Message} from '#lib'
import {addDays, type Day} from '#thai'
import type {SignOffMethod} from '../engagement/tables.ts'

export type ReviewMethod = Exclude<SignOffMethod, 'own' | 'paper'>

/** A user who can sign: the account, and the official linked to it, if any. */
export type Signer = {accountId: string; officialId: string | null}

export type ReviewParams = {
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
  /** How many auditors are missing from `auditors` because their objectivity is impaired. */
  barred?: number
  /** How many auditors are missing from `auditors` because they have no account with an auditor's role. */
  withoutAccount?: number
}

/** Whether a review method is available. `reason` explains who can review by this method, or why no one can. */
export type MethodStatus = {way: ReviewMethod; open: boolean; reason: Message}

/**
 * Lists every review method, with whether it is available and why. A self-check is available only if all auditors in
 * service helped to prepare the work (as in a one-auditor unit) and there is no peer. A review is therefore always
 * possible, if necessary by waiting or appointing a peer.
 */
export function reviewMethods(params: ReviewParams): MethodStatus[] {
  if (params.preparedOn === null) return methods.map((method) => closed(method, 'notPrepared'))
  return [colleague(params), peer(params), secondLook(params, params.preparedOn)]
}

const methods: readonly ReviewMethod[] = ['colleague', 'peer', 'second-look']

function colleague(params: ReviewParams): MethodStatus {
  const count = colleagues(params).length
  if (count > 0) return opened('colleague', 'colleague', {count})
  if (params.withoutAccount) return closed('colleague', 'withoutAccount', {count: params.withoutAccount})
  if (params.barred) return closed('colleague', 'barred', {count: params.barred})
  return closed('colleague', params.auditors.length > 1 ? 'allPrepared' : 'singleAuditor')
}

function peer(params: ReviewParams): MethodStatus {
  const count = outsiders(params).length
  return count > 0 ? opened('peer', 'peer', {count}) : closed('peer', 'noPeer')
}

function secondLook(params: ReviewParams, preparedOn: Day): MethodStatus {
  const method = 'second-look'
  if (colleagues(params).length > 0) return closed(method, 'colleagueThere')
  if (outsiders(params).length > 0) return closed(method, 'peerThere')
  const from = addDays(preparedOn, params.secondLookDays)
  const values = {day: from, days: params.secondLookDays}
  return params.today < from ? closed(method, 'tooEarly', values) : opened(method, 'secondLook', values)
}

/** Returns the review method available to this account, or null if there is none. */
export function reviewMethodOf(params: ReviewParams, accountId: string | null): ReviewMethod | null {
  const open = (method: ReviewMethod) => reviewMethods(params).some((found) => found.way === method && found.open)
  const among = (some: readonly {accountId: string}[]) => some.some((each) => each.accountId === accountId)
  if (among(colleagues(params)) && open('colleague')) return 'colleague'
  if (among(outsiders(params)) && open('peer')) return 'peer'
  return among(params.auditors) && open('second-look') ? 'second-look' : null
}

/**
 * Whether the account is eligible to review: an auditor of the unit or a peer reviewer who did not help to prepare the
 * work.
 */
export const isReviewer = (params: ReviewParams, accountId: string | null): boolean =>
  [...colleagues(params), ...outsiders(params)].some((each) => each.accountId === accountId)

const colleagues = ({auditors, preparerIds}: ReviewParams): Signer[] =>
  auditors.filter(
    ({accountId, officialId}) =>
      !preparerIds.includes(accountId) && (officialId === null || !preparerIds.includes(officialId)),
  )

const outsiders = ({peers, auditors, preparerIds}: ReviewParams) =>
  peers.filter(
    ({accountId}) => !preparerIds.includes(accountId) && !auditors.some((each) => each.accountId === accountId),
  )

const opened = (method: ReviewMethod, key: string, values: Message['values'] = {}): MethodStatus => ({
  way: method,
  open: true,
  reason: {key: `reviewWay.open.${key}`, values},
})

const closed = (method: ReviewMethod, key: string, values: Message['values'] = {}): MethodStatus => ({
  way: method,
  open: false,
  reason: {key: `reviewWay.closed.${key}`, values},
})
