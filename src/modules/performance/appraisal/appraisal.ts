// The URL paths, permission subjects and statuses of an official's appraisal.
import {idPattern} from '#lib'
import type {AppraisalShareTable, AppraisalState, AppraisalTable} from './tables.ts'

export const followJob = 'performance.follow-officials'

export const makeFormsJob = 'performance.make-appraisals'

export const formsPath = '/appraisals'
export const assessmentsPath = `${formsPath}/to-assess`
export const reviewsPath = `${formsPath}/to-review`
/** The URL path at which a reviewer agrees to several appraisals at once. */
export const agreementPath = `${reviewsPath}/agreement`
export const formPath = (id: string): string => `${formsPath}/${id}`
export const sharePath = ({appraisalId, id}: Pick<AppraisalShareTable, 'appraisalId' | 'id'>): string =>
  `${formPath(appraisalId)}/shares/${id}`

export const appraisalSubject = 'Appraisal'
/**
 * The permission subject for an appraisal's result. It covers the same rows as `Appraisal`, but only for users who may
 * see the scores.
 */
export const resultSubject = 'AppraisalResult'
export const shareSubject = 'AppraisalShare'
export const grievanceSubject = 'AppraisalGrievance'

type Progress = Pick<AppraisalTable, 'state' | 'acknowledgedOn' | 'resultsScore' | 'behaviourScore'>

/**
 * Returns true if the result was imported. An imported result has only a total, and has the status 'reviewed' until it
 * is released. It then becomes 'acknowledged', so that no step is pending, but has no acknowledgement date.
 */
export const isFromPaper = ({state, acknowledgedOn, resultsScore, behaviourScore}: Progress): boolean =>
  state === 'reviewed'
    ? resultsScore === null && behaviourScore === null
    : state === 'acknowledged' && acknowledgedOn === null

/**
 * Returns true if the result was scored in Mukda and released to the official. A total imported from a signed paper can
 * no longer replace it.
 */
export const isToldFromForm = (form: Progress): boolean =>
  (form.state === 'told' || form.state === 'acknowledged') && !isFromPaper(form)

export const stateTones = {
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
export const seenForms = (text: string): {id: string; version: number}[] =>
  text
    .split(',')
    .slice(0, maxAtOnce)
    .flatMap((each) => {
      const [id = '', version] = each.split('.')
      return idPattern.test(id) ? [{id, version: Number(version)}] : []
    })

export const reversibleSteps = ['acknowledgement', 'reviews', 'scores'] as const
export type ReversibleStep = (typeof reversibleSteps)[number]

/**
 * Lists the steps of an appraisal that HR can revert once the appraiser no longer can. An imported result is withdrawn
 * through a separate action.
 */
export function stepsToTakeBack(
  form: Progress & Pick<AppraisalTable, 'reviewerId' | 'reviewerOffice'>,
): ReversibleStep[] {
  const {state} = form
  if (state === 'under-way' || state === 'scored' || isFromPaper(form)) return []
  const applies = {
    acknowledgement: state === 'acknowledged',
    reviews: form.reviewerId !== null || form.reviewerOffice !== null,
    scores: true,
  }
  return reversibleSteps.filter((step) => applies[step])
}
