// The province's report on internal control, which is collected from the agencies, merged, reviewed, signed and sent.

import {type AssertSchemaAccepts, createImmutableJsonReader, readJson} from '#lib'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {buildFieldError, optionalChoice, requiredCheckboxIdsSchema} from '#web/fields'
import {mapControlComponents} from '../control.ts'
import type {ControlFormRow} from '../sheet.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'
import {mergedControlReportSchema} from './merged-content.schema.ts'

/** The statuses before a report is submitted to the governor, in which its assessments and review can still change. */
export const openReportStates = ['collecting', 'merged', 'reviewed'] as const
export const isControlReportOpen = ({state}: Pick<ReportTable, 'state'>): boolean =>
  openReportStates.some((each) => each === state)

/** The merged content of a report, with units' names frozen at the time of the merge. */
export type MergedReport = {
  province: string
  rows: ControlFormRow[]
  /**
   * The IDs of the rows in the agencies' internal control assessments that were not included in the province's combined
   * report.
   */
  leftOut: string[]
  sent: number
  /** The names of the agencies that had not submitted their assessment. */
  missing: string[]
  /** Fingerprints of the agencies' texts, which an earlier release stored. Nothing uses them. */
  quoted?: {assessmentId: string; agency: string; fingerprints: Record<string, string | null>}[]
  /** The number of agencies that were never asked for an assessment. */
  uncalled?: number
  /** Set if management concludes that internal control is inadequate, which the certificate (ปค.1) then states. */
  inadequate?: true
  /** Set if the report was merged and reviewed outside Mukda, so that only its scan shows what was signed. */
  onPaper?: true
  /**
   * Set if this version amends a signed report: the reason, and the dates on which the report was first signed and
   * first sent.
   */
  amends?: {reason: string; signedOn: Day; sentOn: Day | null; before?: BeforeAmendment}
}

export const parseMergedReportJson = createImmutableJsonReader<
  AssertSchemaAccepts<typeof mergedControlReportSchema, MergedReport>
>('merged content', mergedControlReportSchema)

/**
 * A backup taken when a signed report is reopened for amendment. `report` holds the values to restore if the amendment
 * is dropped. `agencies` and `review` are the versions of the assessments and of the auditors' review, to detect
 * whether those have changed since.
 */
type BeforeAmendment = {report: Partial<ReportTable> & {signature?: string | null}; agencies: string; review: number}

const verdicts = ['adequate', 'inadequate'] as const
/**
 * Returns management's conclusion on whether internal control is adequate, or null until the agencies' reports have
 * been merged. There is no default, because the governor certifies the conclusion and it must be chosen deliberately.
 */
export const getManagementControlConclusion = (merged: MergedReport | null) =>
  merged && (merged.inadequate ? 'inadequate' : 'adequate')

export const isDisputedByAuditors = ({inadequate}: MergedReport, review: ReviewTable | undefined): boolean =>
  !inadequate && review?.state === 'signed' && review.opinion === 'inadequate'

export const parseMergedReport = ({content}: Pick<ReportTable, 'content'>): MergedReport | null =>
  content ? parseMergedReportJson(content) : null

/** Returns the date on which the report was first sent, so that an amendment does not make a timely report late. */
export const getReportFirstSentDate = (report: ReportTable): Day | null =>
  parseMergedReport(report)?.amends?.sentOn ?? report.sentOn

export const controlReportFormNumbers = ['1', '4', '5', '6']

/**
 * Returns which official forms were sent with an internal control report, such as '4' for form ปค.4. If this was not
 * recorded, a report prepared in Mukda is assumed to include them all. A report entered from paper gives undefined
 * instead.
 */
export function listSentFormNumbers(report: ReportTable): string[] | undefined {
  if (report.formsSent !== null) return readJson(report.formsSent)
  return parseMergedReport(report)?.onPaper ? undefined : controlReportFormNumbers
}

export const consolidatedReportFields = {
  addressee: field.text(240, {help: true}),
  ...mapControlComponents(() => field.textarea(16_000, {rows: 6})),
  verdict: field.withSchema(field.radios(verdicts, 'control.verdict', {help: true}), optionalChoice(verdicts)),
  rows: field.custom({kind: 'checkboxes'}, requiredCheckboxIdsSchema()),
}

const opinions = ['adequate', 'with-observations', 'inadequate'] as const satisfies ReviewTable['opinion'][]

export const reviewFields = {
  opinion: field.radios(opinions, 'control.opinion'),
  risksSeen: field.textarea(8000, {rows: 6, optional: true}),
  observations: field.textarea(8000, {rows: 6, optional: true}),
}

export type ReviewInput = Input<typeof reviewFields>

export function validateControlReview({opinion, risksSeen, observations}: Partial<ReviewInput>) {
  if (opinion === 'adequate')
    return risksSeen || observations ? [buildFieldError('opinion', 'control.problem.hasObservations')] : []
  return opinion && observations === null ? [buildFieldError('observations', 'control.problem.observations')] : []
}
