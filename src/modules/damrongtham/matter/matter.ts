// A matter (เรื่องร้องทุกข์) is what somebody brings to the Damrongtham centre: a trouble, a question, a suggestion.

import type {Translate} from '#core'
import type {Day} from '#thai'

export const matterSubject = 'Matter'
export const noteSubject = 'MatterNote'

export const deskPath = '/damrongtham'
export const mattersPath = `${deskPath}/matters`
export const matterPath = (id: string): string => `${mattersPath}/${id}`

export const matterNumber = ({number, fiscalYear}: {number: number; fiscalYear: number}): string =>
  `${number}/${fiscalYear}`

/** The centre's kinds of work. Channels, topics and degrees of importance are the office's own lists. */
export const natures = [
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
export type Nature = (typeof natures)[number]

/** `secret`: the centre knows who he is, and nobody else may. `unnamed`: nobody knows. */
export const petitionerKinds = ['person', 'group', 'agency', 'secret', 'unnamed'] as const
export type PetitionerKind = (typeof petitionerKinds)[number]

export const replyChannels = ['phone', 'letter', 'page', 'in-person', 'none'] as const
export type ReplyChannel = (typeof replyChannels)[number]

/**
 * `ours`: the centre works on it, or has yet to send it on. `sent`: an agency has it. `answered`: the answer waits for
 * the centre's check. `checked`: it waits to be told and closed.
 */
export const openStates = ['new', 'ours', 'sent', 'answered', 'checked'] as const
export const matterStates = [...openStates, 'closed', 'joined', 'handed-over'] as const
export type MatterState = (typeof matterStates)[number]

export const isOpen = ({state}: {state: MatterState}): boolean => openStates.some((open) => open === state)

type Days = {receivedOn: Day} & Record<'toldOn' | 'firstReceivedOn' | 'firstToldOn', Day | null>

/** The time for an answer runs from the day on which the office first had the matter, in whichever of its groups. */
export const answerClock = (matter: Days) => ({
  from: matter.firstReceivedOn ?? matter.receivedOn,
  toldOn: matter.firstToldOn ?? matter.toldOn,
})

export const outcomes = ['solved', 'advised', 'not-solved', 'withdrawn', 'in-court', 'referred', 'rejected'] as const
/** `mistaken`: it should never have been entered, and is neither counted nor judged. */
export type Outcome = (typeof outcomes)[number] | 'mistaken'

export const stateBadge = ({state, outcome}: {state: MatterState; outcome: Outcome | null}, t: Translate) => ({
  tone: outcome === 'solved' ? 'good' : !isOpen({state}) ? 'neutral' : state === 'sent' ? 'info' : 'attention',
  label: t(state === 'closed' && outcome ? `matter.outcome.${outcome}` : `matter.state.${state}`),
})

export const matterCrumbs = (matter: {id: string; number: number; fiscalYear: number}, t: Translate) => [
  {label: t('matter.many'), href: mattersPath},
  {label: matterNumber(matter), href: matterPath(matter.id)},
]

/** What a petitioner added is his own, and a reopening is undone by closing. */
export const isWithdrawableNote = (kind: string): boolean => ['note', 'told', 'sorted', 'closed'].includes(kind)

export const noteWithdrawalPath = (matterId: string, id: string): string =>
  `${matterPath(matterId)}/notes/${id}/withdrawal`
