// Manually added evidence that the audit unit meets an audit standard. It is needed where Mukda's own records cannot
// show this.
import type {Day} from '#thai'
import {standardPath} from '../standard/standard.ts'
import type {StandardEvidenceTable} from './tables.ts'

export const evidenceSubject = 'StandardEvidence'
export const newEvidencePath = (code: string): string => `${standardPath(code)}/evidence/new`
export const evidenceWithdrawalPath = (id: string): string => `/audit/quality/evidence/${id}/withdrawal`

/** Whether the evidence counts on a day. */
export const isEvidenceValidOn = (
  {fromDay, toDay, withdrawnOn}: Pick<StandardEvidenceTable, 'fromDay' | 'toDay' | 'withdrawnOn'>,
  day: Day,
): boolean => fromDay <= day && (toDay === null || day <= toDay) && (withdrawnOn === null || day < withdrawnOn)
