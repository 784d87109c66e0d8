// A person's request to see, correct or erase the data that the office keeps of him, or his objection to its use.

import type {Translate} from '#core'
import {officialPath} from '#modules/personnel'
import {addDays, type Day} from '#thai'
import {privacyPath, type Recorded} from '../privacy.ts'

/** The Act's days for access do not hold for these, so they have a rule of their own. */
export const stoppingKinds = ['erase', 'object'] as const
export const requestKinds = ['see', 'correct', ...stoppingKinds] as const

export const asksToStop = (kind: string): boolean => stoppingKinds.some((each) => each === kind)

export type RequestTable = Recorded & {
  kind: (typeof requestKinds)[number]
  channel: 'page' | 'letter'
  /** Null for a member of the public. */
  officialId: string | null
  applicant: string
  contact: string | null
  words: string | null
  /** How the office made sure that a letter is from him. */
  identifiedBy: string | null
  receivedOn: Day
  dueOn: Day
  /** `withdrawn`: it was recorded by mistake, and counts nowhere. */
  state: 'waiting' | 'granted' | 'refused' | 'withdrawn'
  answer: string | null
  answeredOn: Day | null
  letter: string | null
  /** When the copy was first taken. */
  copiedOn: Day | null
  destroyedOn: Day | null
}

declare module '#core' {
  interface Database {
    dataRequest: RequestTable
  }
}

export const requestSubject = 'DataRequest'
export const requestsPath = `${privacyPath}/requests`
export const requestPath = (id: string): string => `${requestsPath}/${id}`

/** What an official can ask of his own data. */
export const ownDataLinks = (officialId: string) => ({
  see: `${requestsPath}/own`,
  correct: `${officialPath(officialId)}/correction-requests/new`,
  stop: `${requestsPath}/objection`,
  all: requestsPath,
})

/** A copy is drawn when it is taken, so a request must not open it for ever. */
const copyDays = 30

/** The last day on which the copy can be taken; null where there is none. */
export const copyUntil = ({kind, state, officialId, answeredOn}: RequestTable): Day | null =>
  kind === 'see' && state === 'granted' && officialId && answeredOn ? addDays(answeredOn, copyDays) : null

export const hasCopy = (request: RequestTable, today: Day): boolean => today <= (copyUntil(request) ?? '')

export function requestBadge({state, dueOn}: {state: string; dueOn: Day}, today: Day, t: Translate) {
  if (state !== 'waiting')
    return {
      tone: state === 'refused' || state === 'withdrawn' ? 'neutral' : 'good',
      label: t(`dataRequest.state.${state}`),
    }
  return dueOn < today
    ? {tone: 'danger', label: t('privacy.late')}
    : {tone: 'attention', label: t('dataRequest.state.waiting')}
}
