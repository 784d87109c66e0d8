// A document request: when it is due, and how late it is.
import {type Day, daysBetween} from '#thai'
import {engagementPath} from '../engagement/engagement.ts'
import type {DocumentRequestTable} from '../engagement/tables.ts'

export const documentRequestsPath = (engagementId: string): string => `${engagementPath(engagementId)}/requests`

export const allDocumentRequestsPath = '/audit/requests'

export const documentRequestSubject = 'DocumentRequest'

/** Splits text into trimmed, non-blank lines. Each line becomes one document request. */
export const splitRequestLines = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)

export type DocumentRequestStatus = {
  state: 'due' | 'late' | 'delivered' | 'withdrawn' | 'lapsed'
  /** Days left or days late. For a delivered request, how late it came. */
  days: number
}

/** The state of a request on a day. It is late from the day after its due date, and lapses when its audit ends. */
export function documentRequestStatus(
  {dueOn, deliveredOn, withdrawnReason}: Pick<DocumentRequestTable, 'dueOn' | 'deliveredOn' | 'withdrawnReason'>,
  engagementState: string,
  today: Day,
): DocumentRequestStatus {
  if (withdrawnReason !== null) return {state: 'withdrawn', days: 0}
  if (deliveredOn !== null) return {state: 'delivered', days: Math.max(0, daysBetween(dueOn, deliveredOn))}
  if (engagementState === 'closed' || engagementState === 'cancelled') return {state: 'lapsed', days: 0}
  const left = daysBetween(today, dueOn)
  return left < 0 ? {state: 'late', days: -left} : {state: 'due', days: left}
}

export const documentRequestStatusTones = {
  due: 'info',
  late: 'attention',
  delivered: 'good',
  withdrawn: 'neutral',
  lapsed: 'neutral',
} as const
