// A matter (เรื่องร้องทุกข์) is a complaint, question or suggestion that someone brings to the Damrongtham centre.

import type {Translate} from '#core'
import type {Day} from '#thai'

export const matterSubject = 'Matter'
export const matterNoteSubject = 'MatterNote'

export const centreHomePath = '/damrongtham'
export const mattersPath = `${centreHomePath}/matters`
export const matterPath = (id: string): string => `${mattersPath}/${id}`

export const matterNumber = ({number, fiscalYear}: {number: number; fiscalYear: number}): string =>
  `${number}/${fiscalYear}`

/**
 * The fixed types of work that the centre does. Channels, topics and importance levels are configured by the office
 * instead.
 */
export const matterNatures = [
  'complaint',
  'consumer',
  'advice',
  'information',
  'referral',
  'one-stop',
  'policy',
  'relief',
  'suggestion',
] as const
export type MatterNature = (typeof matterNatures)[number]

/**
 * The types of petitioner. Only the centre may know the identity of a `secret` petitioner, and an `unnamed` petitioner
 * is anonymous.
 */
export const petitionerKinds = ['person', 'group', 'agency', 'secret', 'unnamed'] as const
export type PetitionerKind = (typeof petitionerKinds)[number]

export const replyChannels = ['phone', 'letter', 'page', 'in-person', 'none'] as const
export type ReplyChannel = (typeof replyChannels)[number]

/**
 * The states of an open matter. `ours`: the centre is working on it or has yet to refer it. `sent`: it is with an
 * agency. `answered`: the agency's answer awaits the centre's review. `checked`: the centre has yet to notify the
 * petitioner and close the matter.
 */
export const openMatterStates = ['new', 'ours', 'sent', 'answered', 'checked'] as const
export const matterStates = [...openMatterStates, 'closed', 'joined', 'handed-over'] as const
export type MatterState = (typeof matterStates)[number]

export const isMatterOpen = ({state}: {state: MatterState}): boolean => openMatterStates.some((open) => open === state)

type Days = {receivedOn: Day} & Record<'toldOn' | 'firstReceivedOn' | 'firstToldOn', Day | null>

/**
 * Returns the start of the time limit for answering the petitioner, and the date of the first notification. The limit
 * runs from the first receipt by any group of the office.
 */
export const getPetitionerResponseTimeline = (matter: Days) => ({
  from: matter.firstReceivedOn ?? matter.receivedOn,
  toldOn: matter.firstToldOn ?? matter.toldOn,
})

export const matterOutcomes = [
  'solved',
  'advised',
  'not-solved',
  'withdrawn',
  'in-court',
  'referred',
  'rejected',
] as const
/**
 * The outcome of a closed matter. A `mistaken` matter was entered in error, and is excluded from statistics and
 * compliance checks.
 */
export type MatterOutcome = (typeof matterOutcomes)[number] | 'mistaken'

export const matterStateBadge = (
  {state, outcome}: {state: MatterState; outcome: MatterOutcome | null},
  t: Translate,
) => ({
  tone: outcome === 'solved' ? 'good' : !isMatterOpen({state}) ? 'neutral' : state === 'sent' ? 'info' : 'attention',
  label: t(state === 'closed' && outcome ? `matter.outcome.${outcome}` : `matter.state.${state}`),
})

export const matterCrumbs = (matter: {id: string; number: number; fiscalYear: number}, t: Translate) => [
  {label: t('matter.many'), href: mattersPath},
  {label: t('matter.title', {number: matterNumber(matter)}), href: matterPath(matter.id)},
]

/**
 * Whether a note of this type can be withdrawn. A petitioner's own additions cannot, and a reopening is undone by
 * closing the matter again.
 */
export const isWithdrawableNote = (kind: string): boolean => ['note', 'told', 'sorted', 'closed'].includes(kind)

export const noteWithdrawalPath = (matterId: string, id: string): string =>
  `${matterPath(matterId)}/notes/${id}/withdrawal`
