// Finds who must act next on an appraisal: an official, or a position whose holder need not be in the personnel
// register.
import type {Translate} from '#core'
import {fullName} from '#thai'
import type {AppraisalStep} from '../step.ts'
import type {PendingAppraisalRow} from './waiting.store.ts'

type SuperiorRole = 'assessor' | 'reviewer' | 'upper'

const getSuperiorRole = (step: AppraisalStep, {state}: Pick<PendingAppraisalRow, 'state'>): SuperiorRole =>
  step === 'review' ? (state === 'forwarded' ? 'upper' : 'reviewer') : 'assessor'

/** Returns the ID of the official who must act next on an appraisal, or null if that falls to a position or to HR. */
export const getNextActorOfficialId = (step: AppraisalStep, row: PendingAppraisalRow): string | null =>
  step === 'tell' ? null : step === 'acknowledge' ? row.officialId : row[`${getSuperiorRole(step, row)}Id`]

/** Returns the name of the person or position that must act next on an appraisal, or null if none is assigned. */
export function formatNextActorName(step: AppraisalStep, row: PendingAppraisalRow, t: Translate): string | null {
  if (step === 'tell') return t('calibration.progress.hr')
  if (step === 'acknowledge') return fullName(row)
  const place = getSuperiorRole(step, row)
  const office = row[`${place}Office`]
  if (office !== null) return t(`role.${office}`)
  const title = row[`${place}Title`]
  const firstName = row[`${place}FirstName`]
  const surname = row[`${place}Surname`]
  return title === null || firstName === null || surname === null ? null : fullName({title, firstName, surname})
}
