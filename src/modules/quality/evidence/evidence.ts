// Evidence that a person adds to a standard, because no record in the program can show it.
import {z} from 'zod'
import type {Day} from '#thai'
import {choice, optionalThaiDate, problemAt, requiredText, thaiDate, withCrossChecks} from '#web/fields'
import {standardPath} from '../standard/standard.ts'
import type {StandardEvidenceTable} from './tables.ts'

export const evidenceSubject = 'StandardEvidence'
export const newEvidencePath = (code: string): string => `${standardPath(code)}/evidence/new`
export const withdrawalPath = (id: string): string => `/audit/quality/evidence/${id}/withdrawal`

export const newEvidence = withCrossChecks(
  z.object({
    conforms: choice(['yes', 'no']),
    words: requiredText(4000),
    fromDay: thaiDate(),
    toDay: optionalThaiDate(),
  }),
  ({fromDay, toDay}) =>
    fromDay && toDay && toDay < fromDay ? [problemAt('toDay', 'audit.problem.endsBeforeItBegins')] : [],
)

export const withdrawal = z.object({reason: requiredText(1000), version: z.coerce.number().int().catch(0)})

export type NewEvidence = z.output<typeof newEvidence>

/** Whether the evidence counts on a day. */
export const countsOn = (
  {fromDay, toDay, withdrawnOn}: Pick<StandardEvidenceTable, 'fromDay' | 'toDay' | 'withdrawnOn'>,
  day: Day,
): boolean => fromDay <= day && (toDay === null || day <= toDay) && (withdrawnOn === null || day < withdrawnOn)
