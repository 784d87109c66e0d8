// A link (Service Link) is a referral: one letter that forwards a matter to one agency, with the replies and reminders
// that follow.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {centreHomePath, type MatterState, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import type {ReferralState, ReferralTable} from './tables.ts'

export const referralSubject = 'Link'
export const referralEntrySubject = 'LinkEntry'
/** The subject under which a letter's enclosed files are stored. The subject ID is the referral's ID. */
export const referralEnclosureSubject = 'LinkEnclosure'
/** The document type of a referral letter in approval requests. */
export const referralDocumentType = 'service-link'
/** The positions that may sign a referral letter, in order of preference. */
export const referralSignerPositions = ['head-of-office', 'deputy-governor', 'governor'] as const

export const serviceLinksPath = `${centreHomePath}/links`
export const referralPath = (id: string): string => `${serviceLinksPath}/${id}`
export const referralEntryPath = (linkId: string, id: string): string => `${referralPath(linkId)}/entries/${id}`
export const newReferralPath = (matterId: string): string => `${matterPath(matterId)}/links/new`

const draftStates: readonly ReferralState[] = ['proposed', 'returned']
export const activeReferralStates: readonly ReferralState[] = [...draftStates, 'sent', 'answered', 'not-ours']
/** The referral states in which the centre must take the next step. */
export const referralStatesAwaitingCentre: readonly ReferralState[] = ['returned', 'answered', 'not-ours']

export const isDraftReferral = ({state}: Pick<ReferralTable, 'state'>): boolean => draftStates.includes(state)
export const isActiveReferral = ({state}: Pick<ReferralTable, 'state'>): boolean => activeReferralStates.includes(state)
export const isReferralSentOrAnswered = ({state}: Pick<ReferralTable, 'state'>): boolean =>
  state === 'sent' || state === 'answered'

/** Whether the referral was sent on paper before the office started using Mukda, and was imported with its matter. */
export const isImportedReferral = ({sentOn, signatureId}: ReferralTable): boolean =>
  sentOn !== null && signatureId === null

/** Finds the letter whose text a letter to a further agency starts with. `links` are ordered oldest first. */
export const findLastWrittenLetter = (links: readonly ReferralTable[]) =>
  links.findLast((link) => !isImportedReferral(link))

export const isReferralOverdue = ({state, dueOn}: Pick<ReferralTable, 'state' | 'dueOn'>, today: Day): boolean =>
  state === 'sent' && dueOn !== null && dueOn < today

/** Whether a matter can be referred to an agency. It must be open and already triaged. */
export const canReferMatter = ({state}: Pick<MatterTable, 'state'>): boolean =>
  ['ours', 'sent', 'answered', 'checked'].includes(state)

type Recipient = Pick<ReferralTable, 'agencyId' | 'agencyName'>
export const isSameRecipient = (one: Recipient, other: Recipient): boolean =>
  one.agencyId === other.agencyId && (one.agencyId !== null || one.agencyName === other.agencyName)

export const canDisclosePetitionerName = ({petitionerKind}: Pick<MatterTable, 'petitionerKind'>): boolean =>
  petitionerKind !== 'secret' && petitionerKind !== 'unnamed'

/**
 * Whether the letter discloses the informant. Withdrawn consent, or a later request for confidentiality, takes effect
 * immediately.
 */
export const disclosesInformant = ({informant}: Pick<ReferralTable, 'informant'>, origin: MatterTable): boolean =>
  canDisclosePetitionerName(origin) && (informant === 'needed' || (informant === 'agreed' && origin.mayShare === 1))

/**
 * Derives an open matter's state and responsible agency from its referrals, passed oldest first. An agency that
 * returned the referral never counts as responsible.
 */
export function deriveMatterState(all: readonly ReferralTable[]): {state: MatterState; agencyId: string | null} {
  const links = all.filter(({past}) => past === 0)
  const some = (state: ReferralState) => links.some((link) => link.state === state)
  const holder =
    links.findLast(isReferralSentOrAnswered) ??
    all.findLast(({state}) => state === 'checked') ??
    all.findLast(({state, sentOn, reportedOn}) => state === 'ended' && sentOn !== null && reportedOn === null)
  const agencyId = holder?.agencyId ?? null
  if (some('answered')) return {state: 'answered', agencyId}
  if (some('sent')) return {state: 'sent', agencyId}
  return {state: some('checked') && !links.some(isActiveReferral) ? 'checked' : 'ours', agencyId}
}

/** Whether the signer sent a draft back. `ending` is the state of its last approval request, if it has one. */
export const wasReturnedBySigner = (ending: string | undefined): boolean =>
  ending === 'returned' || ending === 'rejected'

/** The steps of a referral, as its badge words them. Each follows `link.` in a message key. */
export const referralProgressCodes = [
  ...['state.returned', 'sentBack', 'state.proposed', 'unconfirmed', 'atWork', 'overdue'],
  ...['state.answered', 'state.not-ours', 'state.checked', 'state.passed-on', 'state.ended'],
]

type ReferralStanding = Pick<ReferralTable, 'state' | 'dueOn' | 'receivedOn'>

export function getReferralProgress(link: ReferralStanding, today: Day, ending: string | undefined): string {
  const {state, receivedOn} = link
  if (state === 'returned' && wasReturnedBySigner(ending)) return 'sentBack'
  if (isReferralOverdue(link, today)) return 'overdue'
  if (state === 'sent') return receivedOn ? 'atWork' : 'unconfirmed'
  return `state.${state}`
}

export function referralBadge(link: ReferralStanding, today: Day, t: Translate, ending: string | undefined) {
  const label = t(`link.${getReferralProgress(link, today, ending)}`)
  if (link.state === 'sent') return {tone: isReferralOverdue(link, today) ? 'danger' : 'info', label}
  return {tone: link.state === 'checked' ? 'good' : isActiveReferral(link) ? 'attention' : 'neutral', label}
}

/** Lists a referral's enclosures as pairs of the original file's ID and its copy's ID. */
export const parseEnclosedFileIds = ({enclosedFiles}: ReferralTable) =>
  Object.entries<string>(readJson(enclosedFiles ?? '{}'))

/**
 * Returns the free text that an officer wrote for a referral letter, keyed by placeholder name. The archived letter
 * contains only the placeholders, which are replaced with these values for display.
 */
export const referralPlaceholderValues = ({title, what, spot, enclosures}: ReferralTable) => ({
  title,
  what,
  spot: spot ?? '',
  enclosures: enclosures ?? '',
})
