// The facts about an engagement that compliance rules check. They are frozen when the report is submitted, so later
// changes do not affect them.

import {z} from 'zod'
import {createImmutableJsonReader} from '#lib'
import type {Day} from '#thai'
import {countAuditorsInCoolingOff, countUndisclosedImpairments, type Impairment} from '../team/impairment.ts'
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
export type ReportComplianceSnapshot = z.infer<typeof atReportSchema>

/**
 * Parses the JSON snapshot of compliance data that was saved when an engagement's report was submitted. All fields are
 * optional, because only some are known for a report that was issued on paper and entered later.
 */
export const parseReportComplianceSnapshot = createImmutableJsonReader(
  'facts at report',
  atReportSchema.partial().extend({onPaper: z.boolean().optional()}),
)

export type ReportComplianceInput = {
  engagement: Pick<EngagementTable, 'scope' | 'conclusion' | 'answer'>
  objectives: number
  papers: readonly Pick<WorkingPaperTable, 'state' | 'preparerId' | 'reviewerId'>[]
  /** The impairments to independence of the team's members. */
  impairments: readonly Pick<Impairment, 'officialId' | 'kind' | 'bars' | 'disclosed'>[]
  /**
   * Whether the report discloses that no colleague was available to review the working papers, and how they were
   * checked instead. If so, papers that their author checked are not counted as breaches of the rule against
   * self-review.
   */
  disclosed: boolean
}

/**
 * Calculates, from an engagement's current records, the data that compliance rules check. An undisclosed impairment of
 * independence is counted only if it is serious enough to bar the auditor from the work. For a consulting engagement,
 * the advice takes the place of the conclusion.
 */
export const buildReportComplianceSnapshot = ({
  engagement,
  objectives,
  papers,
  impairments,
  disclosed,
}: ReportComplianceInput): ReportComplianceSnapshot => ({
  workingPapersUnreviewed: papers.filter(({state}) => state !== 'reviewed').length,
  workingPapersSelfReviewed: disclosed ? 0 : papers.filter(isSelfReviewed).length,
  auditorsWithinLookBack: countAuditorsInCoolingOff({impairments}),
  impairmentsUndisclosed: countUndisclosedImpairments({impairments}),
  hasObjectives: objectives > 0,
  hasScope: (engagement.scope ?? '') !== '',
  hasConclusion: (engagement.conclusion ?? engagement.answer ?? '') !== '',
})

export const isSelfReviewed = ({preparerId, reviewerId}: ReportComplianceInput['papers'][number]): boolean =>
  reviewerId !== null && reviewerId === preparerId

/**
 * Calculates the compliance facts for a report recorded from paper. Only facts about the team, and about any working
 * papers entered in Mukda, are known.
 */
export const buildOnPaperReportSnapshot = ({
  papers,
  impairments,
}: Pick<ReportComplianceInput, 'papers' | 'impairments'>) => ({
  onPaper: true,
  auditorsWithinLookBack: countAuditorsInCoolingOff({impairments}),
  impairmentsUndisclosed: countUndisclosedImpairments({impairments}),
  ...(papers.length > 0 && {workingPapersUnreviewed: papers.filter(({state}) => state !== 'reviewed').length}),
})

export const isReportedOnPaper = ({atReport}: Pick<EngagementTable, 'atReport'>): boolean =>
  parseReportComplianceSnapshot(atReport ?? '{}').onPaper === true

/** Returns the compliance facts frozen with the report, or null if the report had not been submitted by `day`. */
export function getReportSnapshotAsOf(
  {reportSubmittedOn, atReport}: Pick<EngagementTable, 'reportSubmittedOn' | 'atReport'>,
  day: Day,
): Partial<ReportComplianceSnapshot> | null {
  if (atReport === null || reportSubmittedOn === null || reportSubmittedOn > day) return null
  const {onPaper: _, ...facts} = parseReportComplianceSnapshot(atReport)
  return facts
}
