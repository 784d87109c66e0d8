// A data subject request: a person asks to see, correct or erase their personal data, or objects to its use.

import type {Translate} from '#core'
import {officialPath} from '#modules/personnel'
import {addDays, type Day} from '#thai'
import {type PrivacyRecordColumns, privacyPath} from '../privacy.ts'

/**
 * The request types that ask the office to stop processing data. The Act's deadline for access requests does not apply
 * to them, so they have their own rule.
 */
export const stopProcessingRequestKinds = ['erase', 'object'] as const
export const requestKinds = ['see', 'correct', ...stopProcessingRequestKinds] as const

export const isStopProcessingRequestKind = (kind: string): boolean =>
  stopProcessingRequestKinds.some((each) => each === kind)

export type RequestTable = PrivacyRecordColumns & {
  kind: (typeof requestKinds)[number]
  channel: 'page' | 'letter'
  /** Null for a member of the public. */
  officialId: string | null
  applicant: string
  contact: string | null
  words: string | null
  /** How the office verified the identity of an applicant who wrote a letter. */
  identifiedBy: string | null
  receivedOn: Day
  dueOn: Day
  /** The status. A `withdrawn` request was recorded in error and is excluded from all counts. */
  state: 'waiting' | 'granted' | 'refused' | 'withdrawn'
  answer: string | null
  answeredOn: Day | null
  letter: string | null
  /** The date on which the copy of the data was first downloaded. */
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
export const dataRequestPath = (id: string): string => `${requestsPath}/${id}`

/** Returns the links with which an official can make requests about their own data. */
export const ownDataRequestLinks = (officialId: string) => ({
  see: `${requestsPath}/own`,
  correct: `${officialPath(officialId)}/correction-requests/new`,
  stop: `${requestsPath}/objection`,
  all: requestsPath,
})

/**
 * How many days a granted copy can be downloaded. The copy is generated from current data on each download, so one
 * request must not give permanent access.
 */
const copyDays = 30

/**
 * Returns the last date on which a requester can download the copy of their personal data. Returns null if the request
 * has not granted them a copy.
 */
export const getDataCopyDownloadDeadline = ({kind, state, officialId, answeredOn}: RequestTable): Day | null =>
  kind === 'see' && state === 'granted' && officialId && answeredOn ? addDays(answeredOn, copyDays) : null

export const isDataCopyDownloadable = (request: RequestTable, today: Day): boolean =>
  today <= (getDataCopyDownloadDeadline(request) ?? '')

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
