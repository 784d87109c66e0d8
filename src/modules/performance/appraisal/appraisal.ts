// The form of one official: its addresses and states.
import {idPattern} from '#lib'
import type {AppraisalShareTable, AppraisalState, AppraisalTable} from './tables.ts'

export const followJob = 'performance.follow-officials'

export const makeFormsJob = 'performance.make-appraisals'

export const formsPath = '/appraisals'
export const assessmentsPath = `${formsPath}/to-assess`
export const reviewsPath = `${formsPath}/to-review`
/** Where a superior agrees to many forms at once. */
export const agreementPath = `${reviewsPath}/agreement`
export const formPath = (id: string): string => `${formsPath}/${id}`
export const sharePath = ({appraisalId, id}: Pick<AppraisalShareTable, 'appraisalId' | 'id'>): string =>
  `${formPath(appraisalId)}/shares/${id}`

export const appraisalSubject = 'Appraisal'
/** The same rows as `Appraisal`, for readers who may see the result. */
export const resultSubject = 'AppraisalResult'
export const shareSubject = 'AppraisalShare'
export const grievanceSubject = 'AppraisalGrievance'

type Progress = Pick<AppraisalTable, 'state' | 'acknowledgedOn' | 'resultsScore' | 'behaviourScore'>

/**
 * Whether a result was imported. An imported result has only a total, and waits as 'reviewed' until it is released.
 * It is then closed, so that nobody waits for a step, but no day of acknowledging is known.
 */
export const isFromPaper = ({state, acknowledgedOn, resultsScore, behaviourScore}: Progress): boolean =>
  state === 'reviewed'
    ? resultsScore === null && behaviourScore === null
    : state === 'acknowledged' && acknowledgedOn === null

/** Whether a result was scored on its form and told to the official. A signed total no longer replaces such a result. */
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

/** The most forms that can be agreed to at once: one page of the list. */
const maxAtOnce = 50

/** Reads the forms that a list showed, each as `id.version`. */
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

/** What HR can take back once the assessor no longer can. An imported result has its own way back. */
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
