// The URL paths, permission subjects and statuses of an official's appraisal.
import {idPattern} from '#lib'
import type {AppraisalSegmentTable, AppraisalState, AppraisalTable} from './tables.ts'

export const syncAppraisalsJob = 'performance.follow-officials'
/** The job that updates the appraisals of every open round, including the old rounds that a night would skip. */
export const syncOfAllOpenRounds = {kind: syncAppraisalsJob, slot: syncAppraisalsJob, payload: {allRounds: true}}

export const createAppraisalsJob = 'performance.make-appraisals'

export const appraisalFormsPath = '/appraisals'
export const appraisalsToAssessPath = `${appraisalFormsPath}/to-assess`
export const appraisalsToReviewPath = `${appraisalFormsPath}/to-review`
/** The URL path at which a reviewer agrees to several appraisals at once. */
export const bulkAppraisalReviewPath = `${appraisalsToReviewPath}/agreement`
export const appraisalFormPath = (id: string): string => `${appraisalFormsPath}/${id}`
export const appraisalSegmentPath = ({appraisalId, id}: Pick<AppraisalSegmentTable, 'appraisalId' | 'id'>): string =>
  `${appraisalFormPath(appraisalId)}/shares/${id}`

export const appraisalSubject = 'Appraisal'
/**
 * The permission subject for an appraisal's result. It covers the same rows as `Appraisal`, but only for users who may
 * see the scores.
 */
export const appraisalResultSubject = 'AppraisalResult'
export const appraisalSegmentSubject = 'AppraisalShare'
export const grievanceSubject = 'AppraisalGrievance'

type Progress = Pick<AppraisalTable, 'state' | 'acknowledgedOn' | 'resultsScore' | 'behaviourScore'>

/**
 * Returns true if the appraisal's total score was imported instead of being scored in Mukda. Before release, such an
 * appraisal has the status 'reviewed' but no results or behaviour score. After release, it has the status
 * 'acknowledged' but no acknowledgement date.
 */
export const isImportedAppraisal = ({state, acknowledgedOn, resultsScore, behaviourScore}: Progress): boolean =>
  state === 'reviewed'
    ? resultsScore === null && behaviourScore === null
    : state === 'acknowledged' && acknowledgedOn === null

/**
 * Returns true if the result was scored in Mukda and released to the official. A total imported from a signed paper can
 * no longer replace it.
 */
export const isScoredAndReleased = (form: Progress): boolean =>
  (form.state === 'told' || form.state === 'acknowledged') && !isImportedAppraisal(form)

export const appraisalStateTones = {
  'under-way': 'info',
  scored: 'attention',
  forwarded: 'attention',
  reviewed: 'info',
  told: 'attention',
  acknowledged: 'good',
} as const satisfies Record<AppraisalState, string>

/** The maximum number of appraisals that a reviewer can agree to at once, which is one page of the list. */
const maxAtOnce = 50

/** Parses a comma-separated list of appraisals, each written as `id.version`. */
export const parseAppraisalIdVersionPairs = (text: string): {id: string; version: number}[] =>
  text
    .split(',')
    .slice(0, maxAtOnce)
    .flatMap((each) => {
      const [id = '', version] = each.split('.')
      return idPattern.test(id) ? [{id, version: Number(version)}] : []
    })

export const reversibleAppraisalSteps = ['acknowledgement', 'reviews', 'scores'] as const
export type ReversibleAppraisalStep = (typeof reversibleAppraisalSteps)[number]

/**
 * Lists the steps of an appraisal that HR can revert once the appraiser no longer can. An imported result is withdrawn
 * through a separate action.
 */
export function listReversibleAppraisalSteps(
  form: Progress & Pick<AppraisalTable, 'reviewerId' | 'reviewerOffice'>,
): ReversibleAppraisalStep[] {
  const {state} = form
  if (state === 'under-way' || state === 'scored' || isImportedAppraisal(form)) return []
  const applies = {
    acknowledgement: state === 'acknowledged',
    reviews: form.reviewerId !== null || form.reviewerOffice !== null,
    scores: true,
  }
  return reversibleAppraisalSteps.filter((step) => applies[step])
}
