// A gift received by an official or their family. The official reports it, the governor rules on it, and it is then
// returned, handed over to the state, or kept as customary.
import type {Actor, DefineAbilities} from '#core'
import {readJson} from '#lib'
import {isSingleRecordRole} from '#services/accounts'
import {approvalSubmitterPermissions} from '#services/approvals'
import type {GiftTable} from './tables.ts'

export const giftSubject = 'Gift'
/** The key that identifies the gift report in the editor for document wording. */
export const giftReportWordingKey = 'gift-report'
export const giftsPath = '/integrity/gifts'
export const giftFromPaperPath = (officialId: string): string => `${giftsPath}/officials/${officialId}/from-paper`
export const giftPath = (id: string): string => `${giftsPath}/${id}`

export const giftPolicySubject = 'GiftPolicy'
export const giftPolicyDocumentType = 'gift-policy'
export const giftPoliciesPath = '/integrity/gift-policies'
export const noGiftPolicyPath = (id: string): string => `${giftPoliciesPath}/${id}`
export const giftPolicyTones = {draft: 'attention', proposed: 'info', declared: 'good'}

export const giverTypes = ['connected', 'colleague', 'relative', 'other'] as const
export const giftOutcomes = ['returned', 'handed-over', 'kept'] as const
/** The types of benefit that count as a gift (CI-01). */
export const giftItemKinds = [
  'goods',
  'money',
  'discount',
  'entertainment',
  'travel',
  'training',
  'service',
  'digital',
] as const

/** The details that an official must give when reporting a gift (legal requirement GF-03). */
export const requiredGiftReportDetails = ['receiver', 'giver', 'date', 'gift', 'value', 'reason'] as const

export const listMissingGiftReportDetails = ({itemsMissing}: Pick<GiftTable, 'itemsMissing'>): string[] =>
  readJson(itemsMissing ?? '[]')

export const isGiftReportIncomplete = ({itemsMissing, completedOn}: GiftTable): boolean =>
  itemsMissing !== null && completedOn === null

/** One item of a gift. `value` is an estimate in satang. */
export type GiftItem = {what: string; kind: (typeof giftItemKinds)[number]; value: number}

export const parseGiftItems = ({items}: Pick<GiftTable, 'items'>): GiftItem[] => readJson<GiftItem[]>(items)

export const giftName = (gift: Pick<GiftTable, 'items'>): string => {
  const [first, ...others] = parseGiftItems(gift)
  return `${first?.what}${others.length > 0 ? ' ฯลฯ' : ''}`
}

/**
 * Returns the date from which the time limit for reporting runs. For a gift to a family member, that is when the
 * official learned of it (GF-03).
 */
export const giftReportingStartDate = ({knownOn, receivedOn}: Pick<GiftTable, 'knownOn' | 'receivedOn'>) =>
  knownOn ?? receivedOn

/**
 * Whether an account belongs to an official. Assessors, committee members and administrators may be outsiders, so those
 * roles alone do not count.
 */
const isOfficial = ({officialId, grants}: Actor): boolean =>
  officialId !== null || grants.some(({role}) => role !== 'administrator' && !isSingleRecordRole(role))

/**
 * The permissions on gift reports and policies. A report is visible to its reporter, HR, and the governor or acting
 * governor. Someone with only delegated authority from the governor cannot see it. HR enters rulings that were signed
 * on paper. No one may make or enter a ruling on their own gift.
 */
export const giftAbilities: DefineAbilities = ({actor, allow, forbid, provinces, mandates}) => {
  if (actor.kind !== 'account' || !isOfficial(actor)) return
  const {accountId, officialId} = actor
  const own = {$or: [{accountId}, ...(officialId ? [{officialId}] : [])]}
  const ofHr = {unitId: {$in: provinces('hr-head', 'hr-officer')}}
  const acting = mandates().flatMap(({mandate: {office, kind, matters}, provinces}) =>
    office === 'governor' && kind !== 'delegated' && matters === null ? provinces : [],
  )
  allow(['read', 'report', 'settle'], giftSubject, own)
  allow(['read', 'record', 'settle'], giftSubject, ofHr)
  allow(['read', 'decide'], giftSubject, {unitId: {$in: [...provinces('governor'), ...acting]}, ofGovernor: 0})
  forbid(['decide', 'record'], giftSubject, own)

  allow('read', giftPolicySubject, {state: 'declared'})
  allow(['read', 'inspect', 'propose'], giftPolicySubject, ofHr)
  allow(approvalSubmitterPermissions, 'Decision', {...ofHr, matter: giftPolicyDocumentType})
  allow(['read', 'inspect'], giftPolicySubject, {
    unitId: {$in: [...provinces('governor', 'head-of-office'), ...acting]},
  })
}
