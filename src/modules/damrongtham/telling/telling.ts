// A telling: the petitioner hears how far his matter is, or its result. Its words are a note of the matter.
import {type Translate, translator} from '#core'
import type {Day} from '#thai'
import {matterPath, type Outcome, outcomes} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'

declare module '#core' {
  interface Database {
    telling: TellingTable
  }
}

export type TellingTable = {
  id: string
  matterId: string
  noteId: string
  what: 'progress' | 'result'
  /** `unknown`: it came with the opening balance. */
  way: TellingChannel | 'unknown'
  onDay: Day
  letter: string | null
  /** It is the result, until the matter is taken up again or ends otherwise. */
  stands: number
  helped: Helped | null
  /** The telling of the leading matter that it repeats. */
  copyOfId: string | null
  /** It was entered by mistake. The row stays for the paper that was issued under its id. */
  withdrawnOn: Day | null
  recordedAt: string
  recordedByName: string
}

export const tellingChannels = ['phone', 'letter', 'page', 'in-person'] as const
export type TellingChannel = (typeof tellingChannels)[number]

export const helpedAnswers = ['yes', 'partly', 'no'] as const
export type Helped = (typeof helpedAnswers)[number] | 'unreached'

export const tellingRule = 'prime-minister/complaint-answered-in-15-days'

export const routingRule = 'interior/complaint-routed'

export const longest = 8000

/** Records and papers are in Thai, whatever the language of the page. */
export const thai: Translate = (key, values) => translator('th')(key, values)

export const copyPath = (matterId: string, id: string): string => `${matterPath(matterId)}/telling/${id}/copy`
export const correctionPath = (matterId: string, id: string): string =>
  `${matterPath(matterId)}/telling/${id}/correction`
export const letterPath = (matterId: string, id: string): string => `${matterPath(matterId)}/telling/${id}/print`

/** What may be told now. The result of a matter that an agency has is not known before its answer was checked. */
export function tellable({state}: Pick<MatterTable, 'state'>, hasResult: boolean): TellingTable['what'][] {
  if (state === 'handed-over') return []
  if (state === 'closed') return hasResult ? [] : ['result']
  return (state === 'ours' || state === 'checked') && !hasResult ? ['progress', 'result'] : ['progress']
}

/** How it may end now. */
export function endsOf({state}: Pick<MatterTable, 'state'>): readonly Outcome[] {
  if (state === 'sent' || state === 'answered' || state === 'joined') return ['withdrawn']
  if (state === 'new') return ['withdrawn', 'in-court', 'rejected']
  return state === 'ours' || state === 'checked' ? outcomes : []
}

export const whyOnlyWithdrawn = ({state}: Pick<MatterTable, 'state'>) => (state === 'joined' ? 'joined' : 'sent')

/** The action that closes it. */
export const closedBy = ({nature}: Pick<MatterTable, 'nature'>) =>
  nature === 'advice' || nature === 'information' ? 'edit' : 'settle'
