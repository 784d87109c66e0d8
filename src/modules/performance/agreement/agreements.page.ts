import type {PageViewerContext} from '#web'
import {formatScore} from '../decimal.ts'
import type {AgreementState} from '../tables.ts'

export const agreementFilterStates = [
  'draft',
  'proposed',
  'half-signed',
  'signed',
  'cancelled',
] as const satisfies AgreementState[]

export const formatOptionalScore = (score: number | null | undefined): string | null =>
  score === null || score === undefined ? null : formatScore(score)

export const formatReportingPeriod = (months: number | undefined, t: PageViewerContext['t']): string | null =>
  months === undefined ? null : t('agreement.months', {months})
