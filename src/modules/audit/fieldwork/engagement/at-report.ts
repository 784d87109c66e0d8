// The facts the rules check, as they were when the report went up. They are frozen with it, so that later changes have
// no effect on them.

import {z} from 'zod'
import {frozenJsonReader} from '#lib'
import type {Day} from '#thai'
import {auditorsWithinLookBack, type Impairment, impairmentsUndisclosed} from '../team/impairment.ts'
import type {EngagementTable, WorkingPaperTable} from './tables.ts'

const atReportSchema = z.object({
  workingPapersUnreviewed: z.number(),
  workingPapersSelfReviewed: z.number(),
  auditorsWithinLookBack: z.number(),
  impairmentsUndisclosed: z.number(),
  hasObjectives: z.boolean(),
  hasScope: z.boolean(),
  hasConclusion: z.boolean(),
})
export type AtReport = z.infer<typeof atReportSchema>

/** A report that was recorded from paper has only some of the facts. */
export const readFactsAtReport = frozenJsonReader(
  'facts at report',
  atReportSchema.partial().extend({onPaper: z.boolean().optional()}),
)

export type Counted = {
  engagement: Pick<EngagementTable, 'scope' | 'conclusion' | 'answer'>
  objectives: number
  papers: readonly Pick<WorkingPaperTable, 'state' | 'preparerId' | 'reviewerId'>[]
  /** The impairments of those on the team. */
  impairments: readonly Pick<Impairment, 'officialId' | 'kind' | 'bars' | 'disclosed'>[]
  /**
   * Whether the report discloses how the work was reviewed if no colleague could do it. A second look that is disclosed
   * does not count as self-review.
   */
  disclosed: boolean
}

/**
 * The facts as they are now. Impairments that do not bar anybody need no disclosure. The conclusion of consulting is
 * its advice.
 */
export const atReportOf = ({engagement, objectives, papers, impairments, disclosed}: Counted): AtReport => ({
  workingPapersUnreviewed: papers.filter(({state}) => state !== 'reviewed').length,
  workingPapersSelfReviewed: disclosed ? 0 : papers.filter(isSelfReviewed).length,
  auditorsWithinLookBack: auditorsWithinLookBack({impairments}),
  impairmentsUndisclosed: impairmentsUndisclosed({impairments}),
  hasObjectives: objectives > 0,
  hasScope: (engagement.scope ?? '') !== '',
  hasConclusion: (engagement.conclusion ?? engagement.answer ?? '') !== '',
})

export const isSelfReviewed = ({preparerId, reviewerId}: Counted['papers'][number]): boolean =>
  reviewerId !== null && reviewerId === preparerId

/** Of a report on paper only the team is known, and the working papers if any were typed. The rest is not recorded. */
export const atPaperReportOf = ({papers, impairments}: Pick<Counted, 'papers' | 'impairments'>) => ({
  onPaper: true,
  auditorsWithinLookBack: auditorsWithinLookBack({impairments}),
  impairmentsUndisclosed: impairmentsUndisclosed({impairments}),
  ...(papers.length > 0 && {workingPapersUnreviewed: papers.filter(({state}) => state !== 'reviewed').length}),
})

export const isReportedOnPaper = ({atReport}: Pick<EngagementTable, 'atReport'>): boolean =>
  readFactsAtReport(atReport ?? '{}').onPaper === true

/** The frozen facts. Null on any day before the report went up. */
export function readAtReport(
  {reportSubmittedOn, atReport}: Pick<EngagementTable, 'reportSubmittedOn' | 'atReport'>,
  day: Day,
): Partial<AtReport> | null {
  if (atReport === null || reportSubmittedOn === null || reportSubmittedOn > day) return null
  const {onPaper: _, ...facts} = readFactsAtReport(atReport)
  return facts
}
