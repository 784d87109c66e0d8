// An official is linked to a position by its number and title. Correcting the title in the personnel file can therefore
// break the link and leave the position vacant.
import {type Reader, rowById, type Translate} from '#core'
import type {LabelledDerivedValue} from '#web'
import type {OfficialRow} from '../official-row.ts'

/**
 * Reports whether a correction has left vacant the position that the official held in `before`. A deliberate change of
 * the position number is not reported as a vacancy.
 */
export async function describePositionVacancyEffect(
  db: Reader,
  before: OfficialRow,
  t: Translate,
): Promise<LabelledDerivedValue[]> {
  const {id, positionId, positionNumber: number} = before
  const now = positionId === null ? undefined : await rowById(db, 'official', id)
  if (!now || number === null) return []
  const isVacated = now.positionId === null && now.positionNumber === number
  return [
    {
      label: t('official.postHolding.label', {number}),
      value: t(isVacated ? 'official.postHolding.vacant' : 'official.postHolding.held'),
    },
  ]
}
