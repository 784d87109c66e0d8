// A notification (table `telling`) informs a petitioner of a matter's progress or result. Its text is stored as a note
// on the matter.
import {type Translate, translator} from '#core'
import type {Day} from '#thai'
import {type MatterOutcome, matterOutcomes, matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'

declare module '#core' {
  interface Database {
    telling: PetitionerNotificationTable
  }
}

export type PetitionerNotificationTable = {
  id: string
  matterId: string
  noteId: string
  what: 'progress' | 'result'
  /** The channel by which the petitioner was notified. It is `unknown` for imported matters. */
  way: PetitionerChannel | 'unknown'
  onDay: Day
  letter: string | null
  /**
   * 1 if this notification is the matter's current result. It becomes 0 when the matter is reopened or gets a different
   * result.
   */
  stands: number
  helped: PetitionerFeedback | null
  /** The original notification, if this one was copied to a joined matter. */
  copyOfId: string | null
  /**
   * The date on which the notification was withdrawn as a mistake. The row remains because an archived letter may refer
   * to its ID.
   */
  withdrawnOn: Day | null
  recordedAt: string
  recordedByName: string
}

export const petitionerChannels = ['phone', 'letter', 'page', 'in-person'] as const
export type PetitionerChannel = (typeof petitionerChannels)[number]

export const petitionerFeedbackAnswers = ['yes', 'partly', 'no'] as const
export type PetitionerFeedback = (typeof petitionerFeedbackAnswers)[number] | 'unreached'

export const complaintAnswerRuleId = 'prime-minister/complaint-answered-in-15-days'

export const complaintRoutingRuleId = 'interior/complaint-routed'

export const maxMatterTextLength = 8000

/** Translates a message into Thai. Records and documents are always in Thai, regardless of the page's language. */
export const translateToThai: Translate = (key, values) => translator('th')(key, values)

export const addressedLetterPath = (matterId: string, id: string): string =>
  `${matterPath(matterId)}/telling/${id}/copy`
export const notificationCorrectionPath = (matterId: string, id: string): string =>
  `${matterPath(matterId)}/telling/${id}/correction`
export const petitionerLetterPath = (matterId: string, id: string): string =>
  `${matterPath(matterId)}/telling/${id}/print`

/**
 * Lists what the petitioner can be notified of now: progress, the result, or both. A referred matter has no result
 * until the centre has accepted the agency's answer.
 */
export function listAllowedNotificationTypes(
  {state}: Pick<MatterTable, 'state'>,
  hasResult: boolean,
): PetitionerNotificationTable['what'][] {
  if (state === 'handed-over') return []
  if (state === 'closed') return hasResult ? [] : ['result']
  return (state === 'ours' || state === 'checked') && !hasResult ? ['progress', 'result'] : ['progress']
}

/** Lists the outcomes with which a matter can be closed in its current state. */
export function listClosingOutcomes({state}: Pick<MatterTable, 'state'>): readonly MatterOutcome[] {
  if (state === 'sent' || state === 'answered' || state === 'joined') return ['withdrawn']
  if (state === 'new') return ['withdrawn', 'in-court', 'rejected']
  return state === 'ours' || state === 'checked' ? matterOutcomes : []
}

export const getClosingRestrictionMessageKey = ({state}: Pick<MatterTable, 'state'>) =>
  state === 'joined' ? 'joined' : 'sent'

/**
 * Returns the permission needed to close a matter. Any officer may close requests for advice or information, and only
 * the head of the centre may close other matters.
 */
export const matterClosingPermission = ({nature}: Pick<MatterTable, 'nature'>) =>
  nature === 'advice' || nature === 'information' ? 'edit' : 'settle'
