// Who may review work: another auditor of the unit, a peer from outside, or the preparer himself in a second look.
import type {Message} from '#lib'
import {addDays, type Day} from '#thai'
import type {SignOffMethod} from '../engagement/tables.ts'

export type ReviewMethod = Exclude<SignOffMethod, 'own' | 'paper'>

/** Somebody who can sign: his account, and the official it belongs to, if any. */
export type Signer = {accountId: string; officialId: string | null}

export type ReviewParams = {
  /** The unit's auditors who are in service on the day and can sign. */
  auditors: readonly Signer[]
  /** The accounts or officials (or both) of everybody who helped to prepare it. */
  preparerIds: readonly string[]
  /** The peer reviewers of this engagement on the day. */
  peers: readonly {accountId: string}[]
  /** The day the preparer signed it. Null if he has not. */
  preparedOn: Day | null
  today: Day
  /** How many days must pass before a second look at one's own work. Set by the office. */
  secondLookDays: number
  /** How many auditors are missing from `auditors` because their objectivity is impaired. */
  barred?: number
  /** How many are missing because they have no account with the role. */
  withoutAccount?: number
}

/** `reason`: who can review if the way is open, otherwise why it is not. */
export type MethodStatus = {way: ReviewMethod; open: boolean; reason: Message}

/**
 * All ways, open or not, with the reason. A second look is open only if all auditors in service helped to prepare the
 * work (as with a single auditor) and there is no peer. So there is always a way forward, even if it is to wait or to
 * ask a peer.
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

/** The way that is open to this person, or null. */
export function reviewMethodOf(params: ReviewParams, accountId: string | null): ReviewMethod | null {
  const open = (method: ReviewMethod) => reviewMethods(params).some((found) => found.way === method && found.open)
  const among = (some: readonly {accountId: string}[]) => some.some((each) => each.accountId === accountId)
  if (among(colleagues(params)) && open('colleague')) return 'colleague'
  if (among(outsiders(params)) && open('peer')) return 'peer'
  return among(params.auditors) && open('second-look') ? 'second-look' : null
}

/**
 * Whether this person can be a reviewer at all: he did not help to prepare the work, and is an auditor of the unit or a
 * peer.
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
