// A link (Service Link) is one letter that sends a matter on to one agency, with all that follows from it.
import type {Translate} from '#core'
import {readJson} from '#lib'
import type {Day} from '#thai'
import {deskPath, type MatterState, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import type {LinkState, LinkTable} from './tables.ts'

export const linkSubject = 'Link'
export const entrySubject = 'LinkEntry'
/** Of the files that go with a letter, by the id of its link. */
export const enclosureSubject = 'LinkEnclosure'
/** Its kind among the papers for decision. */
export const linkMatter = 'service-link'
/** Who may sign it, in the order in which they are asked. */
export const signingOffices = ['head-of-office', 'deputy-governor', 'governor'] as const

export const linksPath = `${deskPath}/links`
export const linkPath = (id: string): string => `${linksPath}/${id}`
export const linkEntryPath = (linkId: string, id: string): string => `${linkPath(linkId)}/entries/${id}`
export const newLinkPath = (matterId: string): string => `${matterPath(matterId)}/links/new`

const draftStates: readonly LinkState[] = ['proposed', 'returned']
export const liveStates: readonly LinkState[] = [...draftStates, 'sent', 'answered', 'not-ours']
/** The next step is the centre's. */
export const centreStates: readonly LinkState[] = ['returned', 'answered', 'not-ours']

export const isDraft = ({state}: Pick<LinkTable, 'state'>): boolean => draftStates.includes(state)
export const isLive = ({state}: Pick<LinkTable, 'state'>): boolean => liveStates.includes(state)
export const isWithAgency = ({state}: Pick<LinkTable, 'state'>): boolean => state === 'sent' || state === 'answered'

/** Its letter was not written here: the matter came with the opening balance. */
export const isEarlierLetter = ({sentOn, signature}: LinkTable): boolean => sentOn !== null && signature === null
export const isOverdue = ({state, dueOn}: Pick<LinkTable, 'state' | 'dueOn'>, today: Day): boolean =>
  state === 'sent' && dueOn !== null && dueOn < today

/** A matter is sent on once it has been sorted. */
export const isSendable = ({state}: Pick<MatterTable, 'state'>): boolean =>
  ['ours', 'sent', 'answered', 'checked'].includes(state)

type Body = Pick<LinkTable, 'agencyId' | 'agencyName'>
export const isSameBody = (one: Body, other: Body): boolean =>
  one.agencyId === other.agencyId && (one.agencyId !== null || one.agencyName === other.agencyName)

export const mayBeNamed = ({petitionerKind}: Pick<MatterTable, 'petitionerKind'>): boolean =>
  petitionerKind !== 'secret' && petitionerKind !== 'unnamed'

/** Consent that was taken back since, or a wish for secrecy, counts at once. */
export const namesInformant = ({informant}: Pick<LinkTable, 'informant'>, origin: MatterTable): boolean =>
  mayBeNamed(origin) && (informant === 'needed' || (informant === 'agreed' && origin.mayShare === 1))

/** What its links, the oldest first, make of an open matter. An agency that gave it back never had it. */
export function standingOf(all: readonly LinkTable[]): {state: MatterState; agencyId: string | null} {
  const links = all.filter(({past}) => past === 0)
  const some = (state: LinkState) => links.some((link) => link.state === state)
  const holder =
    links.findLast(isWithAgency) ??
    all.findLast(({state}) => state === 'checked') ??
    all.findLast(({state, sentOn, reportedOn}) => state === 'ended' && sentOn !== null && reportedOn === null)
  const agencyId = holder?.agencyId ?? null
  if (some('answered')) return {state: 'answered', agencyId}
  if (some('sent')) return {state: 'sent', agencyId}
  return {state: some('checked') && !links.some(isLive) ? 'checked' : 'ours', agencyId}
}

/** Whether the signer sent a draft back. `ending` is the state of its last approval request, if it has one. */
export const wasSentBack = (ending: string | undefined): boolean => ending === 'returned' || ending === 'rejected'

export function linkBadge(
  link: Pick<LinkTable, 'state' | 'dueOn' | 'receivedOn'>,
  today: Day,
  t: Translate,
  ending: string | undefined,
) {
  const {state, receivedOn} = link
  if (state === 'returned' && wasSentBack(ending)) return {tone: 'attention', label: t('link.sentBack')}
  if (isOverdue(link, today)) return {tone: 'danger', label: t('link.overdue')}
  if (state === 'sent') return {tone: 'info', label: t(receivedOn ? 'link.atWork' : 'link.unconfirmed')}
  const tone = state === 'checked' ? 'good' : isLive(link) ? 'attention' : 'neutral'
  return {tone, label: t(`link.state.${state}`)}
}

/** The ids of each enclosed file's original and of its copy. */
export const enclosedIn = ({enclosedFiles}: LinkTable) => Object.entries<string>(readJson(enclosedFiles ?? '{}'))

/** The officer's text, which the archived letter lacks, by the names of its passages. */
export const letterFill = ({title, what, spot, enclosures}: LinkTable) => ({
  title,
  what,
  spot: spot ?? '',
  enclosures: enclosures ?? '',
})
