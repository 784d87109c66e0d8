// The province's report on internal control: called for, merged, reviewed, signed and sent.

import {type AcceptedBy, frozenJsonReader, readJson} from '#lib'
import type {Day} from '#thai'
import {field, type Input} from '#web'
import {optionalChoice, problemAt, ticked} from '#web/fields'
import {eachComponent} from '../control.ts'
import type {SheetRow} from '../sheet.ts'
import type {ReportTable, ReviewTable} from '../tables.ts'
import {mergedContentSchema} from './merged-content.schema.ts'

/** Until it goes to the governor, what it rests on can change. */
export const openStates = ['collecting', 'merged', 'reviewed'] as const
export const isOpen = ({state}: Pick<ReportTable, 'state'>): boolean => openStates.some((each) => each === state)

/** What was merged, with the names of that day. */
export type Merged = {
  province: string
  rows: SheetRow[]
  /** Ids of rows. */
  leftOut: string[]
  sent: number
  /** Agencies that had not sent. */
  missing: string[]
  /** How many agencies were never asked. */
  uncalled?: number
  /** Management's own finding, which ปค.1 certifies. */
  inadequate?: true
  /** It was merged and reviewed outside the program, so only its scan says what was signed. */
  onPaper?: true
  /** It amends a signed report: why, and when the report was first signed and first sent. */
  amends?: {reason: string; signedOn: Day; sentOn: Day | null; before?: BeforeAmendment}
}

export const readMergedContent = frozenJsonReader<AcceptedBy<typeof mergedContentSchema, Merged>>(
  'merged content',
  mergedContentSchema,
)

/** What dropping an amendment restores, and the versions that show whether others have worked on it. */
type BeforeAmendment = {report: Partial<ReportTable>; agencies: string; review: number}

const verdicts = ['adequate', 'inadequate'] as const
/** Null before the first merge: the governor certifies it, so somebody has to choose it. */
export const verdictOf = (merged: Merged | null) => merged && (merged.inadequate ? 'inadequate' : 'adequate')

export const isDisputed = ({inadequate}: Merged, review: ReviewTable | undefined): boolean =>
  !inadequate && review?.state === 'signed' && review.opinion === 'inadequate'

export const mergedOf = ({content}: Pick<ReportTable, 'content'>): Merged | null =>
  content ? readMergedContent(content) : null

/** An amendment does not make a report late that was sent in time. */
export const firstSentOn = (report: ReportTable): Day | null => mergedOf(report)?.amends?.sentOn ?? report.sentOn

export const reportForms = ['1', '4', '5', '6']

/** A report that was made in Mukda has every form. The forms of a report from paper are unknown until they are stated. */
export function formsSentWith(report: ReportTable): string[] | undefined {
  if (report.formsSent !== null) return readJson(report.formsSent)
  return mergedOf(report)?.onPaper ? undefined : reportForms
}

export const longestMerged = 16_000

export const mergeFields = {
  addressee: field.text(240, {help: true}),
  ...eachComponent(() => field.textarea(longestMerged, {rows: 6})),
  verdict: field.parsedBy(field.radios(verdicts, 'control.verdict', {help: true}), optionalChoice(verdicts)),
  rows: field.custom({kind: 'checkboxes'}, ticked()),
}

const opinions = ['adequate', 'with-observations', 'inadequate'] as const satisfies ReviewTable['opinion'][]

export const reviewFields = {
  opinion: field.radios(opinions, 'control.opinion'),
  risksSeen: field.textarea(8000, {rows: 6, optional: true}),
  observations: field.textarea(8000, {rows: 6, optional: true}),
}

export type ReviewInput = Input<typeof reviewFields>

export function checkReview({opinion, risksSeen, observations}: Partial<ReviewInput>) {
  if (opinion === 'adequate')
    return risksSeen || observations ? [problemAt('opinion', 'control.problem.hasObservations')] : []
  return opinion && observations === null ? [problemAt('observations', 'control.problem.observations')] : []
}
