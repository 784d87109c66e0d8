// The steps of a form from the agreement on indicators to the official's signature, with the last day of those to come.

import type {PageReader} from '#web'
import {dueOn, stepOf, steps} from '../calibration/step.ts'
import type {AppraisalRow} from './appraisal.store.ts'
import type {AppraisalShareTable} from './tables.ts'

const [first, ...others] = steps
/** The official's own step comes after the first of the steps that `progress.ts` counts. */
const stages = [first, 'self', ...others] as const
type Place = (typeof stages)[number]

/** Null when no step is left. */
function placeOf({state}: AppraisalRow, shares: readonly AppraisalShareTable[]): Place | null {
  const step = stepOf(
    state,
    shares.some((share) => share.state === 'agreeing'),
  )
  const waits = shares.some((share) => share.state === 'under-way' && share.selfAssessedAt === null)
  return step === 'score' && waits ? 'self' : step
}

export function stagesOf(form: AppraisalRow, shares: readonly AppraisalShareTable[], {t}: PageReader) {
  const place = placeOf(form, shares)
  const at = place === null ? stages.length : stages.indexOf(place)
  const assessedHimself = shares.every(({selfAssessedAt}) => selfAssessedAt !== null)
  return stages.map((step, index) => ({
    place: String(index + 1),
    label: t(`appraisal.way.${step}`),
    done: index < at && (step !== 'self' || assessedHimself),
    current: index === at,
    on: index < at ? null : t('appraisal.way.by', {day: dueOn(step === 'self' ? 'score' : step, form)}),
  }))
}
