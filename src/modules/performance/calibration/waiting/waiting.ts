// Finds whom a form waits for: a person, or an office whose holder need not be in the register.
import type {Translate} from '#core'
import {fullName} from '#thai'
import type {Step} from '../step.ts'
import type {WaitingRow} from './waiting.store.ts'

type Place = 'assessor' | 'reviewer' | 'upper'

const placeAt = (step: Step, {state}: Pick<WaitingRow, 'state'>): Place =>
  step === 'review' ? (state === 'forwarded' ? 'upper' : 'reviewer') : 'assessor'

/** The official a form waits for; null if it waits for an office or for HR. */
export const waitsForOfficial = (step: Step, row: WaitingRow): string | null =>
  step === 'tell' ? null : step === 'acknowledge' ? row.officialId : row[`${placeAt(step, row)}Id`]

/** The name of the person or office; null if the form names nobody. */
export function waitsFor(step: Step, row: WaitingRow, t: Translate): string | null {
  if (step === 'tell') return t('calibration.progress.hr')
  if (step === 'acknowledge') return fullName(row)
  const place = placeAt(step, row)
  const office = row[`${place}Office`]
  if (office !== null) return t(`role.${office}`)
  const title = row[`${place}Title`]
  const firstName = row[`${place}FirstName`]
  const surname = row[`${place}Surname`]
  return title === null || firstName === null || surname === null ? null : fullName({title, firstName, surname})
}
